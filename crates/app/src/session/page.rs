//! Handles the console, the other panels, the dialogs and the preferences.

use crate::Session;
use crate::effects::Effect;
use crate::simulation::console::input;
use slotlab_ui_protocol::msg::{ConsoleMessage, PageMessage};
use slotlab_ui_protocol::page::{Panel, Topic};
use slotlab_ui_protocol::view::navigation::SideTab;

impl Session {
    pub(super) fn on_console(&mut self, msg: ConsoleMessage) {
        // These show the running cluster, which the builder's preview hides.
        if matches!(
            msg,
            ConsoleMessage::Console(_) | ConsoleMessage::Submit | ConsoleMessage::Say(_)
        ) {
            self.leave_builder();
        }
        match msg {
            ConsoleMessage::OpenTerminal(ix) => {
                self.controls().close_menu();
                self.console().talk_to(ix);
            }
            ConsoleMessage::Prompt => self.effects.push(Effect::Focus("cli")),
            ConsoleMessage::Input(line) => self.typing.set(line),
            ConsoleMessage::Submit => {
                self.ensure_run();
                self.console().submit();
            }
            ConsoleMessage::Say(line) => self.console().run_line(&line),
            ConsoleMessage::Press(press) => self.console().press(press),
            ConsoleMessage::Follow(follow) => (self.asked, self.follow) = (self.asked(), follow),
            ConsoleMessage::ConsoleHeight(height) => {
                self.page.resize_console(height);
                self.effects.persist(input::HEIGHT, format!("{:.0}", self.page.console_height));
            }
            ConsoleMessage::WatchBoot => self.console().watch_boot(),
            ConsoleMessage::Console(tab) => self.console().show_tab(tab),
        }
    }

    pub(super) fn on_page(&mut self, msg: PageMessage) {
        // The inspector shows the running cluster, which the builder's preview hides.
        if matches!(msg, PageMessage::Panel(Panel::Node)) {
            self.leave_builder();
        }
        match msg {
            PageMessage::Panel(Panel::Node) | PageMessage::Show(Panel::Node)
                if self.is_behind_tab(SideTab::Node) =>
            {
                self.navigation.front = SideTab::Node;
            }
            PageMessage::Panel(Panel::Console) => self.console().toggle_panel(),
            PageMessage::Panel(panel) => self.page.toggle(panel),
            PageMessage::Show(panel) => self.page.show(panel, true),
            PageMessage::LogsOf(container) => self.page.logs_of = container,
            PageMessage::Inspector(tab) => self.page.inspector = tab,
            PageMessage::Dialog(dialog) => self.show_dialog(dialog),
            PageMessage::LedgerWords(words) => self.page.ledger.words = words,
            PageMessage::LedgerState(state) => self.page.ledger.state = state,
            PageMessage::Explain(term) => self.page.asked = Some(term),
            // Another term may have been opened in the meantime.
            PageMessage::CloseTerm(place) => _ = self.page.asked.take_if(|it| it.place == place),
            PageMessage::Dismiss => self.dismiss_warnings(),
            PageMessage::Greeted => self.guest.iter_mut().for_each(|guest| guest.greets = false),
            PageMessage::Steps(shown) => {
                let is_first_tour = self.lab_tour().is_none() && self.article.is_none();
                self.steps.show(shown, is_first_tour, &mut self.effects);
                self.navigation.open(Topic::Failover);
            }
            PageMessage::Lang(lang) => {
                self.has_chosen_language = true;
                self.page.lang = lang;
                self.bench.translate(lang);
                self.effects.persist("lang", lang.tag());
                self.effects.push(Effect::Dress);
            }
            PageMessage::Theme(theme) => {
                self.page.theme = theme;
                self.effects.persist("theme", theme.name());
                self.effects.push(Effect::Dress);
            }
        }
    }

    /// Dismisses the notice and the warnings that are shown with it.
    fn dismiss_warnings(&mut self) {
        self.warnings.hides_unsaved |= self.warns_unsaved();
        (self.notice, self.warnings.skipped) = (None, None);
    }
}
