//! The messages of the topic "What if" that reach beyond it: time, labs and dialogs.

use crate::app::Session;
use crate::app::effects::Wish;
use crate::app::labs::opening::{Opening, Whose};
use crate::app::what_if::source::finish_creation;
use crate::say::word;
use crate::seam::msg::Msg;
use crate::seam::msg::what_if::WhatIfMsg;
use crate::seam::page::{Dialog, Topic};
use crate::words::Millis;

/// The time of [`WhatIfMsg::Wait`].
const WAIT: Millis = Millis::from_s(10);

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
        self.effects.push(Wish::Focus("what-if-title"));
    }

    fn open_example_project(&mut self) {
        let Some(files) = self.what_if.example_project() else { return };
        self.open_named(files, word(self.page.lang, "what-if-example-project"), None);
        self.run.iter_mut().for_each(finish_creation);
        self.transport().follow_cursor();
        self.effects.push(Wish::Focus("what-if-title"));
    }
}
