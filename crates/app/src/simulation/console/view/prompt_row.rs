//! View data for the console's prompt row: the input line, its suggestion, and the last reply above it.

pub use slotlab_ui_protocol::view::console::{PromptSuggestion, PromptView};

use super::{ConsoleLine, seconds, terminal_tab};
use crate::Session;
use crate::simulation::console::input::LINES_ABOVE_PROMPT;
use crate::simulation::console::queue::{MAX_BYTES, MAX_COMMANDS};
use crate::simulation::console::shell;
use crate::simulation::console::shell::suggest::{Suggestion, exec_line_for_unreachable};
use crate::simulation::console::shell::{address, availability, suggest, usage};
use crate::simulation::console::terminal::{Foreground, fresh_prompt};
use crate::simulation::playback::view::buttons::is_past;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::Program;
use slotlab_common::primitives::quote;
use slotlab_engine::sim::service::Silence;

/// The prompt row of a session.
pub(super) fn draw(session: &Session) -> PromptView {
    let line = session.typing.line.clone();
    let (Some(run), Some(front)) = (&session.run, session.foreground()) else {
        // The first command starts an empty run.
        let empty = word(session.page.lang, "shell-type");
        return PromptView {
            line,
            prompt: "$ ".into(),
            works: !session.is_opening(),
            empty,
            ..PromptView::default()
        };
    };
    let pressed = terminal_tab::pressed(session, run);
    let remark = if pressed.is_none() { terminal_tab::remark(session, run) } else { None };
    let mut screen = pressed.unwrap_or_else(|| terminal_tab::last(session, run));
    // A program's question is shown as the prompt, not above it.
    let question =
        screen.lines.pop_if(|_| screen.open && !has_ended(run, front)).map(|line| line.text());
    // Explain a closed connection here, unless the node is still down: that is shown beside the prompt.
    if suggest::was_connection_closed(run)
        && matches!(session.prompt_suggestion(), Some(Suggestion::Line(_)))
        && let Some(last) = screen.lines.last()
    {
        let says = word(session.page.lang, "shell-closed");
        screen.lines.push(super::line(run, last.at, says, "say"));
    }
    if let Some(last) = screen.lines.last()
        && let Some(says) = bytes_note(session.page.lang, &last.text())
    {
        screen.lines.push(super::line(run, last.at, says, "say"));
    }
    screen.lines.extend(remark.into_iter().chain(queue_note(session, run)));
    let room = room(session, &screen.lines);
    let more = 0 < room && room < screen.lines.len();
    screen.lines.extend(redirect_note(session, run, &screen.lines));
    let mut answer = screen.lines.split_off(screen.lines.len().saturating_sub(room));
    if answer.is_empty() && run.index().typed().is_empty() {
        answer.extend(addresses(session, run));
    }
    let shown = shown_prompt(session, run, front);
    let busy = shown.is_none() || shell::is_following(run);
    let prompt = match question {
        _ if session.queue.unfinished.is_some() => "> ".to_owned(),
        Some(question) if shown.as_deref() == Some("") => question,
        _ => shown.unwrap_or_default(),
    };
    let entry = PromptView {
        prompt,
        node: node(session, run),
        line,
        works: true,
        busy,
        answer,
        more,
        ..PromptView::default()
    };
    let mut entry = suggested(session, run, entry);
    entry.empty = empty(session, run, front, &entry);
    // Do not offer a key for accepting a suggestion that is not shown.
    if entry.empty != entry.ghost {
        entry.ghost.clear();
    }
    with_keys(session, entry)
}

/// How many lines of the last reply are shown. A lesson scrolls them, and omits those of its own setup.
fn room(session: &Session, lines: &[ConsoleLine]) -> usize {
    const ROOM_IN_LESSON: usize = 200;
    let is_hidden = |run: &Run| session.nodes_panel.hides_output(run);
    // The output of a finished command leaves the row once the user has done something else.
    let is_outdated = |run: &Run| {
        let acted = run.timeline().actions_played().last().map(|(at, _)| *at);
        session.prompt_suggestion().is_none() && lines.last().is_some_and(|it| Some(it.at) < acted)
    };
    match session.class.at.as_ref().and_then(|at| at.begin()) {
        Some(begin) if lines.iter().all(|line| line.at <= begin.at) => 0,
        Some(_) => ROOM_IN_LESSON,
        None if session.screen().has_bar() && session.run.iter().any(is_hidden) => 0,
        None if session.screen().has_bar() && session.run.iter().any(is_outdated) => 0,
        None => LINES_ABOVE_PROMPT,
    }
}

