//! What an embed keeps for a reload: the reader's lab, which its page stores for the tab, and students' attempts.
//!
//! An embed first prepares what its author chose, and then opens the saved lab in its place. It reads and writes no
//! other record, so the visitor's own labs and progress are neither shown nor changed.

use super::embed_source::discard_initial_lab;
use crate::labs::storage::lab_format::Lab;
use crate::labs::storage::{RecordKind, Storage};
use crate::lessons::PartPhase;
use crate::lessons::assignment::FRAME_STUDENT_KEY;
use crate::{Session, address};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_common::primitives::order::Gather;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::lab_store::RunRef;
use slotlab_ui_protocol::update::EmbedWork;

/// The state of an embed's lab.
#[derive(Debug, Default)]
pub(crate) struct FrameState {
    /// The lab from before the reload, until the embed is prepared.
    saved: Option<SavedFrame>,
    /// The checksum of the files that `src` has loaded.
    pub(crate) source: Option<u64>,
    work: Work,
    /// Whether the page's script gave the first command. It does so again on every visit, and expects the author's lab.
    is_scripted: bool,
    /// Whether the browser has refused to store the lab.
    pub(crate) is_unsaved: bool,
}

#[derive(Debug, Default)]
enum Work {
    #[default]
    Preparing,
    /// The lab is as its author chose, which this describes.
    Untouched(LabRevision),
    /// The saved lab is being opened.
    Restoring,
    Changed,
}

/// Changes with each of the reader's steps, but not when time merely passes.
#[derive(PartialEq, Debug)]
struct LabRevision {
    run_ref: RunRef,
    files: u64,
    actions: Option<(BranchId, usize)>,
    /// The part of the open lesson, its phase, and the number of its answers.
    part: Option<(usize, PartPhase, usize)>,
}

#[derive(Debug, Serialize, Deserialize)]
struct SavedFrame {
    source: Option<u64>,
    is_scripted: bool,
    #[serde(rename = "spot")]
    run_ref: RunRef,
    lab: Lab,
}

impl FrameState {
    /// Whether a saved lab waits to be opened.
    pub(crate) fn has_saved_lab(&self) -> bool {
        self.saved.is_some()
    }

    /// Notes a command from the page's script.
    pub(crate) fn note_command(&mut self) {
        self.is_scripted |= !matches!(self.work, Work::Changed);
    }
}

impl Session {
    /// Reads what an embed has saved.
    pub(super) fn load_embed_work(&mut self, stored: &BrowserState) {
        let attempts = stored.local_storage.iter().filter(|it| RecordKind::Attempt.has_key(it.0));
        let attempts = attempts.map(|(key, text)| (key.clone(), text.clone())).gather();
        self.storage = Storage::new(&attempts, stored.tab_id);
        self.lessons.student =
            stored.session_storage.get(FRAME_STUDENT_KEY).cloned().unwrap_or_default();
        let resumed = stored.session_storage.get(EmbedWork::RESUMED_KEY);
        if let Some(text) = resumed.or(stored.session_storage.get(EmbedWork::SAVED_KEY)) {
            self.embed.frame.saved = from_json(text).ok();
            // The page does not send `src` again.
            self.embed.frame.source =
                resumed.and(self.embed.frame.saved.as_ref()).and_then(|it| it.source);
        }
    }

    /// Whether this page reads and writes the record under a key.
    pub(super) fn stores(&self, key: &str) -> bool {
        self.embed.article.is_none() || !self.warnings.is_hosted && RecordKind::Attempt.has_key(key)
    }

    /// Whether the browser is to carry out an effect. An embed stores little, and leaves the address alone.
    pub(super) fn performs(&self, effect: &Effect) -> bool {
        match effect {
            _ if self.embed.article.is_none() => true,
            Effect::Store(write) => self.stores(&write.key),
            Effect::SetTabValue { key, .. } => key == FRAME_STUDENT_KEY && !self.warnings.is_hosted,
            Effect::SetPreference { .. }
            | Effect::RemovePreference(_)
            | Effect::UpdateHistory(..) => false,
            _ => true,
        }
    }

