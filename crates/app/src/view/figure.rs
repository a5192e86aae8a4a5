//! Builds the view data of a figure: its caption, its controls and the picture's alternative text.

use super::View;
use super::card::subject::{self, Candidate, Status, Subject};
use super::card::view::sentences;
use crate::Session;
use crate::controls::pins::view::ring_labels;
use crate::labs::sharing::figure::{Figure, Press};
use crate::session::figure::scrubber;
use crate::simulation::narration::view::change_text;
use crate::simulation::requests::index::is_typed;
use crate::simulation::requests::text::argument;
use crate::simulation::requests::wording::RequestText;
use crate::simulation::run::Run;
use crate::simulation::run::changes::Change;
use crate::simulation::run::log_importance::{Importance, importance};
use crate::simulation::run::view::server_state::{Member, Members};
use crate::simulation::run::view::timers::{self, Timer, TimerKind};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::client::application::traffic::traffic;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::figure::{FigureCaption, FigureView, Player};
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};
use slotlab_ui_protocol::view::width::{Typeface, width};

/// With more nodes, the alternative text only counts them.
const MAX_DESCRIBED_NODES: usize = 12;
/// The maximum length of a reply in the caption, in characters.
const MAX_REPLY: usize = 100;

/// A result, before it is fitted into the caption's lines.
struct Caption {
    title: String,
    /// Whether the title is a sentence, which may be shown alone. A command needs its reply.
    has_title: bool,
    sentences: Vec<String>,
}

#[inline(never)]
pub(super) fn draw(
    session: &Session,
    figure: &Figure,
    members: &Members,
    view: &View,
) -> FigureView {
    let task = session.embed.article.as_ref().map(|it| it.task.clone()).unwrap_or_default();
    let error = view.opening.as_ref().filter(|it| it.percent.is_none()).map(|it| it.status.clone());
    let result =
        session.run.as_ref().and_then(|run| result(session, figure, run, members, view, &task));
    let caption = match (error.or_else(|| super::notice(session)), result) {
        (Some(text), _) => FigureCaption { text, is_error: true, ..FigureCaption::default() },
        (None, Some(result)) => fitted(result, session.page.window_size.0),
        (None, None) if figure.is_replay && task.is_empty() => {
            let text = word(session.page.lang, "figure-start");
            FigureCaption { text, ..FigureCaption::default() }
        }
        (None, None) => FigureCaption { text: task.clone(), ..FigureCaption::default() },
    };
    let has_restart_button = figure.buttons.iter().any(|it| it.lines == [LessonLine::Restart]);
    let needs_restart = !figure.buttons.is_empty() && !has_restart_button && !figure.is_replay;
    FigureView {
        description: description(session, members),
        task,
        caption,
        buttons: figure.buttons.iter().map(|it| it.label.clone()).collect(),
        restart: needs_restart.then_some(!figure.presses.is_empty()),
        player: figure.is_replay.then(|| player(session).unwrap_or_default()),
    }
}

fn player(session: &Session) -> Option<Player> {
    let scrubber = scrubber(session)?;
    Some(Player {
        is_playing: session.playback.playing,
        position: scrubber.position(session.run.as_ref()?.world().now()),
        length: scrubber.length(),
        phases: scrubber.phases.iter().map(|it| it.name(session.page.lang)).collect(),
    })
}

