//! Writes a figure of the present view for the embed dialog.
//!
//! The run is turned into `lab`, `keys` and `script`, and those are tried in a second session. If they do not give the
//! same cluster, the figure gets the run's link instead.

use super::animation::{self};
use super::figure::describe_cluster;
use crate::Session;
use crate::formats::parse_article_line;
use crate::labs::editor::SEED;
use crate::labs::sharing::embed_options::{Embedding, FigureContent};
use crate::labs::sharing::figure::{parse_buttons, sends_commands};
use crate::session::figure::skip_to_end;
use crate::simulation::console::shell::command::{self, ConsoleCommand};
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use slotlab_client_tools::cli::args;
use slotlab_client_tools::compose::labs;
use slotlab_common::model::fault::FaultKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::script::ScriptRequest;
use slotlab_engine::sim::{Action, Place};
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::animation::PictureFrames;

/// A longer script is no easier to read than a link.
const MAX_LINES: usize = 20;

type Options = Vec<(&'static str, String)>;

/// What the figure shows. `link` is that of the present moment.
pub(super) fn content<'a>(
    session: &Session,
    embedding: &'a Embedding,
    link: &str,
) -> &'a FigureContent {
    embedding.content.get_or_init(|| find_content(session, embedding, link))
}

fn find_content(session: &Session, embedding: &Embedding, link: &str) -> FigureContent {
    let view = Some(session.stage_kind()).filter(|it| *it != StageKind::Ring);
    let mut common_options: Options =
        view.map(|it| ("view", it.name().into())).into_iter().collect();
    common_options.extend(session.controls.pins.address());
    let describe = |it: &Session| {
        let run = it.run.as_ref()?;
        Some((describe_cluster(it, &Members::of(run)), run.world().history().lost_writes().count()))
    };
    let is_same = |options: &Options| {
        let reader = session.for_figure(options, None).filter(|it| it.notice.is_none());
        reader.is_some_and(|it| describe(&it) == describe(session))
    };
    let readable = readable_options(session, link)
        .map(|it| [it, common_options.clone()].concat())
        .filter(is_same);
    let needs_link = readable.is_none();
    let mut options = readable.unwrap_or(common_options);
    options
        .extend((!embedding.article.at.is_empty()).then(|| ("at", embedding.article.at.clone())));
    let mut content = FigureContent { options, needs_link, ..FigureContent::default() };
    if let Some(mut reader) = reader_session(session, embedding, &content, link) {
        skip_to_end(&mut reader);
        if let Some(figure) = super::of(&reader).figure {
            let caption = format!("{} {}", figure.caption.title, figure.caption.text);
            (content.description, content.caption) = (figure.description, caption.trim().into());
        }
    }
    content
}

/// A second session that shows the figure as the article's reader would get it.
fn reader_session(
    session: &Session,
    embedding: &Embedding,
    content: &FigureContent,
    link: &str,
) -> Option<Session> {
    let mut options = content.options.clone();
    options.push(("buttons", embedding.buttons.clone()));
    options.extend(embedding.article.lang.map(|it| ("lang", it.tag().into())));
    options.extend(embedding.article.theme.map(|it| ("theme", it.name().into())));
    session.for_figure(&options, content.needs_link.then_some(link))
}

/// The still's file name. Figures with different pictures get different names.
pub(super) fn file_name(session: &Session, embedding: &Embedding, link: &str) -> String {
    let content = content(session, embedding, link);
    let buttons = parse_buttons(&embedding.buttons, session.page.lang);
    let mut text: String = content.options.iter().map(|(_, value)| value.as_str()).collect();
    text += if content.needs_link { link } else { "" };
    text += if buttons.is_ok_and(|it| sends_commands(&it)) { "client" } else { "" };
    text += embedding.article.theme.map_or("", |it| it.name());
    // The slot serves as a checksum. Without braces, all of the text counts.
    let sum = Slot::of((text + &content.description).replace('{', "(").as_bytes()).number();
    format!("figure-{sum:04x}.svg")
}

/// The frames of the still of the dialog's figure.
pub(crate) fn still(session: &Session) -> Option<PictureFrames> {
    let (embedding, link) =
        (session.sharing.embedding.as_ref()?, &session.sharing.moment.as_ref()?.link);
    let mut reader = reader_session(session, embedding, content(session, embedding, link), link)?;
    animation::still(&mut reader, file_name(session, embedding, link))
}

