//! The pages of *Learn*, and their names in addresses.

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum LearnPage {
    #[default]
    Topics,
    Topic(TopicId),
    /// The route through the lessons on a member's parts.
    Inside,
    Challenges,
    Glossary,
    Messages,
    Teachers,
}

/// The topics, in the order of the steps in `course.md`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TopicId {
    Writes,
    Elections,
    Reads,
    Revisions,
    Watches,
    Leases,
    Disk,
    Kubernetes,
    Operations,
}

impl TopicId {
    pub const ALL: [TopicId; 9] = {
        use TopicId::*;
        [Writes, Elections, Reads, Revisions, Watches, Leases, Disk, Kubernetes, Operations]
    };
}

impl LearnPage {
    /// Those that every page of *Learn* but a topic links to.
    pub const OTHERS: [LearnPage; 4] =
        [LearnPage::Challenges, LearnPage::Glossary, LearnPage::Messages, LearnPage::Teachers];

    pub fn name(self) -> String {
        let variant =
            if let LearnPage::Topic(id) = self { format!("{id:?}") } else { format!("{self:?}") };
        variant.to_ascii_lowercase()
    }

    /// A name that isn't known leads to the list of topics.
    pub fn named(name: &str) -> LearnPage {
        let mut all = TopicId::ALL
            .map(LearnPage::Topic)
            .into_iter()
            .chain([LearnPage::Inside])
            .chain(LearnPage::OTHERS);
        all.find(|page| page.name() == name).unwrap_or_default()
    }
}
