//! `x-slotlab-create-output`: gives a project the node ids and pairs that a real `--cluster create` printed.
//!
//! Output that does not fit the project is an error, and pins nothing.

use super::PlannedContainer;
use super::job::{CreateJob, MAX_NODES, address};
use crate::cli::pins::{is_reachable_by_swaps, pin_pairs};
use crate::compose::build::routes::Routes;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::env::shorten;
use crate::compose::model::fields::LocatedText;
use crate::compose::model::{CREATE_OUTPUT, Project};
use crate::manager::affinity::Placement;
use crate::manager::allocate::{group_by_host, interleave};
use crate::manager::assign::assign;
use slotlab_common::model::Spec;
use slotlab_common::model::files::{Files, normalize_path};
use slotlab_common::model::spec::Program;
use slotlab_common::primitives::NodeId;

/// An `M:` or `S:` entry of the output.
struct Entry<'a> {
    id: NodeId,
    address: (&'a str, u16),
    is_replica: bool,
    master: Option<NodeId>,
}

/// An entry, with the index of its container.
pub(super) struct PinnedNode {
    container: usize,
    id: NodeId,
    master: Option<NodeId>,
}

/// The nodes of the output that the project names, if it names any.
pub(super) fn read(
    project: &Project,
    files: &Files,
    routes: &Routes,
    diagnostics: &mut Diagnostics,
) -> Vec<PinnedNode> {
    let path = project.create_output.as_ref();
    path.map_or_else(Vec::new, |path| read_file(path, files, routes, diagnostics))
}

pub(super) fn apply(mut spec: Spec, nodes: &[PinnedNode]) -> Spec {
    for node in nodes {
        if let Program::Server(server) = &mut spec.containers[node.container].program {
            server.node_id = Some(node.id);
        }
    }
    let pairs: Vec<_> = nodes.iter().filter_map(|node| Some((node.id, node.master?))).collect();
    if !nodes.is_empty() {
        pin_pairs(&mut spec, &pairs);
    }
    spec
}

#[inline(never)]
fn read_file(
    path: &LocatedText,
    files: &Files,
    routes: &Routes,
    diagnostics: &mut Diagnostics,
) -> Vec<PinnedNode> {
    let key = ("key", CREATE_OUTPUT.to_owned());
    let file = normalize_path(&path.value).unwrap_or_else(|| shorten(&path.value));
    let found = match files.get(&file) {
        Some(text) => entries(text)
            .ok_or(DiagnosticCode::CreateOutputIncomplete)
            .and_then(|it| locate(&it, routes)),
        // The output itself was pasted in place of its path.
        None if path.value.contains('\n') => Err(DiagnosticCode::CreateOutputIncomplete),
        None => {
            diagnostics.report(
                &path.at,
                DiagnosticCode::CreateOutputMissing,
                vec![key, ("file", file)],
            );
            return Vec::new();
        }
    };
    found.unwrap_or_else(|code| {
        diagnostics.report(&path.at, code, vec![key]);
        Vec::new()
    })
}

/// Parses the first list of nodes, which is the plan and is in argument order. Line prefixes are ignored.
fn entries(text: &str) -> Option<Vec<Entry<'_>>> {
    let mut entries: Vec<Entry> = Vec::new();
    let mut words = text.split_whitespace();
    while let Some(word) = words.next() {
        // Strip the ANSI colour reset left over from the previous line.
        let word = word.rsplit_once("[0m").map_or(word, |(_, rest)| rest);
        let word = word.trim_start_matches(|letter: char| !letter.is_ascii_graphic());
        if word == "replicates" {
            entries.last_mut()?.master = Some(words.next()?.parse().ok()?);
        } else if matches!(word, "M:" | "S:" | "R:") {
            let (id, address) = (words.next()?.parse().ok()?, address(words.next()?)?);
            if MAX_NODES <= entries.len() || entries.iter().any(|it| it.id == id) {
                break;
            }
            entries.push(Entry { id, address, is_replica: word != "M:", master: None });
        }
    }
    let is_complete = |entry: &Entry| match entry.master {
        Some(master) => entries.iter().any(|it| it.id == master && it.master.is_none()),
        None => !entry.is_replica,
    };
    // Create takes one master for each group of equal size, so other counts mean that the list was cut.
    let masters = entries.iter().filter(|it| it.master.is_none()).count();
    let is_whole = 0 < masters && entries.len() / (entries.len() / masters) == masters;
    (is_whole && entries.iter().all(is_complete)).then_some(entries)
}

