//! Kills a master and prints each step of the failover: `cargo run --example failover`.

use slotlab::{Cluster, Error, Slot};
use std::time::Duration;

fn main() -> Result<(), Error> {
    let mut cluster = Cluster::builder().config("cluster-node-timeout", "2000").build()?;
    let slot = Slot::of(b"user:1");
    let master = cluster.master_of(slot).expect("every slot is assigned");
    println!("Slot {slot} is on {master}, with the replicas {:?}.", cluster.replicas_of(slot));

    cluster.kill(master)?;
    let downtime = cluster.wait_until(Duration::from_secs(30), Cluster::is_healthy)?;
    for (time, event) in cluster.events() {
        println!("{:6.3}s  {event}", time.as_secs_f64());
    }
    println!("The cluster recovered after {downtime:?}.");
    Ok(())
}
