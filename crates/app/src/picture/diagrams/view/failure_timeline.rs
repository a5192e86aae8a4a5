//! Draws the timeline below the Beliefs matrix, which shows when each node flagged a suspected node as PFAIL and as
//! FAIL.

use super::canvas::{MARGIN, at, label, rounded};
use super::live::LiveCluster;
use crate::simulation::run::log_index::until;
use crate::text_width::fit;
use slotlab_common::i18n::{moment, text};
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::{NodeId, Time};
use slotlab_engine::sim::EntryKind;
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::width::Typeface;

const ROW: f64 = 22.0;
/// The maximum number of log entries searched per node.
const MAX_ENTRIES: usize = 400;

/// Draws the timeline between `left` and `right`, starting at `top`. Returns the shapes and their bottom edge, or
/// `None` if no node is suspected.
pub(super) fn draw(
    cluster: &LiveCluster<'_>,
    (left, right): (f64, f64),
    top: f64,
) -> Option<(Vec<Shape>, f64)> {
    let members = &cluster.members.0;
    let suspected = |node: usize| {
        Some((node, members[node].id.filter(|id| cluster.members.is_flagged_failing(*id))?))
    };
    let is_unreachable = |node: &usize| {
        !members[*node].is_responsive() || cluster.service.cut_off.contains(&members[*node].ix)
    };
    let (subject, id) = cluster
        .selected
        .into_iter()
        .chain((0..members.len()).filter(is_unreachable))
        .find_map(suspected)?;
    let rows: Vec<_> = (0..members.len())
        .filter_map(|node| Some((node, flag_times(cluster, node, id)?)))
        .collect();
    let times = || rows.iter().flat_map(|(_, times)| times.iter().flatten().copied());
    let (first, last) = (times().min()?, times().max()?);
    // The last change is placed at two thirds of the width, so that its bar has room for the time label.
    let x_of = |time: Time| {
        left + (right - left)
            * (0.05
                + 0.6 * time.micros_since(first) as f64 / last.micros_since(first).max(1) as f64)
    };
    let lang = cluster.frame.lang;
    let title = text(lang, "beliefs-spread", &[("who", members[subject].name.as_str().into())]);
    let mut shapes = vec![label("t13 b", at(MARGIN, top + 16.0), title)];
    let mut y = top + 26.0;
    for (node, [pfail, fail]) in &rows {
        shapes.push(label(
            "mono b",
            at(MARGIN, y + 13.0),
            fit(&members[*node].name, Typeface::MonoSmall, left - MARGIN),
        ));
        shapes.push(rounded("tint sh-none", at(left, y), (right - left, ROW - 4.0), 3.0));
        for (class, flag, time, end) in [
            ("tag-warn dashed", "PFAIL", pfail, fail.map_or(right, x_of)),
            ("tag-fail", "FAIL", fail, right),
        ] {
            let Some(time) = *time else { continue };
            let (from, description) =
                (x_of(time), format!("{flag} {}", moment(lang, cluster.run.zero(), time)));
            shapes.push(rounded(class, at(from, y), ((end - from).max(1.0), ROW - 4.0), 3.0));
            shapes.push(label(
                "",
                at(from + 4.0, y + 13.0),
                fit(&description, Typeface::Small, end - from),
            ));
        }
        y += ROW;
    }
    Some((shapes, y))
}

/// The times at which `observer` flagged the node `id` as PFAIL and as FAIL, or `None` if it does not suspect it.
fn flag_times(cluster: &LiveCluster<'_>, observer: usize, id: NodeId) -> Option<[Option<Time>; 2]> {
    let (run, member) = (cluster.run, &cluster.members.0[observer]);
    member.failing_peers.iter().find(|peer_entry| peer_entry.id == id)?;
    let mut times = [None; 2];
    for &index in until(run.index().of(member.ix), run.log().len()).iter().rev().take(MAX_ENTRIES) {
        let entry = &run.log()[index];
        match entry.kind {
            EntryKind::Server(ServerEvent::Pfail { peer }) if peer == id => {
                times[0] = Some(entry.at)
            }
            EntryKind::Server(
                ServerEvent::Fail { peer, .. } | ServerEvent::FailReceived { peer, .. },
            ) if peer == id => times[1] = Some(entry.at),
            EntryKind::Server(
                ServerEvent::PfailCleared { peer } | ServerEvent::FailCleared { peer, .. },
            ) if peer == id => {
                break;
            }
            EntryKind::Server(ServerEvent::Started { .. }) => break,
            _ => {}
        }
    }
    Some(times)
}
