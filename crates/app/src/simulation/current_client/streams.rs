//! Counts a client's recent attempts by node, and how many of them fail.

use slotlab_client_tools::client::ClientState;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::World;
use slotlab_engine::sim::client::application::traffic::{
    SAMPLE_PERIOD, recent_requests, request_counts,
};
use slotlab_engine::sim::history::{Attempt, Response};

/// An attempt counts as failed once its node has sent nothing for this long.
const SILENCE: Millis = Millis(700);
/// An application makes four calls a second, so its shares need a longer sample than the traffic's.
const CALL_PERIOD: Millis = Millis(3000);
/// The number of the latest operations in which an application's calls are searched.
const MAX_OPERATIONS: usize = 512;

/// The recent attempts on one node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Stream {
    pub(crate) node: ContainerIx,
    pub(crate) served: u32,
    pub(crate) failed: u32,
}

impl Stream {
    pub(crate) fn attempts(&self) -> u32 {
        self.served + self.failed
    }

    pub(crate) fn is_failing(&self) -> bool {
        self.served < self.failed
    }
}

/// An attempt: its node, its start, and when it ended and whether it was served.
type Sample = (ContainerIx, Time, Option<(Time, bool)>);

pub(crate) fn of_traffic(world: &World) -> Vec<Stream> {
    count(
        world.now(),
        &recent_requests(world).map(|it| (it.node, it.at, it.end)).collect::<Vec<_>>(),
    )
}

/// Each stream has the result of its node's latest attempt. A node that has left the map keeps its stream for a second.
pub(super) fn of_application(world: &World, client: &ClientState) -> Vec<Stream> {
    let (now, mut samples) = (world.now(), Vec::<Sample>::new());
    let calls = world.history().operations().rev().take(MAX_OPERATIONS);
    for call in calls.filter(|it| it.client == client.id && !it.is_auxiliary) {
        let unsent = call.mapped_node().filter(|_| call.attempts.is_empty());
        samples.extend(
            unsent.map(|node| (node, call.started_at, call.ended_at.map(|at| (at, false)))),
        );
        // A call that waits between two attempts still depends on the node of the last one.
        let waits_for =
            client.waiting.as_ref().and_then(|it| it.node).filter(|_| call.ended_at.is_none());
        samples.extend(
            waits_for.filter(|_| unsent.is_none()).map(|node| (node, call.started_at, None)),
        );
        samples.extend(
            call.attempts.iter().rev().filter_map(|it| sample(it, call.caller_error().is_some())),
        );
    }
    samples.retain(|(node, _, end)| {
        let is_mapped = client.map.is_empty() || client.map.iter().any(|it| it.node == Some(*node));
        end.is_none_or(|(at, _)| now < at + if is_mapped { CALL_PERIOD } else { SAMPLE_PERIOD })
    });
    let mut streams = count(now, &samples);
    for stream in &mut streams {
        let mut node_samples = samples.iter().filter(|it| it.0 == stream.node);
        let is_served = node_samples.find_map(|(_, at, end)| {
            end.map(|it| it.1).or((*at + SILENCE <= now).then_some(false))
        });
        let attempt_count = stream.attempts();
        (stream.served, stream.failed) =
            if is_served == Some(false) { (0, attempt_count) } else { (attempt_count, 0) };
    }
    streams
}

/// An attempt that has ended. A redirect is no failure if the client follows it.
fn sample(attempt: &Attempt, has_call_failed: bool) -> Option<Sample> {
    let (at, response) = attempt.response.as_ref()?;
    let is_served = match attempt.error_code() {
        Some("MOVED" | "ASK") => !has_call_failed,
        Some(_) => false,
        None => matches!(response, Response::Reply(_) | Response::LargeReply),
    };
    Some((attempt.node?, attempt.started_at, Some((*at, is_served))))
}

/// One stream per node. A pending attempt counts as failed if its node is silent, or failed the last one.
fn count(now: Time, samples: &[Sample]) -> Vec<Stream> {
    let mut nodes: Vec<ContainerIx> = samples.iter().map(|it| it.0).collect();
    nodes.arrange(Ord::cmp);
    nodes.dedup();
    let stream = |node| {
        let node_samples = || samples.iter().filter(move |it| it.0 == node);
        let last_served_at =
            node_samples().filter_map(|it| it.2).filter(|it| it.1).map(|it| it.0).max();
        let waiting_since = node_samples().filter(|it| it.2.is_none()).map(|it| it.1).min();
        let is_silent = waiting_since
            .is_some_and(|since| last_served_at.unwrap_or(since).max(since) + SILENCE <= now);
        let last = node_samples().filter_map(|it| it.2).max_by_key(|it| it.0);
        let expects_success = !is_silent && last.is_none_or(|it| it.1);
        let served =
            node_samples().filter(|it| it.2.map_or(expects_success, |end| end.1)).count() as u32;
        Stream { node, served, failed: node_samples().count() as u32 - served }
    };
    nodes.into_iter().map(stream).collect()
}

/// How the traffic's requests are shared among the nodes.
pub(crate) struct Shares {
    served: Vec<(ContainerIx, u32)>,
    total: u32,
}

impl Shares {
    /// The counts of many seconds, which are steady, or of the last second if the shares have changed since. `None`
    /// without traffic.
    pub(crate) fn of(world: &World) -> Option<Shares> {
        /// The percentage points by which the share of one second can differ by chance.
        const NOISE: u8 = 4;
        let (counts, streams) = (request_counts(world)?, of_traffic(world));
        let steady = Shares {
            served: world.container_ixs().map(|it| (it, counts.of(it))).collect(),
            total: counts.total(),
        };
        let recent = Shares {
            served: streams.iter().map(|it| (it.node, it.served)).collect(),
            total: streams.iter().map(Stream::attempts).sum(),
        };
        let differs = |node| {
            steady
                .of_nodes(&[node])
                .zip(recent.of_nodes(&[node]))
                .is_some_and(|(a, b)| NOISE < a.abs_diff(b))
        };
        Some(if world.container_ixs().any(differs) { recent } else { steady })
    }

    /// The percentage that these nodes have served; `None` before the first request.
    pub(crate) fn of_nodes(&self, nodes: &[ContainerIx]) -> Option<u8> {
        percent(
            self.served.iter().filter(|it| nodes.contains(&it.0)).map(|it| it.1).sum(),
            self.total,
        )
    }

    pub(crate) fn total(&self) -> u32 {
        self.total
    }

    pub(crate) fn failures(&self) -> u32 {
        self.total - self.served.iter().map(|it| it.1).sum::<u32>()
    }
}

pub(crate) fn percent(part: u32, total: u32) -> Option<u8> {
    (100 * part + total / 2).checked_div(total).map(|it| it as u8)
}
