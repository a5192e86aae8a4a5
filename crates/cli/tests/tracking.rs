//! Compares the invalidation messages of client-side caching between `slotlab serve` and a real server.
//!
//! A scenario is a list of lines, each naming a connection and the command that it sends. After each line, everything
//! that any connection has received is compared.

use crate::support::needs::{Need, skipped};
use crate::support::{Real, Served, WAIT_TIMEOUT, connect};
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

/// Some connections to one server, by name.
struct Connections {
    port: u16,
    streams: BTreeMap<char, TcpStream>,
    ids: BTreeMap<char, String>,
    /// A connection that is not part of the scenario.
    control: TcpStream,
    /// What each connection has received since the last line.
    received: BTreeMap<char, String>,
}

impl Connections {
    fn new(port: u16) -> Connections {
        let (streams, ids, received) = Default::default();
        Connections { port, streams, ids, control: connect(port), received }
    }
    fn enter(&mut self, name: char) {
        if self.streams.contains_key(&name) {
            return;
        }
        let stream = connect(self.port);
        let id = ask(&stream, b"CLIENT ID\r\n");
        stream.set_nodelay(true).expect("a TCP option");
        stream.set_nonblocking(true).expect("a TCP option");
        self.ids.insert(name, id.trim_start_matches(':').trim_end().to_owned());
        self.streams.insert(name, stream);
    }
    /// Sends a line such as `a: GET k` on the connection that it names. `#b` stands for the client id of `b`.
    fn play(&mut self, line: &str) {
        self.received.clear();
        let (name, words) = line.split_once(": ").expect("a name");
        let name = name.chars().next().expect("a letter");
        self.enter(name);
        if words == "leaves" {
            self.streams.remove(&name);
        }
        let mut words = words.to_owned();
        for (name, id) in &self.ids {
            words = words.replace(&format!("#{name}"), id);
        }
        if let Some(stream) = self.streams.get_mut(&name) {
            stream.write_all(format!("{words}\r\n").as_bytes()).expect("it is open");
        }
    }
    /// What each connection has received since the line was sent, with client ids replaced by names.
    fn replies(&mut self, line: &str) -> String {
        // The first PING may be answered in the same pass of the event loop as the line, and before it.
        for _ in 0..3 {
            assert_eq!(ask(&self.control, b"PING\r\n"), "+PONG\r\n");
        }
        let mut all = String::new();
        for (name, stream) in &mut self.streams {
            let received = self.received.entry(*name).or_default();
            *received += &read_available(stream);
            let mut said = received.clone();
            for (other, id) in &self.ids {
                // The reply to `HELLO` includes the client's own id.
                let own = format!("$2\r\nid\r\n:{id}\r\n");
                said = said.replace(&own, "$2\r\nid\r\n:#\r\n");
                // Replace ids only in redirection replies, since small numbers mean other things elsewhere.
                if said.contains("redir") || line.contains("GETREDIR") {
                    said = said.replace(&format!(":{id}\r\n"), &format!(":#{other}\r\n"));
                }
                said = said.replace(&format!("id={id} "), &format!("id=#{other} "));
                said = said.replace(&format!("redir={id} "), &format!("redir=#{other} "));
            }
            if !said.is_empty() {
                all += &format!("{name}<{}>", said.escape_debug());
            }
        }
        all
    }
}

/// Sends a request whose reply is one line.
fn ask(mut stream: &TcpStream, request: &[u8]) -> String {
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout can be set");
    stream.write_all(request).expect("it is open");
    let mut reply = String::new();
    BufReader::new(stream).read_line(&mut reply).expect("it answers");
    reply
}

/// Reads all the data that has arrived.
fn read_available(stream: &mut TcpStream) -> String {
    let mut said = Vec::new();
    let mut piece = [0; 4096];
    loop {
        match stream.read(&mut piece) {
            Ok(0) => break,
            Ok(len) => said.extend_from_slice(&piece[..len]),
            Err(error) => {
                assert_eq!(error.kind(), ErrorKind::WouldBlock);
                break;
            }
        }
    }
    String::from_utf8_lossy(&said).into_owned()
}