/// The latest result. `None` while the caption is the task.
fn result(
    session: &Session,
    figure: &Figure,
    run: &Run,
    members: &Members,
    view: &View,
    task: &str,
) -> Option<Caption> {
    let (now, latest) = (run.world().now(), subject::newest(session, run)[0]);
    let press = figure.last_press.as_ref().filter(|it| it.before.at <= now);
    let has_begun =
        press.is_some() || figure.is_script_driven || figure.is_replay && figure.start?.at < now;
    if !has_begun && (!task.is_empty() || figure.is_replay) {
        return None;
    }
    let request = session.navigation.requests.operation(run).filter(|it| is_typed(it));
    // The view Requests has its own caption for each hop.
    if let Some(diagram) = view.diagram.as_ref().filter(|it| it.steps().is_some())
        && request.is_some_and(|it| latest.at <= it.started_at)
    {
        let (title, sentences) = (diagram.title.clone(), sentences_of(&diagram.status));
        return Some(Caption { title, has_title: true, sentences });
    }
    let card = view.main_card.as_ref().map(|it| Caption {
        title: with_full_stop(&it.title),
        has_title: true,
        sentences: sentences::split(it.text.clone()),
    });
    let Some(press) = press.filter(|_| figure.end() == Some(now)) else {
        let is_setup = press.is_none() && matches!(latest.subject, Subject::Start | Subject::Keys);
        return card.filter(|_| !is_setup);
    };
    let (lang, changes) = (session.page.lang, run.changes_since(&press.before));
    let is_reported = |it: &&Change| {
        latest.at < press.before.at || !matches!(it, Change::Moved { .. } | Change::Deleted { .. })
    };
    let change_texts =
        changes.iter().filter(is_reported).map(|it| change_text::sentence(lang, run, it));
    let change_texts: Vec<String> = change_texts.flat_map(|it| sentences_of(&it)).collect();
    let untitled =
        |title: &str, sentences| Some(Caption { title: title.into(), has_title: false, sentences });
    match &press.reply {
        _ if press.before.at <= latest.at => {
            card.map(|it| Caption { sentences: [change_texts, it.sentences].concat(), ..it })
        }
        Some([line, reply]) if change_texts.is_empty() => {
            untitled(line, sentences_of(&shortened(reply)))
        }
        Some([line, reply]) => untitled(
            line,
            [sentences_of(&with_full_stop(&shortened(reply))), change_texts].concat(),
        ),
        None => match [
            change_texts,
            sentences_of(&longest_wait(lang, run, members).unwrap_or_default()),
        ]
        .concat()
        {
            change_texts if !change_texts.is_empty() => untitled("", change_texts),
            _ if is_changing(session, run, latest, press) => card,
            _ => untitled("", sentences_of(&word(lang, "figure-unchanged"))),
        },
    }
}

fn sentences_of(text: &str) -> Vec<String> {
    sentences::split(Rich(vec![RichPiece::Text(text.into())]))
}

/// Whether something goes on, or the press has acted, although there is no newer result.
fn is_changing(session: &Session, run: &Run, latest: Candidate, press: &Press) -> bool {
    let is_new = |at| press.before.at <= at;
    let mut logged = run.log().iter().rev().take_while(|it| is_new(it.at));
    latest.status == Status::Running
        || session.is_writing()
        || traffic(run.world()).is_some()
        || run.last_baseline().is_some_and(|it| is_new(it.at))
        || logged.any(|it| Importance::Minor <= importance(it))
}

/// The master that has waited longest for the reply to a ping.
fn longest_wait(lang: Lang, run: &Run, members: &Members) -> Option<String> {
    let all: Vec<usize> = (0..members.0.len()).collect();
    let pings = all.iter().filter_map(|&node| match timers::of(run, members, node, &all)? {
        Timer { kind: TimerKind::Ping(peer), elapsed, total } => Some((elapsed, total, node, peer)),
        Timer { .. } => None,
    });
    let (elapsed, total, node, peer) = pings.max()?;
    let seconds = |span: Millis| ((span.0 / 100) as f64 / 10.0).to_string().into();
    let name = |index: usize| members.0[index].name.as_str().into();
    let args = [
        ("who", name(node)),
        ("of", name(peer)),
        ("elapsed", seconds(elapsed)),
        ("total", seconds(total)),
    ];
    Some(text(lang, "figure-waiting", &args))
}

