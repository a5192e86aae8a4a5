//! Suggests the next step in a user's own lab that has no cluster yet, and explains why it has none.

use crate::Session;
use crate::simulation::console::shell::address;
use crate::simulation::run::Run;
use slotlab_client_tools::compose::{DiagnosticCode, Severity};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::Spec;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::ContainerState::{Created, Exited, Loading, Starting};
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage, ProjectMessage};
use slotlab_ui_protocol::page::{Panel, Topic};
use slotlab_ui_protocol::view::button::Button;

const MIN_MASTERS: usize = 3;

/// A step that the user has to take, and the buttons that take it.
pub(crate) struct Advice {
    pub(crate) text: String,
    pub(crate) buttons: Vec<Button>,
}

pub(crate) fn advice(session: &Session) -> Option<Advice> {
    let is_own_lab = session
        .labs
        .get(session.labs.open().lab)
        .is_some_and(|it| it.built_in_name.is_empty() && it.lesson.is_none());
    let had_cluster = |run: &Run| {
        let samples = run.timeline().availability_of(run.timeline().current_branch());
        !run.initial_spec().is_fresh()
            || samples.iter().any(|(_, it)| it.served() == u32::from(Slot::COUNT))
    };
    let is_shown = session.screen().has_site_links && session.navigation.topic == Topic::Failover;
    (is_own_lab && is_shown && !session.run.iter().any(had_cluster)).then(|| next(session))?
}

/// The advice's buttons, repeated below the editor because the editor may cover the advice.
pub(crate) fn in_files(session: &Session) -> Vec<Button> {
    if !session.page.open.has(Panel::Files) {
        return Vec::new();
    }
    let buttons =
        advice(session).or_else(|| missing_files(session)).into_iter().flat_map(|it| it.buttons);
    let choice = |Button { label, message, commands, .. }| {
        let is_useful = match &message {
            Some(Message::Project(ProjectMessage::Files(FileChange::New(path)))) => {
                session.editor.files().get(path).is_none()
            }
            Some(Message::Project(ProjectMessage::Boot)) => !commands.is_empty(),
            _ => true,
        };
        is_useful.then_some(Button { label, message, ..Button::default() })
    };
    buttons.filter_map(choice).collect()
}

#[inline(never)]
fn next(session: &Session) -> Option<Advice> {
    let (lang, editor) = (session.page.lang, &session.editor);
    let run = session.run.as_ref().filter(|run| !run.shown_servers().is_empty());
    let has_compose = editor.files().compose_file().is_some();
    if has_compose && let Some(advice) = file_problem(session) {
        return Some(advice);
    }
    let (id, button) = match run {
        Some(run) if !is_outdated(session, run) => {
            return without_cluster(session, run);
        }
        Some(_) => (
            "next-boot",
            Button::new(word(lang, "boot-changed"), Message::Project(ProjectMessage::Boot)),
        ),
        None if has_compose && editor.parsed().spec.is_none() => return None,
        None if has_compose => (
            "next-up",
            Button {
                commands: vec!["docker-compose up -d".into()],
                ..Button::new(word(lang, "next-up-button"), Message::Project(ProjectMessage::Boot))
            },
        ),
        None => ("next-compose", file_button(lang, "file-make", "docker-compose.yml")),
    };
    Some(Advice { text: word(lang, id), buttons: vec![button] })
}

fn file_problem(session: &Session) -> Option<Advice> {
    let (lang, files, project) =
        (session.page.lang, session.editor.files(), session.editor.parsed());
    let configs = project.configs.values().map(String::as_str);
    let mut needed = files.compose_file().map(|(path, _)| path).into_iter().chain(configs);
    if let Some(path) = needed.find(|path| files.get(path).is_some_and(|it| it.trim().is_empty())) {
        let description = text(lang, "next-fill", &[("name", path.into())]);
        return Some(Advice {
            text: description,
            buttons: vec![file_button(lang, "next-open", path)],
        });
    }
    missing_files(session).or_else(|| {
        let error = project.diagnostics.iter().find(|it| it.severity() == Severity::Error);
        let diagnostic = error
            .or(project.diagnostics.iter().find(|it| it.code == DiagnosticCode::ClusterDisabled))?;
        let localized = diagnostic.localize(lang);
        let description = format!("{} {}", localized.description, localized.details.join(" "));
        Some(Advice {
            text: description,
            buttons: vec![file_button(lang, "next-open", &diagnostic.at.file)],
        })
    })
}

/// Names the missing configuration files in one sentence.
pub(crate) fn missing_sentence(lang: Lang, paths: &[String]) -> String {
    let names = match paths {
        [first, _, _, .., last] => format!("{first}, …, {last}"),
        _ => paths.join(", "),
    };
    text(lang, "next-conf-missing", &[("count", paths.len().into()), ("names", names.into())])
}