/// Runs a scenario against a real server and a simulated one, and compares what the clients receive.
fn check(need: Need, story: &str) {
    if skipped(&[need]) {
        return;
    }
    let (real, ours) =
        (Real::start(1, false), Served::start(1, &["--empty", "--conf", "cluster-enabled no"]));
    let mut stages = [Connections::new(real.port), Connections::new(ours.port)];
    let mut different = Vec::new();
    for line in story.lines().map(str::trim).filter(|line| !line.is_empty()) {
        stages.iter_mut().for_each(|stage| stage.play(line));
        let began = Instant::now();
        let [theirs, ours] = loop {
            let replies = stages.each_mut().map(|stage| stage.replies(line));
            // After one difference the test has failed, so stop waiting.
            if replies[0] == replies[1] || !different.is_empty() || WAIT_TIMEOUT < began.elapsed() {
                break replies;
            }
            std::thread::sleep(Duration::from_millis(20));
        };
        if theirs != ours {
            different.push(format!("{line}\n  real {theirs}\n  ours {ours}"));
        }
    }
    assert!(different.is_empty(), "{} differ:\n{}", different.len(), different.join("\n"));
}

#[test]
fn a_tracked_key_is_invalidated_once() {
    check(
        Need::ExactServer,
        "a: HELLO 3
         b: SET k 1
         a: CLIENT TRACKING on
         a: CLIENT TRACKINGINFO
         a: CLIENT GETREDIR
         a: GET k
         b: SET k 2
         b: SET k 3
         a: MGET k l m
         b: DEL l
         b: SET l 1
         b: DEL m
         a: GET k
         a: SET k 4
         a: GET k
         a: INCRBY k 1
         a: MULTI
         a: GET k
         a: SET k 6
         a: GET k
         a: EXEC
         b: INCR k
         a: LRANGE list 0 -1
         a: SMEMBERS list
         b: RPUSH list 1 2
         a: LLEN list
         b: RPOP list
         b: APPEND k x
         a: EXISTS k l
         b: RENAME k l
         a: GET l
         b: PEXPIRE l 100000
         a: GET l
         b: PERSIST l
         a: TTL l
         b: EXPIRE l 0
         a: CLIENT TRACKING off
         a: GET k
         b: SET k 1",
    );
}

/// For FLUSHALL and the keys of scripts, the later profiles keep the behaviour of Redis 7.0.
#[test]
fn a_clients_own_notifications_follow_its_reply() {
    check(
        Need::Redis70,
        "a: HELLO 3
         a: CLIENT TRACKING on NOLOOP
         a: SET k 1
         a: GET k
         a: SET k 2
         a: GET k
         b: SET k 3
         a: CLIENT TRACKING on
         a: MGET k l
         a: MSET k 1 l 2
         a: GET k
         a: CLIENT REPLY off
         b: SET k 4
         a: CLIENT REPLY on
         a: GET k
         a: FLUSHALL
         b: SET k 1
         a: GET k
         b: FLUSHDB
         b: FLUSHALL ASYNC
         a: EVAL 'return redis.call(\"get\",KEYS[1])' 1 x
         b: SET x 1
         a: EVAL 'return redis.call(\"get\",KEYS[1])' 2 x y
         b: SET y 1
         a: EVAL_RO 'return redis.call(\"get\",KEYS[1])' 1 x
         b: SET x 1
         a: GET x
         a: EVAL 'return redis.call(\"set\",KEYS[1],1)' 1 x",
    );
}