    /// Opens an embed's saved lab once that is possible, and notices the reader's first step. Returns whether the embed
    /// has become ready.
    pub(crate) fn sync_embed_work(&mut self) -> bool {
        let address = &self.navigation.embed_address;
        let awaits_source =
            address::value(address, "src").is_some() && self.embed.frame.source.is_none();
        let is_busy = self.embed.pending_article.is_some() || self.opening.is_some();
        if address.is_empty() || awaits_source || is_busy {
            return false;
        }
        match &self.embed.frame.work {
            Work::Preparing => self.restore_embed(),
            // The first action starts playback, because an embed may have no Play button.
            Work::Restoring => {
                (self.embed.frame.work, self.simulation.awaits_first_action) =
                    (Work::Changed, self.embed.figure.is_none())
            }
            Work::Untouched(initial_revision) if *initial_revision != self.lab_revision() => {
                self.embed.frame.work = Work::Changed;
                return false;
            }
            Work::Untouched(_) | Work::Changed => return false,
        }
        true
    }

    fn restore_embed(&mut self) {
        match self.embed.frame.saved.take().filter(|it| it.source == self.embed.frame.source) {
            Some(saved) => self.open_saved_frame(saved),
            None => self.embed.frame.work = Work::Untouched(self.lab_revision()),
        }
    }

    #[inline(never)]
    fn open_saved_frame(&mut self, SavedFrame { is_scripted, run_ref, lab, .. }: SavedFrame) {
        discard_initial_lab(self);
        self.lessons.active = None;
        super::figure::sync_saved_lab(self);
        self.labs.put(run_ref.lab, Some(lab));
        self.go_to(run_ref);
        // Requests wait until it is open.
        let panels = self.embed.article.iter().flat_map(|it| it.panels.clone()).collect();
        self.embed.pending_article = Some(Article { panels, ..Article::default() });
        (self.embed.frame.work, self.embed.frame.is_scripted) = (Work::Restoring, is_scripted);
    }

    fn lab_revision(&self) -> LabRevision {
        let timeline = self.run.as_ref().map(|run| run.timeline());
        LabRevision {
            run_ref: self.labs.open(),
            files: self.editor.revision(),
            actions: timeline.map(|it| (it.current_branch(), it.actions().len())),
            part: self
                .lessons
                .active
                .as_ref()
                .map(|at| (at.part, at.phase, at.answers.answers.len())),
        }
    }

    /// Whether an embed offers to discard the reader's lab, which a reload does not.
    pub(super) fn can_start_over(&self) -> bool {
        matches!(self.embed.frame.work, Work::Changed)
            && !self.embed.frame.is_scripted
            && !self.is_assigned_work()
    }

    fn is_assigned_work(&self) -> bool {
        self.open_attempt().is_some() || self.lessons.assignment.is_some()
    }

    /// What a reload of an embed's frame must restore. `None` outside an embed, and until it is prepared.
    pub(crate) fn embed_work(&mut self) -> Option<EmbedWork> {
        self.embed.article.as_ref()?;
        if let Some(query) = super::figure::press_options(self) {
            return Some(EmbedWork::Options(query));
        }
        match self.embed.frame.work {
            _ if self.is_assigned_work() => Some(EmbedWork::Unlinkable),
            Work::Preparing | Work::Restoring => None,
            Work::Untouched(_) => Some(EmbedWork::Nothing),
            Work::Changed => Some(self.saved_frame().unwrap_or(EmbedWork::Unlinkable)),
        }
    }

    fn saved_frame(&mut self) -> Option<EmbedWork> {
        self.update_lab_store();
        // If a "What if" copy is open, a reload opens the lab that it was copied from.
        let open = self.labs.open();
        let copy = self
            .tools
            .what_if
            .watching
            .as_ref()
            .filter(|_| self.labs.get(open.lab).is_some_and(|it| it.is_hand_in));
        let run_ref = copy.map_or(open, |it| it.return_to);
        let lab =
            self.labs.get(run_ref.lab).filter(|_| !self.storage.long_runs.contains(&run_ref))?;
        // A figure has a lab only once a script has driven it.
        let (source, is_scripted) =
            (self.embed.frame.source, self.embed.frame.is_scripted || self.embed.figure.is_some());
        let saved = SavedFrame { source, is_scripted, run_ref, lab: lab.clone() };
        Some(EmbedWork::Lab { text: serde_json::to_string(&saved).ok()?, is_scripted })
    }
}
