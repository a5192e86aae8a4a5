//! Handles the console, the other panels, the dialogs and the preferences.

use crate::Session;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::console::HEIGHT;
use slotlab_ui_protocol::messages::{ConsoleMessage, PageMessage};
use slotlab_ui_protocol::page::{Panel, Topic};
use slotlab_ui_protocol::view::navigation::SideTab;

impl Session {
    pub(super) fn on_console(&mut self, msg: ConsoleMessage) {
        // These show the running cluster, which the builder's preview hides.
        if matches!(
            msg,
            ConsoleMessage::ShowTab(_) | ConsoleMessage::Submit | ConsoleMessage::RunLine(_)
        ) {
            self.leave_builder();
        }
        match msg {
            ConsoleMessage::OpenTerminal(ix) => {
                self.controls_handler().close_menu();
                self.console_handler().select_node(ix);
            }
            ConsoleMessage::FocusPrompt => self.effects.push(Effect::Focus("cli")),
            ConsoleMessage::Input(line) => self.console.line_editor.set(line),
            ConsoleMessage::Submit => {
                self.ensure_run();
                self.console_handler().submit();
            }
            ConsoleMessage::RunLine(line) => self.console_handler().run_line(&line),
            ConsoleMessage::Press(press) => self.console_handler().press(press),
            ConsoleMessage::FollowRedirects(follow) => {
                (self.console.node, self.console.follows_redirects) =
                    (self.console_target(), follow)
            }
            ConsoleMessage::ConsoleHeight(height) => {
                self.page.resize_console(height);
                self.effects.persist(HEIGHT, format!("{:.0}", self.page.console_height));
            }
            ConsoleMessage::WatchBoot => self.console_handler().watch_boot(),
            ConsoleMessage::ShowTab(tab) => self.console_handler().show_tab(tab),
        }
    }

    pub(super) fn on_page(&mut self, msg: PageMessage) {
        // The inspector shows the running cluster, which the builder's preview hides.
        if matches!(msg, PageMessage::TogglePanel(Panel::Node)) {
            self.leave_builder();
        }
        match msg {
            PageMessage::TogglePanel(Panel::Node) | PageMessage::ShowPanel(Panel::Node)
                if self.is_behind_tab(SideTab::Node) =>
            {
                self.navigation.front_tab = SideTab::Node;
            }
            PageMessage::TogglePanel(Panel::Console) => self.console_handler().toggle_panel(),
            PageMessage::TogglePanel(panel) => self.page.toggle(panel),
            PageMessage::ShowPanel(panel) => self.page.show(panel, true),
            PageMessage::FilterLogs(container) => self.page.log_container = container,
            PageMessage::Inspector(tab) => self.page.inspector = tab,
            PageMessage::Dialog(dialog) => self.show_dialog(dialog),
            PageMessage::SearchLedger(words) => self.page.ledger.words = words,
            PageMessage::FilterLedger(state) => self.page.ledger.state = state,
            PageMessage::OpenTerm(term) => self.page.open_term = Some(term),
            // Another term may have been opened in the meantime.
            PageMessage::CloseTerm(place) => {
                _ = self.page.open_term.take_if(|it| it.occurrence == place)
            }
            PageMessage::Dismiss => self.dismiss_warnings(),
            PageMessage::DismissGreeting => {
                self.sharing.shared_run.iter_mut().for_each(|shared| shared.shows_notice = false)
            }
            PageMessage::Steps(is_shown) => {
                let is_first_tour = self.lab_tour().is_none() && self.embed.article.is_none();
                self.learning.tour.show(is_shown, is_first_tour, &mut self.effects);
                self.navigation.open(Topic::Failover);
            }
            PageMessage::Lang(lang) => {
                self.has_chosen_language = true;
                self.page.lang = lang;
                self.editor.translate(lang);
                self.effects.persist("lang", lang.tag());
                self.effects.push(Effect::ApplyTheme);
            }
            PageMessage::Theme(theme) => {
                self.page.theme = theme;
                self.effects.persist("theme", theme.name());
                self.effects.push(Effect::ApplyTheme);
            }
        }
    }

    /// Dismisses the notice and the warnings that are shown with it.
    fn dismiss_warnings(&mut self) {
        self.warnings.hides_unsaved |= self.warns_unsaved();
        (self.notice, self.warnings.skipped) = (None, None);
    }
}
