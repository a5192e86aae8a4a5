//! `slotlab serve`: starts the simulation thread and the sockets, and shuts them down on a signal.

use crate::addresses;
use crate::args::ServeOptions;
use crate::boot::{self, PortMap, ServePlan};
use crate::host::Host;
use crate::source::ClusterSource;
use crate::terminal;
use crate::world::{Simulation, SocketEvent};
use crate::{output, signals, sockets};
use slotlab_engine::node::limits::{MAX_EVICTION_SAMPLES, exceeds_eviction_samples};
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::sync::mpsc;
use std::thread;
use tokio::net::TcpSocket;
use tokio::sync::mpsc::unbounded_channel;

/// Serves until a signal ends it.
pub(crate) fn run(options: &ServeOptions) -> Result<(), String> {
    options.record.as_deref().map_or(Ok(()), output::check_named)?;
    let mut plan = boot::plan(options)?;
    let (control_address, control) = open_control_port(&plan.port_maps, options)?;
    let (port_changes, port_receiver) = unbounded_channel();
    let mut simulation =
        Simulation::boot(&plan, options.seed, options.speed, options.print_mode, port_changes)?;
    if let ClusterSource::Lab(lab) = &options.source {
        simulation.host = Host::new(lab);
    }
    if options.translates_addresses() {
        let fallback_port = addresses::open_fallback_port(options.bind);
        let fallback_port = fallback_port.map_err(|error| format!("{}: {error}", options.bind))?;
        simulation.translate_addresses(fallback_port);
    } else {
        simulation.translates_new_addresses = !options.announced_addresses;
    }
    if let ClusterSource::State(_) = options.source {
        simulation.start_servers();
    }
    if let Some(setup) = &plan.setup {
        plan.port_maps = simulation.set_up(setup)?;
        plan.spec = simulation.world.spec().clone();
    }
    let (to_world, messages) = mpsc::channel();
    let world = thread::spawn(move || simulation.run(&messages));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|error| error.to_string())?;
    let on_open = || print_startup_banner(&plan, control_address, options);
    let served: io::Result<()> = runtime.block_on(async {
        let shutdown = signals::shutdown()?;
        tokio::select! {
            () = sockets::manage_listeners((control_address, control), port_receiver, to_world.clone(), on_open) => {}
            () = shutdown => {}
        }
        Ok(())
    });
    served.map_err(|error| error.to_string())?;
    // If the simulation thread has already stopped, joining it reports why.
    _ = to_world.send(SocketEvent::Stop);
    let (record, world) = world.join().map_err(|_| "the simulation panicked")?;
    if let Some(path) = &options.record {
        terminal::log_line(format_args!("slotlab: {}", record.save(&world, path)?));
    }
    if world.nodes().any(|(_, node)| exceeds_eviction_samples(node.config())) {
        terminal::log_line(format_args!(
            "slotlab: maxmemory-samples was limited to {MAX_EVICTION_SAMPLES} keys per eviction"
        ));
    }
    Ok(())
}

/// Opens the control port. Also checks that the servers' ports, which the simulation opens later, are free.
fn open_control_port(
    ports: &[PortMap],
    options: &ServeOptions,
) -> Result<(SocketAddr, TcpListener), String> {
    for PortMap { listen_address: listen_at, .. } in ports {
        probe(*listen_at).map_err(|error| format!("{listen_at}: {error}"))?;
    }
    let wanted = SocketAddr::new(options.bind, options.control_port.unwrap_or(0));
    let port_error = |error| format!("--control-port: {wanted}: {error}");
    loop {
        let listener = TcpListener::bind(wanted).map_err(port_error)?;
        let address = listener.local_addr().map_err(port_error)?;
        if ports.iter().all(|port| port.listen_address != address) {
            return Ok((address, listener));
        }
        if address == wanted {
            return Err(format!("--control-port: {wanted} is the port of a server"));
        }
    }
}

/// Checks that an address is free by binding it without listening. A client that waits for the server would connect to
/// a listener, and lose its request.
fn probe(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // Set `SO_REUSEADDR` as a listener does, except on Windows, where it would allow a port that is in use.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    Ok(socket)
}

fn print_startup_banner(plan: &ServePlan, control: SocketAddr, options: &ServeOptions) {
    if options.translates_addresses() {
        terminal::log_line(format_args!(
            "slotlab: clients are given these addresses in place of the simulated ones:"
        ));
        for line in addresses::describe(&plan.spec, options.bind, &plan.assigned_ports) {
            terminal::log_line(format_args!("slotlab:   {line}"));
        }
    } else if options.announced_addresses {
        terminal::log_line(format_args!(
            "slotlab: warning: --announced-addresses: a client that follows a redirection leaves the \
             simulation, and may write to a real server at that address"
        ));
    }
    let listen_addresses: Vec<String> = plan
        .port_maps
        .iter()
        .map(|PortMap { listen_address: listen_at, .. }| listen_at.to_string())
        .collect();
    // Scripts read every address on this line of `--nodes` and `--state` as a node, so the control port gets its own
    // line.
    let is_in_line =
        matches!(options.source, ClusterSource::Lab(_)) || options.control_port.is_some();
    let separator = if is_in_line { ", " } else { "\nslotlab: " };
    let (listen_addresses, seed) = (listen_addresses.join(" "), options.seed.0);
    // One write, so that no reader sees half of the line.
    let line = format!(
        "slotlab: serving {listen_addresses} (seed {seed}){separator}control port {control}\n"
    );
    terminal::log(&line);
    if let Some(first) = plan.port_maps.first() {
        let (ip, port) = (first.listen_address.ip(), first.listen_address.port());
        let follow = if options.announced_addresses { "" } else { " -c" };
        terminal::log_line(format_args!(
            "slotlab: try  redis-cli{follow} -h {ip} -p {port}    Ctrl-C to stop"
        ));
    }
}

#[cfg(test)]
mod tests {
    use super::probe;
    use std::net::{TcpListener, TcpStream};
    use std::time::Duration;

    #[test]
    fn a_probe_finds_a_used_port_and_accepts_no_client() -> std::io::Result<()> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        assert!(probe(listener.local_addr()?).is_err());
        let socket = probe(([127, 0, 0, 1], 0).into())?;
        assert!(TcpStream::connect_timeout(&socket.local_addr()?, Duration::from_secs(1)).is_err());
        Ok(())
    }
}
