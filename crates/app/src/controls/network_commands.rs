//! The `iptables` and `tc` commands that add or remove a network rule, for root on Docker's host.

use super::cluster_commands::comment;
use crate::simulation::run::Run;
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::{ContainerIx, Port};
use slotlab_engine::sim::{Place, PlaceSet, Rule, RuleEffect, World};
use std::net::{IpAddr, Ipv4Addr};

/// Returns the commands that add or remove `rule`, one per line, or a shell comment that explains why there are none.
#[inline(never)]
pub(crate) fn of(lang: Lang, run: &Run, rule: &Rule, is_added: bool) -> String {
    let commands = Commands { lang, run, rule, is_added };
    commands.lines().map_or_else(|id| comment(lang, id, ""), |lines| lines.join("\n"))
}

/// The shell's expression for the ID of a container's main process.
pub(crate) fn main_process(run: &Run, container: ContainerIx) -> String {
    format!("$(docker inspect -f '{{{{.State.Pid}}}}' {})", run.container_name(container))
}

/// The ID of the message that says why there is no command.
type Reason = &'static str;
const SHARED_ADDRESS: Reason = "commands-shared-address";
const NO_EQUIVALENT: Reason = "commands-no-rule";

struct Commands<'a> {
    lang: Lang,
    run: &'a Run,
    rule: &'a Rule,
    is_added: bool,
}

