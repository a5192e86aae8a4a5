//! The real TCP sockets of `slotlab serve`: opens and closes listening ports as the simulation requests, and moves the
//! bytes of each connection.
//!
//! No protocol logic lives here. Bytes read from a socket are sent to the simulation thread, and its replies are
//! written to the socket. There is backpressure: a client that sends faster than the simulation can process is not read
//! from, and one that connects faster is not accepted.

use crate::terminal;
use crate::world::{PortChange, ReplyChannel, SocketEvent, SocketId};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::net::{SocketAddr, SocketAddrV4};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc::Sender;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::OwnedReadHalf;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinHandle;

/// The maximum number of connections over all ports. It exceeds `maxclients`, so that a node gets to send its own
/// refusal.
const MAX_SOCKETS: usize = 10_240;
/// The size of one read, in bytes. In Redis: `PROTO_IOBUF_LEN`.
const READ_BUFFER_BYTES: usize = 16 * 1024;
/// The maximum number of reads from one connection that may wait for the simulation.
const MAX_PENDING_READS: usize = 64;
/// The number of written bytes after which the simulation is notified, once nothing is left to write.
/// `REPORT_BYTES_BUSY` applies while more is queued. Together they are less than the simulation allows to be in flight.
const REPORT_BYTES_IDLE: usize = 16 * 1024;
const REPORT_BYTES_BUSY: usize = 32 * 1024;
/// The delay before binding again to a port that is in use, or accepting again after an error.
const RETRY_DELAY: Duration = Duration::from_millis(100);

/// Opens and closes listening ports until the `port_changes` channel closes. Calls `on_open` once, when the ports that
/// were requested at the start accept connections. The control port stays open throughout.
pub(crate) async fn manage_listeners(
    (control_address, control): (SocketAddr, std::net::TcpListener),
    mut port_changes: UnboundedReceiver<PortChange>,
    world: Sender<SocketEvent>,
    on_open: impl FnOnce(),
) {
    let next_socket_id = Arc::new(AtomicU64::new(0));
    let socket_permits = Arc::new(Semaphore::new(MAX_SOCKETS));
    let mut listeners: BTreeMap<SocketAddr, JoinHandle<()>> = BTreeMap::new();
    let control = control.set_nonblocking(true).and_then(|()| TcpListener::from_std(control));
    tokio::spawn(accept_connections(
        control_address,
        None,
        control,
        world.clone(),
        next_socket_id.clone(),
        socket_permits.clone(),
    ));
    let mut on_open = Some(on_open);
    loop {
        if let Some(on_open) = on_open.take_if(|_| port_changes.is_empty()) {
            on_open();
        }
        let Some((port_map, should_listen, _pending)) = port_changes.recv().await else { return };
        if let Some(old_task) = listeners.remove(&port_map.listen_address) {
            old_task.abort();
            // The port is free once the task has ended. Its cancellation error is expected.
            _ = old_task.await;
        }
        if should_listen {
            let bound = TcpListener::bind(port_map.listen_address).await;
            let task = accept_connections(
                port_map.listen_address,
                Some(port_map.simulated_address),
                bound,
                world.clone(),
                next_socket_id.clone(),
                socket_permits.clone(),
            );
            listeners.insert(port_map.listen_address, tokio::spawn(task));
        }
    }
}

/// Accepts connections on one port, retrying the bind until it succeeds. `to` is the simulated address, or `None` for
/// the control port.
async fn accept_connections(
    listen_address: SocketAddr,
    to: Option<SocketAddrV4>,
    mut bound: std::io::Result<TcpListener>,
    world: Sender<SocketEvent>,
    next_socket_id: Arc<AtomicU64>,
    socket_permits: Arc<Semaphore>,
) {
    if let Err(error) = &bound {
        terminal::log_line(format_args!("slotlab: {listen_address}: {error}; trying again"));
    }
    let listener = loop {
        if let Ok(listener) = bound {
            break listener;
        }
        tokio::time::sleep(RETRY_DELAY).await;
        bound = TcpListener::bind(listen_address).await;
    };
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                let Ok(socket_permit) = socket_permits.clone().acquire_owned().await else {
                    return;
                };
                let socket = SocketId(next_socket_id.fetch_add(1, Ordering::Relaxed));
                tokio::spawn(handle_connection(
                    stream,
                    to,
                    socket,
                    socket_permit.into(),
                    world.clone(),
                ));
            }
            // Most likely out of file descriptors. Open connections may close, so try again.
            Err(_) => tokio::time::sleep(RETRY_DELAY).await,
        }
    }
}

/// Runs one connection until either side closes it: spawns its reader, and writes the simulation's replies.
async fn handle_connection(
    stream: TcpStream,
    to: Option<SocketAddrV4>,
    socket: SocketId,
    socket_permit: Arc<OwnedSemaphorePermit>,
    world: Sender<SocketEvent>,
) {
    // A failure only costs speed.
    _ = stream.set_nodelay(true);
    let Ok(local) = stream.local_addr() else { return };
    let (read, mut write) = stream.into_split();
    let (reply_sender, mut reply_receiver) = unbounded_channel::<Bytes>();
    let unsent = Arc::new(AtomicUsize::new(0));
    let abort_signal = Arc::new(Notify::new());
    let reset = Arc::new(AtomicBool::new(false));
    let line = ReplyChannel {
        sender: reply_sender,
        is_reset: reset.clone(),
        unsent_bytes: unsent.clone(),
        abort: abort_signal.clone(),
        _permit: socket_permit.clone(),
    };
    // The send fails only if the simulation thread has ended.
    if world.send(SocketEvent::Opened { socket, to, local, line }).is_err() {
        return;
    }
    let reader = tokio::spawn(forward_requests(read, socket, world.clone()));
    let mut unreported = 0;
    'replies: while let Some(bytes) = reply_receiver.recv().await {
        let mut rest = &bytes[..];
        while !rest.is_empty() {
            let written = tokio::select! {
                written = write.write(rest) => written.unwrap_or(0),
                () = abort_signal.notified() => 0,
            };
            rest = &rest[written..];
            let left = unsent.fetch_sub(written, Ordering::Relaxed) - written;
            unreported += written;
            // Each notification is recorded as an action, so small replies are reported in batches.
            if REPORT_BYTES_IDLE <= unreported && left == 0 || REPORT_BYTES_BUSY <= unreported {
                let bytes = std::mem::take(&mut unreported) as u64;
                _ = world.send(SocketEvent::Written { socket, bytes });
            }
            if written == 0 {
                break 'replies;
            }
        }
    }
    if reset.load(Ordering::Acquire) && write.as_ref().set_zero_linger().is_ok() {
        // Dropping this half would send a FIN first.
        write.forget();
    }
    reader.abort();
    _ = world.send(SocketEvent::Closed { socket });
}

/// Forwards the client's bytes to the simulation until the client closes the connection.
async fn forward_requests(mut read: OwnedReadHalf, socket: SocketId, world: Sender<SocketEvent>) {
    let read_permits = Arc::new(Semaphore::new(MAX_PENDING_READS));
    let mut buffer = vec![0; READ_BUFFER_BYTES];
    while let Ok(permit) = read_permits.clone().acquire_owned().await {
        let bytes = match read.read(&mut buffer).await {
            Ok(0) | Err(_) => break,
            Ok(len) => Bytes::copy_from_slice(&buffer[..len]),
        };
        if world.send(SocketEvent::Received { socket, bytes, permit }).is_err() {
            break;
        }
    }
    _ = world.send(SocketEvent::Closed { socket });
}
