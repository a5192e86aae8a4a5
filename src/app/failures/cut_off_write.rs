//! Writing a new key on a master that is cut off, with a client on its side of the partition.

use crate::app::context::Context;
use crate::app::controls::client_side;
use crate::app::controls::cluster_commands::{is_running, wait_until};
use crate::app::run::Run;
use crate::app::run::host_access::login_options;
use crate::shapes::spec::ContainerIx;
use crate::sim::history::Operation;
use crate::sim::service::SlotAnswer;
use crate::sim::terminal::docker::containers;
use crate::sim::{Action, Place};
use crate::words::Slot;
use crate::words::quote::for_shell;

/// So many names are tried for a key in the master's slots.
const MAX_NAMES: u32 = 10_000;

/// One `SET`, ready to run.
pub(crate) struct CutOffWrite {
    pub(crate) master: ContainerIx,
    argv: Vec<String>,
}

impl CutOffWrite {
    /// For the first master behind the latest partition that still accepts writes.
    pub(crate) fn offered(run: &Run) -> Option<CutOffWrite> {
        let mut behind = client_side::partition(run)?.behind;
        behind.retain(|ix| run.world().answer_beside(*ix) == SlotAnswer::Served);
        behind.into_iter().find_map(|ix| CutOffWrite::on(run, ix))
    }

    pub(crate) fn on(run: &Run, master: ContainerIx) -> Option<CutOffWrite> {
        let node = run.world().node(master)?;
        let slots = Some(node.cluster().me().slots()).filter(|it| !it.is_empty())?;
        let is_free =
            |key: &[u8]| slots.contains(Slot::of(key)) && node.keyspace().get(key).is_none();
        let key =
            (1..MAX_NAMES).map(|n| format!("order:{n}")).find(|key| is_free(key.as_bytes()))?;
        let address = run.world().front_door(master);
        let mut argv =
            vec!["-h".into(), address.ip().to_string(), "-p".into(), address.port().to_string()];
        argv.extend(login_options(run.world(), master));
        argv.extend(["set".into(), key, "paid".into()]);
        Some(CutOffWrite { master, argv })
    }

    pub(crate) fn command(&self, run: &Run) -> String {
        let has_container = containers(run.world().spec()).contains(&self.master);
        let exec = ["docker", "exec", "-it", run.container_name(self.master)]
            .into_iter()
            .filter(|_| has_container);
        let words = exec.chain(["redis-cli"]).chain(self.argv.iter().map(String::as_str));
        words.map(for_shell).collect::<Vec<_>>().join(" ")
    }

    /// Runs it in the console, until its reply.
    pub(crate) fn run(self, cx: &mut Context<'_>) -> Option<Operation> {
        let line = self.command(cx.run.as_ref()?);
        cx.act(Action::Shell { at: Place::Host, line })?;
        let at = Place::Container(self.master);
        let client = cx.act(Action::OpenClient { at, argv: self.argv })?.client?;
        wait_until(cx, |world| !is_running(world, client))?;
        cx.run.as_ref()?.world().history().writes().rfind(|it| it.client == client).cloned()
    }
}
