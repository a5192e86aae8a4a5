//! Checks the status card against commands run on a copy of the world, and against the card shown when the same time is
//! opened from a link.

use super::findings::{Findings, number_before};
use super::probe::{ALL_SLOTS, Answer, Cluster};
use crate::tab::Tab;
use slotlab_common::primitives::Reply;
use slotlab_ui_protocol::messages::{
    Message, Navigation, PageMessage, PlaybackMessage, ShareMessage,
};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::card::{Card, CardKind};
use slotlab_ui_protocol::view::diagnosis::DiagnosisMessage;

pub(super) fn check(tab: &Tab, cluster: &Cluster, findings: &mut Findings) {
    let Some(card) = tab.view().main_card else { return };
    let (title, text) = (&card.title, card.text.to_text());
    let is_short = text.matches(". ").count() < 2 && card.actions.len() <= 3;
    findings.require(is_short && !title.is_empty(), "card: form", title, (&text, &card.actions));
    let denies_cluster = text.contains("not a cluster yet") && 0 < cluster.slots(Answer::Ok);
    findings.require(!denies_cluster, "card: no cluster", &text, &cluster.answers);
    let run = tab.session.run.as_ref().expect("it runs");
    let first_word = title.split(' ').next().unwrap_or_default();
    let named = run.shown_servers().iter().copied().find(|ix| run.name_of(*ix) == first_word);
    let own = named.filter(|ix| !cluster.is_busy(*ix)).map(|ix| (ix, cluster.myself(ix)));
    let holds = match own {
        _ if card.label == "Why is it down?" => {
            // The keys that have left an open slot can be out of reach while every slot answers.
            let nodes = |ix: &_| format!("{:?}", cluster.ask_now(*ix, &["CLUSTER NODES".into()]));
            let mut tables = cluster.tables.keys().map(nodes);
            cluster.slots(Answer::Ok) < ALL_SLOTS
                || tables.any(|it| it.contains("-<-") || it.contains("->-"))
        }
        Some((_, own)) if title.ends_with(" died") => own.is_none(),
        Some((ix, own)) if title.contains(" replaced ") => own.is_some_and(|own| {
            let mut replicas = cluster.tables.keys().filter_map(|it| cluster.myself(*it));
            let stored = cluster.ask_now(ix, &["DBSIZE".into()]);
            let has_keys = |count| matches!(stored[..], [Reply::Int(it)] if count <= it as usize);
            own.has("master")
                && !(text.contains("no replica") && replicas.any(|it| it.master == own.id))
                && number_before(&text, "keys, and no key").is_none_or(has_keys)
        }),
        Some((_, own)) if title.contains("joined as a master") => {
            own.is_some_and(|it| it.has("master"))
        }
        Some((_, own)) if title.contains("as a replica") => own.is_some_and(|it| it.has("slave")),
        Some((ix, _)) if title.contains("still takes writes") => {
            format!("{:?}", cluster.ask_now(ix, &["CLUSTER INFO".into()]))
                .contains("cluster_state:ok")
        }
        _ => true,
    };
    findings.require(holds, "card: subject", (title, &text), (own, &cluster.answers));
}

/// The parts of a card that must not depend on how its time was reached.
fn wording(card: Card) -> (CardKind, String, String) {
    (card.kind, card.title, card.text.to_text())
}

pub(super) fn check_link(tab: &mut Tab, has_asked_why: bool, findings: &mut Findings) {
    tab.send(PageMessage::Steps(false));
    tab.send(PlaybackMessage::Seek(tab.world().now()));
    // Until there is a cluster, only the owner of the files gets advice on them.
    let has_cluster = tab.session.run.as_ref().is_some_and(|run| run.zero() <= run.world().now());
    let is_own_run = |_: &Card| tab.view().replay.is_none() && tab.view().hints.watching.is_none();
    let shown = tab
        .view()
        .main_card
        .filter(|it| it.kind != CardKind::Editor && has_cluster)
        .filter(is_own_run);
    let Some(shown) = shown.map(wording) else { return };
    let mut other = Tab::new();
    other.send(ShareMessage::Open(tab.session.recording().expect("it runs").to_link()));
    other.browser.settle(&mut other.session);
    other.send(PageMessage::Steps(false));
    // A link does not say which panels its sender has opened, so the receiver opens them too.
    if tab.view().navigation.view == StageKind::Requests {
        other.navigate(Navigation::View(StageKind::Requests));
    }
    if other.view().main_card.is_some_and(|it| it.kind == CardKind::Editor) {
        let is_failures = tab.view().failures_panel.is_some();
        let panel = if is_failures { ControlTab::Failures } else { ControlTab::Keys };
        other.send(Message::Bar(BarMessage::Open(panel)));
    }
    if has_asked_why && shown.0 == CardKind::Diagnosis {
        other.send(Message::Diagnosis(DiagnosisMessage::Open));
    }
    let opened = other.view().main_card.map(wording);
    findings.require(opened.as_ref() == Some(&shown), "card: shared link", shown, opened);
}
