//! The button beside a member: it opens the member that took your request, and plays that request.

use super::{
    geometry::{Layout, Point},
    seating::Area,
    thread::spread,
};
use crate::ui::translatable;
use engine::{
    base::MachineId,
    sim::{MomentId, Peer},
};
use model::{state::msg::Msg, text::Words};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct InsideProps {
    pub words: Words,
    /// The moment of the request, and the member that took it.
    pub request: (MomentId, MachineId),
    pub layout: Rc<Layout>,
    pub on: Callback<Msg>,
}

#[component]
pub fn SeeInside(props: &InsideProps) -> Html {
    let InsideProps { words, request: (moment, member), layout, on } = props;
    let Some(Area { middle, half }) = place(layout, *member) else { return Html::default() };
    let (left, top) = ((middle.x - half.0) as i32, (middle.y - half.1) as i32);
    let (width, height) = (half.0 as i32 * 2, half.1 as i32 * 2);
    let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
    let label = words.stage.see_inside(*member);
    let moment = *moment;
    let onclick = on.reform(move |event: MouseEvent| {
        event.stop_propagation();
        Msg::Follow(moment)
    });
    translatable(html! {
        <button class={classes!("see-inside", (half == SIZES[0].0).then_some("large"))} {style}
            title={label.clone()} {onclick}>
            <svg viewBox="0 0 34 30" aria-hidden="true">
                <path d="M4 1h11v2H4zM1 6h32v23H1zM1 22h32" />
                <path class="yours" d="M5 10h9v3H5zM20 15h9v3h-9z" />
            </svg>
            <span class={(half.0 < 30.0).then_some("unseen")}>{ label }</span>
        </button>
    })
}

/// Half the width and half the height of the button, and how far from its member's rim it may be. The third has two
/// lines, and the last two are only the icon.
const SIZES: [((f64, f64), f64); 5] = [
    ((92.0, 22.0), 50.0),
    ((74.0, 16.0), 150.0),
    ((50.0, 18.0), 220.0),
    ((16.0, 16.0), 60.0),
    ((13.0, 13.0), 2000.0),
];

/// Half the width and half the height of the corner that the button *Side by side* has, at the top right.
const CORNER: (f64, f64) = (64.0, 22.0);

fn corner(layout: &Layout) -> Area {
    Area { middle: Point { x: layout.width - CORNER.0, y: CORNER.1 }, half: CORNER }
}

/// Returns the free place that is nearest to a member.
fn place(layout: &Layout, member: MachineId) -> Option<Area> {
    let at = layout.place(Peer::Member(member))?;
    let mut lines = layout.threads.concat();
    for (n, (_, one)) in layout.members.iter().enumerate() {
        for (_, other) in &layout.members[..n] {
            lines.extend(spread(&[*one, *other], one.distance(*other) as usize / 16, 0.0));
        }
    }
    SIZES.into_iter().find_map(|(half, far)| {
        let (mut best, mut least) = (None, layout.disc + far);
        // some air around it, if it isn't the last resort
        let air = half.1 - 12.0;
        let around = (half.0 + air, half.1 + air);
        let steps = |half: f64, whole: f64| (half as i32..=(whole - half) as i32).step_by(4);
        for y in steps(around.1, layout.height) {
            for x in steps(around.0, layout.width) {
                let middle = Point { x: f64::from(x), y: f64::from(y) };
                let area = Area { middle, half: around };
                // of equally near places, the one that's in line with the member
                let distance = area.distance(at) + middle.distance(at) / 50.0;
                if distance < least
                    && layout.is_free(area)
                    && !area.meets(corner(layout))
                    && !lines.iter().any(|at| area.meets(Area { middle: *at, half: (4.0, 4.0) }))
                {
                    (best, least) = (Some(Area { middle, half }), distance);
                }
            }
        }
        best
    })
}

#[cfg(test)]
mod tests {
    use super::{corner, place};
    use crate::views::cluster::thread::tests::layouts;

    #[test]
    fn the_button_finds_a_place_and_on_a_laptop_its_words_fit() {
        for layout in layouts(sweep::size(33, 11)).filter(|layout| layout.width <= 1000.0) {
            let (id, _) = layout.members[layout.members.len() / 2];
            let stage = (layout.width, layout.height, layout.members.len());
            let button = place(&layout, id).unwrap_or_else(|| panic!("no place: {stage:?}"));
            assert!(layout.members.iter().all(|(_, at)| button.distance(*at) >= layout.disc));
            assert!(!button.meets(corner(&layout)), "covered: {stage:?}");
            assert!(layout.height < 600.0 || button.half.0 > 70.0, "only an icon: {stage:?}");
        }
    }
}
