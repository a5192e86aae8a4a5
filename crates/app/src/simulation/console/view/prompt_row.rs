//! View data for the console's prompt row: the input line, its suggestion, and the last reply above it.

use super::{seconds, terminal_tab};
use crate::Session;
use crate::simulation::console::input::LINES_ABOVE_PROMPT;
use crate::simulation::console::queue::{MAX_BYTES, MAX_COMMANDS};
use crate::simulation::console::shell;
use crate::simulation::console::shell::suggest::{Suggestion, exec_line_for_unreachable};
use crate::simulation::console::shell::{address, availability, suggest, usage};
use crate::simulation::console::terminal::{Foreground, initial_prompt};
use crate::simulation::playback::view::buttons::is_past;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::Program;
use slotlab_common::primitives::quote;
use slotlab_engine::sim::availability::NoReplyReason;
use slotlab_ui_protocol::view::console::{ConsoleLine, PromptSuggestion, PromptView};

/// The prompt row of a session.
pub(super) fn draw(session: &Session) -> PromptView {
    let line = session.console.line_editor.line.clone();
    let (Some(run), Some(program)) = (&session.run, session.foreground()) else {
        // The first command starts an empty run.
        return PromptView {
            line,
            prompt: "$ ".into(),
            has_server: !session.is_opening(),
            placeholder: word(session.page.lang, "shell-type"),
            ..PromptView::default()
        };
    };
    let button_request = terminal_tab::sent_request_lines(session, run);
    let tip = if button_request.is_none() { terminal_tab::tip(session, run) } else { None };
    let mut screen = button_request.unwrap_or_else(|| terminal_tab::last(session, run));
    // A program's question is shown as the prompt, not above it.
    let question = screen
        .lines
        .pop_if(|_| screen.is_line_open && !has_ended(run, program))
        .map(|line| line.text());
    // Explain a closed connection here, unless the node is still down: that is shown beside the prompt.
    if suggest::was_connection_closed(run)
        && matches!(session.prompt_suggestion(), Some(Suggestion::Line(_)))
        && let Some(last) = screen.lines.last()
    {
        let description = word(session.page.lang, "shell-closed");
        screen.lines.push(super::line(run, last.at, description, "say"));
    }
    if let Some(last) = screen.lines.last()
        && let Some(description) = bytes_note(session.page.lang, &last.text())
    {
        screen.lines.push(super::line(run, last.at, description, "say"));
    }
    screen.lines.extend(tip.into_iter().chain(queue_note(session, run)));
    let max_lines = max_reply_lines(session, &screen.lines);
    let has_more_output = 0 < max_lines && max_lines < screen.lines.len();
    screen.lines.extend(redirect_note(session, run, &screen.lines));
    let mut last_output = screen.lines.split_off(screen.lines.len().saturating_sub(max_lines));
    if last_output.is_empty() && run.index().typed().is_empty() {
        last_output.extend(addresses(session, run));
    }
    let shown = shown_prompt(session, run, program);
    let busy = shown.is_none() || shell::is_following(run);
    let prompt = match question {
        _ if session.console.queue.unfinished.is_some() => "> ".to_owned(),
        Some(question) if shown.as_deref() == Some("") => question,
        _ => shown.unwrap_or_default(),
    };
    let row = PromptView {
        prompt,
        node: node(session, run),
        line,
        has_server: true,
        busy,
        last_output,
        has_more_output,
        ..PromptView::default()
    };
    let mut row = with_suggestion(session, run, row);
    row.placeholder = placeholder(session, run, program, &row);
    // Do not offer a key for accepting a suggestion that is not shown.
    if row.placeholder != row.suggested_command {
        row.suggested_command.clear();
    }
    with_key_hints(session, row)
}

