//! Explains why a node replied with a redirection or a cluster error.

use crate::numbers::with_separators;
use crate::simulation::explanation::command_before;
use crate::simulation::narration::view::log_sentence;
use crate::simulation::requests::hops::master_of;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::profile::AtomicMigration;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Slot, Time, quote};
use slotlab_engine::node::Node;
use slotlab_engine::node::commands::keys_of;
use slotlab_engine::node::slot_migration::MigrationJob;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::entry::Cause;
use slotlab_engine::sim::{EntryKind, EntrySource, Place, SlotAvailability};
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::explanation::Explanation;
use slotlab_ui_protocol::view::rich::{self, Rich};

/// The maximum number of a command's keys whose slots are explained.
const MAX_KEYS: usize = 8;

/// Returns the message ID of an error's explanation, the related lesson, and the view that illustrates it.
fn kind(error: Option<&str>) -> (&'static str, &'static str, Option<StageKind>) {
    match error.unwrap_or_default().trim() {
        "MOVED" | "Redirected to slot" => ("explain-moved", "moved", None),
        "ASK" => ("explain-ask", "ask", Some(StageKind::Slots)),
        "TRYAGAIN" => ("explain-tryagain", "ask", Some(StageKind::Slots)),
        "CROSSSLOT" => ("explain-crossslot", "crossslot", None),
        "Hash slot not served" => ("explain-not-served", "slot-allocation", Some(StageKind::Slots)),
        "CLUSTERDOWN" => ("explain-clusterdown", "clusterdown", Some(StageKind::Beliefs)),
        "NOREPLICAS" => ("explain-noreplicas", "acknowledged", Some(StageKind::Hosts)),
        "MASTERDOWN" => ("explain-masterdown", "replica-reads", Some(StageKind::Hosts)),
        "READONLY" => ("explain-readonly", "replica-reads", None),
        "not allowed in cluster mode" => ("explain-cluster-mode", "one-node-view", None),
        "is not empty. Either" => ("explain-not-empty", "memory", None),
        "requires at least 3 master nodes" => ("explain-three-masters", "why-three", None),
        _ => ("explain-check", "create-output", None),
    }
}

/// Returns the explanation of a line that was printed at `at`, and the name of the related lesson.
pub(super) fn draw(
    lang: Lang,
    run: &Run,
    line: &str,
    error: Option<&str>,
    at: Time,
) -> (Explanation, &'static str) {
    let (id, lesson, view) = kind(error);
    let (keys, replier) = (keys(run, at), replier(run, at));
    let samples = run.timeline().availability();
    let availability_then =
        samples[..samples.partition_point(|(since, _)| *since <= at)].last().map(|(_, it)| it);
    let owner_name = |slot: Slot| {
        availability_then
            .and_then(|it| it.of(slot).owner)
            .map_or_else(|| word(lang, "hash-unassigned"), |ix| run.name_of(ix))
    };
    let args = values(lang, run, line, replier, availability_then);
    let owner_ix =
        keys.first().and_then(|key| availability_then?.of(Slot::of(key.as_bytes())).owner);
    let master = replier.and_then(|ix| master_of(run.world(), run.world().node(ix)?));
    let is_replica_of_owner = id == "explain-moved" && master.is_some() && master == owner_ix;
    let mut paragraphs = vec![rich::text(
        lang,
        if is_replica_of_owner { "explain-moved-replica" } else { id },
        &args,
    )];
    paragraphs.extend(
        replier
            .filter(|_| id == "explain-clusterdown")
            .and_then(|ix| down_reason(lang, run, ix, at)),
    );
    paragraphs.extend(
        replier
            .and_then(|ix| run.world().node(ix))
            .and_then(|node| of_version(lang, id, node, line)),
    );
    paragraphs.extend(keys.iter().map(|key| {
        let slot = Slot::of(key.as_bytes());
        rich::text(
            lang,
            "explain-key",
            &[
                ("key", key.as_str().into()),
                ("slot", slot.index().into()),
                ("owner", owner_name(slot).into()),
            ],
        )
    }));
    let link = |label: String, msg: Message| Button::new(label, msg);
    let hash = keys
        .first()
        .map(|key| link(word(lang, "explain-hash"), Message::Hash(HashMessage::Show(key.clone()))));
    let view = view.map(|view| {
        let label = text(lang, "explain-view", &[("view", word(lang, view.label()).into())]);
        link(label, Message::Navigate(Navigation::View(view)))
    });
    let title = word(lang, &format!("{id}.title"));
    let links = hash.into_iter().chain(view).collect();
    (Explanation { title, line: line.into(), paragraphs, fields: Vec::new(), links }, lesson)
}

