//! The command lines behind the picture's menus: a new client, and what can hinder one.

use engine::{
    base::Time,
    sim::{ClientId, World},
};
use figures::read::programs::ProgramView;

/// Work that can be given to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Work {
    Writes,
    Reads,
    Watch,
    Lock,
    Service,
}

impl Work {
    pub const ALL: [Work; 5] = [Work::Writes, Work::Reads, Work::Watch, Work::Lock, Work::Service];

    /// Returns the command line that starts the work.
    pub fn line(self, client: ClientId) -> String {
        let work = match self {
            Work::Writes => "load 10/s put --keys=10 --for=1m".into(),
            Work::Reads => "load 10/s get --keys=10 --for=1m".into(),
            Work::Watch => "watch load/ --prefix".into(),
            Work::Lock => "work job --takes=500ms".into(),
            Work::Service => format!("register web 10.0.0.{client}:80"),
        };
        format!("c{client}: {work}")
    }
}

/// Something that can be done to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAction {
    Pause,
    Resume,
    SlowDown,
    SpeedUp,
    CutOff,
    Reconnect,
}

impl ClientAction {
    /// Returns what can be done to a program's client now.
    pub fn possible(program: &ProgramView) -> [ClientAction; 3] {
        use ClientAction::*;
        [
            if program.is_paused { Resume } else { Pause },
            if program.slower > Time(0) { SpeedUp } else { SlowDown },
            if program.is_cut_off { Reconnect } else { CutOff },
        ]
    }

    pub fn line(self, world: &World, client: ClientId) -> String {
        let each_link = |verb: &str| {
            let links = world.machine_ids().map(|member| format!("{verb} c{client} {member}"));
            Vec::from_iter(links).join("; ")
        };
        match self {
            ClientAction::Pause => format!("pause c{client}"),
            ClientAction::Resume => format!("resume c{client}"),
            ClientAction::SlowDown => format!("slow c{client} 200ms"),
            ClientAction::SpeedUp => format!("slow c{client} 0s"),
            ClientAction::CutOff => each_link("cut"),
            ClientAction::Reconnect => each_link("mend"),
        }
    }
}
