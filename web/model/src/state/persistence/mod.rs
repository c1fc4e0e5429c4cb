//! `Storage` decides what the browser keeps of the stage, and when. `state/storage/` has the formats.

mod demos;
mod displaced;
mod examples;
mod forgotten;
pub(super) mod homework;
mod offers;
mod save;

use super::{
    address::Activity,
    guide::Guide,
    stage::Stage,
    storage::{
        self,
        device::{Device, Shelf},
        runs::Runs,
        visit::Visit,
        work::Bookmark,
    },
    ui::Dialog,
};
use save::Saved;
use std::rc::Rc;

/// What the browser keeps for the visitor.
pub struct Storage {
    pub runs: Runs,
    pub(super) device: Rc<dyn Device>,
    pub(super) visit: Visit,
    saved: Saved,
}

impl Storage {
    /// Reads what the browser has. `visit` is the ID in its entry of the history, after a reload.
    pub(super) fn load(device: Rc<dyn Device>, visit: Option<u32>) -> Storage {
        let visit = visit.and_then(|id| Visit::load(&*device, id));
        let mut runs = Runs::load(device.clone());
        let mut visit = visit.unwrap_or_else(|| Visit { id: device.random(), ..Visit::default() });
        runs.restore_demos(std::mem::take(&mut visit.refused_demos));
        runs.restore_runs(std::mem::take(&mut visit.refused_runs));

        let mut storage = Storage { runs, device, visit, saved: Saved::default() };
        storage.migrate_examples();
        storage
    }

    /// Keeps the runs that have left the stage.
    pub(crate) fn collect_runs(&mut self, stage: &mut Stage) {
        self.runs.put_aside(std::mem::take(&mut stage.closed_runs));
        if std::mem::take(&mut stage.lab.has_new_cluster) {
            self.note_new_cluster(stage);
        }
        self.runs.put_away(std::mem::take(&mut stage.lab.replaced));
    }

    /// Keeps the run of a lesson or a rehearsal, so that the visitor finds it again at its address.
    pub(crate) fn keep_guided_run(&mut self, stage: &mut Stage) {
        let bookmark = || {
            Bookmark::new(
                &*self.device,
                &stage.lab,
                stage.lab.clock.playhead(stage.lab.timeline()),
                stage.guide.story_cursor(),
                &[],
            )
        };
        match &stage.guide {
            Guide::Visitor | Guide::Story(_) => {}
            Guide::Rehearsal { setup, .. } => {
                if let Some(bookmark) = bookmark() {
                    self.visit.rehearsals.insert(Activity::Rehearsal(*setup).to_string(), bookmark);
                }
            }
            Guide::Lesson { .. } => _ = self.store_work(stage),
        }
    }

    /// Does the same before that run leaves the stage.
    pub(crate) fn leave_guided_run(&mut self, stage: &mut Stage) {
        if stage.guide.session().is_none() {
            self.keep_guided_run(stage);
        } else {
            self.leave_work(stage);
        }
    }

    /// The browser remembers it, unless a lesson has arranged the page.
    pub(crate) fn toggle_terminal(&mut self, stage: &mut Stage) {
        stage.ui.terminal.toggle(stage.ui.width);
        if stage.guide.below_story().session().is_none() {
            let _ = self.device.set(Shelf::Lasting, storage::PANES, stage.ui.terminal.write());
        }
    }

    pub(crate) fn show_dialog(&mut self, stage: &mut Stage, dialog: Option<Dialog>) {
        stage.ui.dialog = dialog;
        if dialog == Some(Dialog::Runs) {
            self.runs.load_new_work();
        }
    }
}
