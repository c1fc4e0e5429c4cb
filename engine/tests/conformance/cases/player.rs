//! Plays a case from its text.

use super::{
    alike::Ids,
    bash,
    directions::{Head, Part, Typed, parts},
    look, shell, typing,
};
use crate::{
    Outcome,
    aside::shown,
    release_lines::jobs,
    runbooks::{Pasted, paste},
};
use ::shell::Shells;
use engine::{
    base::{MachineId, Time},
    etcd::data_dir::Files,
    lab::script::{Command, TERMINAL, parse_in, run_line, with_ids},
    sim::{FoundDisk, RequestId, Scenario, World, timeline::Timeline},
};
use regex::Regex;
use std::{fs, mem, path::Path};

pub struct Player<'a> {
    folder: &'a Path,
    endpoints: Option<String>,
    timeline: Timeline,
    ids: Ids,
    /// The members' first IDs, by names such as `<n2 at first>`.
    first: Vec<(String, String)>,
    /// In a case with two clusters, the one that isn't active now.
    other: (Timeline, Ids),
    /// Commands that are still running while others are typed.
    background: Vec<(String, RequestId)>,
    /// The opened files.
    opened: Files,
    /// True if the next command isn't compared.
    skips: bool,
    /// True if lines go to the page's shell, and not to bash.
    has_own_shell: bool,
    /// The shell of the terminal in which directions are typed, once one of them has needed it.
    shell: Option<Shells>,
    /// How much time the typed lines have taken since the last `lease grant`.
    typing_time: Time,
}

impl<'a> Player<'a> {
    /// Plays a text. Returns the player with its cluster, in which another case can continue.
    pub fn play_file(folder: &'a Path, text: &str) -> (Player<'a>, Outcome) {
        let head = Head::of(text);
        let mut player = match &head.after {
            Some(before) => {
                let before = fs::read_to_string(folder.join(before)).unwrap_or_default();
                Player::play_file(folder, &before).0
            }
            None => Player {
                folder,
                endpoints: None,
                timeline: begin(&head),
                ids: Ids::default(),
                first: Vec::new(),
                other: (Timeline::new(Scenario::default()), Ids::default()),
                background: Vec::new(),
                opened: Files::new(),
                skips: false,
                has_own_shell: head.version.is_some(),
                shell: None,
                typing_time: Time(0),
            },
        };
        let put = |text: String, (theirs, ours): &(String, String)| text.replace(theirs, ours);
        let text = head.names.iter().fold(text.to_string(), put);
        // the first ones also hold for the lines above them
        player.endpoints =
            text.lines().find_map(|line| line.strip_prefix("# endpoints: ")).map(str::to_string);
        let outcome = player.play(&text);
        (player, outcome)
    }

    fn play(&mut self, text: &str) -> Outcome {
        let (mut equal, mut compared, mut aside, mut differences) = (0, 0, Vec::new(), Vec::new());
        for part in parts(text) {
            self.remember();
            let is_compared = match &part {
                Part::Direction(name, _) => *name == "look" || *name == "ended",
                Part::Typed(_) => true,
            };
            let outcome = match &part {
                Part::Direction(name, rest) => self.follow(name, rest),
                Part::Typed(typed) if mem::take(&mut self.skips) => {
                    aside.push(shown("the case says `not here`", &typed.line));
                    continue;
                }
                Part::Typed(typed) => {
                    let start = self.timeline.now();
                    let ours = self.answer(typed);
                    let before =
                        if typed.line.contains("lease grant") { Time(0) } else { self.typing_time };
                    self.typing_time = before + self.timeline.now().since(start);
                    if let Some(reason) = self.excuse(typed, &ours) {
                        aside.push(shown(reason, &typed.line));
                        continue;
                    }
                    self.like(typed, &ours)
                }
            };
            match outcome {
                Ok(()) => equal += u64::from(is_compared),
                Err(difference) => differences.push(difference),
            }
            // a direction that can't be run makes the file different
            compared += u64::from(is_compared || differences.len() as u64 + equal > compared);
        }
        Outcome::Compared { equal, compared, aside, differences }
    }

    /// Records the IDs of new members, because later lines use them after a member has been removed.
    fn remember(&mut self) {
        let world = self.timeline.world();
        for machine in MachineId::first(World::MACHINES_MAX) {
            let name = format!("<{machine} at first>");
            let id = world.id_at(machine);
            if id != 0 && self.first.iter().all(|(of, _)| *of != name) {
                self.first.push((name, format!("{id:x}")));
            }
        }
    }

