//! Tests that `slotlab serve` keeps serving other clients while some send garbage or oversized input.
//! `OPENINGS=1000000` opens more connections.

use crate::support::needs::{Need, skipped};
use crate::support::{Served, WAIT_TIMEOUT, connect, talk, text};
use slotlab_common::primitives::{Rng, Seed};
use slotlab_engine::timeline::Recording;
use std::io::{Read, Write};
use std::net::Shutdown;

fn is_serving(served: &Served) -> bool {
    talk(served.port, b"PING\r\nQUIT\r\n") == b"+PONG\r\n+OK\r\n"
}

#[test]
fn malformed_requests_on_many_connections_block_no_client() {
    const HALVES: [&[u8]; 5] =
        [b"", b"*2147483647\r\n", b"*1\r\n$536870912\r\n", b"*2\r\n$7\r\nSLOTLAB\r\n$", b"GET \""];
    const AT_ONCE: usize = 50;
    if skipped(&[Need::Shell]) {
        return;
    }
    let openings = std::env::var("OPENINGS").map_or(2000, |it| it.parse().expect("a number"));
    let served = Served::start(1, &["--empty"]);
    let mut rng = Rng::new(Seed(1), 0);
    for _ in 0..openings / AT_ONCE {
        let streams = [served.port; AT_ONCE].map(connect);
        for (mut stream, half) in streams.iter().zip(HALVES.iter().cycle()) {
            let garbage: Vec<u8> = (0..rng.below(40)).map(|_| rng.below(256) as u8).collect();
            // Closing with an unread reply resets the connection, so no port is left in `TIME_WAIT` for a minute.
            stream.write_all(&[b"PING\r\n", *half, &garbage].concat()).expect("it is open");
        }
        for stream in &streams {
            stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout can be set");
            stream.peek(&mut [0]).expect("an answer");
        }
        assert!(is_serving(&served));
    }
    served.end();
}

#[test]
fn an_order_of_half_a_gigabyte_is_not_waited_for() {
    let served = Served::start(1, &["--empty"]);
    let heard = text(&talk(served.port, b"*2\r\n$7\r\nSLOTLAB\r\n$536870912\r\n"));
    assert!(heard.starts_with("-ERR Protocol error"), "{heard}");
}

#[test]
fn a_recording_ends_at_the_replay_limit_and_the_servers_continue() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let served = Served::start(1, &["--empty"]);
    let mut stream = connect(served.port);
    stream.write_all(b"*1\r\n$536870912\r\n").expect("it is open");
    stream.write_all(&vec![b'x'; 33 << 20]).expect("it is open");
    stream.shutdown(Shutdown::Write).expect("it is open");
    stream.read_to_end(&mut Vec::new()).expect("all was heard");
    assert!(is_serving(&served));
    let heard = text(&talk(served.port, b"SLOTLAB RECORD\r\nQUIT\r\n"));
    assert_eq!(Recording::read(heard.lines().nth(1).expect("a bulk")).err(), None);
    assert!(served.end().contains("the recording is full"));
}
