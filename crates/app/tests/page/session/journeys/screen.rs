//! Checks that the parts of the page agree with each other, and with what a step has done to the cluster.

use super::findings::{Findings, number_before};
use super::key_probe::FoundKeys;
use super::probe::Cluster;
use super::step::Step;
use crate::session::article::screens;
use crate::tab::Tab;
use crate::view::View;
use slotlab_app::inspect::drawn_client;
use slotlab_app::simulation::run::Run;
use slotlab_common::primitives::Reply;
use slotlab_engine::sim::{Place, World};
use slotlab_ui_protocol::messages::{Message, Navigation, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::page::{Dialog, NarrationPace, Topic};
use slotlab_ui_protocol::view::card::CardKind;
use slotlab_ui_protocol::view::diagram::Shape;
use std::collections::BTreeSet;

/// The numbers in the legend and in the header are those of the dots.
pub(super) fn check_counts(view: &View, findings: &mut Findings) {
    let shapes = view.data.ring.iter().flat_map(|it| &it.foreground);
    let texts = shapes.filter_map(|shape| match shape {
        Shape::Text(class, _, text) if class.contains("key-legend") => Some(text.as_str()),
        _ => None,
    });
    let (legend, totals) = (texts.collect::<Vec<_>>().join(" "), view.data.totals);
    for (text, words, count) in [
        (&legend, "served", totals.served),
        (&legend, "unavailable", totals.unavailable),
        (&legend, "lost", totals.lost),
        (&view.top_bar.detail, "keys unavailable", totals.unavailable),
        (&view.top_bar.detail, "keys lost", totals.lost),
    ] {
        let holds = view.data.nodes.is_empty()
            || number_before(text, words).is_none_or(|it| it as u64 == count);
        findings.require(holds, "counts", text, totals);
    }
}

/// The side of the partition that the switch shows is the side of the client in the picture.
pub(super) fn check_side(tab: &Tab, view: &View, findings: &mut Findings) {
    let session = &tab.session;
    let ([_, behind], Some(cut), None, None) = (
        &view.hints.sides[..],
        session.active_partition(),
        &session.controls.partition_draft,
        &view.lesson_part,
    ) else {
        return;
    };
    let (place, _) = drawn_client(session).expect("it runs");
    let is_behind = matches!(place, Place::Container(ix) if cut.cut_off.contains(&ix));
    findings.require(behind.is_on == is_behind, "side", (&behind.label, behind.is_on), place);
}

fn commands(view: &View) -> Vec<String> {
    view.console.lines.iter().filter(|it| it.class == "cmd").map(|it| it.text()).collect()
}

/// A step that sends a request keeps the console's history, and the console prints each redirection that is drawn.
pub(super) fn check_console(before: &View, view: &View, findings: &mut Findings) {
    let hops = view.data.ring.as_ref().map_or(&[][..], |it| &it.client.hops);
    let (earlier, now) = (commands(before), commands(view));
    let (Some(first), true) = (hops.first(), earlier != now && view.figure.is_none()) else {
        return;
    };
    let verb = first.text.split(' ').next().unwrap_or_default();
    let is_request = |text: &str| text.to_uppercase().starts_with(&format!("{verb} "));
    let lines = &view.console.lines;
    let Some(at) = lines.iter().rposition(|it| it.class == "cmd" && is_request(&it.text())) else {
        return;
    };
    if view.lesson_part.is_none() {
        findings.require(now.starts_with(&earlier), "console: history", &now, &earlier);
    }
    let printed: Vec<_> = lines[at..].iter().map(|it| it.text()).collect();
    let is_redirection =
        |it: &str| ["MOVED", "ASK ", "-> Redirected"].iter().any(|word| it.contains(word));
    let holds = hops.iter().any(|it| it.text == "ASK" || is_redirection(&it.text))
        == printed.iter().any(|it| is_redirection(it));
    findings.require(holds, "console: redirection", printed, hops);
}

fn keep_master(slot_range: &mut Reply) {
    if let Reply::Array(fields) = slot_range {
        fields.truncate(3);
    }
}

/// What commands show of each node, apart from its times.
fn state(run: &Run, world: &World) -> Vec<String> {
    let cluster = Cluster::observe(world, &[]);
    let answer = |ix, question: &str| {
        let mut replies = world.node(ix).map(|_| cluster.ask_now(ix, &[question.to_owned()]));
        if let Some([Reply::Array(items)]) = replies.as_deref_mut() {
            match question {
                // A hash table that grows lists the same keys in another order.
                "KEYS *" => items.sort_by_cached_key(|key| format!("{key:?}")),
                // A replica is listed only once gossip has brought its first offset.
                "CLUSTER SLOTS" => items.iter_mut().for_each(keep_master),
                _ => {}
            }
        }
        format!("{ix:?} {question}: {replies:?}")
    };
    let node = |ix: &_| ["KEYS *", "CONFIG GET *", "CLUSTER SLOTS"].map(|it| answer(*ix, it));
    run.shown_servers().iter().flat_map(node).collect()
}

/// "Nothing has changed" is true, and a refusal has no script word.
pub(super) fn check_caption(tab: &Tab, before: &World, view: &View, findings: &mut Findings) {
    let run = tab.session.run.as_ref().expect("it runs");
    let caption = view.figure.as_ref().map(|it| &it.caption);
    let is_refusal = view.main_card.as_ref().is_some_and(|it| it.kind == CardKind::Refusal);
    if caption.map_or(is_refusal, |it| it.text == "Nothing has changed.") {
        let (then, now) = (state(run, before), state(run, run.world()));
        let changed = then.iter().zip(&now).find(|(then, now)| then != now);
        findings.require(changed.is_none(), "nothing has changed", caption, changed);
        let timer = tab.labels().into_iter().find(|it| it.starts_with("waited"));
        findings.require(
            caption.is_none() || timer.is_none(),
            "nothing has changed",
            caption,
            timer,
        );
    }
    if let Some(refusal) = caption.filter(|it| it.is_error) {
        let is_sentence = !refusal.text.starts_with(char::is_lowercase)
            && refusal.text.ends_with('.')
            && !refusal.text.contains("console");
        findings.require(is_sentence, "refusal", refusal, "a script word");
    }
}

/// The number of keys that the card calls added is the number that a press has created. `before` is `None` if the
/// press has returned a figure to its start, whose card counts the keys of the setup.
pub(super) fn check_added(tab: &Tab, before: Option<&World>, findings: &mut Findings) {
    let (run, card) = (tab.session.run.as_ref().expect("it runs"), tab.view().main_card);
    let title = card.map(|it| it.title.replace("No new key", "Added 0 keys")).unwrap_or_default();
    let Some(shown) = number_before(&title, "key").filter(|_| title.starts_with("Added ")) else {
        return;
    };
    let stored = |world| -> BTreeSet<String> {
        FoundKeys::observe(world, &[], &Cluster::observe(world, run.shown_servers())).stored
    };
    let created = (&stored(run.world()) - &before.map(stored).unwrap_or_default()).len();
    let is_only_writer = !tab.session.is_writing() && run.stories().all().next().is_none();
    findings.require(created == 0 || created == shown || !is_only_writer, "added", title, created);
}

/// What must be the same for everyone who looks at one moment.
fn appearance(tab: &Tab) -> String {
    let view = tab.view();
    let sides: Vec<_> = view.hints.sides.iter().map(|it| it.is_on).collect();
    let pins: Vec<_> = view.pins.into_iter().flat_map(|it| it.keys).map(|it| it.name).collect();
    format!(
        "{} | {} | {:?} | {sides:?} | {pins:?}",
        view.top_bar.state, view.top_bar.detail, view.data.totals
    )
}

/// Takes the step `Reload` or `Share`, and compares the page that opens with this one.
pub(super) fn check_reopened(tab: &mut Tab, step: Step, findings: &mut Findings) {
    let view = tab.view();
    let is_own_run = view.replay.is_none() && view.hints.watching.is_none();
    if !is_own_run || view.figure.is_some() || tab.session.controls.partition_draft.is_some() {
        return;
    }
    // The address of the Learn page does not name the topic that it covers.
    if tab.session.page.dialog == Some(Dialog::Lessons) && view.navigation.topic != Topic::Failover
    {
        tab.send(PageMessage::Dialog(None));
    }
    tab.send(PlaybackMessage::Seek(tab.world().now()));
    let shown = appearance(tab);
    let mut other = Tab::new();
    if step == Step::Reload {
        let options = screens::pairs(&tab.view().navigation.query);
        *tab = std::mem::replace(tab, other).reopened();
        tab.navigate(Navigation::Start(options, NarrationPace::Quick));
        tab.send(Message::Frame { elapsed: 0 });
        return findings.require(appearance(tab) == shown, "reload", appearance(tab), shown);
    }
    tab.send(PageMessage::Dialog(Some(Dialog::Share)));
    let link = tab.view().share.and_then(|it| it.link);
    tab.send(PageMessage::Dialog(None));
    if let Some(link) = link.filter(|_| view.lesson_part.is_none()) {
        other.session = screens::open(&if link.contains('?') { link } else { format!("?{link}") });
        findings.require(appearance(&other) == shown, "link", appearance(&other), shown);
    }
}

/// After the builder's Create, either the form is still open or the cluster has the masters that its field showed.
pub(super) fn check_created(tab: &Tab, masters: &str, findings: &mut Findings) {
    let owners = tab.world().availability().owners().len();
    let error = tab.view().builder.map(|it| format!("{it:?}"));
    findings.require(error.is_some() || masters.parse() == Ok(owners), "form", masters, owners);
}
