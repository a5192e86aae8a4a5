//! Prints what `redis-cli --cluster create` decides for three hosts: `cargo run --example plan`.

use slotlab::{Error, Plan};

fn main() -> Result<(), Error> {
    let plan = Plan::new(&["a:7001", "a:7002", "b:7001", "b:7002", "c:7001", "c:7002"], 1)?;
    for shard in plan.shards() {
        println!("{}: slots {:?}, replicas {:?}", shard.master(), shard.slots(), shard.replicas());
    }
    Ok(())
}
