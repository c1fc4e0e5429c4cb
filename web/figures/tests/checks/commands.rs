//! Random commands.

use engine::base::Rng;

/// Returns a command for a random run: a request with a key that may be long, or a fault.
pub fn random_line(rng: &mut Rng, members: u64) -> String {
    let keys = [
        "a",
        "color",
        "/registry/pods/shop/web-7d9f8c6b5-x2k4p",
        "/registry/pods/blog/web-7d9f8c6b5-x2k4p",
        "/registry/events/shop/web.17c2e9a41b03d",
        "键很长的名字在这里",
    ];
    let key = keys[rng.below(keys.len() as u64) as usize];
    let (member, client, number) = (1 + rng.below(members), 2 + rng.below(12), rng.below(40));
    match rng.below(20) {
        0 => format!(r#"request c1 put {key} '{{"kind":"Pod","restarts":{number}}}'"#),
        1 => format!("request c1 put {key} 10.0.0.{number}:5432"),
        2..5 => format!("request c1 put {key} {}", "w".repeat(1 + number as usize)),
        5 => format!("request c1 del {key}"),
        6 => format!("request c1 get {key}"),
        7 => format!("c{client}: watch {key} --rev={}", number % 6),
        8 => format!("request c1 lease grant {}", 2 + number * number * number),
        9 => format!("request c1 compaction {}", 1 + number),
        10 => format!(
            "request c1 txn <<<$'\\n{}\\n\\n'",
            (0..=number % 8).map(|n| format!("put {key}{n} {n}\\n")).collect::<String>()
        ),
        11 => format!("request c{client} load 200/s mix --keys=50 --for=200ms"),
        12 => format!("crash n{member}"),
        13 | 14 => format!("restart n{member}"),
        15 => format!("isolate n{member}"),
        16 => format!("c{client}: register {key} 10.0.0.1:80"),
        17 => format!("pause c{client}"),
        _ => "heal".into(),
    }
}

/// Returns a command of a visitor who also cuts the network in every way.
pub fn random_fault_or_line(rng: &mut Rng, members: u64) -> String {
    let one = 1 + rng.below(members);
    let other = 1 + rng.below(members);
    let side = |side: &[u64]| side.iter().map(|id| format!("n{id} ")).collect::<String>();
    let (left, right): (Vec<u64>, Vec<u64>) = (1..=members).partition(|_| rng.below(2) == 0);
    match rng.below(16) {
        0 => format!("partition {}| {}", side(&left), side(&right)),
        1 => format!("cut n{one} -> n{other}"),
        2 | 3 => format!("request c1 put a {other} --endpoints=n{one}"),
        4 => format!("request c1 get a --endpoints=n{one}"),
        5 => "request c1 del a".into(),
        6 => (1..=members)
            .map(|id| format!("cut n{id} -> n{one}; "))
            .filter(|it| !it.starts_with(&format!("cut n{one} ")))
            .collect(),
        _ => random_line(rng, members),
    }
}
