//! Real sockets: doors that open and close as the world says, and the conversations behind them.
//!
//! Nothing is decided here. A piece that a socket gives goes to the world; what the world says goes to
//! the socket. Invariant: a client that talks faster than the world listens is not read from, and one that
//! connects faster is not accepted.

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

/// The most connections at all doors together: more than `maxclients`, so that a node gets to say its own no.
const MAX_SOCKETS: usize = 10_240;
/// How much is read at once. In Redis: `PROTO_IOBUF_LEN`.
const PIECE: usize = 16 * 1024;
/// How many pieces of one connection may wait for the world.
const WAITING: usize = 64;
/// How many bytes a socket has taken when the world is told: once all is taken, and before. In all, less
/// than the world lets be on the way.
const TOLD_IDLE: usize = 16 * 1024;
const TOLD_BUSY: usize = 32 * 1024;
/// How long until a port that somebody else has is tried again.
const TRY_AGAIN: Duration = Duration::from_millis(100);

/// Opens and closes doors until there is nobody left who asks. Calls `on_open` once, when the ports that were asked
/// for at the start accept connections. The control port stays open throughout.
pub(crate) async fn keep(
    (control_address, control): (SocketAddr, std::net::TcpListener),
    mut port_changes: UnboundedReceiver<PortChange>,
    world: Sender<SocketEvent>,
    on_open: impl FnOnce(),
) {
    let sockets = Arc::new(AtomicU64::new(0));
    let seats = Arc::new(Semaphore::new(MAX_SOCKETS));
    let mut open: BTreeMap<SocketAddr, JoinHandle<()>> = BTreeMap::new();
    let control = control.set_nonblocking(true).and_then(|()| TcpListener::from_std(control));
    tokio::spawn(welcome(
        control_address,
        None,
        control,
        world.clone(),
        sockets.clone(),
        seats.clone(),
    ));
    let mut on_open = Some(on_open);
    loop {
        if let Some(on_open) = on_open.take_if(|_| port_changes.is_empty()) {
            on_open();
        }
        let Some((doorway, wanted, _pending)) = port_changes.recv().await else { return };
        if let Some(before) = open.remove(&doorway.here) {
            before.abort();
            // The port is free when the task is gone; that it was cancelled is no news.
            _ = before.await;
        }
        if wanted {
            let bound = TcpListener::bind(doorway.here).await;
            let task = welcome(
                doorway.here,
                Some(doorway.there),
                bound,
                world.clone(),
                sockets.clone(),
                seats.clone(),
            );
            open.insert(doorway.here, tokio::spawn(task));
        }
    }
}

/// Accepts whoever comes to a door.
async fn welcome(
    here: SocketAddr,
    to: Option<SocketAddrV4>,
    mut bound: std::io::Result<TcpListener>,
    world: Sender<SocketEvent>,
    sockets: Arc<AtomicU64>,
    seats: Arc<Semaphore>,
) {
    if let Err(error) = &bound {
        eprintln!("slotlab: {here}: {error}; trying again");
    }
    let listener = loop {
        if let Ok(listener) = bound {
            break listener;
        }
        tokio::time::sleep(TRY_AGAIN).await;
        bound = TcpListener::bind(here).await;
    };
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                let Ok(seat) = seats.clone().acquire_owned().await else { return };
                let socket = SocketId(sockets.fetch_add(1, Ordering::Relaxed));
                tokio::spawn(converse(stream, to, socket, seat.into(), world.clone()));
            }
            // Out of files, most likely: those that are open may close.
            Err(_) => tokio::time::sleep(TRY_AGAIN).await,
        }
    }
}

/// One connection, until either side ends it.
async fn converse(
    stream: TcpStream,
    to: Option<SocketAddrV4>,
    socket: SocketId,
    seat: Arc<OwnedSemaphorePermit>,
    world: Sender<SocketEvent>,
) {
    // Only speed is lost if the system does not want to.
    _ = stream.set_nodelay(true);
    let Ok(local) = stream.local_addr() else { return };
    let (read, mut write) = stream.into_split();
    let (say, mut to_say) = unbounded_channel::<Bytes>();
    let unsent = Arc::new(AtomicUsize::new(0));
    let cut = Arc::new(Notify::new());
    let reset = Arc::new(AtomicBool::new(false));
    let line = ReplyChannel {
        say,
        reset: reset.clone(),
        unsent: unsent.clone(),
        cut: cut.clone(),
        _seat: seat.clone(),
    };
    // If the world is gone, so is everything.
    if world.send(SocketEvent::Opened { socket, to, local, line }).is_err() {
        return;
    }
    let reader = tokio::spawn(listen(read, socket, world.clone()));
    let mut taken = 0;
    'replies: while let Some(bytes) = to_say.recv().await {
        let mut rest = &bytes[..];
        while !rest.is_empty() {
            let written = tokio::select! {
                written = write.write(rest) => written.unwrap_or(0),
                () = cut.notified() => 0,
            };
            rest = &rest[written..];
            let left = unsent.fetch_sub(written, Ordering::Relaxed) - written;
            taken += written;
            // Each is recorded, so small answers are told of together.
            if TOLD_IDLE <= taken && left == 0 || TOLD_BUSY <= taken {
                let bytes = std::mem::take(&mut taken) as u64;
                _ = world.send(SocketEvent::Took { socket, bytes });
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

/// Reads until the client has no more to say.
async fn listen(mut read: OwnedReadHalf, socket: SocketId, world: Sender<SocketEvent>) {
    let room = Arc::new(Semaphore::new(WAITING));
    let mut piece = vec![0; PIECE];
    while let Ok(permit) = room.clone().acquire_owned().await {
        let bytes = match read.read(&mut piece).await {
            Ok(0) | Err(_) => break,
            Ok(len) => Bytes::copy_from_slice(&piece[..len]),
        };
        if world.send(SocketEvent::Said { socket, bytes, permit }).is_err() {
            break;
        }
    }
    _ = world.send(SocketEvent::Closed { socket });
}
