//! Builds the diagnosis card's list of remedies, and the commands of the selected one.

use super::address;
use crate::Session;
use crate::controls::diagnosis::Press;
use crate::controls::diagnosis::trials::Trials;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, seconds, text, word};
use slotlab_engine::sim::terminal::docker::containers;
use slotlab_ui_protocol::view::diagnosis::{RemediesView, RemedyResult, RemedyRow};
use slotlab_what_if::analysis::remedy::{Recovery, Remedy, Shell};

pub(super) fn draw(session: &Session, run: &Run, trials: &Trials) -> RemediesView {
    let (lang, card, listed) = (session.page.lang, &session.controls.diagnosis, trials.listed());
    let rows: Vec<_> =
        listed.list().iter().map(|it| row(lang, run, it, trials.is_outdated())).collect();
    let selected = card.selected.and_then(|id| listed.get(id));
    let (best, at) = (trials.results().and(rows.first()), listed.world().now());
    RemediesView {
        moment: if at == run.world().now() || trials.is_outdated() {
            word(lang, "down-tried-now")
        } else {
            text(lang, "down-tried-at", &[("at", seconds(run.zero(), at).into())])
        },
        aria_label: best.map(|it| format!("{}: {}", it.title, it.label)).unwrap_or_default(),
        rows,
        selected: selected.map(|it| it.id),
        commands: selected.map(|it| commands(lang, run, it)).unwrap_or_default(),
        has_buttons: session.screen().follows_run,
        notice: match card.press {
            Some(Press::Deferred(..)) => word(lang, "down-trying-again"),
            Some(Press::Refused) => word(lang, "down-changed"),
            None => String::new(),
        },
    }
}

fn row(lang: Lang, run: &Run, remedy: &Remedy, is_outdated: bool) -> RemedyRow {
    let names = &|ix| run.name_of(ix);
    let result = match remedy.outcome.as_ref().filter(|_| !is_outdated) {
        None => RemedyResult::Trying,
        Some(_) if remedy.works() => RemedyResult::Works,
        Some(it) if matches!(it.service, Recovery::Down) || !it.lost_shards.is_empty() => {
            RemedyResult::Fails
        }
        Some(_) => RemedyResult::Doubtful,
    };
    RemedyRow {
        id: remedy.id,
        title: remedy.title(lang, names),
        result,
        label: if is_outdated { word(lang, "remedy-label") } else { remedy.label(lang) },
        details: [vec![remedy.detail(lang, names)], remedy.assumptions(lang, names)].concat(),
    }
}

/// The real commands of a listed remedy.
pub(crate) fn remedy_commands(session: &Session, run: &Run, id: u32) -> Vec<String> {
    let remedy = session.controls.diagnosis.trials.as_ref().and_then(|it| it.listed().get(id));
    remedy.map(|it| commands(session.page.lang, run, it)).unwrap_or_default()
}

fn commands(lang: Lang, run: &Run, remedy: &Remedy) -> Vec<String> {
    let containers = containers(run.world().spec());
    let container = |ix| {
        (!run.is_pasted() && containers.contains(&ix)).then(|| run.container_name(ix).to_owned())
    };
    let shell = Shell { address: &|ix| address(run, ix), container: &container };
    remedy.commands(lang, &|ix| run.name_of(ix), &shell)
}
