//! Advises the user what to do about a pasted cluster when remedies cannot be tried, because the text lacks a deciding
//! fact or the copy does not reproduce the fault.

use super::faults::is_only_in_text;
use super::listed::{initial_view, listed_server};
use crate::analysis::listing;
use slotlab_client_tools::paste::stored_gaps::{blocking_gaps, has_whole_layout};
use slotlab_common::i18n::{text, word};
use slotlab_common::model::Spec;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::{ContainerIx, Server};
use slotlab_common::model::topology::NodeLine;
use slotlab_common::model::variables::gaps::ListingGap as Gap;
use slotlab_common::model::variables::listed::ListedFault;
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::diagnosis::{Cause, Diagnosis, DiagnosisFormatter};

/// The body of the shell loop that collects output from every node. A frozen server accepts the connection and never
/// replies, so it needs `timeout`.
const COLLECT: &str = r#"  echo "== $node"
  printf '%s\n' 'cluster nodes' 'cluster info' info \
    'config get cluster-* min-* repl-* append* save stop-*' |
    timeout 5 redis-cli -h "${node%:*}" -p "${node##*:}"
done > cluster.txt 2>&1"#;

/// The advice that is shown instead of tested remedies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// Collect the output of every node.
    Collect,
    /// Repair the first cause, which the copy does not reproduce.
    Repair,
    /// Find out whether the nodes that gave no reply still serve clients behind a partition.
    CheckSilentNodes,
    /// Find out which node of a stopped shard has its data on disk.
    CheckFiles,
    /// The text is complete, and shows a state that is changing or is not simulated.
    CheckAgain,
}

impl NextStep {
    /// None if the remedies can be tried on the copy.
    pub fn of(spec: &Spec, diagnosis: &Diagnosis) -> Option<NextStep> {
        let is_unclear = |it: &Cause| matches!(it, Cause::Unreachable { .. } | Cause::NoPod { .. });
        match diagnosis.causes().next()? {
            cause if is_only_in_text(cause) => Some(NextStep::Repair),
            Cause::Gap { gap: Gap::MixedVersions | Gap::Settings | Gap::Zones, .. } => {
                Some(NextStep::CheckAgain)
            }
            _ if !has_deciding_facts(spec, diagnosis) || diagnosis.causes().any(is_unclear) => {
                Some(NextStep::Collect)
            }
            Cause::Gap { .. } | Cause::NotMember { .. } if !diagnosis.is_down => {
                Some(NextStep::CheckAgain)
            }
            _ if may_serve_elsewhere(spec) => Some(NextStep::CheckSilentNodes),
            _ if diagnosis.causes().any(|it| may_have_better_files(spec, it)) => {
                Some(NextStep::CheckFiles)
            }
            _ => None,
        }
    }

    /// The possible causes, the usual remedies, and last the step itself.
    pub fn sentences(
        self,
        formatter: DiagnosisFormatter<'_>,
        spec: &Spec,
        diagnosis: &Diagnosis,
    ) -> Vec<String> {
        let lang = formatter.lang;
        match (self, diagnosis.causes().next()) {
            (NextStep::Collect, _) => {
                let mut lines = possible_causes(formatter, spec, diagnosis);
                lines.extend(diagnosis.causes().find_map(usual_remedies).map(|id| word(lang, id)));
                let nodes = missing_output(spec);
                let args =
                    [("count", nodes.len().into()), ("nodes", formatter.names(&nodes).into())];
                lines.push(text(lang, "outage-next.collect", &args));
                lines
            }
            (NextStep::CheckSilentNodes, _) => [
                possible_causes(formatter, spec, diagnosis),
                vec![word(lang, "outage-next.silent")],
            ]
            .concat(),
            (NextStep::CheckFiles, _) => vec![word(lang, "outage-next.files")],
            (NextStep::Repair, Some(cause)) => {
                vec![word(lang, &["outage-next", cause.name()].join("."))]
            }
            _ => vec![word(lang, "outage-next")],
        }
    }

    /// The shell command that carries it out, if there is one.
    pub fn command(self, spec: &Spec) -> Option<String> {
        matches!(self, NextStep::Collect | NextStep::CheckSilentNodes).then(|| {
            let address = |(ix, _)| {
                let server = Some(listed_server(spec, ix)).filter(|it| !it.has_no_address)?;
                let (host, port) = listing::address(spec, ix)?;
                let pod = server.faults.iter().find_map(|fault| match fault {
                    ListedFault::NoPod(ip) => Some(ip),
                    _ => None,
                });
                let host = pod.unwrap_or(&host).trim_matches(['[', ']']);
                Some(for_shell(&format!("{host}:{port}")))
            };
            let mut nodes: Vec<String> = spec.servers().filter_map(address).collect();
            for (_, omitted) in blocking_gaps(spec).iter().filter(|it| it.0 == Gap::Omitted) {
                nodes.extend(omitted.split(", ").filter(|it| !it.contains('…')).map(for_shell));
            }
            format!("for node in {}; do\n{COLLECT}", nodes.join(" "))
        })
    }
}

/// Whether the text shows which nodes run and which have the data.
pub(super) fn has_deciding_facts(spec: &Spec, diagnosis: &Diagnosis) -> bool {
    has_whole_layout(spec)
        && (missing_output(spec).is_empty()
            || diagnosis.causes().all(|it| shows_all_candidates(spec, it)))
}

