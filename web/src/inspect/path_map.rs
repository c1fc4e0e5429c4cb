//! A map of a member's modules. They light up as the followed path passes them.

use crate::{
    present::path_map::{MapPlace, Module, PathMap},
    text::Words,
    ui::{send, table::scrolling},
};
use engine::{base::Name, insight::path::Path};
use yew::prelude::*;

/// The position of each module on the map: column and row.
const MODULES: [(Module, i32, i32); 9] = [
    (Module::Grpc, 0, 0),
    (Module::Server, 0, 1),
    (Module::Raft, 0, 2),
    (Module::Wal, 0, 3),
    (Module::Apply, 0, 4),
    (Module::Watch, 1, 0),
    (Module::TreeIndex, 1, 1),
    (Module::Backend, 1, 2),
    (Module::Lessor, 1, 3),
];

/// The connections between modules. The lines run between the boxes, never through them.
const LINES: [(Module, Module, &str); 9] = [
    (Module::Grpc, Module::Server, "M172 66V84"),
    (Module::Server, Module::Raft, "M172 128V146"),
    (Module::Raft, Module::Wal, "M172 190V208"),
    (Module::Raft, Module::Apply, "M240 174H244V286H240"),
    (Module::Server, Module::TreeIndex, "M240 106H254"),
    (Module::Apply, Module::TreeIndex, "M240 298H250V116H254"),
    (Module::Apply, Module::Lessor, "M240 298H250V230H254"),
    (Module::TreeIndex, Module::Watch, "M322 84V66"),
    (Module::TreeIndex, Module::Backend, "M322 128V146"),
];

const SIZE: (i32, i32) = (400, 342);
/// The size of a module's box, and the distance from one box to the next.
const BOX: (i32, i32) = (136, 44);
const STEP: (i32, i32) = (150, 62);
const FIRST: (i32, i32) = (104, 22);
/// The size of the shape for another member or the client.
const PILL: (i32, i32) = (76, 28);
/// The vertical position of the first of the other members, and the height that all of them share.
const PEERS: (i32, i32) = (84, 240);
/// How many step numbers are shown at one place.
const SHOWN: usize = 4;
const SHOWN_AT_PEER: usize = 2;

/// The map as a picture. Clicking a number goes to its step's moment.
pub(super) fn picture(words: Words, map: &PathMap, path: &Path, seek: &Callback<u32>) -> Html {
    let badges = Badges { words, map, path, seek };
    let modules = MODULES.iter().map(|(module, column, row)| {
        let (x, y) = (FIRST.0 + column * STEP.0, FIRST.1 + row * STEP.1);
        let place = MapPlace::At(*module);
        let (title, detail) = part(words, map, *module);
        html! {
            <g class={lit("module", map.is_lit(place))}>
                <rect x={s(x)} y={s(y)} width={s(BOX.0)} height={s(BOX.1)} rx="7" />
                <text class="name" x={s(x + 8)} y={s(y + 20)}>{ title }</text>
                <text class="detail" x={s(x + 8)} y={s(y + 36)}>{ detail }</text>
                { badges.at(place, (x + BOX.0 - 12, y), SHOWN) }
            </g>
        }
    });
    let lines = LINES.iter().map(|(from, to, d)| {
        let passed = map.is_lit(MapPlace::At(*from)) && map.is_lit(MapPlace::At(*to));
        html! { <path class={lit("way", passed)} d={*d} /> }
    });
    let distance = (PEERS.1 / map.peers.len().max(1) as i32).min(STEP.1);
    let peers = map.peers.iter().enumerate().map(|(at, peer)| {
        let y = PEERS.0 + at as i32 * distance;
        pill(&badges, MapPlace::Peer(*peer), &peer.to_string(), y)
    });
    let label = format!("{} · {}", map.home, words.path.member);
    html! {
        <svg class="path-map" viewBox={format!("0 0 {} {}", SIZE.0, SIZE.1)} role="img"
            aria-label={words.path.map(map.home)}>
            <rect class="home" x="92" y="2" width="306" height="338" rx="12" />
            <text class="home-name" x="262" y="302">{ label }</text>
            { client(&badges) }
            { for lines }
            { for peers }
            { for modules }
        </svg>
    }
}

/// The client: it sent a request, or it's sent an event without a new request.
fn client(badges: &Badges<'_>) -> Html {
    let map = badges.map;
    let Some(client) = map.client else { return Html::default() };
    let asked = map.stops.contains_key(&MapPlace::At(Module::Grpc));
    let way = match asked {
        true => html! {
            <path class={lit("way", map.is_lit(MapPlace::At(Module::Grpc)))} d="M76 44H104" />
        },
        false => html! {
            <path class={lit("way pushed", map.is_lit(MapPlace::Client))} d="M322 22V10H38V30" />
        },
    };
    html! { <>{ way }{ pill(badges, MapPlace::Client, &client.to_string(), 30) }</> }
}