fn missing_files(session: &Session) -> Option<Advice> {
    let (lang, paths) = (session.page.lang, session.editor.missing_confs());
    let first = paths.first()?;
    let button = match session.editor.missing_conf_copies() {
        Some(mut copies) => {
            copies.ports.dedup();
            let ports = match &copies.ports[..] {
                [first, .., last] if copies.ports.iter().copied().eq(*first..=*last) => {
                    format!("{first}–{last}")
                }
                all => all.iter().map(u16::to_string).collect::<Vec<_>>().join(", "),
            };
            let args = [
                ("name", copies.source.into()),
                ("ports", ports.into()),
                ("count", copies.ports.len().into()),
            ];
            let copy = Button::new(
                text(lang, "next-copy", &args),
                Message::Project(ProjectMessage::CopyConf),
            );
            Button { description: word(lang, "next-copy-says"), ..copy }
        }
        None => file_button(lang, "file-make", first),
    };
    let description =
        format!("{} {}", missing_sentence(lang, &paths), word(lang, "next-conf-effect"));
    Some(Advice { text: description, buttons: vec![button] })
}

fn without_cluster(session: &Session, run: &Run) -> Option<Advice> {
    let (lang, world) = (session.page.lang, run.world());
    let nodes: Vec<_> = world.nodes().filter(|(_, node)| node.config().cluster_enabled).collect();
    let assigned = nodes.iter().map(|(_, node)| node.cluster().assigned_count()).max().unwrap_or(0);
    let advice_with = |id, name: &str, button: Option<Button>| {
        let args = [
            ("name", name.into()),
            ("count", nodes.len().into()),
            ("slots", usize::from(assigned).into()),
        ];
        Some(Advice { text: text(lang, id, &args), buttons: button.into_iter().collect() })
    };
    if let Some(ix) = world.container_ixs().find(|ix| matches!(world.state(*ix), Exited(1..))) {
        let name = run.container_name(ix);
        return advice_with(
            "next-exited",
            name,
            Some(command(lang, "next-logs", format!("docker logs {name}"))),
        );
    }
    if assigned == Slot::COUNT && nodes.iter().all(|(_, node)| node.cluster().state_ok()) {
        return None;
    }
    let is_starting = world.container_ixs().any(|ix| {
        world.job_of(ix).is_some() || matches!(world.state(ix), Created | Starting | Loading)
    });
    if is_starting || run.busy().is_some() || assigned == Slot::COUNT || world.now() == run.start()
    {
        let play = || {
            Button::new(word(lang, "toast-play"), Message::Playback(PlaybackMessage::TogglePlay))
        };
        return advice_with("next-starting", "", (!session.playback.playing).then(play));
    }
    if nodes.len() < MIN_MASTERS {
        return match world.nodes().find(|(_, node)| !node.config().cluster_enabled) {
            Some((ix, _)) => advice_with("next-standalone", run.container_name(ix), None),
            None => advice_with("next-too-few", "", None),
        };
    }
    if nodes.iter().any(|(_, node)| 1 < node.cluster().known_count()) || 0 < assigned {
        return advice_with("next-unassigned", "", None);
    }
    let servers = address::cluster_addresses(world.spec()).join(" ");
    let replicas = usize::from(2 * MIN_MASTERS <= nodes.len());
    let line =
        format!("redis-cli --cluster create {servers} --cluster-replicas {replicas} --cluster-yes");
    advice_with("next-create", "", Some(command(lang, "next-create-button", line)))
}

/// Whether the servers were started from other files, by Boot or from the console.
fn is_outdated(session: &Session, run: &Run) -> bool {
    if !run.initial_spec().containers.is_empty() {
        return session.is_changed();
    }
    let settings = |spec: &Spec| -> Vec<_> {
        spec.servers().map(|(_, it)| (it.config.port, it.config.cluster_enabled)).collect()
    };
    let running = settings(run.world().spec());
    session.editor.parsed().spec.iter().flat_map(settings).any(|it| !running.contains(&it))
}

fn command(lang: Lang, id: &str, line: String) -> Button {
    Button {
        commands: vec![line.clone()],
        ..Button::new(word(lang, id), Message::Console(ConsoleMessage::RunLine(line)))
    }
}

/// A button that opens a file in the editor, creating it if necessary.
fn file_button(lang: Lang, id: &str, path: &str) -> Button {
    Button::new(
        text(lang, id, &[("name", path.into())]),
        Message::Project(ProjectMessage::Files(FileChange::New(path.into()))),
    )
}
