//! Builds the shell commands that would cause a node's faults on a real system. They depend on whether the server is a
//! container, a process inside one, or a process on the host.

use super::NodeActionBuilder;
use crate::controls::cluster_commands::comment;
use crate::controls::network_commands::{self, main_process};
use slotlab_engine::sim::{PlaceSet, Rule, RuleEffect};

impl NodeActionBuilder<'_> {
    pub(super) fn comment(&self, id: &str) -> String {
        comment(self.lang, id, &self.member.name)
    }

    fn is_container(&self) -> bool {
        self.docker_container() == Some(self.ix())
    }

    /// The command that sends a signal to the server's process. It matches the port in the process title, unless
    /// another server has the same port.
    pub(super) fn signal(&self, signal: &str) -> String {
        let world = self.run.world();
        let address = world.local_address(self.ix());
        let same_port = world.spec().servers().filter(|(_, it)| it.config.port == address.port());
        let by_port = format!("pkill -{signal} -f :{}", address.port());
        match (same_port.count(), self.docker_container()) {
            (1, _) => by_port,
            (_, None) => format!("pkill -{signal} -f {address}"),
            (_, Some(ix)) if ix == self.ix() => {
                format!("kill -{signal} {}", main_process(self.run, ix))
            }
            (_, Some(ix)) => format!("docker exec {} {by_port}", self.run.container_name(ix)),
        }
    }

    /// The command that kills only the process. Inside Docker it is a Slotlab command, because a real signal to the
    /// main process would also end the container, as [`NodeActionBuilder::crash`] does.
    pub(super) fn kill_command(&self) -> String {
        match self.docker_container() {
            Some(_) => format!("SLOTLAB KILL {}", self.run.world().name(self.ix())),
            None => self.signal("9"),
        }
    }

    /// The command that starts the server, or restarts it if it is running.
    pub(crate) fn start_command(&self) -> String {
        match (self.is_container(), self.is_off()) {
            (true, Some(_)) => format!("docker start {}", self.container),
            (true, None) => format!("docker restart {}", self.container),
            (false, Some(_)) => self.comment("commands-start-process"),
            (false, None) => {
                format!("{} {}", self.signal("TERM"), self.comment("commands-start-process"))
            }
        }
    }

    /// The commands that isolate the server, or reconnect it if it is isolated.
    pub(super) fn isolate_command(&self) -> String {
        let (from, to) = (PlaceSet::of([self.ix()]), PlaceSet::all_but([self.ix()]));
        let rule = Rule { from, to, port: None, verdict: RuleEffect::Drop, both_ways: true };
        network_commands::of(self.lang, self.run, &rule, !self.member.is_isolated)
            .replace('\n', "; ")
    }
}