    fn follow(&mut self, name: &str, rest: &str) -> Result<(), String> {
        match name {
            "page" => self.page(rest),
            "other page" => {
                mem::swap(&mut self.timeline, &mut self.other.0);
                mem::swap(&mut self.ids, &mut self.other.1);
                self.page(rest)
            }
            "later" => self.page(&format!("run {}s", shell::seconds(rest))),
            "background" => {
                self.page(rest)?;
                let id = typing::keeps_running(&self.timeline)
                    .ok_or(format!("  {rest}: it has ended"))?;
                self.background.push((rest.to_string(), id));
                Ok(())
            }
            "ended" => self.ended(rest),
            "look" => self.look(rest),
            "open" => look::files(&self.folder.join(rest)).map(|files| self.opened = files),
            "begin" => self.begin_from(&look::files(&self.folder.join(rest))?),
            "endpoints" => {
                self.endpoints = Some(rest.to_string());
                Ok(())
            }
            "not here" => {
                self.skips = true;
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Types commands without comparing their results. Each must be a valid command.
    fn page(&mut self, actions: &str) -> Result<(), String> {
        for action in actions.split(" ;; ") {
            let action = shell::long(&self.with_ours(action));
            if let Some(Pasted { shown, is_refused, .. }) = self.in_shell(&action) {
                if is_refused {
                    return Err(format!("  {actions}: {shown}"));
                }
                continue;
            }
            for command in engine::lab::script::commands(&action) {
                let command = command.map_err(|error| format!("  {actions}: {error}"))?;
                let parsed = parse_in(self.timeline.world(), command);
                parsed.map_err(|error| format!("  {actions}: {error}"))?;
                run_line(&mut self.timeline, command);
            }
        }
        Ok(())
    }

    /// Runs a direction in the shell if the page would. Once the shell has been used, it gets all
    /// requests, because its variables and addresses decide where they go.
    fn in_shell(&mut self, line: &str) -> Option<Pasted> {
        let has_shell = self.shell.is_some();
        let is_request =
            matches!(parse_in(self.timeline.world(), line), Ok(Some(Command::Call { .. })));
        let is_wanted = jobs::is_for_shell(line, has_shell) || has_shell && is_request;
        is_wanted.then(|| paste(self.shell.get_or_insert_default(), &mut self.timeline, line))
    }

    /// Starts a member from these files. If the cluster had several members, it continues alone.
    fn begin_from(&mut self, files: &Files) -> Result<(), String> {
        let report = engine::etcd::data_dir::Report::read(files);
        let members = report.database.and_then(Result::ok).map_or(0, |of| of.members.len());
        let found = FoundDisk { files, alone: members != 1 };
        self.timeline = Timeline::from_disks(Scenario::new(1, 1), &[found]);
        self.ids = Ids::default();
        self.page("run until leader ;; run 6s")
    }

    /// Compares the output of an interrupted command, given as `c3 'e/LEASE\np2\n'`.
    fn ended(&mut self, words: &str) -> Result<(), String> {
        let (client, wanted) = words.split_once(' ').unwrap_or((words, ""));
        let number = client.trim_start_matches('c').parse().unwrap_or_default();
        let of = self.timeline.world().client(number);
        let job = of.and_then(|client| client.commands().next().map(|(id, _)| id));
        let ours = typing::interrupted(&mut self.timeline, client, number, job).stdout;
        let ours = format!("'{}'", shell::leases_masked(&ours).replace('\n', "\\n"));
        if ours == wanted { Ok(()) } else { Err(format!("  {words}\n    it printed {ours}")) }
    }

    /// Checks a panel, given as `log n3 ~ PATTERN` or `log n3 !~ PATTERN`. `report` checks the opened files.
    fn look(&mut self, words: &str) -> Result<(), String> {
        let (command, pattern) = words.split_once(" ~ ").unwrap_or((words, "$^"));
        let (command, pattern, wanted) = match words.split_once(" !~ ") {
            Some((command, pattern)) => (command, pattern, false),
            None => (command, pattern, true),
        };
        let pattern = Regex::new(&format!("(?m){pattern}")).map_err(|error| error.to_string())?;
        let said = match command {
            "report" => look::report(&self.opened),
            _ => {
                let command = self.with_ours(command);
                match self.in_shell(&command) {
                    Some(pasted) => pasted.shown,
                    None => run_line(&mut self.timeline, &command).to_string(),
                }
            }
        };
        let is_there = pattern.is_match(&said);
        if is_there == wanted { Ok(()) } else { Err(format!("  {words}\n    {said}")) }
    }

    /// Replaces the recorded IDs in a line with ours.
    fn with_ours(&self, line: &str) -> String {
        let world = self.timeline.world();
        let line = shell::lease_of(world, &self.ids.typed(line));
        let line = shell::of_store(world, &line);
        let put = |line: String, (name, id): &(String, String)| line.replace(name, id);
        with_ids(world, &self.first.iter().fold(line, put))
    }

    /// Types a line and returns its result.
    fn answer(&mut self, typed: &Typed) -> Typed {
        if let Some(line) = typed.line.strip_suffix(" &") {
            let of = self.background.iter().rfind(|(of, _)| of == line);
            let id = of.or(self.background.last()).map(|(_, id)| *id);
            typing::interrupted(&mut self.timeline, line, TERMINAL, id)
        } else if let Some((steps, command)) = shell::steps(&typed.line) {
            typing::with_piped_input(&mut self.timeline, &steps, command)
        } else {
            let line = self.with_ours(&typed.line);
            let names = ["--endpoints", "ETCDCTL_ENDPOINTS"].iter().any(|sign| line.contains(sign));
            let asked = if names { String::new() } else { self.endpoints_of(typed) };
            let ours = match shell::is_plain(&line) {
                true if names => typing::typed(&mut self.timeline, &line),
                true => {
                    typing::typed(&mut self.timeline, &format!("ETCDCTL_ENDPOINTS={asked} {line}"))
                }
                false if self.has_own_shell => {
                    typing::in_own_shell(&mut self.timeline, &line, &asked)
                }
                false => bash::run(&mut self.timeline, &line, &asked),
            };
            // in a shell, some time passes before the next line too
            run_line(&mut self.timeline, "run 100ms");
            ours
        }
    }

    /// Returns the known reason for which our answer differs, if there is one.
    fn excuse(&mut self, typed: &Typed, ours: &Typed) -> Option<&'static str> {
        if typed.line.contains("/watch") && ours.stderr.contains("curl can't watch here") {
            return Some("curl can't watch, and says so");
        }
        let is_small =
            |it: &Typed| it.exit == 1 && it.stderr.starts_with("Error: file size too small ");
        if typed.line.contains(".snap") && is_small(typed) && is_small(ours) {
            return Some(
                "the error has the size of a .snap file, and ours lack the v2 store's statistics",
            );
        }
        if self.has_spent_lease_on_typing(typed, ours) {
            return Some("a lease has less time left, by no more than our slower commands took");
        }
        let reset = "stream terminated by RST_STREAM with error code: CANCEL";
        let stderr = typed.stderr.replace(reset, "context deadline exceeded");
        let is_race =
            stderr != typed.stderr && self.like(&Typed { stderr, ..typed.clone() }, ours).is_ok();
        is_race
            .then_some("the client's log says that the server's deadline fired just before its own")
    }

    /// Returns true if the answers only differ in the time that a lease has left. A real command
    /// takes a few milliseconds, and one of ours about 200.
    fn has_spent_lease_on_typing(&mut self, typed: &Typed, ours: &Typed) -> bool {
        let left = |it: &Typed| {
            it.stdout.split_once("remaining(")?.1.split_once("s)")?.0.parse::<u64>().ok()
        };
        let (Some(theirs), Some(own)) = (left(typed), left(ours)) else { return false };
        let stdout =
            typed.stdout.replace(&format!("remaining({theirs}s)"), &format!("remaining({own}s)"));
        own < theirs
            && theirs - own <= self.typing_time.us() / 1_000_000
            && self.like(&Typed { stdout, ..typed.clone() }, ours).is_ok()
    }

    fn like(&mut self, typed: &Typed, ours: &Typed) -> Result<(), String> {
        let is_list = ["member", "endpoint"].iter().any(|verb| typed.line.contains(verb));
        let is_cut_off = ours.exit == shell::INTERRUPTED && matches!(typed.exit, -2 | 124);
        let same = (ours.exit == typed.exit || is_cut_off)
            && self.ids.text(&typed.stderr, &ours.stderr, is_list)
            && self.ids.text(&typed.stdout, &ours.stdout, is_list);
        let show = |t: &Typed| format!("{} {:?} {:?}", t.exit, t.stdout, t.stderr);
        let difference = || format!("  {}\n    {}\n    {}", typed.line, show(typed), show(ours));
        if same { Ok(()) } else { Err(difference()) }
    }

    /// Returns the endpoints that a line uses. If the client's log is recorded, it names the first one.
    fn endpoints_of(&self, typed: &Typed) -> String {
        let logged = typed.stderr.split_once("etcd-endpoints://0x*/").map(|(_, rest)| rest);
        match (logged.and_then(|rest| rest.split('"').next()), &self.endpoints) {
            (Some(host), _) if !typed.line.contains("--cluster") => host.to_string(),
            (_, Some(endpoints)) => endpoints.clone(),
            _ => "127.0.0.1:23791".to_string(),
        }
    }
}

/// Starts a settled cluster with the leader that the case has at its start.
fn begin(head: &Head) -> Timeline {
    let members = head.members.as_deref().unwrap_or("1");
    let version = head.version.as_ref().map(|it| format!("--version={it} ")).unwrap_or_default();
    let flags = version + head.flags.as_deref().unwrap_or_default();
    let mut seeds = (1..).map(|seed| {
        let mut timeline = Timeline::new(Scenario::default());
        let begin = format!("cluster {members} --seed={seed} {flags}; run until leader; run 6s");
        run_line(&mut timeline, &begin);
        timeline
    });
    let is_it = |timeline: &Timeline| {
        let leader = timeline.world().leader().map(|leader| leader.to_string());
        head.leader.is_none() || leader == head.leader
    };
    seeds.find(is_it).expect("some seed elects it")
}
