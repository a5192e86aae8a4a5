//! The report's tables and its fix.

use super::{button, link};
use crate::app::Session;

use crate::say::{Lang, text, word};
use crate::seam::msg::Msg;
use crate::seam::msg::what_if::WhatIfMsg;
use crate::seam::page::Topic;
use crate::seam::view::partition::Choice;
use crate::seam::view::what_if::{CaseGroup, CaseRow, FixCard, WhatIfView};
use crate::what_if::output::case::{explanation, group, reason, roles, verdict};
use crate::what_if::output::fix::FixText;
use crate::what_if::output::report::{headline, intro};
use crate::what_if::output::{self, case_title};
use crate::what_if::{Analysis, Cluster, FixState, Report, Scope, Verdict};
use crate::words::order::Arrange;

/// A table shows no more cases.
const MAX_ROWS: usize = 40;
/// A longer report is downloaded, not copied.
const MAX_COPIED_CASES: usize = 500;

pub(super) fn add<'a>(
    view: &mut WhatIfView,
    session: &Session,
    report: &'a Report,
    is_current: bool,
) -> &'a Cluster {
    let lang = session.page.lang;
    view.intro = intro(lang, report);
    if report.has_all_runs() {
        view.title = headline(lang, report).title;
    }
    if report.error().is_some() {
        return &report.cluster;
    }
    let kind =
        |index: &usize| (report.cases[*index].fault, report.cases[*index].scope == Scope::Pair);
    let all: Vec<usize> = (0..report.cases.len()).collect();
    view.groups = all
        .chunk_by(|a, b| kind(a) == kind(b))
        .map(|cases| table(session, report, cases))
        .collect();
    // The fix would be the answer to an exercise.
    let is_exercise = session.class.at.is_some();
    let is_abandoned = !report.is_done() && !session.what_if.is_running();
    view.fix = fix(lang, report, session.article.is_none())
        .filter(|_| is_current && !is_exercise && !is_abandoned);
    let now = session.run.as_ref().map(|run| (run.life(), run.deeds()));
    let applied = session
        .what_if
        .applied
        .as_ref()
        .filter(|it| Some(it.run) == now && session.past.undone.is_empty());
    view.applied = applied.map(|it| FixCard {
        title: word(lang, "what-if-applied"),
        steps: output::fix::steps_text(lang, &it.cluster, &it.steps),
        result: Vec::new(),
        buttons: vec![link(lang, "what-if-undo", Msg::Undo)],
    });
    if report.is_done() && report.cases.len() <= MAX_COPIED_CASES {
        view.buttons.push(link(lang, "what-if-copy-report", Msg::Copy(report.to_text(lang))));
    }
    view.buttons.extend(
        (0 < report.progress().0).then(|| button(lang, "what-if-save-csv", WhatIfMsg::SaveCsv)),
    );
    &report.cluster
}

fn table(session: &Session, report: &Report, cases: &[usize]) -> CaseGroup {
    let lang = session.page.lang;
    let mut shown = cases.to_vec();
    let rank = |index: &usize| {
        let tally = &report.tallies[*index];
        (tally.runs() == 0, !tally.can_stay_down(), tally.verdict() == Verdict::StaysUp)
    };
    shown.arrange_by(rank);
    shown.truncate(MAX_ROWS);
    shown.arrange_by(|index| (!report.tallies[*index].can_stay_down(), *index));
    let hidden = cases.len() - shown.len();
    CaseGroup {
        title: group(lang, &report.cases[cases[0]]),
        rows: shown
            .into_iter()
            .map(|index| row(lang, report, index, session.what_if.selected == Some(index)))
            .collect(),
        more: if hidden == 0 {
            String::new()
        } else {
            text(lang, "what-if-more-cases", &[("count", hidden.into())])
        },
    }
}

fn row(lang: Lang, report: &Report, index: usize, is_selected: bool) -> CaseRow {
    let (cluster, case, tally) = (&*report.cluster, &report.cases[index], &report.tallies[index]);
    let mut row = CaseRow::default();
    (row.index, row.scope, row.target) =
        (index, output::scope(lang, case.scope), case.target.clone());
    row.roles = roles(lang, cluster, case);
    row.explanation = is_selected.then(|| explanation(lang, cluster, case, tally));
    if 0 < tally.runs() {
        (row.verdict, row.reason) = (verdict(lang, tally.verdict()), reason(lang, cluster, tally));
        row.class =
            if tally.can_stay_down() { Verdict::StaysDown } else { tally.verdict() }.name().into();
        (row.downtime, row.lost_writes) =
            (output::downtime(lang, tally), output::lost_writes(lang, tally));
        let name = text(lang, "what-if-watch-case", &[("case", case_title(lang, case).into())]);
        row.watch = Some((name, Msg::WhatIf(WhatIfMsg::WatchCase(index))));
    }
    row
}

fn fix(lang: Lang, report: &Report, has_builder: bool) -> Option<FixCard> {
    let FixText { title, steps, result, .. } = output::fix::describe(lang, report)?;
    let buttons = match &report.fix {
        FixState::Found(..) if report.is_done() => vec![
            Choice { on: true, ..button(lang, "what-if-apply", WhatIfMsg::ApplyFix) },
            button(lang, "what-if-watch-fix", WhatIfMsg::WatchFix),
        ],
        FixState::NotFound(_) if has_builder => {
            vec![link(lang, "what-if-build", Msg::Topic(Topic::Build))]
        }
        _ => Vec::new(),
    };
    Some(FixCard { title, steps, result, buttons })
}