/// The options that probably repeat the run, if its lab is a built-in one and every action has a script line.
fn readable_options(session: &Session, link: &str) -> Option<Options> {
    let (lab, run) = (labs::find_unmodified(session.editor.files())?, session.run.as_ref()?);
    let mut options = vec![("lab", lab.name.to_owned())];
    let seed = run.world().seed().0;
    options.extend((seed != SEED).then(|| ("seed", seed.to_string())));
    // The link's actions have placeholders for passwords.
    let actions = Recording::read(link).ok()?.actions.into_iter();
    let applied = actions.map(|(since, it)| (run.start().plus_micros(since), it));
    let applied = applied.filter(|(at, _)| run.zero() <= *at);
    let applied: Vec<_> = applied.filter(|_| 0 < run.user_actions()).collect();
    let mut lines: Vec<String> = Vec::new();
    for (index, (at, action)) in applied.iter().enumerate() {
        let follows_add = 0 < index && matches!(applied[index - 1].1, Action::AddServer { .. });
        let follows_shell = 0 < index && matches!(applied[index - 1].1, Action::Shell { .. });
        match action {
            Action::AddKeys { spec, .. } if index == 0 => options.push(("keys", spec.keys.clone())),
            Action::OpenClient { .. } | Action::CloseClient(_) => {}
            Action::Shell { .. } if follows_add => {}
            Action::Script { .. } | Action::RunJob { .. } if follows_shell => {}
            _ => lines.push(line(run, action).filter(|it| !it.contains(';'))?),
        }
        let next = applied.get(index + 1).map_or(run.world().now(), |it| it.0);
        lines.extend(wait(run, *at, next));
    }
    options.extend((!lines.is_empty()).then(|| ("script", lines.join("; "))));
    (lines.len() <= MAX_LINES).then_some(options)
}

/// The script line for an action, such as `start 7001`. `None` if scripts have no word for it.
fn line(run: &Run, action: &Action) -> Option<String> {
    let with_node = |word: &str, node| format!("{word} {}", run.name_of(node));
    let fault = |kind: FaultKind, node| with_node(kind.names().name, node);
    Some(match *action {
        Action::KillProcess(node) => fault(FaultKind::Kill, node),
        Action::Kill(node) => fault(FaultKind::KillContainer, node),
        Action::Crash(node) => fault(FaultKind::Crash, node),
        Action::Stop(node) => fault(FaultKind::StopContainer, node),
        Action::Restart(node) => fault(FaultKind::Restart, node),
        Action::Pause(node) => fault(FaultKind::Freeze, node),
        Action::LoseDisk(node) => fault(FaultKind::WipeDisk, node),
        Action::LosePower(ref nodes) => fault(FaultKind::LoseHost, *nodes.first()?),
        Action::Start(node) => with_node("start", node),
        Action::Resume(node) => with_node("resume", node),
        Action::Heal => "heal".into(),
        Action::RemoveRule(_) => "lift".into(),
        Action::Rule(_) => {
            let kinds = [FaultKind::CutOff, FaultKind::CutReplication, FaultKind::SlowReplication];
            let mut candidates =
                run.shown_servers().iter().flat_map(|it| kinds.map(|kind| (kind, *it)));
            let (kind, node) = candidates.find(|(kind, node)| {
                let parsed = run.directive(&fault(*kind, *node));
                matches!(parsed, Ok(ScriptRequest::Apply(actions)) if actions.first() == Some(action))
            })?;
            // In a figure, `cut-off` takes the client along.
            if kind == FaultKind::CutOff && !has_had_client(run, node) {
                with_node("partition", node) + " | rest"
            } else {
                fault(kind, node)
            }
        }
        Action::AddKeys { ref spec, .. } => format!("add-keys {}", spec.keys),
        // Unlike a typed line, this word waits until the slots have moved.
        Action::Shell { ref line, at, .. } if is_rebalance(run, line, at) => "rebalance".into(),
        Action::Type { ref line, .. } | Action::Shell { ref line, .. } => {
            if matches!(parse_article_line(line), LessonLine::Type(_)) {
                line.clone()
            } else {
                format!("$ {line}")
            }
        }
        // This is a guess, which the trial confirms or rejects.
        Action::AddServer { .. } => "add-master".into(),
        _ => return None,
    })
}

/// Whether a line does what the button Rebalance does.
fn is_rebalance(run: &Run, line: &str, at: Place) -> bool {
    let command = command::parse(line, run.world().spec(), at).map(|it| it.command);
    let Some(ConsoleCommand::Cli { argv, .. }) = command else { return false };
    args::parse(&argv).is_ok_and(|options| {
        options.cluster_options.use_empty_masters
            && options.cluster.is_some_and(|it| it.name == "rebalance")
    })
}

fn has_had_client(run: &Run, node: ContainerIx) -> bool {
    let mut applied = run.timeline().applied_actions().iter().map(|(_, it)| it);
    applied.any(|it| matches!(it, Action::OpenClient { at, .. } if *at == Place::Container(node)))
}

/// The wait between two actions. The author's idle time is left out, unless a failure is still going on.
fn wait(run: &Run, from: Time, to: Time) -> Option<String> {
    let stories = || run.stories().all().filter_map(|it| it.until(Time(to.0.saturating_sub(1))));
    let tenths = if stories().any(|it| it.settled_at().is_none()) {
        to.micros_since(from) / 100_000
    } else {
        let last = stories().flat_map(|it| it.chapters).map(|it| it.at).max();
        (last.filter(|it| from < *it)?.micros_since(from) / 1_000_000 + 3) * 10
    };
    match (tenths / 10, tenths % 10) {
        (0, 0) => None,
        (seconds, 0) => Some(format!("wait {seconds} s")),
        (seconds, rest) => Some(format!("wait {seconds}.{rest} s")),
    }
}
