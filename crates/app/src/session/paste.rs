//! Handles text that is pasted into the page or the prompt, such as the listing of a cluster.

use crate::Session;
use crate::labs::missing_conf;
use crate::labs::opening::{Opening, RecordingOrigin, is_cluster, is_compose};
use crate::labs::pasted_cluster::PasteDraft;
use slotlab_client_tools::{compose, paste};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::World;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::links::has_link;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::why::CREATE_LINES;
use slotlab_ui_protocol::page::{Dialog, Topic};

/// The most servers that are started within one frame. Larger pasted clusters start over several frames.
const MAX_SERVERS_PER_FRAME: usize = 100;
/// The time until restarted masters serve and replicas have their data: one second to connect, five of
/// `repl-diskless-sync-delay`, and one until the master next checks its timer.
const SETTLE_TIME: Millis = Millis(7500);

impl Session {
    /// Opens pasted text if it is in a recognized format, and ignores it otherwise.
    pub(super) fn paste(&mut self, text: &str) {
        if has_link(text) || is_compose(text) {
            self.open_recording(text);
        } else if self.is_create_output(text) {
            self.route(Message::Build(BuildMessage::Steps(CreateStepsMessage::Paste(
                text.to_owned(),
            ))));
        } else if is_cluster(text) {
            self.offer_cluster(text);
        } else if let Some(hosts) = self.hosts_from_pods(text) {
            self.write_hosts(Some(hosts));
        } else if let Some(files) = missing_conf::from_pasted_text(self.editor.parsed(), text) {
            self.add_files(&files);
        }
    }

    /// The hosts of the open lab, if it is a pasted cluster and the text is a table of its pods.
    pub(super) fn hosts_from_pods(&self, text: &str) -> Option<Vec<compose::hosts::DeclaredHost>> {
        let run = self
            .run
            .as_ref()
            .filter(|run| self.can_edit_hosts() && !run.initial_spec().is_fresh())?;
        run.regrouped_by_pods(&paste::Listing::read(text))
    }

    /// In the topic "Build a cluster", the output of create opens its steps, not a lab.
    pub(super) fn is_create_output(&self, text: &str) -> bool {
        let is_asked = self.navigation.topic == Topic::Build && self.page.dialog.is_none();
        is_asked && (self.tools.builder.awaits_output() || text.contains(CREATE_LINES[0].0))
    }

    /// Handles text pasted into the prompt after `before`. A cluster listing, a compose file or a link is opened.
    /// Several lines run as commands; a single line stays in the field.
    pub(super) fn paste_in_prompt(&mut self, text: &str, before: String) {
        let is_file = is_compose(text) && !text.contains("<<") && !text.contains("cat ")
            || missing_conf::from_pasted_text(self.editor.parsed(), text).is_some();
        // A quoted link is a command's argument.
        let is_link = before.trim().is_empty()
            && text.split_whitespace().any(|word| has_link(word) && !word.contains(['"', '\'']));
        if is_link || is_cluster(text) || is_file || self.hosts_from_pods(text).is_some() {
            self.console.line_editor.set(before);
            return self.paste(text);
        }
        if text.trim_end().contains(['\n', '\r']) {
            self.leave_builder();
            self.ensure_run();
            let text = before + text;
            self.console.line_editor.set(String::new());
            text.lines().for_each(|line| self.console.line_editor.remember(line));
            self.console_handler().enqueue(text.trim_end());
            self.console.queue.was_pasted = true;
        }
    }

    /// Opens the dialog for pasting a cluster, filled with `text`.
    pub(super) fn offer_cluster(&mut self, text: &str) {
        self.show_dialog(Some(Dialog::Paste));
        self.import.pasted =
            Some(PasteDraft::new(text, &paste::Listing::read(text), self.page.lang));
    }

    pub(super) fn paste_cluster(&mut self, msg: PasteMessage) {
        match msg {
            PasteMessage::Text(text) => {
                let initial = self.import.pasted.as_ref().map(|draft| draft.initial_text.clone());
                let draft = PasteDraft::new("", &paste::Listing::read(&text), self.page.lang);
                self.import.pasted =
                    Some(PasteDraft { initial_text: initial.unwrap_or_default(), ..draft });
            }
            PasteMessage::Open => self.open_cluster(),
        }
    }

    /// Opens the pasted cluster as a new lab. A large cluster takes a while to start, so it is simulated over several
    /// frames like a recording, while the open lab stays on the page.
    pub(super) fn open_cluster(&mut self) {
        let Some(files) = self.import.pasted.take().and_then(|draft| draft.project.files) else {
            return;
        };
        self.show_dialog(None);
        let spec = compose::read(&files).spec;
        match spec.filter(|spec| MAX_SERVERS_PER_FRAME < spec.servers().count()) {
            Some(spec) => {
                let at = (World::creation_deadline(&spec).0 + SETTLE_TIME.0) * 1000;
                let recording =
                    Recording { at, clock_origin: at, ..Recording::new(spec, self.seed) };
                self.opening = Some(Opening::replaying(recording, RecordingOrigin::Pasted(files)));
            }
            None => self.open_pasted_lab(files, None),
        }
    }
}
