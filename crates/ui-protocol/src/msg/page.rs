//! Handles the messages that affect only the page's own state: its panels, dialogs and sizes.

use super::Msg;
use crate::page::{Page, Panel};

impl Page {
    /// Applies a message to the page's state. Messages about anything else are ignored.
    pub fn update(&mut self, msg: Msg) {
        match msg {
            Msg::LogsOf(of) => self.logs_of = of,
            Msg::Console(tab) => {
                self.console = tab;
                self.show(Panel::Console, true);
            }
            Msg::Inspector(tab) => self.inspector = tab,
            Msg::Panel(panel) => self.show(panel, !self.open.has(panel)),
            Msg::Show(panel) => self.show(panel, true),
            Msg::Dialog(dialog) => (self.dialog, self.asked) = (dialog, None),
            Msg::LedgerWords(words) => self.ledger.words = words,
            Msg::LedgerState(state) => self.ledger.state = state,
            Msg::Explain(asked) => self.asked = Some(asked),
            Msg::CloseTerm(place) => {
                // Another term may have been opened in the meantime.
                self.asked = self.asked.filter(|asked| asked.place != place);
            }
            Msg::Resized { window, stage, track } => {
                self.window = window;
                // A stage that is hidden behind a panel keeps its size.
                if 0.0 < stage.0 && 40.0 < stage.1 {
                    self.stage = (stage.0.max(160.0), stage.1.max(120.0));
                }
                if 0.0 < track {
                    self.track = track.max(80.0);
                }
            }
            _ => {}
        }
    }
}