/// The client or another member, with a line to the member on the map.
fn pill(badges: &Badges<'_>, place: MapPlace, name: &str, y: i32) -> Html {
    let is_lit = badges.map.is_lit(place);
    let middle = y + PILL.1 / 2;
    let way = matches!(place, MapPlace::Peer(_)).then(|| {
        html! { <path class={lit("way", is_lit)} d={format!("M76 {middle}H84V168H104")} /> }
    });
    html! {
        <g class={lit("module", is_lit)}>
            { way }
            <rect x="1" y={s(y)} width={s(PILL.0 - 1)} height={s(PILL.1)} rx="14" />
            <text class="name" x="10" y={s(middle + 4)} translate="no">{ name.to_string() }</text>
            { badges.at(place, (PILL.0 - 13, middle), SHOWN_AT_PEER) }
        </g>
    }
}

/// The step numbers on the map.
struct Badges<'a> {
    words: Words,
    map: &'a PathMap,
    path: &'a Path,
    seek: &'a Callback<u32>,
}

impl Badges<'_> {
    /// Draws the numbers at one place, with the last one at the point `(x, y)`. If there are more than `most`, it shows those
    /// that the path passed last.
    fn at(&self, place: MapPlace, (x, y): (i32, i32), most: usize) -> Html {
        let Some(stops) = self.map.stops.get(&place) else { return Html::default() };
        let passed = stops.iter().filter(|stop| Some(**stop) <= self.map.now).count();
        let end = passed.max(most).min(stops.len());
        let shown = &stops[end.saturating_sub(most)..end];
        let one = |(at, stop): (usize, &usize)| {
            let step = &self.path.steps[*stop];
            let x = x - 21 * (shown.len() - 1 - at) as i32;
            let onclick = send(self.seek, step.moment);
            let class = classes!(
                "stop",
                step.later.then_some("later"),
                (self.map.now == Some(*stop)).then_some("now")
            );
            let (title, _) = self.words.step(&step.what);
            html! {
                <g {class} {onclick}>
                    <title>{ self.words.path.stop(stop + 1, &title) }</title>
                    <circle cx={s(x)} cy={s(y)} r="10" />
                    <text x={s(x)} y={s(y + 4)}>{ stop + 1 }</text>
                </g>
            }
        };
        shown.iter().enumerate().map(one).collect()
    }
}

/// The map as a table: each part, its figures, and the steps there.
pub(super) fn table(words: Words, map: &PathMap) -> Html {
    let text = &words.path;
    let steps = |place: MapPlace| {
        let stops = map.stops.get(&place).map(Vec::as_slice).unwrap_or_default();
        let numbers: Vec<String> = stops.iter().map(|stop| (stop + 1).to_string()).collect();
        numbers.join(" ")
    };
    let row = |name: String, detail: String, place: MapPlace| {
        html! {
            <tr><th scope="row">{ name }</th><td>{ detail }</td><td class="number">{ steps(place) }</td></tr>
        }
    };
    let modules = MODULES.iter().map(|(module, ..)| {
        let (title, detail) = part(words, map, *module);
        row(title.to_string(), detail, MapPlace::At(*module))
    });
    let client = map.client.map(|client| row(client.to_string(), String::new(), MapPlace::Client));
    let peers = map
        .peers
        .iter()
        .map(|peer: &Name| row(peer.to_string(), String::new(), MapPlace::Peer(*peer)));
    let columns = [text.part.into(), text.figures.into(), text.steps_there.into()];
    let name = text.map(map.home);
    scrolling(&name, "figures", &columns, client.into_iter().chain(modules).chain(peers))
}

/// Returns a module's name and its figures at the playhead.
fn part(words: Words, map: &PathMap, module: Module) -> (&'static str, String) {
    let text = &words.path;
    let Some(of) = &map.figures else { return (text.module(module), text.down.to_string()) };
    let all = &of.gauges;
    let detail = match module {
        Module::Grpc => text.streams(all.watch_streams),
        Module::Server => text.in_flight(all.proposals_pending),
        Module::Raft => text.log(of.last, all.committed),
        Module::Wal => text.on_disk(of.saved),
        Module::Apply => text.done(all.applied),
        Module::Watch => text.watchers(all.watchers - all.slow_watchers, all.slow_watchers),
        Module::TreeIndex => text.index_of(all.keys, all.revision),
        Module::Backend => text.batch(of.batch),
        Module::Lessor => text.leases(all.leases),
    };
    (text.module(module), detail)
}

fn lit(class: &'static str, lit: bool) -> Classes {
    classes!(class.split(' ').collect::<Vec<_>>(), lit.then_some("lit"))
}

fn s(number: i32) -> String {
    number.to_string()
}
