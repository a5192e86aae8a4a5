//! View data for authoring an exercise from a moment of a run: the suggested checks, and two indicators that show
//! whether the exercise starts unsolved and can be solved.

use crate::Session;
use crate::classroom::draft::{CheckStatus, ExerciseDraft};
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, seconds, text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::author::DraftCheck;
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::author::AuthorView;
use slotlab_what_if::checks::{CheckFunction, TABLE};

/// The authoring dialog, while it is open.
pub fn draw(session: &Session) -> Option<AuthorView> {
    if session.page.dialog != Some(Dialog::Author) {
        return None;
    }
    let (lang, draft) = (session.page.lang, session.exercise_draft.as_ref()?);
    let statuses = session.draft_check_statuses();
    let all_checks = |predicate: fn(&CheckStatus) -> bool| {
        statuses.iter().all(predicate) && !statuses.is_empty()
    };
    let goals = draft.checks.iter().zip(&statuses).filter(|(check, _)| !check.is_invariant);
    let has_open_goal =
        goals.clone().any(|(_, status)| matches!(status, CheckStatus::Evaluated(false, _)));
    let rules_hold = draft.checks.iter().zip(&statuses).filter(|(check, _)| check.is_invariant);
    let rules_hold =
        rules_hold.clone().all(|(_, status)| matches!(status, CheckStatus::Evaluated(true, _)));
    let is_solved = all_checks(|status| matches!(status, CheckStatus::Evaluated(_, Some(true))));
    let has_invalid = statuses.iter().any(|status| matches!(status, CheckStatus::Invalid(_)));
    let start_id = match (goals.count(), has_open_goal, rules_hold) {
        _ if has_invalid => "author-unread",
        (0, ..) => "author-no-goal",
        (_, false, _) => "author-true-already",
        (_, _, false) => "author-broken-already",
        _ => "author-false-good",
    };
    let end_id = match (is_solved, has_open_goal && session.has_only_waited()) {
        (false, _) => "author-solve-it",
        (true, true) => "author-by-itself",
        (true, false) => "author-own-run",
    };
    let ends_well = has_open_goal && end_id == "author-own-run";
    let status_text = |check: &DraftCheck, status: &CheckStatus| match status {
        CheckStatus::Invalid(error) => {
            let usages: Vec<String> = TABLE.iter().map(CheckFunction::usage).collect();
            let help = text(lang, "author-help", &[("all", usages.join(", ").into())]);
            let wrong = text(lang, "author-wrong", &[("why", error.reason(lang).into())]);
            if check.condition.trim().is_empty() { help } else { format!("{wrong}\n{help}") }
        }
        CheckStatus::Evaluated(true, _) => word(lang, "author-true-now"),
        CheckStatus::Evaluated(false, _) => word(lang, "author-false-now"),
    };
    Some(AuthorView {
        title: draft.title.clone(),
        task: draft.task.clone(),
        checks: draft
            .checks
            .iter()
            .zip(&statuses)
            .map(|(draft_check, status)| (draft_check.clone(), status_text(draft_check, status)))
            .collect(),
        start_text: start_text(lang, session, draft),
        suggestions: suggested_checks(session, draft),
        validations: vec![
            (start_id == "author-false-good", word(lang, start_id)),
            (ends_well, word(lang, end_id)),
        ],
        can_hand_out: start_id == "author-false-good" && draft.error().is_none(),
    })
}

/// Why the draft in `view` cannot be handed out.
#[inline(never)]
pub(super) fn error(session: &Session, view: &AuthorView) -> Option<String> {
    let (lang, draft) =
        (session.page.lang, session.exercise_draft.as_ref().filter(|_| !view.can_hand_out)?);
    if draft.title.trim().is_empty() {
        return Some(word(lang, "author-no-title"));
    }
    match view.validations.first()? {
        (false, start) => Some(start.clone()),
        (true, _) => {
            Some(text(lang, "author-wrong", &[("why", draft.error()?.reason(lang).into())]))
        }
    }
}

/// Says at which time the exercise starts, because time may have passed since the failure that the author meant.
fn start_text(lang: Lang, session: &Session, draft: &ExerciseDraft) -> String {
    let Some(run) = &session.run else { return String::new() };
    text(lang, "author-begins", &[("at", seconds(run.zero(), draft.begins_at()).into())])
}