/// How many lines of the last reply are shown. A lesson scrolls them, and omits those of its own setup.
fn max_reply_lines(session: &Session, lines: &[ConsoleLine]) -> usize {
    const ROOM_IN_LESSON: usize = 200;
    let is_hidden = |run: &Run| session.controls.nodes.hides_output(run);
    // The output of a finished command leaves the row once the user has done something else.
    let is_outdated = |run: &Run| {
        let last_action_at = run.timeline().applied_actions().last().map(|(at, _)| *at);
        session.prompt_suggestion().is_none()
            && lines.last().is_some_and(|it| Some(it.at) < last_action_at)
    };
    match session.lessons.active.as_ref().and_then(|at| at.part_start()) {
        Some(begin) if lines.iter().all(|line| line.at <= begin.at) => 0,
        Some(_) => ROOM_IN_LESSON,
        None if session.screen().has_bar() && session.run.iter().any(is_hidden) => 0,
        None if session.screen().has_bar() && session.run.iter().any(is_outdated) => 0,
        None => LINES_ABOVE_PROMPT,
    }
}

/// Whether the last program has ended, so that its unfinished line is output and not a question.
fn has_ended(run: &Run, program: Foreground) -> bool {
    !matches!(program, Foreground::Cli(client) if !run.is_at_command(client))
}

/// A note on the last pasted text (too long, or lines skipped) or on the number of queued commands.
fn queue_note(session: &Session, run: &Run) -> Option<ConsoleLine> {
    let (lang, queue) = (session.page.lang, &session.console.queue);
    let limits = [("lines", MAX_COMMANDS.into()), ("bytes", MAX_BYTES.into())];
    let description = match (queue.len(), queue.skipped) {
        _ if queue.is_refused => text(lang, "shell-paste-too-long", &limits),
        (0, 0) => return None,
        (0, count) => text(lang, "shell-skipped-output", &[("count", count.into())]),
        (count, _) => text(lang, "shell-queued", &[("count", count.into())]),
    };
    Some(super::line(run, run.world().now(), description, "say"))
}

