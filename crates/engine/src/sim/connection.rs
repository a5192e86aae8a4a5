//! The table of simulated TCP connections.
//!
//! Invariants: a connection stays in the table until both of its endpoints are gone; data arrives in order in each
//! direction.
//!
//! A thousand nodes have a million connections, so snapshots share the table copy-on-write, on two levels: a few large
//! `PageBlock`s keep reference counting cheap, and small `Page`s keep each copy short.

use super::ids::{ClientId, Pid};
use super::route::NamespaceRef;
use crate::node::io::{ConnId, Port};
use slotlab_common::model::action::Place;
use std::net::SocketAddrV4;
use triomphe::Arc;

/// The owner of one endpoint of a connection.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum EndpointOwner {
    /// The endpoint has not been accepted yet, or is closed.
    Unowned,
    /// A process.
    Process(Pid),
    /// A client or a job.
    Client(ClientId),
}

/// The state of the TCP handshake.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum Phase {
    /// SYN sent.
    Opening,
    /// The handshake is complete.
    Open,
}

/// A TCP connection. Index 0 is the end that opened it, 1 the one that accepted.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Connection {
    pub(in crate::sim) ends: [EndpointOwner; 2],
    pub(in crate::sim) places: [Place; 2],
    /// Whether it connects to a cluster bus port or a client port.
    pub(in crate::sim) port: Port,
    pub(in crate::sim) phase: Phase,
    /// Whether an external program opened it. Its packets have no simulated latency.
    pub(in crate::sim) is_external: bool,
    /// For each endpoint, whether packets to it are waiting for retransmission.
    pub(in crate::sim) held: [bool; 2],
    /// The opener's own address.
    pub(in crate::sim) opener_addr: SocketAddrV4,
    /// The opener's address as the acceptor sees it.
    pub(in crate::sim) peer_addr: SocketAddrV4,
    /// The acceptor's own address.
    pub(in crate::sim) acceptor_addr: SocketAddrV4,
    /// The network namespace of each endpoint.
    pub(in crate::sim) namespaces: [NamespaceRef; 2],
    /// Whether it crosses network namespaces, and so needs both of them to be connected.
    pub(in crate::sim) crosses_namespaces: bool,
}

/// Keeps a connection small, since a thousand nodes have a million of them.
const _: () = assert!(size_of::<Connection>() <= 64);

/// The index of the endpoint `conn`: 0 for the opener, 1 for the acceptor.
pub(in crate::sim) fn side(conn: ConnId) -> usize {
    (conn.0 & 1) as usize
}

const PAGE: usize = 16;

/// Up to 16 connections with consecutive numbers. Storage is sparse, because most attempts to connect to a server that
/// is not up yet leave no connection behind. It is one allocation, because every packet looks up its connection.
#[derive(Clone, Debug, Default)]
struct Page {
    /// A bitmap of the occupied slots.
    occupied: u16,
    /// Four bits per slot: the number of occupied slots before it. Cached because counting bits is slow without a
    /// hardware instruction.
    dense_indices: u64,
    /// The connections of the occupied slots, in ascending order.
    connections: Option<Arc<[Connection]>>,
}

impl Page {
    /// A slot's index in the dense array, and whether the slot is occupied.
    #[inline]
    fn dense_index(&self, slot: usize) -> (usize, bool) {
        ((self.dense_indices >> (4 * slot) & 15) as usize, self.occupied >> slot & 1 == 1)
    }
    fn set_occupied(&mut self, bitmap: u16) {
        let count_before = |slot: usize| u64::from((bitmap & ((1 << slot) - 1)).count_ones());
        self.dense_indices = (0..PAGE).map(|slot| count_before(slot) << (4 * slot)).sum();
        self.occupied = bitmap;
    }
    fn connections(&self) -> &[Connection] {
        self.connections.as_deref().unwrap_or_default()
    }
    #[inline]
    fn get(&self, slot: usize) -> Option<&Connection> {
        let (index, is_occupied) = self.dense_index(slot);
        if is_occupied { self.connections().get(index) } else { None }
    }
    #[inline]
    fn get_mut(&mut self, slot: usize) -> Option<&mut Connection> {
        let (index, is_occupied) = self.dense_index(slot);
        let stored = self.connections.as_mut().filter(|_| is_occupied)?;
        if !stored.is_unique() {
            copy(stored);
        }
        Arc::get_mut(stored)?.get_mut(index)
    }
    fn insert(&mut self, slot: usize, connection: Connection) {
        let (index, is_occupied) = self.dense_index(slot);
        assert!(!is_occupied, "connection numbers are used once");
        self.set_occupied(self.occupied | 1 << slot);
        let (before, after) = self.connections().split_at(index);
        let stored: Vec<Connection> =
            before.iter().cloned().chain([connection]).chain(after.iter().cloned()).collect();
        self.connections = Some(stored.into());
    }
    fn remove(&mut self, slot: usize) {
        let (index, is_occupied) = self.dense_index(slot);
        if !is_occupied {
            return;
        }
        self.set_occupied(self.occupied & !(1 << slot));
        let (before, rest) = self.connections().split_at(index);
        let stored: Vec<Connection> = before.iter().chain(&rest[1..]).cloned().collect();
        self.connections = if stored.is_empty() { None } else { Some(stored.into()) };
    }
    /// The connections with their slots, in ascending order.
    fn iter(&self) -> impl Iterator<Item = (usize, &Connection)> {
        (0..PAGE).filter(|slot| self.occupied >> slot & 1 == 1).zip(self.connections())
    }
}