/// Suggests checks for the starting moment: conditions that are false there as goals, and some standard rules.
fn suggested_checks(session: &Session, draft: &ExerciseDraft) -> Vec<DraftCheck> {
    let (Some(run), lang) = (&session.run, session.page.lang) else { return Vec::new() };
    let mut candidates = vec![
        check(lang, "author-all-served", "state == ok", &[]),
        check(lang, "author-no-open", "open_slots == 0", &[]),
    ];
    let names = names(run, session);
    candidates.extend(key_checks(lang, run, draft));
    candidates.extend(host_checks(lang, run, &names));
    for name in &names {
        let args = [("who", Arg::from(name.as_str()))];
        let mut add =
            |id: &str, expression: String| candidates.push(check(lang, id, &expression, &args));
        add("author-is-master", format!("role(\"{name}\") == master"));
        add("author-is-replica", format!("role(\"{name}\") == replica"));
        add("author-has-replica", format!("replicas(\"{name}\") > 0"));
        add("author-no-slots", format!("slots(\"{name}\") == 0"));
        add("author-has-key", format!("keys(\"{name}\") > 0"));
    }
    let rule = |id, expression: &str| DraftCheck {
        is_invariant: true,
        ..check(lang, id, expression, &[])
    };
    let rules = [
        rule("author-no-takeover", "not used TAKEOVER"),
        rule("author-no-loss", "lost_writes == 0"),
        rule("author-no-clusterdown", "never CLUSTERDOWN"),
    ];
    let is_new = |suggested: &DraftCheck| {
        draft.checks.iter().all(|existing| existing.condition != suggested.condition)
    };
    let is_false = |suggested: &DraftCheck| {
        matches!(
            session.draft_check_status(draft, &suggested.condition),
            CheckStatus::Evaluated(false, _)
        )
    };
    // List these first, because most exercises are about repairing a failure.
    let recovery_checks = names.iter().map(|name| {
        let expression = format!("role(\"{name}\") != gone");
        check(lang, "author-is-back", &expression, &[("who", name.as_str().into())])
    });
    recovery_checks.chain(candidates).filter(is_false).chain(rules).filter(is_new).collect()
}

/// Checks on the keys that the instructions name, and on those that the cluster has at the cursor.
fn key_checks(lang: Lang, run: &Run, draft: &ExerciseDraft) -> Vec<DraftCheck> {
    const MAX_KEYS: usize = 4;
    let nodes = run.shown_servers().iter().filter_map(|ix| run.world().node(*ix));
    let stored = nodes.flat_map(|node| node.keyspace().entries().take(MAX_KEYS));
    let stored = stored.filter_map(|(key, _)| str::from_utf8(key).ok());
    let mut keys: Vec<&str> = Vec::new();
    for key in named_keys(&draft.task).chain(stored) {
        let is_plain = key.chars().all(|c| c.is_alphanumeric() || is_key_letter(c));
        if is_plain && !key.is_empty() && keys.len() < MAX_KEYS && !keys.contains(&key) {
            keys.push(key);
        }
    }
    let mut checks = Vec::new();
    for key in keys {
        let (args, master) = ([("key", Arg::from(key))], format!("master_of(\"{key}\")"));
        checks.push(check(lang, "author-key-exists", &format!("has({master}, \"{key}\")"), &args));
        checks.push(check(lang, "author-key-served", &format!("serves(\"{key}\")"), &args));
        if let Some(owner) = run.world().availability().of(Slot::of(key.as_bytes())).owner {
            let owner_name = run.name_of(owner);
            let args = [("key", key.into()), ("who", owner_name.as_str().into())];
            checks.push(check(
                lang,
                "author-key-on",
                &format!("{master} == \"{owner_name}\""),
                &args,
            ));
        }
    }
    checks.push(check(lang, "author-keys-together", "keys_together >= 3", &[]));
    checks
}

fn is_key_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "{}:._-".contains(letter)
}

/// The words of a text that look like keys, such as `user:1` and `{user}`, but not like addresses.
fn named_keys(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c| !is_key_letter(c)).map(|word| word.trim_end_matches(['.', ':']));
    words.filter(|word| {
        word.contains([':', '}']) && word.starts_with(|c: char| c == '{' || c.is_alphabetic())
    })
}

/// Checks on where replicas run, if there is more than one host.
fn host_checks(lang: Lang, run: &Run, names: &[String]) -> Vec<DraftCheck> {
    let hosts = run.hosts();
    if hosts.len() < 2 {
        return Vec::new();
    }
    let has_zones = hosts.iter().any(|host| host.zone != hosts[0].zone);
    let mut checks = vec![
        check(
            lang,
            "author-remote-replicas",
            "masters > 0 and masters_with_remote_replica == masters",
            &[],
        ),
        check(lang, "author-masters-apart", "masters_together == 1", &[]),
    ];
    let places = [("author-other-host", "host")]
        .into_iter()
        .chain(has_zones.then_some(("author-other-zone", "zone")));
    for (id, place) in places {
        checks.extend(names.iter().map(|name| {
            let expression = format!(
                r#"role("{name}") == replica and {place}("{name}") != {place}(follows("{name}"))"#
            );
            check(lang, id, &expression, &[("who", name.as_str().into())])
        }));
    }
    checks
}

fn check(lang: Lang, id: &str, expression: &str, args: &[(&'static str, Arg)]) -> DraftCheck {
    DraftCheck {
        description: text(lang, id, args),
        condition: expression.to_owned(),
        is_invariant: false,
    }
}

/// The servers to suggest checks for: all if there are few, otherwise the selected one or the first few.
fn names(run: &Run, session: &Session) -> Vec<String> {
    /// More servers would make the list too long to read.
    const FEW: usize = 6;
    let all = run.shown_servers().iter().copied();
    let chosen = session.controls.selected.filter(|_| FEW < run.shown_servers().len());
    all.filter(|ix| chosen.is_none_or(|selected_ix| selected_ix == *ix))
        .take(FEW)
        .map(|ix| run.name_of(ix))
        .collect()
}
