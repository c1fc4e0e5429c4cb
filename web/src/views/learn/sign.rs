//! A topic's sign: a small, fixed picture made of the widgets.

use crate::{browser::measure, views::pictures::player::illustration};
use account::cluster::frame::{MemberView, Role};
use engine::base::MachineId;
use figures::{
    read::{inside::watchers::Group, log::Safety},
    scene::{Anchor, CubicBezier, Element, ElementKind, Hue, Point, Rect, Ring, Style, Text, Tone},
    widgets::{ClientFigure, FileState, message::Cargo, sample::Sample, tear},
};
use model::{state::ui::learn::TopicId, text::Words};
use yew::{Html, html};

const SIZE: (i32, i32) = (280, 100);

pub(super) fn sign(words: Words, topic: TopicId) -> Html {
    let mut sample = Sample::new(words.pictures(), measure::theme(), SIZE);
    let draw = match topic {
        TopicId::Writes => writes,
        TopicId::Elections => elections,
        TopicId::Reads => reads,
        TopicId::Revisions => revisions,
        TopicId::Watches => watches,
        TopicId::Leases => leases,
        TopicId::Disk => disk,
        TopicId::Kubernetes => kubernetes,
        TopicId::Operations => operations,
    };
    draw(&mut sample, words);
    html! { <span class="topic-sign" aria-hidden="true" translate="no">{ illustration(&sample.finish()) }</span> }
}

fn square(x: i32, y: i32, side: i32) -> Rect {
    Rect::square(Point { x, y }, side)
}

fn member(number: u64, role: Role, term: u64) -> MemberView {
    MemberView { id: MachineId(number), role, term, ..MemberView::default() }
}

fn link(sample: &mut Sample, from: Rect, to: Rect, hue: Hue) {
    let line = CubicBezier::straight(from.center(), to.center());
    sample.add(Element::curve(ElementKind::Thread.shared(), line, Style::Link).hue(hue));
}

fn writes(sample: &mut Sample, words: Words) {
    for (number, y, role) in
        [(1, 22, Role::Leader), (2, 54, Role::Follower), (3, 86, Role::Follower)]
    {
        sample.member(&member(number, role, 2), square(48, y, 28));
        sample.entry(Some("cat"), 2, Safety::Committed, square(90, y, 28));
        if number < 3 {
            sample.entry(Some("dog"), 2, Safety::Committed, square(122, y, 28));
        } else {
            sample.missing(square(122, y, 28));
        }
    }
    let text = Text::words(words.learn.sign_majority).bold().tone(Tone::Muted);
    sample.text(&text, Rect::between(150, 280, 38, 20), Anchor::Start);
}

fn elections(sample: &mut Sample, _: Words) {
    let (leader, follower) = (square(164, 64, 44), square(246, 36, 44));
    link(sample, leader, follower, Hue::Term(3));
    sample.member(&member(1, Role::Follower, 2), square(36, 52, 44));
    sample.member(&member(2, Role::Leader, 3), leader);
    sample.member(&member(3, Role::Follower, 3), follower);
    let path = tear(&sample.theme, Point { x: 100, y: 6 }, Point { x: 100, y: 94 });
    sample
        .add(Element::path(Ring::Rift.shared(), path, Style::Line).hue(Hue::Alarm).classes("tear"));
}

fn reads(sample: &mut Sample, words: Words) {
    let (follower, leader) = (square(26, 54, 44), square(254, 54, 44));
    link(sample, follower, leader, Hue::You);
    sample.member(&member(3, Role::Follower, 2), follower);
    sample.member(&member(1, Role::Leader, 2), leader);
    for (text, is_answer, x, y) in
        [(words.learn.sign_read_index, false, 1, 34), (words.learn.sign_wait, true, -1, 74)]
    {
        let cargo = Cargo { text: Text::words(text), is_answer, heading: Point { x, y: 0 } };
        sample.message(Some(cargo), Hue::You, Point { x: 140, y });
    }
}

fn revisions(sample: &mut Sample, _: Words) {
    let values = [Some("cat"), Some("dog"), None, Some("owl")];
    sample.key(&values, Rect::between(20, 260, 62, 48), Some(Rect::between(20, 260, 22, 24)));
}

fn watches(sample: &mut Sample, _: Words) {
    sample.key(&["cat", "dog", "fox", "owl"].map(Some), Rect::between(20, 260, 28, 48), None);
    let line = Rect::between(0, 280, 82, 32);
    sample.watcher(Group::Unsynced, Point { x: 78, y: 50 }, line);
    sample.watcher(Group::Synced, Point { x: 244, y: 50 }, line);
}

fn leases(sample: &mut Sample, _: Words) {
    for (id, is_paused, seconds_left, y) in [(2, true, 1, 26), (3, false, 7, 76)] {
        sample.client(ClientFigure { id, is_paused }, square(32, y, 40));
        sample.lease(Some(seconds_left), Rect::between(70, 280, y, 24));
    }
}

fn disk(sample: &mut Sample, words: Words) {
    sample.file(FileState::InUse, Rect::between(0, 152, 50, 80));
    sample.file(FileState::InUse, Rect::between(164, 280, 50, 80));
    for (name, left) in [("WAL", 12), (words.learn.sign_database, 176)] {
        sample.text(&Text::words(name).bold(), Rect::between(left, 280, 26, 20), Anchor::Start);
    }
    for (pet, safety, x) in [
        ("cat", Safety::Committed, 32),
        ("dog", Safety::Committed, 76),
        ("owl", Safety::NotOnDisk, 120),
    ] {
        sample.entry(Some(pet), 2, safety, square(x, 62, 38));
    }
    sample.row("cat", true, square(196, 62, 38));
    sample.row("dog", false, square(240, 62, 38));
}

fn kubernetes(sample: &mut Sample, words: Words) {
    for (id, name, x) in [(2, "kubectl", 45), (3, "scheduler", 136), (4, "kubelet", 227)] {
        sample.client(ClientFigure { id, is_paused: false }, square(x, 17, 32));
        sample.text(&Text::words(name).bold(), Rect::around(x, 46, 90, 18), Anchor::Middle);
    }
    let values = [words.learn.sign_new, "node-a", words.learn.sign_runs];
    sample.key(&values.map(Some), Rect::between(0, 280, 80, 36), None);
}

fn operations(sample: &mut Sample, words: Words) {
    for (number, role, x) in
        [(1, Role::Leader, 26), (2, Role::Follower, 86), (3, Role::Follower, 146)]
    {
        sample.member(&member(number, role, 2), square(x, 50, 44));
    }
    let learner = square(240, 50, 44);
    link(sample, square(146, 50, 44), learner, Hue::Term(2));
    sample.member(&MemberView { learner: true, ..member(4, Role::Follower, 2) }, learner);
    sample.text(&Text::note(words.stage.learner), Rect::around(240, 88, 80, 18), Anchor::Middle);
}
