//! Tests which keys each `maxmemory-policy` keeps, and that a limit that is never reached changes nothing.

use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Reply, Seed};
use slotlab_engine::script::{fingerprint, loopback};
use slotlab_engine::sim::{ClientId, World};

const LIMIT: u64 = 2_000_000;
const HOT: usize = 20;
const WRITES: usize = 600;

struct Server(World, ClientId);

impl Server {
    fn start(limit: u64, policy: &str) -> Server {
        let directives =
            [("maxmemory", limit.to_string()), ("maxmemory-policy", policy.to_owned())];
        let directives = directives.map(|(name, value)| (name.to_owned(), value));
        let mut world = World::new(&loopback(7001, 1, &directives).expect("a spec"), Seed(1));
        world.run_until(world.now() + Millis(100), &mut ());
        let client = world.open(ContainerIx(0));
        world.call(client, "CLUSTER ADDSLOTSRANGE 0 16383");
        world.run_until(world.now() + Millis(4000), &mut ());
        Server(world, client)
    }

    fn ask(&mut self, line: &str) -> Reply {
        self.0.call(self.1, line).expect("it answers")
    }

    fn info(&mut self, field: &str) -> u64 {
        let (Reply::Verbatim(text) | Reply::Bulk(text)) = self.ask("INFO") else {
            panic!("no text")
        };
        let text = String::from_utf8_lossy(&text);
        let value = text.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'));
        value.and_then(|value| value.parse().ok()).expect("a number")
    }

    /// Writes six times what fits, while the hot keys are read again and again. They expire last.
    fn fill(&mut self) {
        let value = "x".repeat(1000);
        self.ask("SET lasting 1");
        for n in 0..WRITES {
            let seconds = if n < HOT { 9000 } else { 1000 + n };
            assert_eq!(self.ask(&format!("SET key:{n} {value} EX {seconds}")), Reply::OK);
            self.0.run_until(self.0.now() + Millis(2), &mut ());
            (0..5).for_each(|nth| _ = self.ask(&format!("GET key:{}", (5 * n + nth) % HOT)));
        }
    }

    fn has(&mut self, key: &str) -> bool {
        self.ask(&format!("EXISTS {key}")) == Reply::Int(1)
    }
}

#[test]
fn each_policy_stays_within_the_limit_and_keeps_its_keys() {
    for policy in [
        "allkeys-lru",
        "allkeys-lfu",
        "allkeys-random",
        "volatile-lru",
        "volatile-lfu",
        "volatile-random",
        "volatile-ttl",
    ] {
        let mut server = Server::start(LIMIT, policy);
        server.fill();
        assert!((LIMIT - 2000..=LIMIT).contains(&server.info("used_memory")), "{policy}");
        let kept = WRITES as u64 + 1 - server.info("evicted_keys");
        assert_eq!(server.ask("DBSIZE"), Reply::Int(kept as i64), "{policy}");
        assert_eq!(server.has("lasting"), policy.starts_with("volatile"), "{policy}");
        let hot = (0..HOT).filter(|n| server.has(&format!("key:{n}"))).count();
        assert_eq!(HOT - 2 <= hot, !policy.ends_with("random"), "{policy} kept {hot} hot keys");
    }
}

#[test]
fn memory_that_is_freed_in_any_way_can_be_used_again() {
    let mut server = Server::start(LIMIT, "noeviction");
    for free in ["DEL big", "FLUSHALL", "PEXPIRE big 1", "LTRIM big 0 0"] {
        server.ask(&format!("RPUSH big a {}", "x".repeat(200_000)));
        assert!(server.ask("SET a 1").as_error().is_some_and(|it| it.starts_with("OOM")), "{free}");
        server.ask(free);
        server.0.run_until(server.0.now() + Millis(200), &mut ());
        assert_eq!(server.ask("SET a 1"), Reply::OK, "{free}");
    }
}

#[test]
fn a_limit_that_is_never_reached_changes_no_run() {
    let end = |limit, policy| {
        let mut server = Server::start(limit, policy);
        server.fill();
        (server.ask("RANDOMKEY"), fingerprint(&server.0, &[]))
    };
    assert_eq!(end(0, "noeviction"), end(100 * LIMIT, "allkeys-lfu"));
}