/// Finds each entry's server: among the arguments of the project's own create, or else by its address.
fn locate(entries: &[Entry], routes: &Routes) -> Result<Vec<PinnedNode>, DiagnosticCode> {
    let planned = routes.planned.iter().enumerate();
    let Some(job) = planned.flat_map(|(ix, it)| CreateJob::all(ix, it)).next() else {
        let with_addresses = || entries.iter().map(|entry| (entry, entry.address));
        let by_address =
            (0..routes.planned.len()).find_map(|from| resolve(with_addresses(), routes, from));
        return by_address
            .or_else(|| by_port(entries, routes))
            .ok_or(DiagnosticCode::CreateOutputNodes);
    };
    let ordered =
        in_argument_order(entries, &job.nodes).ok_or(DiagnosticCode::CreateOutputNodes)?;
    let addressed = ordered.into_iter().zip(job.nodes.iter().copied());
    let nodes = resolve(addressed, routes, job.ix).ok_or(DiagnosticCode::CreateOutputNodes)?;
    if can_produce(&job, &nodes) { Ok(nodes) } else { Err(DiagnosticCode::CreateOutputPairs) }
}

/// Docker may have assigned other IP addresses on the author's machine; then the order and the ports decide.
fn in_argument_order<'a>(
    entries: &'a [Entry<'a>],
    arguments: &[(&str, u16)],
) -> Option<Vec<&'a Entry<'a>>> {
    let is_in_order = entries.iter().map(|it| it.address.1).eq(arguments.iter().map(|it| it.1));
    if is_in_order {
        return Some(entries.iter().collect());
    }
    let found = arguments.iter().map(|wanted| entries.iter().find(|it| it.address == *wanted));
    found.collect::<Option<Vec<_>>>().filter(|all| all.len() == entries.len())
}

fn client_port(planned: &PlannedContainer) -> Option<u16> {
    planned.server().map(|server| server.config.port)
}

/// The servers at these addresses, as the container `from` reaches them.
fn resolve<'a>(
    addressed: impl Iterator<Item = (&'a Entry<'a>, (&'a str, u16))>,
    routes: &Routes,
    from: usize,
) -> Option<Vec<PinnedNode>> {
    distinct(addressed.map(|(entry, (host, port))| {
        Some((entry, *routes.servers(routes.destination(from, host, port)?, client_port).first()?))
    }))
}

/// Matches entries by port alone, for a create that ran on the host with addresses that containers cannot reach.
fn by_port(entries: &[Entry], routes: &Routes) -> Option<Vec<PinnedNode>> {
    distinct(entries.iter().map(|entry| {
        let listens = |it: &PlannedContainer| client_port(it) == Some(entry.address.1);
        Some((entry, routes.planned.iter().position(listens)?))
    }))
}

/// The nodes, if every entry has a container of its own.
fn distinct<'a>(
    found: impl Iterator<Item = Option<(&'a Entry<'a>, usize)>>,
) -> Option<Vec<PinnedNode>> {
    let mut nodes: Vec<PinnedNode> = Vec::new();
    for found in found {
        let (entry, container) = found?;
        if nodes.iter().any(|it| it.container == container) {
            return None;
        }
        nodes.push(PinnedNode { container, id: entry.id, master: entry.master });
    }
    Some(nodes)
}

/// Whether this create can produce these pairs. It swaps no replicas if its first assignment already has perfect
/// anti-affinity.
fn can_produce(job: &CreateJob, nodes: &[PinnedNode]) -> bool {
    let hosts: Vec<&str> = job.nodes.iter().map(|(host, _)| *host).collect();
    let order = interleave(&group_by_host(&hosts));
    let (masters, rest) = order.split_at(hosts.len() / job.replicas.saturating_add(1));
    if masters.is_empty() {
        return false;
    }
    let assigned = assign(&hosts, masters, rest, job.replicas);
    let mut draft = vec![None; nodes.len()];
    for &(replica, master) in assigned.pairs.iter().chain(assigned.extra.iter().flatten()) {
        draft[replica] = Some(nodes[master].id);
    }
    let (ids, pinned): (Vec<_>, Vec<_>) = nodes.iter().map(|it| (it.id, it.master)).unzip();
    let does_swap = Placement::new(&hosts, &ids, &draft).score() != 0;
    pinned == draft || does_swap && is_reachable_by_swaps(&draft, &pinned)
}
