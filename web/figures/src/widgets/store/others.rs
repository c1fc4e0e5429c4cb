//! What the corner of a store says of the other members' stores.

use crate::{
    read::store::view::{Difference, Medium, StoreView},
    scene::{Text, Tone},
    text::{Words, names},
};
use engine::base::MachineId;

/// Returns the wordings, the best first.
pub(super) fn wordings(words: Words, view: &StoreView) -> Vec<Text> {
    let text = &words.store;
    let (Ok(keys), false) = (&view.keys, view.medium == Medium::Unloaded) else {
        return Vec::new();
    };

    let mut groups: Vec<(Difference, Vec<MachineId>)> = Vec::new();
    for (member, difference) in view.others.iter().filter_map(|(id, it)| Some((*id, (*it)?))) {
        match groups.iter_mut().find(|(known, _)| *known == difference) {
            Some((_, members)) => members.push(member),
            None => groups.push((difference, vec![member])),
        }
    }

    let rest = if view.others.is_empty() {
        Vec::new()
    } else if groups.is_empty() {
        let equal = Vec::from_iter(view.others.iter().map(|(member, _)| *member));
        // during a cut, “the other members” would include those of the other side
        let all = view.is_alone.then(|| text.all_equal(equal.len()));
        all.into_iter().chain([text.equal(&names(words, &equal))]).map(Text::note).collect()
    } else {
        let sentences = groups.iter().map(|(difference, members)| {
            Text::words(sentence(words, keys.revision, *difference, &names(words, members)))
        });
        let count = groups.iter().map(|(_, members)| members.len()).sum();
        vec![sentences.fold(Text::default(), |all, it| all + it), Text::words(text.differ(count))]
    };

    let Some((member, revision)) = view.newer else { return rest };
    let [long, short] = [text.old(member, revision), words.rows.old.into()]
        .map(|it| Text::words(it).bold().tone(Tone::Alarm));
    let with_rest = rest.into_iter().flat_map(|it| [long.clone() + it.clone(), short.clone() + it]);
    let mut wordings = Vec::from_iter(with_rest);
    if groups.is_empty() {
        // why it's old matters more than who else is
        wordings.truncate(1);
    }
    wordings.extend([long, short]);
    wordings
}

fn sentence(words: Words, own: i64, difference: Difference, members: &str) -> String {
    let text = &words.store;
    match difference {
        Difference::Revision(revision) if revision < own => text.behind(members, revision),
        Difference::Revision(revision) => text.ahead(members, revision),
        Difference::Compaction(..=0) => text.not_compacted(members),
        Difference::Compaction(revision) => text.compacted_at(members, revision),
        Difference::NotRunning => text.not_running(members),
        Difference::Starting => text.starting(members),
        Difference::OtherCluster => text.other_cluster(members),
    }
}