/// An extra paragraph on atomic slot migration, if the version of the node that replied supports it.
fn of_version(lang: Lang, id: &str, node: &Node, line: &str) -> Option<Rich> {
    let profile = node.config().profile();
    let slot = line.split([' ', '[', ']']).find_map(|word| Slot::new(word.parse().ok()?));
    let imports = |job: &MigrationJob| {
        job.is_active() && job.is_import && slot.is_some_and(|it| job.slots.contains(it))
    };
    let id = match (id, profile.rules().atomic_migration?) {
        ("explain-ask" | "explain-tryagain", AtomicMigration::Pull) => "explain-atomic-pull",
        ("explain-ask" | "explain-tryagain", _) => "explain-atomic-push",
        ("explain-moved", _) if node.slot_migrations().iter().any(imports) => {
            "explain-atomic-import"
        }
        _ => return None,
    };
    Some(rich::text(lang, id, &[("version", profile.to_string().into())]))
}

/// The values that the texts use: from the line, from the node that replied, and from the cluster at that moment.
fn values(
    lang: Lang,
    run: &Run,
    line: &str,
    replier: Option<ContainerIx>,
    availability_then: Option<&SlotAvailability>,
) -> [(&'static str, Arg); 6] {
    let node = replier.and_then(|ix| run.world().node(ix));
    let mut words = line.split([' ', '[', ']']);
    let slot = words.clone().find(|word| word.parse::<u16>().is_ok()).unwrap_or_default();
    let who = replier.map_or_else(|| word(lang, "explain-the-node"), |ix| run.name_of(ix));
    let unassigned =
        availability_then.map_or(0, |it| it.count(|status| status == SlotStatus::Unowned));
    let needed = node.map_or(0, |it| u64::from(it.config().min_replicas_to_write));
    let replicas = node.map(Node::replication).map_or(0, |it| u64::from(it.good_replicas()));
    [
        ("slot", slot.into()),
        ("address", words.next_back().unwrap_or_default().into()),
        ("who", who.into()),
        ("unassigned", with_separators(unassigned as usize).into()),
        ("needed", needed.into()),
        ("replicas", replicas.into()),
    ]
}

/// The keys of the last typed command, which may be preceded by `redis-cli` and its options.
fn keys(run: &Run, at: Time) -> Vec<String> {
    let words = command_before(run, at)
        .and_then(|(_, line)| quote::split(line.as_bytes()))
        .unwrap_or_default();
    let mut keys =
        (0..words.len().min(16)).map(|start| keys_of(&Argv::new(words[start..].to_vec())));
    let keys = keys.find(|keys| !keys.is_empty()).unwrap_or_default();
    keys.iter().take(MAX_KEYS).map(|key| String::from_utf8_lossy(key).into_owned()).collect()
}

/// The server whose reply was printed at this moment.
fn replier(run: &Run, at: Time) -> Option<ContainerIx> {
    let log = run.log();
    let mut printed =
        log[log.partition_point(|entry| entry.at < at)..].iter().take_while(|entry| entry.at == at);
    printed.find_map(|entry| match (&entry.kind, entry.cause) {
        (EntryKind::Output(_), Some(Cause::Packet { from: Place::Container(ix), .. })) => Some(ix),
        _ => None,
    })
}

/// The reason that the node logged when its cluster state last became `fail`.
fn down_reason(lang: Lang, run: &Run, node: ContainerIx, at: Time) -> Option<Rich> {
    let mut node_entries = run
        .log()
        .iter()
        .rev()
        .filter(|entry| entry.at <= at && entry.source == EntrySource::Container(node));
    let entry = node_entries.find(|entry| {
        matches!(
            entry.server_event(),
            Some(
                ServerEvent::StateFail { .. } | ServerEvent::StateOk | ServerEvent::Started { .. }
            )
        )
    })?;
    let description = log_sentence::of(lang, run, entry)
        .filter(|_| matches!(entry.server_event(), Some(ServerEvent::StateFail { .. })))?;
    Some(rich::text(lang, "explain-cause", &[("cause", description.into())]))
}
