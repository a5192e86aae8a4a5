//! Checks the values shown for pinned keys against `KEYS` and `GET` on each node, in a copy of the world.

use super::findings::Findings;
use super::key_probe::text;
use super::probe::Cluster;
use crate::tab::Tab;
use slotlab_common::primitives::Reply;

pub(super) fn check(tab: &Tab, cluster: &Cluster, findings: &mut Findings) {
    let servers = tab.session.run.as_ref().expect("it runs").shown_servers();
    for key in tab.view().pins.into_iter().flat_map(|it| it.keys) {
        let name = &key.name;
        let commands =
            [format!("KEYS {name}"), "READONLY".into(), "ASKING".into(), format!("GET {name}")];
        for &ix in servers {
            let row = key.rows.iter().find(|row| row.nodes.iter().any(|it| it.ix == ix));
            let shown = row.map(|it| it.value.as_str());
            if tab.world().node(ix).is_none() {
                findings.require(shown.is_none_or(|it| it == "?"), "pins: stopped", row, ix);
                continue;
            }
            let replies = cluster.ask_now(ix, &commands);
            let holds = match &replies[..] {
                [.., Reply::Bulk(value)] => shown == Some(&text(value)),
                // A node that refuses GET still tells whether it has the key.
                [Reply::Array(names), ..] => {
                    names.is_empty() == shown.is_none_or(|it| it == "(nil)")
                }
                _ => true,
            };
            findings.require(holds, "pins: value", (name, ix, shown), replies);
        }
    }
}
