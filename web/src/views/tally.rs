//! What a request waits for, alike on the ring and in the rows. A tally has one socket for each member that is needed, for
//! writes, votes and reads. A flag is the read index.

use model::{
    present::{
        cluster::tally::{Tally, Topic},
        rows::request::{Flag, Progress, Request, Wait},
    },
    scene::{Beat, Font, Hue, Origin, Rect, Scene, Shape, Style, Thing, Tone, What},
    text::Words,
};

/// The size in which a tally has its title, the voters' names and its count.
pub const WIDTH: i32 = 98;
pub const HEIGHT: i32 = 60;

/// Draws a tally. With less room, the names go first, and then the title.
pub fn draw(scene: &mut Scene, words: Words, tally: &Tally, hue: Hue, rect: Rect) {
    let Tally { member, topic, .. } = *tally;
    let [opens, fills, counts] = match topic {
        Topic::Votes | Topic::PreVotes => [Beat::Campaign, Beat::Vote, Beat::Win],
        Topic::OnDisk | Topic::Confirmed | Topic::StillLeader => {
            [Beat::Append, Beat::Acknowledge, Beat::Count]
        }
    };
    let needed = tally.needed as i32;
    let count = words.rows.count(tally.yes.len(), tally.needed);
    let style = if tally.is_full() { Style::Outlined } else { Style::Plain };
    let mut frame = Thing::new(What::Tally(topic).of(member), rect, Shape::Box(9), style).hue(hue);
    let title = words.rows.topic(topic);
    let has_lines = rect.height() >= HEIGHT;
    let mut sockets = rect.grown(-4);
    if has_lines {
        frame = frame.caption(-21, title, Font::Word, Tone::Muted);
        frame = frame.caption(21, &count, Font::BoldWord, Tone::Ink);
    } else {
        let has_title = rect.height() >= 32;
        let y = if has_title { 7 } else { 0 };
        if has_title {
            frame = frame.caption(-7, title, Font::Word, Tone::Muted);
        }
        let width = Font::BoldWord.width(&count);
        sockets = Rect::between(sockets.left, sockets.right - width, rect.y() + y, 12);
        frame = frame.caption(y, &count, Font::BoldWord, Tone::Ink);
        if let Some(caption) = frame.captions.last_mut() {
            caption.x = sockets.right + width / 2 - rect.x();
        }
    }
    scene.add(frame.beat(opens).changes(counts));
    let pitch = (sockets.width() / needed).min(if has_lines { 28 } else { 13 });
    let place = |at: usize| {
        let x = sockets.x() + pitch * (2 * at as i32 + 1 - needed) / 2;
        Rect::around(x, sockets.y(), pitch - 2, pitch - 2)
    };
    for at in 0..tally.needed {
        let id = What::Socket(topic, at).of(member);
        scene.add(Thing::new(id, place(at), Shape::Round, Style::Hollow).beat(opens));
    }
    for (at, voter) in tally.yes.iter().copied().enumerate() {
        let id = What::Yes(topic, voter).of(member);
        let yes = Thing::new(id, place(at), Shape::Round, Style::Solid);
        let name = if pitch >= 22 { voter.to_string() } else { String::new() };
        let yes = yes.hue(hue).caption(0, &name, Font::Name, Tone::Inverse);
        scene.add(yes.origin(Origin::Copy(What::Member.of(voter))).beat(fills));
    }
}

/// Returns a tally's colour: blue for the followed request, and the candidate's term for an election.
pub fn hue(tally: &Tally, term: u64) -> Hue {
    match tally.topic {
        Topic::Votes | Topic::PreVotes => Hue::Term(term),
        Topic::OnDisk | Topic::Confirmed | Topic::StillLeader => Hue::You,
    }
}

/// Returns a flag's cloth, around the origin. It's hollow until a majority has confirmed the leader.
pub fn flag(words: Words, flag: Flag) -> Thing {
    let cloth = |label: String, style, tone| {
        let rect = Rect::around(0, 0, Font::BoldWord.width(&label) + 11, 20);
        Thing::new(What::Flag.shared(), rect, Shape::Box(2), style)
            .caption(0, &label, Font::BoldWord, tone)
            .hue(Hue::You)
    };
    if flag.is_confirmed {
        cloth(words.rows.read_index(flag.index), Style::Solid, Tone::Inverse)
    } else {
        cloth(words.rows.read_index_open(flag.index), Style::Outlined, Tone::Hue)
    }
}

/// Says what a request waits for, if no tally shows that.
pub fn wait(words: Words, request: &Request) -> Option<String> {
    let Progress::Waiting(wait) = &request.progress else { return None };
    match wait {
        Wait::Connection => Some(words.rows.connecting.into()),
        _ if request.is_serializable => Some(words.rows.serializable.into()),
        Wait::Leader => Some(words.rows.waits_for_leader.into()),
        Wait::Apply(index) => Some(words.rows.waits_to_apply(*index)),
        Wait::Step(_) | Wait::Other => None,
    }
}