/// A note for a redirection to a dead node. A small window shows only "Connection refused", as if the live node had
/// refused.
fn redirect_note(session: &Session, run: &Run, lines: &[ConsoleLine]) -> Option<ConsoleLine> {
    let last = lines.last().filter(|_| suggest::was_redirected_to_closed_port(run))?;
    let Suggestion::Fallback { silent, .. } = session.prompt_suggestion()? else { return None };
    let description =
        text(session.page.lang, "shell-sent-on", &[("node", run.name_of(silent).into())]);
    Some(super::line(run, last.at, description, "say"))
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
fn placeholder(session: &Session, run: &Run, program: Foreground, row: &PromptView) -> String {
    let lang = session.page.lang;
    let awaited = match program {
        Foreground::Cli(client) => availability::awaited_server(run, client),
        Foreground::NewCli(_) | Foreground::Shell(_) => None,
    };
    match (row.busy, awaited) {
        _ if session.console.queue.unfinished.is_some() => word(lang, "shell-continue"),
        (true, Some(node)) => text(lang, "shell-waits", &[("node", run.name_of(node).into())]),
        (true, None) if session.is_paused() => word(lang, "shell-busy-paused"),
        (true, None) => word(lang, "shell-busy"),
        (false, _) if is_past(session) => word(lang, "shell-type-past"),
        (false, _) if row.suggested_command.is_empty() => word(lang, "shell-type"),
        (false, _) => row.suggested_command.clone(),
    }
}

/// Adds the hints for the keyboard shortcuts that currently apply.
fn with_key_hints(session: &Session, row: PromptView) -> PromptView {
    let translate = |id: &str| word(session.page.lang, id);
    let focused_hint = match (row.busy, row.line.is_empty(), row.suggested_command.is_empty()) {
        (true, ..) => ("Ctrl C", translate("shell-key-ends")),
        (false, false, _) => ("Enter", translate("shell-key-runs")),
        (false, true, false) => ("→", translate("shell-key-takes")),
        (false, true, true) => ("Esc", translate("shell-key-leaves")),
    };
    let playing = session.playback.playing;
    let space_hint = match (session.controls.partition_draft.is_some(), playing) {
        (true, _) => "shell-key-marks",
        (false, true) => "shell-key-pauses",
        (false, false) => "shell-key-plays",
    };
    PromptView {
        focused_hints: vec![focused_hint],
        unfocused_hints: vec![("Space", translate(space_hint))],
        playing,
        ..row
    }
}

/// Adds the search match, the usage hint for a typed line, or the suggestion for an empty one.
fn with_suggestion(session: &Session, run: &Run, row: PromptView) -> PromptView {
    if session.console.line_editor.is_searching() {
        let hint = session
            .console
            .line_editor
            .search_match()
            .map(|found| format!("   {found}"))
            .unwrap_or_default();
        let prompt = word(session.page.lang, "shell-search") + " ";
        return PromptView { prompt, hint, is_searching: true, ..row };
    }
    if !row.line.is_empty() {
        let is_redis = session.types_to_redis();
        let hint = usage::hint(&row.line, is_redis).unwrap_or_default();
        let command_summary = usage::describe(session.page.lang, &row.line, is_redis);
        return PromptView { hint, command_summary, ..row };
    }
    match session.prompt_suggestion() {
        None => row,
        Some(Suggestion::Line(suggested_command)) => PromptView { suggested_command, ..row },
        Some(Suggestion::Fallback { silent, reason, since, to, .. }) => {
            let lang = session.page.lang;
            let id = match reason {
                NoReplyReason::Paused => "shell-is-frozen",
                NoReplyReason::Loading => "shell-is-loading",
                NoReplyReason::Partitioned | NoReplyReason::Unroutable => "shell-is-out-of-reach",
                NoReplyReason::NotRunning | NoReplyReason::Busy | NoReplyReason::Held => {
                    "shell-is-down"
                }
            };
            let at = seconds(run.zero(), since);
            let reason = text(lang, id, &[("node", run.name_of(silent).into()), ("at", at.into())]);
            // Offer Play only at a free prompt, and not in a lesson, which has its own buttons for time.
            let is_free = !row.busy && session.lessons.open_lesson().is_none();
            // A user who rewound to ask wants other nodes' replies at that moment, not to play past it.
            let is_stuck = session.is_paused() && !session.undo.history.sent_command_in_past();
            let resumes_playback =
                is_free && is_stuck && suggest::last_key_is_still_on(run, silent);
            let id = if resumes_playback { "shell-let-time-go" } else { "shell-go-on" };
            let label = text(lang, id, &[("node", run.name_of(to).into())]);
            let container_access =
                exec_line_for_unreachable(run, silent, session.console.follows_redirects)
                    .map(|line| (word(lang, "shell-inside"), line));
            PromptView {
                suggestion: Some(PromptSuggestion {
                    reason,
                    label,
                    resumes_playback,
                    container_access,
                }),
                ..row
            }
        }
    }
}

/// The text of the prompt; `None` between a line and its reply.
fn shown_prompt(session: &Session, run: &Run, program: Foreground) -> Option<String> {
    match program {
        Foreground::Cli(client) => {
            let view = run.world().clients().find(|view| view.id == client)?;
            view.prompt.map(str::to_owned)
        }
        Foreground::NewCli(node) => {
            Some(initial_prompt(&run.cli_invocation(node, session.console.follows_redirects).1))
        }
        Foreground::Shell(at) => Some(shell::current_prompt(run.world(), at)),
    }
}

/// The name of the prompt's node if several nodes have the same port, as the address alone may not identify it.
fn node(session: &Session, run: &Run) -> String {
    let spec = run.world().spec();
    let port = |ix| address::port(spec, ix);
    let Some(target) = session.console_target() else { return String::new() };
    let mut others = run.shown_servers().iter().filter(|&&ix| ix != target);
    if others.any(|&ix| port(ix) == port(target)) { run.name_of(target) } else { String::new() }
}

/// A line that lists the servers' addresses, while there is no cluster yet.
fn addresses(session: &Session, run: &Run) -> Option<ConsoleLine> {
    let spec = run.world().spec();
    let has_slots =
        |ix: &_| run.world().node(*ix).is_some_and(|node| 0 < node.cluster().assigned_count());
    let is_cluster_enabled = spec
        .containers
        .iter()
        .any(|it| matches!(&it.program, Program::Server(server) if server.config.cluster_enabled));
    if !is_cluster_enabled || run.shown_servers().iter().any(has_slots) {
        return None;
    }
    let list = address::cluster_addresses(spec).join("  ");
    let description = text(session.page.lang, "shell-addresses", &[("list", list.into())]);
    Some(super::line(run, run.start(), description, "say"))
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