fn shortened(reply: &str) -> String {
    let end = (MAX_REPLY < reply.chars().count()).then_some('…');
    reply.chars().take(MAX_REPLY).chain(end).collect()
}

fn with_full_stop(title: &str) -> String {
    if title.ends_with(['.', '?', '…']) { title.to_owned() } else { format!("{title}.") }
}

/// The caption with as many whole sentences as its lines have room for. The lines are set in `www/css/figure.css`.
fn fitted(Caption { title, has_title, sentences }: Caption, window: f64) -> FigureCaption {
    // The caption's letters are larger than those that `width` measures, and its lines are not full.
    let room = (window - 24.0) * if window < 520.0 { 3.0 * 0.78 } else { 2.0 * 0.76 };
    let fits =
        |it: &String| width(&title, Typeface::SmallBold) + width(it, Typeface::Small) <= room;
    let mut choices = (1..=sentences.len()).rev().map(|count| sentences[..count].join(" "));
    let text = choices
        .find(fits)
        .or_else(|| (!has_title).then(|| sentences.join(" ")))
        .unwrap_or_default();
    FigureCaption { title, text, is_error: false }
}

/// The picture in words: the cluster, and the request and the pinned values if the view draws them.
fn description(session: &Session, members: &Members) -> String {
    let (lang, Some(run)) = (session.page.lang, &session.run) else { return String::new() };
    let (kind, mut sentences) = (session.stage_kind(), vec![describe_cluster(session, members)]);
    if matches!(kind, StageKind::Ring | StageKind::Requests) {
        let request = RequestText::followed(lang, run, &session.navigation.requests);
        sentences.extend(request.map(|it| it.sentences()));
    }
    if kind == StageKind::Ring {
        for pin in ring_labels(session, run, members) {
            for (id, value) in [("figure-pin", pin.value), ("figure-pin.lost", pin.lost_value)] {
                let key = ("key", argument(&pin.key).into());
                sentences.extend(value.map(|it| text(lang, id, &[key, ("value", it.into())])));
            }
        }
    }
    sentences.join(" ")
}

/// The view, each node's role and state, and the number of keys.
pub(super) fn describe_cluster(session: &Session, members: &Members) -> String {
    let (lang, Some(run)) = (session.page.lang, &session.run) else { return String::new() };
    let view = word(lang, session.stage_kind().label());
    let mut sentences = vec![text(lang, "figure-view", &[("view", view.into())])];
    if members.0.len() <= MAX_DESCRIBED_NODES {
        sentences.extend(members.0.iter().map(|it| describe_node(lang, it, members)));
    } else {
        let down = members.0.iter().filter(|it| !it.is_responsive()).count();
        let counts = [("count", members.0.len().into()), ("down", down.into())];
        sentences.push(text(lang, "figure-nodes", &counts));
    }
    if run.world().rules().next().is_some() {
        sentences.push(word(lang, "figure-network-fault"));
    }
    let keys = u64::from(run.key_census().total().existing());
    sentences.extend((0 < keys).then(|| text(lang, "figure-keys", &[("count", keys.into())])));
    sentences.join(" ")
}

fn describe_node(lang: Lang, member: &Member, members: &Members) -> String {
    let self_entry = member.own_entry();
    let master = self_entry.and_then(|it| it.master);
    let master = members.0.iter().find(|it| master.is_some() && it.id == master);
    let slots = self_entry.map(|it| it.slots.to_string()).unwrap_or_default();
    let (id, detail) = match master {
        _ if member.id.is_none() && !member.is_responsive() => ("figure-node.new", String::new()),
        _ if !member.is_responsive() => ("figure-node.down", String::new()),
        Some(master) => ("figure-node.replica", master.name.clone()),
        None if slots.is_empty() => ("figure-node.empty", slots),
        None => ("figure-node", shortened(&slots)),
    };
    text(lang, id, &[("name", member.name.as_str().into()), ("detail", detail.into())])
}