/// Whether a cause is about a master that a majority has marked as failed, and the text has the `INFO` of all its replicas.
fn shows_all_candidates(spec: &Spec, cause: &Cause) -> bool {
    let (Cause::FailingOver { master, replicas }
    | Cause::StaleReplica { master, replicas }
    | Cause::UnsyncedReplica { master, replicas }
    | Cause::FailoverDisabled { master, replicas }) = cause
    else {
        return false;
    };
    let own_line = |ix| initial_view(spec, ix).myself().cloned();
    let Some(id) = own_line(*master).map(|it| it.id) else { return false };
    let marks_failed = |ix: &ContainerIx| {
        initial_view(spec, *ix).node(id).is_some_and(|it| it.flags.has(Flags::FAIL))
    };
    let is_replica = |ix| own_line(ix).is_none_or(|it| it.master == Some(id));
    replicas.iter().all(marks_failed)
        && spec.servers().all(|(ix, _)| listed_server(spec, ix).has_info || !is_replica(ix))
}

/// Whether the nodes that neither answered nor refused the connection are enough for a working cluster.
fn may_serve_elsewhere(spec: &Spec) -> bool {
    let Some((viewer, server)) = spec.servers().find(|it| listed_server(spec, it.0).has_view)
    else {
        return false;
    };
    let view = initial_view(spec, viewer);
    let may_run = spec.servers().filter(|(ix, _)| {
        let server = listed_server(spec, *ix);
        is_listed_down(spec, *ix) && !server.is_refused && !server.has_no_address
    });
    let id_of = |(ix, server): (_, &Server)| {
        server.node_id.or_else(|| Some(initial_view(spec, ix).myself()?.id))
    };
    let silent: Vec<&NodeLine> = may_run.filter_map(|it| view.node(id_of(it)?)).collect();
    let masters = || view.nodes.iter().filter(|it| !it.slots.is_empty());
    let is_covered =
        |master: &NodeLine| silent.iter().any(|it| it.master.unwrap_or(it.id) == master.id);
    masters().count() < 2 * silent.iter().filter(|it| !it.slots.is_empty()).count()
        && (masters().all(is_covered) || !server.config.require_full_coverage)
}

/// Whether a whole shard is stopped, and only its replicas seem to have an append-only file.
fn may_have_better_files(spec: &Spec, cause: &Cause) -> bool {
    let has_aof = |ix: &ContainerIx| spec.servers().any(|it| it.0 == *ix && it.1.config.appendonly);
    matches!(cause, Cause::NoReplica { master, lost } if !has_aof(master) && lost.iter().any(has_aof))
}

/// Whether the text lists a node as failed or suspected, so that its copy begins stopped.
pub fn is_listed_down(spec: &Spec, ix: ContainerIx) -> bool {
    spec.container(ix).is_some_and(|it| it.starts_stopped)
}

/// The nodes whose output is still needed. If a majority of the masters answered, the nodes that they cannot reach are
/// not needed, because those cannot take writes. With only a minority, the others may be serving behind a partition.
fn missing_output(spec: &Spec) -> Vec<ContainerIx> {
    let servers: Vec<_> = spec.servers().map(|(ix, _)| (ix, listed_server(spec, ix))).collect();
    let (mut masters, mut answering) = (0, 0);
    for view in servers.iter().filter(|it| it.1.has_view).map(|it| initial_view(spec, it.0)) {
        masters = masters.max(view.nodes.iter().filter(|it| !it.slots.is_empty()).count());
        answering += usize::from(view.myself().is_some_and(|it| !it.slots.is_empty()));
    }
    let missing = servers.into_iter().filter(|(ix, server)| {
        if is_listed_down(spec, *ix) {
            2 * answering <= masters && !server.is_silent && !server.has_no_address
        } else {
            !(server.has_view && server.has_info && server.ambiguous.is_empty())
        }
    });
    missing.map(|(ix, _)| ix).collect()
}

fn possible_causes(
    formatter: DiagnosisFormatter<'_>,
    spec: &Spec,
    diagnosis: &Diagnosis,
) -> Vec<String> {
    let cause_nodes: Vec<ContainerIx> = diagnosis.causes().flat_map(Cause::nodes).collect();
    let nodes = || spec.servers().map(|(ix, _)| ix).filter(|ix| cause_nodes.contains(ix));
    let lacks_address = |ix: &ContainerIx| listed_server(spec, *ix).has_no_address;
    let silent = nodes().filter(|ix| is_listed_down(spec, *ix) && !lacks_address(ix));
    let groups: [(&str, Vec<ContainerIx>); 2] = [
        ("outage-possible", silent.collect()),
        ("outage-possible.noaddr", nodes().filter(lacks_address).collect()),
    ];
    let groups = groups.iter().filter(|(_, nodes)| !nodes.is_empty());
    groups
        .map(|(id, nodes)| text(formatter.lang, id, &[("nodes", formatter.names(nodes).into())]))
        .collect()
}

/// The id of the message that lists the usual remedies for a cause, if there are any.
fn usual_remedies(cause: &Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::Gap { gap: Gap::HalfOpen, .. } | Cause::OpenSlot { .. } => "outage-usual.open-slot",
        Cause::Gap { gap: Gap::NoMaster | Gap::Omitted, .. }
        | Cause::UncoveredSlots { .. }
        | Cause::NoReplica { .. } => "outage-usual.slots",
        Cause::NoPod { .. }
        | Cause::AddressesChanged { .. }
        | Cause::Unreachable { .. }
        | Cause::NoAddress { .. } => "outage-usual.address",
        Cause::TooFewReplicas { .. } | Cause::WrongCredentials { .. } => "outage-usual.replicas",
        Cause::Gap { .. } | Cause::NotMember { .. } | Cause::Unknown => return None,
        _ => "outage-usual",
    })
}
