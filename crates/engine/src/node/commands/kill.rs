//! `CLIENT KILL`: closes the connections that match a filter.
//!
//! The links of replicas and the link to the master are clients too. In Redis: `clientCommand`,
//! `getClientType` (networking.c).

use super::{Call, Outcome};
use crate::node::Node;
use crate::node::clients::ClientType;
use crate::node::io::ConnId;
use bytes::Bytes;
use slotlab_common::model::config::strict_integer;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{is_keyword, text};
use slotlab_keyspace::{CommandError, CommandResult};

/// The filters of `CLIENT KILL`. A connection must match all that are set.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Filter {
    address: Option<String>,
    local: Option<String>,
    id: Option<u64>,
    client_type: Option<ClientType>,
    user: Option<Bytes>,
    skip_me: bool,
}

/// The attributes of a connection that filters are compared with.
struct Candidate {
    conn: ConnId,
    address: String,
    local: String,
    id: Option<u64>,
    client_type: ClientType,
    user: Option<Bytes>,
}

impl Filter {
    fn read(node: &Node, words: &[Bytes]) -> Result<Filter, CommandError> {
        if let [address] = words {
            return Ok(Filter { address: Some(text(address)), ..Filter::default() });
        }
        let mut filter = Filter { skip_me: true, ..Filter::default() };
        for pair in words.chunks(2) {
            let [name, value] = pair else { return Err(CommandError::Syntax) };
            match String::from_utf8_lossy(name).to_ascii_lowercase().as_str() {
                "id" => filter.id = Some(id(value)?),
                "type" => filter.client_type = Some(of_type(value)?),
                "addr" => filter.address = Some(text(value)),
                "laddr" => filter.local = Some(text(value)),
                "user" if node.users.get(value).is_some() => filter.user = Some(value.clone()),
                "user" => {
                    return Err(CommandError::text(format!("ERR No such user '{}'", text(value))));
                }
                "skipme" if is_keyword(value, "yes") => filter.skip_me = true,
                "skipme" if is_keyword(value, "no") => filter.skip_me = false,
                _ => return Err(CommandError::Syntax),
            }
        }
        Ok(filter)
    }

    fn matches(&self, candidate: &Candidate, me: ConnId) -> bool {
        let is_unset_or_equal =
            |wanted: &Option<String>, actual: &str| wanted.as_ref().is_none_or(|w| w == actual);
        is_unset_or_equal(&self.address, &candidate.address)
            && is_unset_or_equal(&self.local, &candidate.local)
            && self.id.is_none_or(|id| candidate.id == Some(id))
            && self.client_type.is_none_or(|of_type| of_type == candidate.client_type)
            && (self.user.is_none() || self.user == candidate.user)
            && !(self.skip_me && candidate.conn == me)
    }
}

fn id(word: &[u8]) -> Result<u64, CommandError> {
    let id = strict_integer(word).and_then(|id| u64::try_from(id).ok()).filter(|id| *id != 0);
    id.ok_or_else(|| CommandError::text("ERR client-id should be greater than 0"))
}

pub(super) fn of_type(word: &[u8]) -> Result<ClientType, CommandError> {
    let unknown = || CommandError::text(format!("ERR Unknown client type '{}'", text(word)));
    ClientType::named(word).ok_or_else(unknown)
}

pub(super) fn kill(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    close_all(node, call).into()
}

fn close_all(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let filter = Filter::read(node, &call.argv[2..])?;
    let victims: Vec<Candidate> = candidates(node)
        .into_iter()
        .filter(|candidate| filter.matches(candidate, call.conn))
        .collect();
    for victim in &victims {
        if victim.client_type == ClientType::Master {
            node.drop_master_link(call.now, call.out);
        } else if victim.conn == call.conn {
            if let Some(client) = node.clients.get_mut(victim.conn) {
                client.close_after_reply = true;
            }
        } else {
            node.close_at_once(call.now, victim.conn, call.out);
        }
    }
    match call.argv.len() {
        3 if victims.is_empty() => Err(CommandError::text("ERR No such client")),
        3 => Ok(Reply::OK),
        _ => Ok(Reply::Int(victims.len() as i64)),
    }
}

fn candidates(node: &Node) -> Vec<Candidate> {
    let clients = node.clients.iter().map(|(conn, client)| Candidate {
        conn,
        address: client.peer.to_string(),
        local: client.local.to_string(),
        id: Some(client.id),
        client_type: node.clients.type_of(conn, &node.replication),
        user: Some(client.user.clone()),
    });
    let master = node.replication.master_link().map(|(conn, master)| Candidate {
        conn,
        address: master.to_string(),
        local: String::new(),
        id: None,
        client_type: ClientType::Master,
        user: None,
    });
    clients.chain(master).collect()
}