/// Whether the last program has ended, so that its unfinished line is output and not a question.
fn has_ended(run: &Run, front: Foreground) -> bool {
    !matches!(front, Foreground::Cli(client) if !run.is_at_command(client))
}

/// A note on the last pasted text (too long, or lines skipped) or on the number of queued commands.
fn queue_note(session: &Session, run: &Run) -> Option<ConsoleLine> {
    let (lang, queue) = (session.page.lang, &session.queue);
    let limits = [("lines", MAX_COMMANDS.into()), ("bytes", MAX_BYTES.into())];
    let says = match (queue.len(), queue.skipped) {
        _ if queue.is_refused => text(lang, "shell-paste-too-long", &limits),
        (0, 0) => return None,
        (0, count) => text(lang, "shell-skipped-output", &[("count", count.into())]),
        (count, _) => text(lang, "shell-queued", &[("count", count.into())]),
    };
    Some(super::line(run, run.world().now(), says, "say"))
}

/// A note for a redirection to a dead node. A small window shows only "Connection refused", as if the live node had
/// refused.
fn redirect_note(session: &Session, run: &Run, lines: &[ConsoleLine]) -> Option<ConsoleLine> {
    let [.., before, last] = lines else { return None };
    if !before.text().starts_with("-> Redirected") || !last.text().ends_with("Connection refused") {
        return None;
    }
    let Suggestion::GoOn { silent, .. } = session.prompt_suggestion()? else { return None };
    let says = text(session.page.lang, "shell-sent-on", &[("node", run.name_of(silent).into())]);
    Some(super::line(run, last.at, says, "say"))
}

/// The note that spells out an [`unescaped`] value.
pub(crate) fn bytes_note(lang: Lang, line: &str) -> Option<String> {
    Some(text(lang, "shell-bytes", &[("text", unescaped(line)?.into())]))
}

/// Decodes a value that redis-cli printed with `\x` escapes, if it is UTF-8 text. Hangul, for example, looks broken
/// otherwise.
fn unescaped(line: &str) -> Option<String> {
    let quoted = Some(line).filter(|line| line.starts_with('"') && line.contains("\\x"))?;
    let letters = String::from_utf8(quote::split(quoted.as_bytes())?.pop()?).ok()?;
    (!letters.is_ascii() && !letters.contains(char::is_control)).then_some(letters)
}

/// The placeholder of the empty input line: the suggestion, or what the console is waiting for.
fn empty(session: &Session, run: &Run, front: Foreground, entry: &PromptView) -> String {
    let lang = session.page.lang;
    let awaited = match front {
        Foreground::Cli(client) => availability::awaited(run, client),
        Foreground::Fresh(_) | Foreground::Shell(_) => None,
    };
    match (entry.busy, awaited) {
        _ if session.queue.unfinished.is_some() => word(lang, "shell-continue"),
        (true, Some(node)) => text(lang, "shell-waits", &[("node", run.name_of(node).into())]),
        (true, None) if session.is_paused() => word(lang, "shell-busy-paused"),
        (true, None) => word(lang, "shell-busy"),
        (false, _) if is_past(session) => word(lang, "shell-type-past"),
        (false, _) if entry.ghost.is_empty() => word(lang, "shell-type"),
        (false, _) => entry.ghost.clone(),
    }
}

/// Adds the hints for the keyboard shortcuts that currently apply.
fn with_keys(session: &Session, entry: PromptView) -> PromptView {
    let says = |id: &str| word(session.page.lang, id);
    let inside = match (entry.busy, entry.line.is_empty(), entry.ghost.is_empty()) {
        (true, ..) => ("Ctrl C", says("shell-key-ends")),
        (false, false, _) => ("Enter", says("shell-key-runs")),
        (false, true, false) => ("→", says("shell-key-takes")),
        (false, true, true) => ("Esc", says("shell-key-leaves")),
    };
    let playing = session.playback.playing;
    let space = match (session.drawing.is_some(), playing) {
        (true, _) => "shell-key-marks",
        (false, true) => "shell-key-pauses",
        (false, false) => "shell-key-plays",
    };
    PromptView { inside: vec![inside], outside: vec![("Space", says(space))], playing, ..entry }
}

