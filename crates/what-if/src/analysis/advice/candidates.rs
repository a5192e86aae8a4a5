//! Lists the client options that may shorten an outage, and picks the best combination by simulation.

use crate::analysis::simulation::Simulation;
use crate::analysis::{Case, Cluster, Tally, Thresholds, trial};
use slotlab_client_tools::client::{ClientConfig, ClientOption, OptionKind, OptionValue};
use slotlab_common::primitives::Millis;

const TIMEOUT: Millis = Millis::from_s(1);
const REFRESH_PERIOD: Millis = Millis::from_s(5);

/// Whether the cluster recovers, but the client does not, is slow, or alone exceeds the limit.
pub(super) fn needs_advice(tally: &Tally, max_downtime: Option<Millis>) -> bool {
    if tally.can_stay_down() || tally.has_slow_cluster() {
        return false;
    }
    let limit = Thresholds { max_downtime, max_lost_writes: None };
    tally.has_stuck_client()
        || tally.slow_client_downtime().is_some()
        || limit.exceeds_client_downtime(tally) && !limit.exceeds_downtime(tally)
}

/// The numbers of cases in which the client does not recover, is stuck or slow, and needs advice.
pub(super) fn problems(tallies: &[Tally], max_downtime: Option<Millis>) -> (usize, usize, usize) {
    (
        tallies.iter().filter(|it| it.has_unrecovered_client()).count(),
        tallies.iter().filter(|it| needs_advice(it, None)).count(),
        tallies.iter().filter(|it| needs_advice(it, max_downtime)).count(),
    )
}

/// The value that is tried for an option, unless the present one is as strict.
fn stricter(latency: Millis, option: &ClientOption, current: OptionValue) -> Option<OptionValue> {
    let duration = match option.kind {
        OptionKind::CommandTimeout | OptionKind::SocketTimeout | OptionKind::ConnectTimeout => {
            Millis(TIMEOUT.0 * (1 + latency.0 / 100))
        }
        OptionKind::RefreshPeriod | OptionKind::MaxMapAge => REFRESH_PERIOD,
        OptionKind::AdaptiveRefresh | OptionKind::RejectInFlight => {
            return (current == OptionValue::Off).then_some(OptionValue::On);
        }
        _ => return None,
    };
    current.duration().is_none_or(|it| duration < it).then_some(OptionValue::Duration(duration))
}

/// The client with all stricter options, for a network with little latency.
#[inline(never)]
pub fn strictest(mut client: ClientConfig) -> Option<ClientConfig> {
    for option in client.preset().options {
        if let Some(value) = stricter(Millis(0), option, client.value(option)) {
            client.set(option.name, &value.to_string()).ok()?;
        }
    }
    Some(client)
}

/// The client with each combination of stricter options, and the number of its changes.
fn candidates(cluster: &Cluster, client: &ClientConfig) -> Vec<(usize, ClientConfig)> {
    let mut configs = vec![(0, client.clone())];
    for option in client.preset().options {
        let Some(value) = stricter(cluster.max_latency(), option, client.value(option)) else {
            continue;
        };
        for (changes, mut config) in configs.clone() {
            if config.set(option.name, &value.to_string()).is_ok() {
                configs.push((changes + 1, config));
            }
        }
    }
    configs
}

/// The fewest changes that do best in these runs, given as seeds and cases. None if no change is better.
pub(in crate::analysis) fn best(
    cluster: &Cluster,
    runs: &[(u64, Case)],
    max_downtime: Option<Millis>,
) -> Option<ClientConfig> {
    let configs = candidates(cluster, cluster.client.as_ref()?);
    let (mut variant, mut tallies) = (cluster.clone(), vec![Vec::new(); configs.len()]);
    for (seed, case) in runs {
        let settled = Simulation::settled(cluster, *seed);
        for ((_, config), tallies) in configs.iter().zip(&mut tallies) {
            variant.client = Some(config.clone());
            let mut tally = Tally::default();
            tally.add(*seed, trial::run(&variant, settled.clone(), case).0);
            tallies.push(tally);
        }
    }
    let ((changes, config), _) =
        configs.into_iter().zip(tallies).min_by_key(|((changes, _), tallies)| {
            let longest = tallies.iter().filter_map(Tally::client_downtime).max();
            (problems(tallies, max_downtime), *changes, longest)
        })?;
    (0 < changes).then_some(config)
}