#[test]
fn opting_in_and_out() {
    check(
        Need::ExactServer,
        "a: HELLO 3
         a: CLIENT CACHING YES
         a: CLIENT TRACKING on OPTIN
         a: CLIENT TRACKINGINFO
         a: GET k
         b: SET k 1
         a: CLIENT CACHING YES
         a: CLIENT TRACKINGINFO
         a: GET k
         a: GET l
         b: SET l 1
         b: SET k 2
         a: CLIENT CACHING YES
         a: MULTI
         a: GET k
         a: GET l
         a: EXEC
         b: MSET k 1 l 1
         a: CLIENT CACHING YES
         a: nonsense
         a: GET k
         b: SET k 1
         a: CLIENT CACHING NO
         a: CLIENT CACHING maybe
         a: CLIENT TRACKING on OPTOUT
         a: CLIENT TRACKING off
         a: CLIENT TRACKING on OPTOUT
         a: CLIENT CACHING YES
         a: CLIENT CACHING NO
         a: CLIENT TRACKINGINFO
         a: GET k
         a: GET l
         b: MSET k 1 l 1
         a: CLIENT TRACKING on OPTIN OPTOUT
         a: CLIENT TRACKING on BCAST
         a: CLIENT TRACKING on OPTIN
         a: CLIENT TRACKING off
         a: CLIENT TRACKING on OPTIN BCAST",
    );
}

const BROADCASTS: &str = "a: HELLO 3
    a: CLIENT TRACKING on BCAST PREFIX user: PREFIX item:
    a: CLIENT TRACKINGINFO
    b: SET user:1 1
    b: SET other 1
    b: MSET user:2 1 item:1 1 user:1 2
    a: SET item:1 1
    a: CLIENT TRACKING on BCAST PREFIX user:1
    a: CLIENT TRACKING on BCAST PREFIX x PREFIX xy
    a: CLIENT TRACKING on BCAST PREFIX p PREFIX x PREFIX xy
    a: CLIENT TRACKINGINFO
    a: CLIENT TRACKING on BCAST PREFIX order: NOLOOP
    a: CLIENT TRACKINGINFO
    a: SET order:1 1
    b: SET order:1 1
    a: EVAL 'return redis.call(\"set\",KEYS[1],1)' 1 order:1
    a: CLIENT TRACKING on
    a: CLIENT TRACKING off
    a: CLIENT TRACKINGINFO
    a: CLIENT TRACKING on BCAST
    c: HELLO 3
    c: CLIENT TRACKING on BCAST
    b: SET anything 1
    b: DEL anything
    b: DEL anything
    b: FLUSHALL
    a: PREFIX
    a: CLIENT TRACKING on PREFIX x
    a: CLIENT TRACKING on BCAST PREFIX
    b: SET k 2
    c: leaves
    b: SET k 3
    a: RESET
    b: SET k 4";

#[test]
fn broadcasts() {
    check(Need::ExactServer, &BROADCASTS.replace("PREFIX p ", ""));
}

/// Redis 7.0 replies with an error and then accepts the prefixes, and so does every profile.
#[test]
fn broadcasts_with_an_overlap_after_the_first_prefix() {
    check(Need::Redis70, BROADCASTS);
}

#[test]
fn another_connection_may_hear_of_it() {
    check(
        Need::ExactServer,
        "a: CLIENT TRACKING on
         a: GET k
         b: SET k 1
         r: SUBSCRIBE __redis__:invalidate
         a: CLIENT TRACKING on REDIRECT #r
         a: CLIENT GETREDIR
         a: CLIENT TRACKINGINFO
         a: GET k
         b: SET k 2
         a: GET k
         a: SET k 3
         b: FLUSHALL
         a: CLIENT TRACKING on REDIRECT #r REDIRECT #b
         a: CLIENT TRACKING on REDIRECT 999999
         a: CLIENT TRACKING on REDIRECT x
         a: CLIENT TRACKING on REDIRECT
         a: CLIENT TRACKING
         a: CLIENT TRACKING maybe
         a: CLIENT TRACKING on nonsense
         a: GET k
         r: UNSUBSCRIBE
         b: SET k 4
         r: HELLO 3
         a: GET k
         b: SET k 4
         a: HELLO 3
         a: GET k
         r: leaves
         b: SET k 5
         a: CLIENT TRACKINGINFO
         a: CLIENT TRACKING off
         a: CLIENT TRACKING on BCAST REDIRECT #b
         b: SUBSCRIBE __redis__:invalidate
         a: SET k 6
         b: QUIT
         a: SET k 7",
    );
}
