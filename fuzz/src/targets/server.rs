//! Fuzz targets for a single server: bytes on its client port, `RESTORE` payloads and `nodes.conf`.

use super::{Inputs, seeds};
use slotlab_common::model::Config;
use slotlab_common::model::spec::Server;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::request::{Limits, RequestParser};
use slotlab_common::primitives::{Argv, Millis, Reply, Seed, Time};
use slotlab_engine::node::Node;
use slotlab_engine::node::io::{ConnId, Effect, Input, Outbox, Port};
use slotlab_engine::node::persistence::Disk;
use std::path::Path;

const CLIENT: ConnId = ConnId(1);
/// The RDB version that precedes the checksum at the end of a payload.
const VERSION: [u8; 2] = [10, 0];
static CHECKSUM: crc::Crc<u64> = crc::Crc::<u64>::new(&crc::CRC_64_REDIS);

thread_local! {
    static SERVING: TestServer = TestServer::serving();
}

/// Checks that requests parse identically however the input is split into packets.
pub(super) fn resp(input: &[u8]) {
    let read = |size: usize| {
        let (mut requests, mut all) = (RequestParser::default(), Vec::new());
        for piece in input.chunks(size) {
            requests.feed(piece);
            loop {
                match requests.next(Limits::default()) {
                    Ok(Some(argv)) => all.push(argv),
                    Ok(None) => break,
                    Err(_) => return all,
                }
            }
        }
        all
    };
    assert_eq!(read(usize::MAX), read(1 + input.len() / 3));
}

/// Sends the input to a master that owns all slots.
pub(super) fn commands(input: &[u8]) {
    let mut server = SERVING.with(TestServer::clone);
    server.send_bytes(input);
    server.wait(Millis(100));
}

/// Restores the input with a valid checksum added. If it is accepted, runs commands on the value, since an inconsistent
/// one fails only when it is used.
pub(super) fn restore(input: &[u8]) {
    let mut payload = [input, &VERSION].concat();
    payload.extend(CHECKSUM.checksum(&payload).to_le_bytes());
    let mut server = SERVING.with(TestServer::clone);
    let restore = Argv::new([b"RESTORE".to_vec(), b"k".to_vec(), b"0".to_vec(), payload]);
    if server.ask(restore) != Some(Reply::OK) {
        return;
    }
    let Some(Reply::Simple(kind)) = server.ask("TYPE k".into()) else { return };
    server.send_bytes(b"DUMP k\nMEMORY USAGE k\n");
    server.send_bytes(match &kind[..] {
        b"string" => b"PFCOUNT k\nPFADD k a\nINCR k\n",
        b"list" => b"LINDEX k -1\nRPOP k\n",
        b"set" => b"SRANDMEMBER k -2\nSPOP k\n",
        b"hash" => b"HRANDFIELD k -2\n",
        b"zset" => b"ZRANDMEMBER k -2\nGEOPOS k a\nZPOPMIN k\n",
        _ => {
            b"XINFO STREAM k FULL\nXINFO CONSUMERS k g\nXPENDING k g\nXADD k * a b\n\
            XREADGROUP GROUP g c STREAMS k >\nXAUTOCLAIM k g d 0 0\nXACK k g 1-1\nXDEL k 1-1\n\
            XTRIM k MAXLEN 1\nXINFO GROUPS k\nDUMP k\n"
        }
    });
}

/// The `DUMP` payloads of all keys that the transcripts create, without version and checksum.
pub(super) fn dumps(root: &Path) -> Inputs {
    let mut all = Inputs::new();
    for lines in seeds::typed(root) {
        let mut server = SERVING.with(TestServer::clone);
        for line in lines {
            server.send_bytes(format!("{line}\n").as_bytes());
            let key = line.split(' ').nth(1).unwrap_or_default().to_owned();
            if let Some(Reply::Bulk(payload)) = server.ask(Argv::new(["DUMP".into(), key])) {
                all.push(payload[..payload.len().saturating_sub(VERSION.len() + 8)].to_vec());
            }
        }
    }
    all.dedup();
    all
}

pub(super) fn nodes_conf(input: &[u8]) {
    let nodes_conf = Some(String::from_utf8_lossy(input).into());
    let mut server = TestServer::boot(&Disk { nodes_conf, ..Disk::default() });
    server.wait(Millis(100));
    server.send_bytes(
        b"CLUSTER NODES\nCLUSTER SHARDS\nCLUSTER BUMPEPOCH\nCLUSTER FAILOVER TAKEOVER\nGET k\n",
    );
    server.wait(Millis(20_000));
}

/// One server and one client, driven without a simulated world, which is many times faster.
#[derive(Clone)]
struct TestServer {
    node: Node,
    now: Time,
    out: Outbox,
}

impl TestServer {
    fn boot(disk: &Disk) -> TestServer {
        let config = Config { cluster_enabled: true, ..Config::default() };
        let (now, server) =
            (Time::from_unix_s(1_726_896_968), Server { config, ..Server::default() });
        let mut out = Outbox { next_connection: 1, ..Outbox::default() };
        let mut server =
            TestServer { node: Node::boot(now, &server, disk, Seed(1), &mut out), now, out };
        let [peer, local] = [40_000, 6379].map(|port| ([127, 0, 0, 1], port).into());
        server.step(Input::Accepted { conn: CLIENT, port: Port::Client, peer, local });
        server
    }

    fn serving() -> TestServer {
        let mut server = TestServer::boot(&Disk::default());
        server.wait(Millis(100));
        // Like Redis, the server would create a 512 MB string on request. That is not a bug, so the limit is lowered.
        server.send_bytes(b"CONFIG SET proto-max-bulk-len 1mb\nCLUSTER ADDSLOTSRANGE 0 16383\n");
        server.wait(Millis(6000));
        server.wait(Millis(6000));
        assert_eq!(server.ask("EXISTS k".into()), Some(Reply::Int(0)), "it serves");
        TestServer { out: Outbox { next_connection: 1, ..Outbox::default() }, ..server }
    }

    fn send_bytes(&mut self, bytes: &[u8]) {
        self.step(Input::Client { conn: CLIENT, data: ClientData::Bytes(bytes.to_vec().into()) });
    }

    fn ask(&mut self, argv: Argv) -> Option<Reply> {
        self.step(Input::Client { conn: CLIENT, data: ClientData::Request(argv) });
        self.out.effects.iter().find_map(|effect| match effect {
            Effect::SendClient { data: ClientData::Reply { reply, .. }, .. } => {
                Some(Reply::clone(reply))
            }
            _ => None,
        })
    }

    fn wait(&mut self, span: Millis) {
        self.now += span;
        self.step(Input::Cron);
    }

    fn step(&mut self, input: Input) {
        if !self.out.effects.iter().any(|effect| matches!(effect, Effect::Exit { .. })) {
            self.out.effects.clear();
            self.node.step(self.now, input, &mut self.out);
        }
    }
}
