//! An exercise that is made of a moment: what can be checked there, and two lights that say whether it works.

pub use slotlab_seam::view::author::AuthorView;

use crate::app::Session;
use crate::app::classroom::draft::{DraftCheck, ExerciseDraft, Stand};
use crate::app::playback::view::time_format::seconds;
use crate::app::run::Run;
use crate::say::{Arg, Lang, text, word};
use crate::seam::page::Dialog;
use crate::teach::{Predicate, TABLE};

/// The exercise, while somebody makes it.
pub fn draw(session: &Session) -> Option<AuthorView> {
    if session.page.dialog != Some(Dialog::Author) {
        return None;
    }
    let (lang, draft) = (session.page.lang, session.draft.as_ref()?);
    let stands = session.stands();
    let known = |which: fn(&Stand) -> bool| stands.iter().all(which) && !stands.is_empty();
    let goals = draft.checks.iter().zip(&stands).filter(|(check, _)| !check.stays);
    let open = goals.clone().any(|(_, stand)| matches!(stand, Stand::Known(false, _)));
    let kept = draft.checks.iter().zip(&stands).filter(|(check, _)| check.stays);
    let kept = kept.clone().all(|(_, stand)| matches!(stand, Stand::Known(true, _)));
    let solved = known(|stand| matches!(stand, Stand::Known(_, Some(true))));
    let is_unread = stands.iter().any(|stand| matches!(stand, Stand::Wrong(_)));
    let begins = match (goals.count(), open, kept) {
        _ if is_unread => "author-unread",
        (0, ..) => "author-no-goal",
        (_, false, _) => "author-true-already",
        (_, _, false) => "author-broken-already",
        _ => "author-false-good",
    };
    let ends = match (solved, open && session.only_waited()) {
        (false, _) => "author-solve-it",
        (true, true) => "author-by-itself",
        (true, false) => "author-own-run",
    };
    let ends_well = open && ends == "author-own-run";
    let says = |check: &DraftCheck, stand: &Stand| match stand {
        Stand::Wrong(flaw) => {
            let all: Vec<String> = TABLE.iter().map(Predicate::usage).collect();
            let help = text(lang, "author-help", &[("all", all.join(", ").into())]);
            let wrong = text(lang, "author-wrong", &[("why", flaw.why(lang).into())]);
            if check.ask.trim().is_empty() { help } else { format!("{wrong}\n{help}") }
        }
        Stand::Known(true, _) => word(lang, "author-true-now"),
        Stand::Known(false, _) => word(lang, "author-false-now"),
    };
    Some(AuthorView {
        title: draft.title.clone(),
        task: draft.task.clone(),
        checks: draft
            .checks
            .iter()
            .zip(&stands)
            .map(|(own, stand)| (own.clone(), says(own, stand)))
            .collect(),
        begins: begin(lang, session, draft),
        offers: offers(session, draft),
        lights: vec![
            (begins == "author-false-good", word(lang, begins)),
            (ends_well, word(lang, ends)),
        ],
        works: begins == "author-false-good" && draft.flaw().is_none(),
    })
}

/// Time may have run on between the failure that was meant and the press that made it an exercise.
fn begin(lang: Lang, session: &Session, draft: &ExerciseDraft) -> String {
    let Some(run) = &session.run else { return String::new() };
    text(lang, "author-begins", &[("at", seconds(run.zero(), draft.begins_at()).into())])
}

/// Checks that fit the moment: what is false there can be brought about, what is true can be kept.
fn offers(session: &Session, draft: &ExerciseDraft) -> Vec<DraftCheck> {
    let (Some(run), lang) = (&session.run, session.page.lang) else { return Vec::new() };
    let mut all = vec![
        check(lang, "author-all-served", "state == ok", &[]),
        check(lang, "author-no-open", "open_slots == 0", &[]),
    ];
    let names = names(run, session);
    for name in &names {
        let args = [("who", Arg::from(name.as_str()))];
        let mut one = |id: &str, ask: String| all.push(check(lang, id, &ask, &args));
        one("author-is-master", format!("role(\"{name}\") == master"));
        one("author-is-replica", format!("role(\"{name}\") == replica"));
        one("author-has-replica", format!("replicas(\"{name}\") > 0"));
        one("author-no-slots", format!("slots(\"{name}\") == 0"));
    }
    let stay = |id, ask: &str| DraftCheck { stays: true, ..check(lang, id, ask, &[]) };
    let rules = [
        stay("author-no-takeover", "not used TAKEOVER"),
        stay("author-no-loss", "lost_writes == 0"),
        stay("author-no-clusterdown", "never CLUSTERDOWN"),
    ];
    let is_new = |own: &DraftCheck| draft.checks.iter().all(|known| known.ask != own.ask);
    let is_false =
        |own: &DraftCheck| matches!(session.stand(draft, &own.ask), Stand::Known(false, _));
    // First, for what went wrong is what most exercises are about.
    let back = names.iter().map(|name| {
        let ask = format!("role(\"{name}\") != gone");
        check(lang, "author-is-back", &ask, &[("who", name.as_str().into())])
    });
    back.chain(all).filter(is_false).chain(rules).filter(is_new).collect()
}

fn check(lang: Lang, id: &str, ask: &str, args: &[(&'static str, Arg)]) -> DraftCheck {
    DraftCheck { says: text(lang, id, args), ask: ask.to_owned(), stays: false }
}

/// The server that is looked at; all, if there are few.
fn names(run: &Run, session: &Session) -> Vec<String> {
    /// More make a list that nobody reads.
    const FEW: usize = 6;
    let all = run.servers().iter().copied();
    let chosen = session.selected.filter(|_| FEW < run.servers().len());
    all.filter(|ix| chosen.is_none_or(|own| own == *ix))
        .take(FEW)
        .map(|ix| run.name_of(ix))
        .collect()
}
