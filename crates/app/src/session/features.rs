//! Gives each feature its own part of the session's state together with the shared `Context`. Also handles the "What
//! if" messages that need more than the context.

use crate::Session;
use crate::classroom::handler::ClassroomHandler;
use crate::context::Context;
use crate::controls::failures::FailuresPanel;
use crate::controls::handler::ControlsHandler;
use crate::controls::hashing::Hashing;
use crate::controls::keys::KeysPanel;
use crate::effects::Effect;
use crate::labs::opening::{Opening, RecordingOrigin};
use crate::labs::storage::records::Records;
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use crate::simulation::console::input::ConsoleHandler;
use crate::simulation::console::prompt::Prompt;
use crate::simulation::playback::handler::PlaybackHandler;
use crate::tools::builder::Builder;
use crate::tools::what_if::WhatIf;
use crate::tools::what_if::source::finish_creation;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::word;
use slotlab_common::primitives::Millis;
use slotlab_ui_protocol::msg::PlaybackMessage;
use slotlab_ui_protocol::msg::what_if::WhatIfMsg;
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
        (&mut self.hashing, context!(self))
    }

    pub(super) fn keys_panel(&mut self) -> (&mut KeysPanel, Context<'_>) {
        (&mut self.keys_panel, context!(self))
    }

    pub(super) fn failures_panel(&mut self) -> (&mut FailuresPanel, Context<'_>) {
        (&mut self.failures_panel, context!(self))
    }

    pub(crate) fn builder(&mut self) -> (&mut Builder, Context<'_>) {
        (&mut self.builder, context!(self))
    }

    pub(super) fn what_if(&mut self) -> (&mut WhatIf, &Files, Context<'_>) {
        (&mut self.what_if, self.bench.files(), context!(self))
    }

    pub fn playback_handler(&mut self) -> PlaybackHandler<'_> {
        PlaybackHandler { zoom: &mut self.lens, card: &mut self.card, cx: context!(self) }
    }

    pub(super) fn prompt(&self) -> Prompt<'_> {
        Prompt {
            run: &self.run,
            page: &self.page,
            chosen: self.asked,
            follow: self.follow,
            fallback_node: self.fallback_node,
            typing: &self.typing,
            in_lesson: self.class.at.is_some(),
        }
    }

    pub(crate) fn console(&mut self) -> ConsoleHandler<'_> {
        ConsoleHandler {
            asked: &mut self.asked,
            follow: self.follow,
            fallback_node: &mut self.fallback_node,
            typing: &mut self.typing,
            queue: &mut self.queue,
            files: self.bench.files(),
            panel_auto_open: &mut self.unfold,
            wiped: &mut self.wiped,
            remarks: &mut self.remarks,
            in_lesson: self.class.at.is_some(),
            cx: context!(self),
        }
    }

    pub(super) fn controls(&mut self) -> ControlsHandler<'_> {
        ControlsHandler {
            selected: &mut self.selected,
            menu: &mut self.menu,
            partition_draft: &mut self.drawing,
            slot_selection: &mut self.hand,
            migration: &mut self.moving,
            unfolded: &mut self.unfolded,
            open_key: &mut self.open_key,
            cx: context!(self),
        }
    }

    pub(crate) fn records(&mut self) -> Records<'_> {
        Records { storage: &mut self.storage, effects: &mut self.effects, date: self.shelf.date() }
    }

    pub(crate) fn lesson_state(&self) -> LessonState<'_> {
        LessonState {
            class: &self.class,
            visit: self.lesson_visit(),
            run: &self.run,
            storage: &self.storage,
            is_moving_range: self.moving.is_some(),
        }
    }

    pub(crate) fn lessons(&mut self) -> LessonHandler<'_> {
        let (lab, date) = (self.shelf.open().lab, self.shelf.date());
        let visit = self.shelf.get_mut(lab).and_then(|lab| lab.lesson.as_mut());
        LessonHandler {
            class: &mut self.class,
            visit,
            storage: &mut self.storage,
            date,
            is_moving_range: self.moving.is_some(),
            cx: context!(self),
        }
    }

    pub(crate) fn classroom(&mut self) -> ClassroomHandler<'_> {
        ClassroomHandler {
            classroom: &mut self.desk,
            class: &mut self.class,
            lab_store: &mut self.shelf,
            storage: &mut self.storage,
            cx: context!(self),
        }
    }
}

/// How far [`WhatIfMsg::Wait`] advances simulated time.
const WAIT: Millis = Millis::from_s(10);

// The "What if" messages that affect other features: playback, labs and dialogs.
impl Session {
    #[inline(never)]
    pub(crate) fn on_what_if(&mut self, msg: WhatIfMsg) {
        self.navigation.open(Topic::WhatIf);
        let (what_if, files, mut cx) = self.what_if();
        match msg {
            WhatIfMsg::Wait => self.wait_for_cluster(),
            WhatIfMsg::OpenExampleProject => self.open_example_project(),
            WhatIfMsg::Share => self.show_dialog(Some(Dialog::Share)),
            msg => {
                let applies = msg == WhatIfMsg::ApplyFix;
                if let Some((recording, title)) = what_if.update(msg, files, &mut cx) {
                    self.diagnosis.copy_start = None;
                    self.opening = Some(Opening::playing(recording, RecordingOrigin::Copy(title)));
                } else if applies {
                    self.playback_handler().follow_cursor();
                }
            }
        }
    }

    fn wait_for_cluster(&mut self) {
        let Some(run) = &self.run else { return };
        self.route(PlaybackMessage::Seek(run.world().now() + WAIT).into());
        self.what_if.refresh();
        self.effects.push(Effect::Focus("what-if-title"));
    }

    fn open_example_project(&mut self) {
        let Some(files) = self.what_if.example_project() else { return };
        self.open_named(files, word(self.page.lang, "what-if-example-project"), None);
        self.run.iter_mut().for_each(finish_creation);
        self.playback_handler().follow_cursor();
        self.effects.push(Effect::Focus("what-if-title"));
    }
}
