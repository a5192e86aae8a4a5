//! Formats a `ServerEvent` as a localized sentence: the message `fact-<variant>`, with its fields as arguments.
//!
//! The names of variants and fields come from serde. A field that is itself an enum (`why`, `role`, `mode`, `from`,
//! `class`) becomes the message `<field>-<variant>`, with its own fields as arguments. A node id becomes the node's
//! name.

use super::{Arg, Lang, text};
use crate::model::ServerEvent;
use crate::model::server_event::Denial;
use crate::primitives::NodeId;
use serde_json::{Map, Value};

/// Fields whose value is an enum with sentences of its own.
const ENUM_FIELDS: &[&str] = &["why", "role", "mode", "from", "class"];

/// The sentence for an event on the node `node_name`. `names` gives the name of a node.
///
/// `7002 marks 7001 FAIL: 2 masters report it, 2 needed`
pub fn server_event(
    lang: Lang,
    node_name: &str,
    event: &ServerEvent,
    names: &dyn Fn(NodeId) -> String,
) -> String {
    let value = serde_json::to_value(event).expect("facts are plain data");
    sentence(lang, "fact", node_name, &value, names)
}

/// The reason why a master denied its vote, as part of a sentence.
pub fn denial_reason(lang: Lang, node_name: &str, denial: &Denial) -> String {
    let value = serde_json::to_value(denial).expect("facts are plain data");
    sentence(lang, "why", node_name, &value, &|id| id.to_string())
}

fn sentence(
    lang: Lang,
    prefix: &str,
    node_name: &str,
    value: &Value,
    names: &dyn Fn(NodeId) -> String,
) -> String {
    let no_fields = Map::new();
    let (variant, fields) = match value {
        Value::String(variant) => (variant.as_str(), &no_fields),
        Value::Object(tagged) => match tagged.iter().next() {
            Some((variant, Value::Object(fields))) => (variant.as_str(), fields),
            Some((variant, _)) => (variant.as_str(), &no_fields),
            None => return String::new(),
        },
        _ => return String::new(),
    };
    let mut args = vec![("who", Arg::from(node_name))];
    for (name, field) in fields {
        args.push((name.as_str(), argument(lang, node_name, name, field, names)));
    }
    text(lang, &format!("{prefix}-{}", kebab_case(variant)), &args)
}

fn argument(
    lang: Lang,
    node_name: &str,
    name: &str,
    field: &Value,
    names: &dyn Fn(NodeId) -> String,
) -> Arg {
    match field {
        Value::Number(number) => Arg::Count(number.as_u64().unwrap_or_default()),
        Value::String(text) => match text.parse::<NodeId>() {
            Ok(id) if name != "replid" => Arg::Text(names(id)),
            Err(_) if ENUM_FIELDS.contains(&name) => {
                Arg::Text(sentence(lang, name, node_name, field, names))
            }
            _ => Arg::Text(text.clone()),
        },
        Value::Array(bytes) => {
            let bytes: Vec<u8> = bytes.iter().filter_map(|b| b.as_u64()).map(|b| b as u8).collect();
            Arg::Text(String::from_utf8_lossy(&bytes).into_owned())
        }
        Value::Object(_) => Arg::Text(sentence(lang, name, node_name, field, names)),
        Value::Null | Value::Bool(_) => Arg::Text(field.to_string()),
    }
}

/// `FailReceived` as `fail-received`.
fn kebab_case(camel: &str) -> String {
    let mut out = String::with_capacity(camel.len() + 4);
    for (i, c) in camel.chars().enumerate() {
        if c.is_ascii_uppercase() && i != 0 {
            out.push('-');
        }
        out.push(c.to_ascii_lowercase());
    }
    out
}
