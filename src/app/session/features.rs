//! Lends each feature its own state and the shared context, and does for What if what the context cannot.

use crate::app::Session;
use crate::app::builder::Builder;
use crate::app::classroom::handler::ClassroomHandler;
use crate::app::console::input::ConsoleHandler;
use crate::app::console::prompt::Prompt;
use crate::app::context::Context;
use crate::app::controls::handler::ControlsHandler;
use crate::app::effects::Effect;
use crate::app::failures::FailuresPanel;
use crate::app::hashing::Hashing;
use crate::app::keys::KeysPanel;
use crate::app::labs::opening::{Opening, Whose};
use crate::app::lessons::handler::LessonHandler;
use crate::app::lessons::query::LessonState;
use crate::app::playback::handler::PlaybackHandler;
use crate::app::storage::records::Records;
use crate::app::what_if::WhatIf;
use crate::app::what_if::source::finish_creation;
use crate::compose::Files;
use crate::protocol::msg::Msg;
use crate::protocol::msg::what_if::WhatIfMsg;
use crate::protocol::page::{Dialog, Topic};
use crate::say::word;
use crate::words::Millis;

/// A macro, because a method would borrow all of the session.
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
    pub(super) fn context(&mut self) -> Context<'_> {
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

    pub(super) fn builder(&mut self) -> (&mut Builder, Context<'_>) {
        (&mut self.builder, context!(self))
    }

    pub(super) fn what_if(&mut self) -> (&mut WhatIf, &Files, Context<'_>) {
        (&mut self.what_if, self.bench.files(), context!(self))
    }

    pub(super) fn transport(&mut self) -> PlaybackHandler<'_> {
        PlaybackHandler { lens: &mut self.lens, card: &mut self.card, cx: context!(self) }
    }

    pub(super) fn prompt(&self) -> Prompt<'_> {
        Prompt {
            run: &self.run,
            page: &self.page,
            asked: self.asked,
            follow: self.follow,
            detour: self.detour,
            typing: &self.typing,
            in_lesson: self.class.at.is_some(),
        }
    }

    pub(super) fn console(&mut self) -> ConsoleHandler<'_> {
        ConsoleHandler {
            asked: &mut self.asked,
            follow: self.follow,
            detour: &mut self.detour,
            typing: &mut self.typing,
            queue: &mut self.queue,
            files: self.bench.files(),
            unfold: &mut self.unfold,
            wiped: &mut self.wiped,
            in_lesson: self.class.at.is_some(),
            cx: context!(self),
        }
    }

    pub(super) fn controls(&mut self) -> ControlsHandler<'_> {
        ControlsHandler {
            selected: &mut self.selected,
            menu: &mut self.menu,
            drawing: &mut self.drawing,
            hand: &mut self.hand,
            moving: &mut self.moving,
            unfolded: &mut self.unfolded,
            keys: &mut self.keys,
            cx: context!(self),
        }
    }

    pub(super) fn records(&mut self) -> Records<'_> {
        Records { storage: &mut self.storage, effects: &mut self.effects, date: self.shelf.date() }
    }

    pub(crate) fn lesson_state(&self) -> LessonState<'_> {
        LessonState {
            class: &self.class,
            visit: self.visit(),
            run: &self.run,
            storage: &self.storage,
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
            cx: context!(self),
        }
    }

    pub(super) fn classroom(&mut self) -> ClassroomHandler<'_> {
        ClassroomHandler {
            desk: &mut self.desk,
            class: &mut self.class,
            shelf: &mut self.shelf,
            storage: &mut self.storage,
            cx: context!(self),
        }
    }
}

/// The time of [`WhatIfMsg::Wait`].
const WAIT: Millis = Millis::from_s(10);

// The messages of "What if" that reach beyond it: time, labs and dialogs.
impl Session {
    #[inline(never)]
    pub(super) fn on_what_if(&mut self, msg: WhatIfMsg) {
        self.navigation.open(Topic::WhatIf);
        let (what_if, files, mut cx) = self.what_if();
        match msg {
            WhatIfMsg::Wait => self.wait_for_cluster(),
            WhatIfMsg::OpenExampleProject => self.open_example_project(),
            WhatIfMsg::Share => {
                if !what_if.share_without_passwords(files, &mut cx) {
                    self.show(Some(Dialog::Share));
                }
            }
            msg => {
                let applies = msg == WhatIfMsg::ApplyFix;
                if let Some((recording, title)) = what_if.update(msg, files, &mut cx) {
                    self.diagnosis.copy_start = None;
                    self.opening = Some(Opening::playing(recording, Whose::Copy(title)));
                } else if applies {
                    self.transport().follow_cursor();
                }
            }
        }
    }

    fn wait_for_cluster(&mut self) {
        let Some(run) = &self.run else { return };
        self.take(Msg::Seek(run.world().now() + WAIT));
        self.what_if.refresh();
        self.effects.push(Effect::Focus("what-if-title"));
    }

    fn open_example_project(&mut self) {
        let Some(files) = self.what_if.example_project() else { return };
        self.open_named(files, word(self.page.lang, "what-if-example-project"), None);
        self.run.iter_mut().for_each(finish_creation);
        self.transport().follow_cursor();
        self.effects.push(Effect::Focus("what-if-title"));
    }
}
