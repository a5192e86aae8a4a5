//! `slotlab serve`: puts the threads together, and apart again.

use crate::addresses;
use crate::args::ServeOptions;
use crate::boot::{self, PortMap, ServePlan};
use crate::door;
use crate::host::Host;
use crate::source::Simulated;
use crate::world::{Simulation, SocketEvent};
use std::net::TcpListener;
use std::sync::mpsc;
use std::thread;
use tokio::sync::mpsc::unbounded_channel;

/// Serves until Ctrl-C.
pub(crate) fn run(options: &ServeOptions) -> Result<(), String> {
    let plan = boot::plan(options)?;
    for doorway in &plan.doorways {
        // The world opens the doors; whether they can be is better known now.
        TcpListener::bind(doorway.here).map_err(|error| format!("{}: {error}", doorway.here))?;
    }
    let (port_changes, knocked) = unbounded_channel();
    let mut simulation =
        Simulation::boot(&plan, options.seed, options.speed, options.prints, port_changes)?;
    if let Simulated::Lab(lab) = &options.what {
        simulation.host = Host::new(lab);
    }
    if options.translates_addresses() {
        let fallback_port = addresses::open_fallback_port(options.bind);
        let fallback_port = fallback_port.map_err(|error| format!("{}: {error}", options.bind))?;
        simulation.translate_addresses(fallback_port);
    }
    if let Simulated::State(_) = options.what {
        simulation.start_servers();
    }
    let (to_world, messages) = mpsc::channel();
    let world = thread::spawn(move || simulation.run(&messages));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|error| error.to_string())?;
    runtime.block_on(async {
        tokio::select! {
            () = door::keep(knocked, to_world.clone(), || tell(&plan, options)) => {}
            _ = tokio::signal::ctrl_c() => {}
        }
    });
    // If it has stopped by itself, joining it tells why.
    _ = to_world.send(SocketEvent::Stop);
    let (record, world) = world.join().map_err(|_| "the simulation panicked")?;
    if let Some(path) = &options.record {
        eprintln!("slotlab: {}", record.save(&world, path)?);
    }
    Ok(())
}

fn tell(plan: &ServePlan, options: &ServeOptions) {
    if options.translates_addresses() {
        eprintln!("slotlab: clients are given these addresses in place of the simulated ones:");
        for line in addresses::describe(&plan.spec, options.bind) {
            eprintln!("slotlab:   {line}");
        }
    } else if options.announced_addresses {
        eprintln!(
            "slotlab: warning: --announced-addresses: a client that follows a redirection leaves the \
             simulation, and may write to a real server at that address"
        );
    }
    let doors: Vec<String> =
        plan.doorways.iter().map(|PortMap { here, .. }| here.to_string()).collect();
    eprintln!("slotlab: serving {} (seed {})", doors.join(" "), options.seed.0);
    if let Some(first) = plan.doorways.first() {
        let (ip, port) = (first.here.ip(), first.here.port());
        let follow = if options.announced_addresses { "" } else { " -c" };
        eprintln!("slotlab: try  redis-cli{follow} -h {ip} -p {port}    Ctrl-C to stop");
    }
}
