//! Visits every text in a recording that came from the user.

use super::requests::Requests;
use slotlab_client_tools::compose::{Files, HOME};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{Program, Server};
use slotlab_common::primitives::order::Gather;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::Recording;
use std::collections::BTreeMap;

pub(super) type Texts = BTreeMap<String, String>;

/// A text, by what reads it.
pub(super) enum Item<'a> {
    /// Files by path.
    Files(&'a mut Texts),
    /// A shell's command line.
    Line(&'a mut String),
    /// What is typed or piped into a program.
    Input(&'a mut String),
    /// The arguments of a program.
    Argv(&'a mut [String]),
    /// A command for a server.
    Command(&'a mut [String]),
    Password(&'a mut String),
    /// Environment variables by name.
    Variables(&'a mut Texts),
    Server(&'a mut Server),
}

/// A recording, and the requests in its external clients' bytes.
pub(super) struct Content {
    recording: Recording,
    requests: Requests,
}

impl Content {
    pub(super) fn new(recording: Recording) -> Content {
        Content { requests: Requests::read(&recording.actions), recording }
    }

    pub(super) fn into_recording(mut self) -> Recording {
        self.requests.write(&mut self.recording.actions);
        self.recording
    }

    pub(super) fn spec(&self) -> &Spec {
        &self.recording.spec
    }

    /// Removes the files with these paths from every container.
    pub(super) fn unmount(&mut self, is_removed: fn(&str) -> bool) {
        for container in &mut self.recording.spec.containers {
            if let Program::Shell(start) = &mut container.program {
                start.files.retain(|path, _| !is_removed(path));
            }
        }
    }

    /// The tag of the sender's language.
    pub(super) fn lang(&self) -> &str {
        self.recording.context.as_ref().map_or("", |it| &it.lang)
    }

    /// Where the project is on the simulated host, with a slash.
    pub(super) fn root(&self) -> String {
        format!("{HOME}/{}/", self.recording.spec.project)
    }

    /// Each state of the project's files: those of the lab, and the host's copy after each update.
    pub(super) fn projects(&self) -> Vec<Files> {
        let (root, mut copy) = (self.root(), Files::new());
        let mut states: Vec<_> = self.recording.context.iter().map(|it| it.files.clone()).collect();
        for (_, action) in &self.recording.actions {
            let Action::CopyFiles { files, .. } = action else { continue };
            for (path, text) in files {
                text.iter().for_each(|it| copy.insert(path.trim_start_matches(&root), it));
            }
            states.push(copy.clone());
        }
        states.retain(|it| !it.is_empty());
        states
    }

    pub(super) fn visit(&mut self, visit: &mut dyn FnMut(Item<'_>)) {
        visit_spec(&mut self.recording.spec, visit);
        if let Some(lab_context) = self.recording.context.as_mut().filter(|it| !it.files.is_empty())
        {
            let mut files = lab_context.files.iter().map(|it| (it.0.into(), it.1.into())).gather();
            visit(Item::Files(&mut files));
            lab_context.files = Files::from(files);
        }
        self.recording.actions.iter_mut().for_each(|(_, action)| visit_action(action, visit));
        self.requests.commands().for_each(|words| visit(Item::Command(words)));
    }
}

pub(super) fn visit_spec(spec: &mut Spec, visit: &mut dyn FnMut(Item<'_>)) {
    for container in &mut spec.containers {
        match &mut container.program {
            Program::Server(server) => visit(Item::Server(server)),
            Program::Cli { argv, stdin, .. } => {
                visit(Item::Argv(argv));
                stdin.iter_mut().for_each(|it| visit(Item::Input(it)));
            }
            Program::Shell(start) => {
                visit(Item::Argv(&mut start.argv));
                visit(Item::Input(&mut start.input));
                visit(Item::Files(&mut start.files));
                visit(Item::Variables(&mut start.variables));
            }
            Program::Other { .. } => {}
        }
        visit(Item::Variables(&mut container.variables));
    }
}

fn visit_action(action: &mut Action, visit: &mut dyn FnMut(Item<'_>)) {
    let mut login = |words: &mut Vec<String>| {
        words.last_mut().into_iter().for_each(|it| visit(Item::Password(it)));
    };
    match action {
        Action::StartApplication { spec, .. } => login(&mut spec.credentials),
        Action::StartWriter { writer, .. } => login(&mut writer.credentials),
        Action::AddKeys { spec, .. } => login(&mut spec.access.credentials),
        Action::SetTraffic { spec, .. } => login(&mut spec.access.credentials),
        Action::OpenClient { argv, .. } => visit(Item::Argv(argv)),
        Action::RunJob { argv, stdin, .. } => {
            visit(Item::Argv(argv));
            stdin.iter_mut().for_each(|it| visit(Item::Input(it)));
        }
        Action::Script { line, .. } | Action::Shell { line, .. } => visit(Item::Line(line)),
        Action::Type { line, .. } => visit(Item::Input(line)),
        Action::Command { argv, .. } => visit(Item::Command(argv)),
        Action::CopyFiles { files, .. } => visit_copied(files, visit),
        Action::Pin(pins) => {
            let orders = &mut std::sync::Arc::make_mut(pins).orders;
            orders.iter_mut().for_each(|(argv, _)| visit(Item::Argv(argv)));
        }
        // `Requests` has its text.
        Action::Bytes { .. }
        | Action::Kill(_)
        | Action::Crash(_)
        | Action::KillProcess(_)
        | Action::Terminate(_)
        | Action::Stop(_)
        | Action::Start(_)
        | Action::Restart(_)
        | Action::Remove { .. }
        | Action::Pause(_)
        | Action::Resume(_)
        | Action::LoseDisk(_)
        | Action::LosePower(_)
        | Action::Clock { .. }
        | Action::AddServer { .. }
        | Action::NewAddress(_)
        | Action::Rule(_)
        | Action::RemoveRule(_)
        | Action::Heal
        | Action::Latency(_)
        | Action::DropPacket(_)
        | Action::DelayPacket(..)
        | Action::DeliverNow(_)
        | Action::StartLoad { .. }
        | Action::CancelAddKeys
        | Action::Dial { .. }
        | Action::BytesAccepted { .. }
        | Action::CloseClient(_)
        | Action::Interrupt(_)
        | Action::InvalidScript { .. } => {}
    }
}

#[inline(never)]
fn visit_copied(files: &mut Vec<(String, Option<String>)>, visit: &mut dyn FnMut(Item<'_>)) {
    let Some((first, Some(_))) = files.first().cloned() else { return };
    let mut written: Texts =
        files.drain(..).filter_map(|(path, text)| Some((path, text?))).gather();
    visit(Item::Files(&mut written));
    // The action must stay, and cannot be empty.
    if written.is_empty() {
        written.insert(first, String::new());
    }
    files.extend(written.into_iter().map(|(path, text)| (path, Some(text))));
}