/// Adds the search match, the usage hint for a typed line, or the suggestion for an empty one.
fn suggested(session: &Session, run: &Run, entry: PromptView) -> PromptView {
    if session.typing.is_searching() {
        let hint = session.typing.found().map(|found| format!("   {found}")).unwrap_or_default();
        let prompt = word(session.page.lang, "shell-search") + " ";
        return PromptView { prompt, hint, searches: true, ..entry };
    }
    if !entry.line.is_empty() {
        let redis = session.types_to_redis();
        let hint = usage::hint(&entry.line, redis).unwrap_or_default();
        let does = usage::describe(session.page.lang, &entry.line, redis);
        return PromptView { hint, does, ..entry };
    }
    match session.prompt_suggestion() {
        None => entry,
        Some(Suggestion::Line(ghost)) => PromptView { ghost, ..entry },
        Some(Suggestion::GoOn { silent, why, since, to, .. }) => {
            let lang = session.page.lang;
            let id = match why {
                Silence::Paused => "shell-is-frozen",
                Silence::Loading => "shell-is-loading",
                Silence::Cut | Silence::NoPort => "shell-is-out-of-reach",
                Silence::Gone | Silence::Busy | Silence::Held => "shell-is-down",
            };
            let at = seconds(run.zero(), since);
            let why = text(lang, id, &[("node", run.name_of(silent).into()), ("at", at.into())]);
            // Offer Play only at a free prompt, and not in a lesson, which has its own buttons for time.
            let is_free = !entry.busy && session.class.open_lesson().is_none();
            // A user who rewound to ask wants other nodes' replies at that moment, not to play past it.
            let is_stuck = session.is_paused() && !session.past.sent_command_in_past();
            let plays = is_free && is_stuck && suggest::last_key_is_still_on(run, silent);
            let id = if plays { "shell-let-time-go" } else { "shell-go-on" };
            let label = text(lang, id, &[("node", run.name_of(to).into())]);
            let inside = exec_line_for_unreachable(run, silent, session.follow)
                .map(|line| (word(lang, "shell-inside"), line));
            PromptView { choice: Some(PromptSuggestion { why, label, plays, inside }), ..entry }
        }
    }
}

/// The text of the prompt; `None` between a line and its reply.
fn shown_prompt(session: &Session, run: &Run, front: Foreground) -> Option<String> {
    match front {
        Foreground::Cli(client) => {
            let view = run.world().clients().find(|view| view.id == client)?;
            view.prompt.map(str::to_owned)
        }
        Foreground::Fresh(node) => Some(fresh_prompt(&run.cli_invocation(node, session.follow).1)),
        Foreground::Shell(at) => Some(shell::current_prompt(run.world(), at)),
    }
}

/// The name of the prompt's node if several nodes have the same port, as the address alone may not identify it.
fn node(session: &Session, run: &Run) -> String {
    let spec = run.world().spec();
    let port = |ix| address::port(spec, ix);
    let Some(asked) = session.asked() else { return String::new() };
    let mut others = run.shown_servers().iter().filter(|&&ix| ix != asked);
    if others.any(|&ix| port(ix) == port(asked)) { run.name_of(asked) } else { String::new() }
}

/// A line that lists the servers' addresses, while there is no cluster yet.
fn addresses(session: &Session, run: &Run) -> Option<ConsoleLine> {
    let spec = run.world().spec();
    let made = |ix: &_| run.world().node(*ix).is_some_and(|node| 0 < node.cluster().assigned());
    let clustered = spec.containers.iter().any(
        |own| matches!(&own.program, Program::Server(server) if server.config.cluster_enabled),
    );
    if !clustered || run.shown_servers().iter().any(made) {
        return None;
    }
    let list = address::for_a_cluster(spec).join("  ");
    let says = text(session.page.lang, "shell-addresses", &[("list", list.into())]);
    Some(super::line(run, run.start(), says, "say"))
}

#[cfg(test)]
mod tests {
    use super::unescaped;

    #[test]
    fn escaped_bytes_are_decoded_only_if_they_are_text() {
        assert_eq!(unescaped(r#""caf\xc3\xa9""#).as_deref(), Some("café"));
        assert_eq!([r#""\xff""#, r#""\x00""#, r#""42""#].map(unescaped), [None, None, None]);
    }
}
