//! Gives each feature its own part of the session's state together with the shared `Context`. Also handles the "What
//! if" messages that need more than the context.

use crate::Session;
use crate::classroom::handler::ClassroomHandler;
use crate::controls::failures::FailuresPanel;
use crate::controls::handler::ControlsHandler;
use crate::controls::hashing::Hashing;
use crate::controls::keys::KeysPanel;
use crate::labs::opening::{Opening, RecordingOrigin};
use crate::labs::storage::records::Records;
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use crate::simulation::console::input::ConsoleHandler;
use crate::simulation::console::prompt::Prompt;
use crate::simulation::context::Context;
use crate::simulation::playback::handler::PlaybackHandler;
use crate::tools::builder::Builder;
use crate::tools::what_if::WhatIf;
use crate::tools::what_if::source::finish_creation;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::word;
use slotlab_common::primitives::Millis;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::PlaybackMessage;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::page::{Dialog, Topic};

/// Builds a `Context` from the session's fields. It is a macro because a method would borrow the whole session.
macro_rules! context {
    ($session:ident) => {
        Context {
            run: &mut $session.run,
            playback: &mut $session.playback,
            page: &mut $session.page,
            notice: &mut $session.notice,
            effects: &mut $session.effects,
        }
    };
}

impl Session {
    pub(crate) fn context(&mut self) -> Context<'_> {
        context!(self)
    }

    pub(super) fn hashing(&mut self) -> (&mut Hashing, Context<'_>) {
        (&mut self.controls.hashing, context!(self))
    }

    pub(super) fn keys_panel(&mut self) -> (&mut KeysPanel, Context<'_>) {
        (&mut self.controls.keys, context!(self))
    }

    pub(super) fn failures_panel(&mut self) -> (&mut FailuresPanel, Context<'_>) {
        (&mut self.controls.failures, context!(self))
    }

    pub(crate) fn builder(&mut self) -> (&mut Builder, Context<'_>) {
        (&mut self.tools.builder, context!(self))
    }

    pub(super) fn what_if(&mut self) -> (&mut WhatIf, &Files, Context<'_>) {
        (&mut self.tools.what_if, self.editor.files(), context!(self))
    }

    /// Borrows the parts of the session that playback messages change.
    pub fn playback_handler(&mut self) -> PlaybackHandler<'_> {
        PlaybackHandler {
            zoom: &mut self.simulation.zoom,
            narration: &mut self.simulation.narration,
            cx: context!(self),
        }
    }

    pub(super) fn prompt(&self) -> Prompt<'_> {
        Prompt {
            run: &self.run,
            page: &self.page,
            console_node: self.console.node,
            follows_redirects: self.console.follows_redirects,
            fallback_node: self.console.fallback_node,
            line_editor: &self.console.line_editor,
            in_lesson: self.lessons.active.is_some(),
            hides_cause: self.lessons.hides_cause(),
        }
    }

    pub(crate) fn console_handler(&mut self) -> ConsoleHandler<'_> {
        ConsoleHandler {
            console_node: &mut self.console.node,
            follows_redirects: self.console.follows_redirects,
            fallback_node: &mut self.console.fallback_node,
            line_editor: &mut self.console.line_editor,
            queue: &mut self.console.queue,
            files: self.editor.files(),
            panel_auto_open: &mut self.console.panel_auto_open,
            cleared_until: &mut self.console.cleared_until,
            tips: &mut self.console.tips,
            in_lesson: self.lessons.active.is_some(),
            hides_cause: self.lessons.hides_cause(),
            cx: context!(self),
        }
    }

    pub(super) fn controls_handler(&mut self) -> ControlsHandler<'_> {
        ControlsHandler {
            selected: &mut self.controls.selected,
            menu: &mut self.controls.menu,
            partition_draft: &mut self.controls.partition_draft,
            slot_selection: &mut self.controls.slot_selection,
            migration: &mut self.controls.migration,
            expanded_shard: &mut self.controls.expanded_shard,
            open_key: &mut self.controls.open_key,
            cx: context!(self),
        }
    }

    pub(crate) fn records(&mut self) -> Records<'_> {
        Records { storage: &mut self.storage, effects: &mut self.effects, date: self.labs.date() }
    }

    pub(crate) fn lesson_state(&self) -> LessonState<'_> {
        LessonState {
            lessons: &self.lessons,
            visit: self.lesson_visit(),
            run: &self.run,
            storage: &self.storage,
            is_moving_range: self.controls.migration.is_some(),
        }
    }

    pub(crate) fn lesson_handler(&mut self) -> LessonHandler<'_> {
        let (lab, date) = (self.labs.open().lab, self.labs.date());
        let visit = self.labs.get_mut(lab).and_then(|lab| lab.lesson.as_mut());
        LessonHandler {
            lessons: &mut self.lessons,
            visit,
            storage: &mut self.storage,
            date,
            is_moving_range: self.controls.migration.is_some(),
            cx: context!(self),
        }
    }

    pub(crate) fn classroom_handler(&mut self) -> ClassroomHandler<'_> {
        ClassroomHandler {
            classroom: &mut self.classroom,
            lessons: &mut self.lessons,
            lab_store: &mut self.labs,
            storage: &mut self.storage,
            cx: context!(self),
        }
    }
}

/// How far [`WhatIfMessage::Wait`] advances simulated time.
const WAIT: Millis = Millis::from_s(10);

// The "What if" messages that affect other features: playback, labs and dialogs.
impl Session {
    #[inline(never)]
    pub(crate) fn on_what_if(&mut self, msg: WhatIfMessage) {
        self.navigation.open(Topic::WhatIf);
        let (what_if, files, mut cx) = self.what_if();
        match msg {
            WhatIfMessage::Wait => self.wait_for_cluster(),
            WhatIfMessage::OpenExampleProject => self.open_example_project(),
            WhatIfMessage::Share => self.show_dialog(Some(Dialog::Share)),
            msg => {
                let applies_fix = msg == WhatIfMessage::ApplyFix;
                if let Some((recording, title)) = what_if.update(msg, files, &mut cx) {
                    self.controls.diagnosis.copy_start = None;
                    self.opening =
                        Some(Opening::replaying(recording, RecordingOrigin::Copy(title)));
                } else if applies_fix {
                    self.playback_handler().follow_cursor();
                }
            }
        }
    }

    fn wait_for_cluster(&mut self) {
        let Some(run) = &self.run else { return };
        self.route(PlaybackMessage::Seek(run.world().now() + WAIT).into());
        self.tools.what_if.refresh();
        self.effects.push(Effect::Focus("what-if-title"));
    }

    fn open_example_project(&mut self) {
        let Some(files) = self.tools.what_if.example_project() else { return };
        self.open_named(files, word(self.page.lang, "what-if-example-project"), None);
        self.run.iter_mut().for_each(finish_creation);
        self.playback_handler().follow_cursor();
        self.effects.push(Effect::Focus("what-if-title"));
    }
}
