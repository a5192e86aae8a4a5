//! Benchmarks of the cost of one write, from a simulated application and from an external client.

use super::{best, settled};
use bytes::Bytes;
use slotlab_common::model::ContainerIx;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, Application, Place};

const MASTER: ContainerIx = ContainerIx(0);
/// The number of writes after which an application stops.
const WRITES: u32 = 50_000;

fn per_write(seconds: f64) -> String {
    format!("{:.1} µs a write", seconds * 1e6 / f64::from(WRITES))
}

pub(super) fn application() -> String {
    let mut world = settled(3, 3, 2000);
    let application = Application { interval: Millis(1), ..Application::default() };
    let start = ApplicationSpec::built_in(&application, vec![MASTER]).start(Place::Host);
    world.apply(&start, &mut ()).expect("it starts");
    per_write(best(3, || {
        let mut world = world.clone();
        while world.clients().any(|client| client.is_writing) {
            world.run_until(world.now() + Millis::from_s(1), &mut ());
        }
    }))
}

/// Sends writes as `slotlab serve` does for an external client, but without sockets.
pub(super) fn external() -> String {
    let mut world = settled(3, 3, 2000);
    let dial = Action::Dial { to: world.entry_address(Place::Host, MASTER) };
    let client = world.apply(&dial, &mut ()).expect("it dials").client.expect("a client");
    per_write(best(3, || {
        let mut world = world.clone();
        for nth in 0..WRITES {
            let request = format!("*3\r\n$3\r\nSET\r\n$12\r\n{{score}}{nth:05}\r\n$1\r\nx\r\n");
            let bytes = Bytes::from(request);
            world.apply(&Action::Bytes { client, bytes }, &mut ()).expect("it is open");
            world.run_until(world.now() + Millis(1), &mut ());
            world.apply(&Action::BytesAccepted { client, bytes: 5 }, &mut ()).expect("it is open");
        }
    }))
}
