//! CLIENT LIST and CLIENT INFO: a line for each connection.
//!
//! The link to a master is a client as well. In Redis: `clientCommand` (networking.c 7.0.15).

use super::kill::of_type;
use super::{Call, Outcome};
use crate::node::Node;
use crate::node::clients::{Client, ClientLineContext, ClientType};
use crate::node::io::ConnId;
use bytes::Bytes;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::order::Arrange;
use slotlab_keyspace::arguments::{int, is_keyword};
use slotlab_keyspace::{CommandError, CommandResult};

/// Valkey's filters other than TYPE and ID.
const FILTERS: [&str; 12] = [
    "addr", "laddr", "user", "skipme", "maxage", "name", "idle", "flags", "lib-name", "lib-ver",
    "db", "ip",
];

/// `CLIENT INFO`: the calling client's line, with a trailing newline.
pub(super) fn info(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let client = node.clients.get(call.conn);
    let line = client.map(|client| describe(node, call, call.conn, client) + "\n");
    Reply::Verbatim(Bytes::from(line.unwrap_or_default())).into()
}

pub(super) fn list(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    list_clients(node, call).into()
}

fn list_clients(node: &Node, call: &Call<'_>) -> CommandResult {
    let has_filters = node.profile.rules().client_list_filters;
    let lines: Vec<String> = match &call.argv[2..] {
        [] => all(node, call, |_| true),
        [option, name] if is_keyword(option, "type") => {
            let wanted = of_type(name)?;
            all(node, call, |of_type| of_type == wanted)
        }
        [option, id, ..] if has_filters && is_keyword(option, "id") && int(id).is_err() => {
            return Err(CommandError::Syntax);
        }
        [option, id, ..]
            if has_filters && is_keyword(option, "id") && int(id).is_ok_and(|id| id < 1) =>
        {
            return Err(CommandError::text("ERR client-id should be greater than 0"));
        }
        [option, _, ..]
            if has_filters && FILTERS.iter().any(|filter| is_keyword(option, filter)) =>
        {
            return Err(CommandError::text("ERR CLIENT LIST with this filter is not simulated"));
        }
        [option, ids @ ..] if is_keyword(option, "id") && !ids.is_empty() => {
            let invalid = |_| CommandError::text("ERR Invalid client ID");
            let ids: Result<Vec<i64>, CommandError> =
                ids.iter().map(|id| int(id).map_err(invalid)).collect();
            ids?.into_iter().filter_map(|id| with_id(node, call, id)).collect()
        }
        _ => return Err(CommandError::Syntax),
    };
    let text: String = lines.into_iter().map(|line| line + "\n").collect();
    Ok(Reply::Verbatim(Bytes::from(text)))
}

fn all(node: &Node, call: &Call<'_>, wanted: impl Fn(ClientType) -> bool) -> Vec<String> {
    let mut clients: Vec<(ConnId, &Client)> = node
        .clients
        .iter()
        .filter(|(conn, _)| wanted(node.clients.type_of(*conn, &node.replication)))
        .collect();
    clients.arrange_by(|(_, client)| client.id);
    let lines = clients.into_iter().map(|(conn, client)| describe(node, call, conn, client));
    let master = Some(()).filter(|()| wanted(ClientType::Master)).and_then(|()| master(node));
    lines.chain(master).collect()
}

fn with_id(node: &Node, call: &Call<'_>, id: i64) -> Option<String> {
    let (conn, client) = node.clients.iter().find(|(_, client)| client.id as i64 == id)?;
    Some(describe(node, call, conn, client))
}

/// A client's `CLIENT LIST` line during `call`, without the trailing newline.
pub(super) fn describe(node: &Node, call: &Call<'_>, conn: ConnId, client: &Client) -> String {
    let request = Some((call.conn, &call.argv));
    let line_cx = ClientLineContext { now: call.now, request, replicas: &node.replication };
    let watched = if client.watch_broken { 0 } else { client.watched.len() };
    node.with_client_details(node.clients.describe(line_cx, conn, client), watched, &client.details)
}

const MEMORY: &str = "qbuf=0 qbuf-free=20474 argv-mem=0 multi-mem=0 rbs=1024 rbp=0 obl=0 oll=0 omem=0 \
    tot-mem=22272";

/// The `CLIENT LIST` line for the link to the master, if it is up. Only the master sends commands on it.
fn master(node: &Node) -> Option<String> {
    let (_, master) = node.replication.master_link()?;
    let line = format!(
        "id=0 addr={master} laddr=0.0.0.0:0 fd=8 name= age=0 idle=0 flags=M db=0 sub=0 psub=0 ssub=0 \
         multi=-1 {MEMORY} events=r cmd=ping user=(superuser) redir=-1 resp=2"
    );
    Some(node.with_client_details(line, 0, &Default::default()))
}