/// Copies a page's connections so that no snapshot shares them.
#[cold]
fn copy(stored: &mut Arc<[Connection]>) {
    *stored = stored.iter().cloned().collect();
}

/// The number of pages in a `PageBlock`.
const PAGES: usize = 32;

/// 512 connections with consecutive numbers. A snapshot holds one reference to each such block.
#[derive(Clone, Debug, Default)]
struct PageBlock {
    pages: Arc<[Page; PAGES]>,
    /// The number of packets that each opener has received, capped at what `nagle` needs. Stored apart so that counting
    /// does not copy a page.
    received_counts: Option<Arc<[u8; PAGE * PAGES]>>,
}

/// All connections, by number.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Connections {
    blocks: Vec<Option<PageBlock>>,
    /// The number of the next connection.
    pub(in crate::sim) next: u32,
}

/// The `PageBlock`, page and slot indices of a connection.
fn locate(conn: ConnId) -> (usize, usize, usize) {
    let number = conn.connection() as usize;
    (number / PAGE / PAGES, number / PAGE % PAGES, number % PAGE)
}

impl Connections {
    #[inline]
    pub(in crate::sim) fn get(&self, conn: ConnId) -> Option<&Connection> {
        let (block, page, slot) = locate(conn);
        self.blocks.get(block)?.as_ref()?.pages[page].get(slot)
    }
    #[inline]
    pub(in crate::sim) fn get_mut(&mut self, conn: ConnId) -> Option<&mut Connection> {
        let (block, page, slot) = locate(conn);
        let block = self.blocks.get_mut(block)?.as_mut()?;
        Arc::make_mut(&mut block.pages)[page].get_mut(slot)
    }
    /// The capped number of packets that the opener of a connection has received.
    #[inline]
    pub(in crate::sim) fn received_count(&self, conn: ConnId) -> u8 {
        let (block, page, slot) = locate(conn);
        let counts =
            self.blocks.get(block).and_then(|entry| entry.as_ref()?.received_counts.as_ref());
        counts.map_or(0, |counts| counts[page * PAGE + slot])
    }
    pub(in crate::sim) fn count_received(&mut self, conn: ConnId) {
        let (block, page, slot) = locate(conn);
        if let Some(Some(block)) = self.blocks.get_mut(block) {
            let counts = block.received_counts.get_or_insert_with(|| Arc::new([0; PAGE * PAGES]));
            Arc::make_mut(counts)[page * PAGE + slot] += 1;
        }
    }
    pub(in crate::sim) fn insert(&mut self, conn: ConnId, connection: Connection) {
        let (block, page, slot) = locate(conn);
        self.page_mut(block, page).insert(slot, connection);
    }
    /// Inserts connections given in ascending order, like [`Connections::insert`] but allocating each page only once.
    pub(in crate::sim) fn insert_all(&mut self, all: &[(ConnId, Connection)]) {
        let page_of = |conn: ConnId| conn.connection() as usize / PAGE;
        for run in all.chunk_by(|a, b| page_of(a.0) == page_of(b.0)) {
            let (block, page, _) = locate(run[0].0);
            let page = self.page_mut(block, page);
            if page.occupied == 0 {
                page.set_occupied(run.iter().fold(0, |all, (conn, _)| all | 1 << locate(*conn).2));
                page.connections =
                    Some(run.iter().map(|(_, connection)| connection.clone()).collect());
            } else {
                run.iter().for_each(|(conn, member)| page.insert(locate(*conn).2, member.clone()));
            }
        }
    }
    fn page_mut(&mut self, block: usize, page: usize) -> &mut Page {
        if self.blocks.len() <= block {
            self.blocks.resize(block + 1, None);
        }
        &mut Arc::make_mut(&mut self.blocks[block].get_or_insert_default().pages)[page]
    }
    pub(in crate::sim) fn remove(&mut self, conn: ConnId) {
        let (block_ix, page, slot) = locate(conn);
        let Some(Some(block)) = self.blocks.get_mut(block_ix) else { return };
        let pages = Arc::make_mut(&mut block.pages);
        pages[page].remove(slot);
        if pages.iter().all(|page| page.occupied == 0) {
            self.blocks[block_ix] = None;
        }
    }
    /// Allocates the ID of a connection that the world opens for a client.
    pub(in crate::sim) fn allocate_id(&mut self) -> ConnId {
        self.next += 1;
        ConnId((self.next - 1) << 1)
    }
    /// The endpoints whose owner satisfies `predicate`, ordered by connection number.
    pub(in crate::sim) fn ends(
        &self,
        mut predicate: impl FnMut(EndpointOwner) -> bool,
    ) -> Vec<ConnId> {
        let mut found = Vec::new();
        for (conn, connection) in self.iter() {
            for (side, &end) in connection.ends.iter().enumerate() {
                if predicate(end) {
                    found.push(ConnId(conn.0 | side as u32));
                }
            }
        }
        found
    }
    /// All connections with the ID of their opening endpoint, ordered by number.
    pub(in crate::sim) fn iter(&self) -> impl Iterator<Item = (ConnId, &Connection)> {
        let blocks = self.blocks.iter().enumerate();
        let blocks = blocks.filter_map(|(n, block)| Some((n, block.as_ref()?)));
        let pages = blocks.flat_map(|(n, block)| {
            block.pages.iter().enumerate().map(move |(at, page)| (n * PAGES + at, page))
        });
        pages.flat_map(|(n, page)| {
            page.iter().map(move |(slot, connection)| {
                (ConnId(((n * PAGE + slot) << 1) as u32), connection)
            })
        })
    }
}
