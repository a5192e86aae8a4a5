//! Client attributes added after Redis 7.0: `CLIENT SETINFO`, `NO-TOUCH` and `CAPA`, and their fields in `CLIENT LIST`
//! and the log.

use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::{Client, ClientDetails};
use crate::node::io::ConnId;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{is_keyword, lower, text};
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, KeyPositions};

const FLAGS: CommandFlags =
    CommandFlags::NOSCRIPT.or(CommandFlags::LOADING).or(CommandFlags::STALE);

pub(super) const REDIS_7_4: &[Command] = &[
    node("client|setinfo", 4, FLAGS, KeyPositions::None, |node, call| edit(node, call, set_info)),
    node("client|no-touch", 3, FLAGS, KeyPositions::None, |node, call| edit(node, call, no_touch)),
];

pub(super) const VALKEY_9_1: &[Command] =
    &[node("client|capa", -3, FLAGS, KeyPositions::None, |node, call| {
        edit(node, call, |client, call| {
            client.details.redirects |=
                call.argv[2..].iter().any(|word| is_keyword(word, "redirect"));
            Ok(())
        })
    })];

fn edit(
    node: &mut Node,
    call: &Call<'_>,
    change: fn(&mut Client, &Call<'_>) -> Result<(), CommandError>,
) -> Outcome {
    let changed = node.clients.get_mut(call.conn).map_or(Ok(()), |client| change(client, call));
    changed.map(|()| Reply::OK).into()
}

fn set_info(client: &mut Client, call: &Call<'_>) -> Result<(), CommandError> {
    let (name, value) = (text(&call.argv[2]), &call.argv[3]);
    let field = match lower(&call.argv[2]).as_str() {
        "lib-name" => &mut client.details.library,
        "lib-ver" => &mut client.details.library_version,
        _ => return Err(CommandError::text(format!("ERR Unrecognized option '{name}'"))),
    };
    if !value.iter().all(u8::is_ascii_graphic) {
        return Err(CommandError::text(format!(
            "ERR {name} cannot contain spaces, newlines or special characters."
        )));
    }
    *field = value.clone();
    Ok(())
}

fn no_touch(client: &mut Client, call: &Call<'_>) -> Result<(), CommandError> {
    client.details.no_touch = match lower(&call.argv[2]).as_str() {
        "on" => true,
        "off" => false,
        _ => return Err(CommandError::Syntax),
    };
    Ok(())
}

fn library(details: &ClientDetails) -> String {
    format!("lib-name={} lib-ver={}", text(&details.library), text(&details.library_version))
}

impl Node {
    /// A line of CLIENT LIST with the fields that this version adds.
    pub(super) fn with_client_details(
        &self,
        line: String,
        watched: usize,
        details: &ClientDetails,
    ) -> String {
        let rules = self.profile.rules();
        if !rules.client_libraries {
            return line;
        }
        let mut line = line.replacen(" qbuf=", &format!(" watch={watched} qbuf="), 1)
            + " "
            + &library(details);
        if rules.client_capabilities {
            line = line.replacen(
                " db=0 sub=",
                &format!(" capa={} db=0 sub=", if details.redirects { "r" } else { "" }),
                1,
            );
        }
        if rules.client_pipelines {
            line = line.replacen(" tot-mem=", " omem-shared=0 omem-unshared=0 tot-mem=", 1)
                + " io-thread=0";
        }
        let requests = details.requests;
        if rules.client_traffic {
            line += &format!(
                " tot-net-in={} tot-net-out={} tot-cmds={}",
                details.bytes_in,
                details.bytes_out,
                requests.saturating_sub(1)
            );
        }
        if rules.client_pipelines {
            line += &format!(
                " read-events={requests} avg-pipeline-len-sum={requests} avg-pipeline-len-cnt={requests}"
            );
        }
        line
    }

    /// Describes a client as Valkey's log does.
    pub(in crate::node) fn requester(&self, conn: ConnId) -> String {
        let Some(client) = self.clients.get(conn) else { return String::new() };
        let is_hidden =
            self.config.get("hide-user-data-from-log").is_some_and(|value| value == "yes");
        let [name, user] = [&client.name, &client.user]
            .map(|word| if is_hidden { "*redacted*".into() } else { text(word) });
        let Client { id, peer, local, .. } = client;
        format!(
            "id={id} addr={peer} laddr={local} fd={} name={name} user={user} {}",
            8 + id,
            library(&client.details)
        )
    }
}
