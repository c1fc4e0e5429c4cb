//! Places the boxes of a picture with flexbox. `taffy` does the work.

use super::{Point, Rect};
use taffy::{
    FlexDirection, NodeId, Size, Style, TaffyResult, TaffyTree,
    style_helpers::{TaffyMaxContent, length},
};

/// A tree of boxes. Those with a name get a frame.
pub struct Flex<Name> {
    name: Option<Name>,
    direction: FlexDirection,
    children: Vec<Flex<Name>>,
    min_width: i32,
    min_height: i32,
    grow: i32,
    gap: i32,
}

/// Where the named boxes are.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Frames<Name>(Vec<(Name, Rect)>);

impl<Name: Copy + PartialEq> Flex<Name> {
    pub fn row(children: Vec<Self>) -> Self {
        let direction = FlexDirection::Row;
        Flex { name: None, direction, children, min_width: 0, min_height: 0, grow: 0, gap: 0 }
    }

    pub fn column(children: Vec<Self>) -> Self {
        Flex { direction: FlexDirection::Column, ..Flex::row(children) }
    }

    pub fn space() -> Self {
        Flex::row(Vec::new())
    }

    pub fn leaf(name: Name) -> Self {
        Flex::space().named(name)
    }

    pub fn named(self, name: Name) -> Self {
        Flex { name: Some(name), ..self }
    }

    pub fn width(self, min_width: i32) -> Self {
        Flex { min_width, ..self }
    }

    pub fn height(self, min_height: i32) -> Self {
        Flex { min_height, ..self }
    }

    /// Sets its share of the parent's spare room.
    pub fn grow(self, grow: i32) -> Self {
        Flex { grow, ..self }
    }

    pub fn gap(self, gap: i32) -> Self {
        Flex { gap, ..self }
    }

    /// Returns the height before anything grows. That's cheaper than placing each plan to try it.
    pub fn min_height(&self) -> i32 {
        let heights = self.children.iter().map(Flex::min_height);
        let content = if self.direction == FlexDirection::Row {
            heights.max().unwrap_or(0)
        } else {
            heights.reduce(|above, height| above + self.gap + height).unwrap_or(0)
        };
        self.min_height.max(content)
    }

    /// Fills an area. Nothing shrinks, so the frames may reach below it.
    pub fn place(self, area: Rect) -> Frames<Name> {
        let root = self.width(area.width()).height(area.height());
        let mut tree = TaffyTree::new();
        let mut frames = Frames(Vec::new());
        let placed = root.insert(&mut tree).and_then(|node| {
            tree.compute_layout(node, Size::MAX_CONTENT)?;
            root.collect(&tree, node, Point { x: area.left, y: area.top }, &mut frames)
        });
        placed.expect("every node belongs to this tree");
        frames
    }

    fn insert(&self, tree: &mut TaffyTree) -> TaffyResult<NodeId> {
        let children = self.children.iter().map(|child| child.insert(tree));
        let children = children.collect::<TaffyResult<Vec<_>>>()?;
        let style = Style {
            flex_direction: self.direction,
            flex_grow: self.grow as f32,
            flex_shrink: 0.0,
            size: Size::from_lengths(self.min_width as f32, self.min_height() as f32),
            gap: length(self.gap as f32),
            ..Style::DEFAULT
        };

        // across its parent, a box stretches
        for &child in &children {
            let mut stretched = tree.style(child)?.clone();
            if self.direction == FlexDirection::Row {
                stretched.size.height = taffy::Dimension::auto();
            } else {
                stretched.size.width = taffy::Dimension::auto();
            }
            tree.set_style(child, stretched)?;
        }
        tree.new_with_children(style, &children)
    }

    fn collect(
        &self,
        tree: &TaffyTree,
        node: NodeId,
        parent: Point,
        frames: &mut Frames<Name>,
    ) -> TaffyResult<()> {
        let taffy::Layout { location, size, .. } = tree.layout(node)?;
        let corner = Point { x: parent.x + location.x as i32, y: parent.y + location.y as i32 };
        let rect = Rect::from_size(size.width as i32, size.height as i32).translate(corner);
        frames.0.extend(self.name.map(|name| (name, rect)));

        for (child, node) in self.children.iter().zip(tree.children(node)?) {
            child.collect(tree, node, corner, frames)?;
        }
        Ok(())
    }
}

impl Rect {
    /// Divides it from the top down. Each band has its least height, and its share of the rest.
    pub fn bands<const N: usize>(self, bands: [(i32, i32); N]) -> [Rect; N] {
        let leaves = bands
            .iter()
            .enumerate()
            .map(|(at, &(height, share))| Flex::leaf(at).height(height).grow(share));
        let frames = Flex::column(leaves.collect()).place(self);
        std::array::from_fn(|at| frames.of(at))
    }
}

impl<Name: PartialEq> Frames<Name> {
    pub fn get(&self, name: Name) -> Option<Rect> {
        self.0.iter().find(|(known, _)| *known == name).map(|(_, rect)| *rect)
    }

    /// Returns a frame that every plan has.
    pub fn of(&self, name: Name) -> Rect {
        self.get(name).expect("the tree has a box of this name")
    }
}