impl Commands<'_> {
    fn lines(&self) -> Result<Vec<String>, Reason> {
        let lines = match self.rule.verdict {
            RuleEffect::Drop => self.firewall("-j DROP"),
            RuleEffect::Reject => self.firewall("-j REJECT"),
            RuleEffect::Reset => self.firewall("-j REJECT --reject-with tcp-reset"),
            RuleEffect::Pass => self.firewall("-j ACCEPT"),
            RuleEffect::Lossy(per_mille) => self.firewall(&format!(
                "-m statistic --mode random --probability {}.{:03} -j DROP",
                per_mille / 1000,
                per_mille % 1000
            )),
            RuleEffect::Slow(micros) => self.delay(micros),
        }?;
        if lines.is_empty() { Err(NO_EQUIVALENT) } else { Ok(lines) }
    }

    /// Returns the `iptables` commands. They run in the containers of the side that does not include the host.
    fn firewall(&self, target: &str) -> Result<Vec<String>, Reason> {
        let Rule { from, to, both_ways, .. } = self.rule;
        let is_inbound = from.has(Place::Host);
        let (filtered_side, other_side) = if is_inbound { (to, from) } else { (from, to) };
        if filtered_side.has(Place::Host) {
            return Err(NO_EQUIVALENT);
        }
        let owners = self.owners(filtered_side)?;
        let is_rest = matches!((filtered_side, other_side), (PlaceSet::Only(a), PlaceSet::AllBut(b)) if a == b);
        let [input, output] = if is_rest && owners.len() == 1 {
            ["INPUT ! -i lo".to_owned(), "OUTPUT ! -o lo".to_owned()]
        } else {
            self.addresses(filtered_side)?;
            let peers = self.addresses(other_side)?.join(",");
            [format!("INPUT -s {peers}"), format!("OUTPUT -d {peers}")]
        };
        let chains = [(input, is_inbound), (output, !is_inbound)];
        let (flag, ports) = (if self.is_added { "-I" } else { "-D" }, self.ports());
        let mut lines = Vec::new();
        for enter in owners.into_iter().map(|it| self.nsenter_command(it)) {
            for (chain, _) in chains.iter().filter(|(_, is_used)| *is_used || *both_ways) {
                lines.push(format!("{enter} iptables {flag} {chain} -p tcp {ports}{target}"));
            }
        }
        Ok(lines)
    }

    /// Returns the `tc` commands. netem only delays outgoing packets, so it is installed on every sender, in a priority
    /// band that only the filters select.
    fn delay(&self, micros: u64) -> Result<Vec<String>, Reason> {
        let Rule { from, to, both_ways, port, .. } = self.rule;
        if port.is_some() || 1 < self.run.world().spec().networks.len() {
            return Err(NO_EQUIVALENT);
        }
        let mut lines = Vec::new();
        for (senders, receivers) in
            [(from, to), (to, from)].into_iter().take(1 + usize::from(*both_ways))
        {
            let peers = self.addresses(receivers)?.join(" ");
            for tc in self.owners(senders)?.into_iter().map(|it| self.nsenter_command(it) + " tc") {
                if !self.is_added {
                    lines.push(format!("{tc} qdisc del dev eth0 root"));
                    continue;
                }
                let filter =
                    "filter add dev eth0 parent 1: protocol ip u32 match ip dst $ip flowid 1:4";
                lines.extend([
                    format!("{tc} qdisc add dev eth0 root handle 1: prio bands 4"),
                    format!("{tc} qdisc add dev eth0 parent 1:4 netem delay {micros}us"),
                    format!("for ip in {peers}; do {tc} {filter}; done"),
                ]);
            }
            if self.is_added && senders.has(Place::Host) {
                lines.push(comment(self.lang, "commands-host-not-delayed", ""));
            }
        }
        Ok(lines)
    }

    fn nsenter_command(&self, container: ContainerIx) -> String {
        format!("nsenter -t {} -n", main_process(self.run, container))
    }

    fn servers(&self, group: &PlaceSet, is_inside: bool) -> impl Iterator<Item = ContainerIx> {
        let servers = self.run.shown_servers().iter().copied();
        servers.filter(move |ix| group.has(Place::Container(*ix)) == is_inside)
    }

    /// The containers that own the network namespaces of a group. Fails if a server outside the group shares one.
    fn owners(&self, group: &PlaceSet) -> Result<Vec<ContainerIx>, Reason> {
        let owners = self.servers(group, true).map(|ix| self.run.network_owner(ix));
        let owners = distinct(owners.collect::<Option<Vec<_>>>().ok_or(SHARED_ADDRESS)?);
        let mut others = self.servers(group, false).filter_map(|ix| self.run.network_owner(ix));
        if others.any(|it| owners.contains(&it)) { Err(SHARED_ADDRESS) } else { Ok(owners) }
    }

    fn addresses(&self, group: &PlaceSet) -> Result<Vec<String>, Reason> {
        let world = self.run.world();
        // Packets to a published port pass through the host, which replaces their addresses.
        let is_behind_host = |ix| {
            let announced = world.node(ix).and_then(|it| it.cluster().me().ip()?.ip());
            announced.is_some_and(|ip| own_addresses(world, ix).all(|it| IpAddr::V4(it) != ip))
        };
        if self.servers(group, true).any(is_behind_host) {
            return Err(SHARED_ADDRESS);
        }
        let container_ips = self.owners(group)?.into_iter().flat_map(|ix| own_addresses(world, ix));
        let host = world.spec().networks.iter().filter(|_| group.has(Place::Host));
        let ips: Vec<_> =
            container_ips.chain(host.map(|it| it.gateway)).map(|it| it.to_string()).collect();
        if ips.is_empty() { Err(NO_EQUIVALENT) } else { Ok(ips) }
    }

    fn ports(&self) -> String {
        let Some(kind) = self.rule.port else { return String::new() };
        let ports = self.run.world().spec().servers().map(|(_, server)| match kind {
            Port::Bus => server.config.bus_port().to_string(),
            Port::Client => server.config.port.to_string(),
        });
        format!("-m multiport --ports {} ", distinct(ports).join(","))
    }
}

fn own_addresses(world: &World, container: ContainerIx) -> impl Iterator<Item = Ipv4Addr> {
    let spec = world.spec();
    let namespace =
        spec.container(container).and_then(|it| spec.namespaces.get(usize::from(it.namespace.0)));
    namespace.into_iter().flat_map(|it| &it.addresses).map(|(_, ip)| *ip)
}

fn distinct<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut unique = Vec::new();
    for item in items {
        if !unique.contains(&item) {
            unique.push(item);
        }
    }
    unique
}
