//! Executes a parsed Lua script. Each command that it calls is checked separately for ACL, write permission, memory and
//! routing.
//!
//! In Redis: `scriptCall` (script.c), `luaRedisGenericCommand`, `luaReplyToRedisReply` (script_lua.c).
//! Spec: redirections 6.

use super::syntax::{Expression, Operator, Statement};
use crate::node::Node;
use crate::node::commands::acl_log::{Context, check_and_log};
use crate::node::commands::index::look_up;
use crate::node::commands::monitor::MonitorSource;
use crate::node::commands::users::Denial;
use crate::node::commands::{Call, Command, NO_REPLICAS_ERROR, Outcome};
use crate::node::memory::OOM;
use crate::node::route::{Query, Route};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};
use slotlab_keyspace::CommandError;
use slotlab_keyspace::row::CommandFlags;

/// A Lua value. A missing key is `false`, not `nil`.
#[derive(Clone, PartialEq, Debug)]
enum Value {
    Nil,
    Bool(bool),
    /// An integer, a string, or a table: a list, a status or an error.
    Reply(Reply),
}

impl Value {
    fn is_true(&self) -> bool {
        !matches!(self, Value::Nil | Value::Bool(false))
    }

    /// Lua's `==`. Tables never compare equal here, since Lua compares them by identity.
    fn equals(&self, other: &Value) -> bool {
        let is_table =
            matches!(self, Value::Reply(it) if !matches!(it, Reply::Int(_) | Reply::Bulk(_)));
        !is_table && self == other
    }

    fn into_reply(self) -> Reply {
        match self {
            Value::Nil | Value::Bool(false) => Reply::Nil,
            Value::Bool(true) => Reply::Int(1),
            Value::Reply(reply) => reply,
        }
    }

    /// The value as an argument of `redis.call`. `None` unless it is a string or an integer.
    fn into_word(self) -> Option<Bytes> {
        match self {
            Value::Reply(Reply::Bulk(word)) => Some(word),
            Value::Reply(Reply::Int(number)) => Some(Bytes::from(number.to_string())),
            Value::Nil | Value::Bool(_) | Value::Reply(_) => None,
        }
    }
}

/// An error of `redis.call`, which ends the script.
pub(super) struct ScriptFailure {
    pub text: String,
    pub line: usize,
}

/// Runs a script for the EVAL in `call`, whose first `key_count` values are keys.
pub(super) fn run(
    node: &mut Node,
    call: &mut Call<'_>,
    script: &[Statement],
    key_count: usize,
) -> Result<Reply, ScriptFailure> {
    let argv = call.argv.clone();
    let (keys, arguments) = argv[3..].split_at(key_count);
    node.clients.tracked_keys.declared = keys.to_vec();
    let mut run = Run { node, call, keys, arguments, locals: Vec::new(), has_written: false };
    Ok(run.block(script)?.map_or(Reply::Nil, Value::into_reply))
}

struct Run<'a, 'call> {
    node: &'a mut Node,
    call: &'a mut Call<'call>,
    keys: &'a [Bytes],
    arguments: &'a [Bytes],
    locals: Vec<Value>,
    /// A script that has written is not stopped halfway for lack of memory or replicas.
    has_written: bool,
}

impl Run<'_, '_> {
    /// Executes a block. Returns the value of the `return` statement that ended it, if any.
    fn block(&mut self, block: &[Statement]) -> Result<Option<Value>, ScriptFailure> {
        let outer_locals = self.locals.len();
        for statement in block {
            match statement {
                Statement::Local(value) => {
                    let value = self.value(value)?;
                    self.locals.push(value);
                }
                Statement::Call(call) => _ = self.value(call)?,
                Statement::If { condition, then, otherwise } => {
                    let branch = if self.value(condition)?.is_true() { then } else { otherwise };
                    if let Some(returned) = self.block(branch)? {
                        return Ok(Some(returned));
                    }
                }
                Statement::Return(value) => return self.value(value).map(Some),
            }
        }
        self.locals.truncate(outer_locals);
        Ok(None)
    }

    fn value(&mut self, expression: &Expression) -> Result<Value, ScriptFailure> {
        let nth = |words: &[Bytes], index: usize| {
            let word = index.checked_sub(1).and_then(|at| words.get(at));
            word.map_or(Value::Nil, |word| Value::Reply(Reply::Bulk(word.clone())))
        };
        Ok(match expression {
            Expression::Nil => Value::Nil,
            Expression::Bool(value) => Value::Bool(*value),
            Expression::Integer(number) => Value::Reply(Reply::Int(*number)),
            Expression::Text(text) => Value::Reply(Reply::Bulk(text.clone())),
            Expression::Key(index) => nth(self.keys, *index),
            Expression::Argument(index) => nth(self.arguments, *index),
            Expression::Local(position) => self.locals[*position].clone(),
            Expression::List(items) => {
                let items = self.values(items)?.into_iter().take_while(|it| *it != Value::Nil);
                Value::Reply(Reply::Array(items.map(Value::into_reply).collect()))
            }
            Expression::Call { words, protected, line } => {
                let words = self.values(words)?;
                match self.command(words).unwrap_or_else(Reply::error) {
                    Reply::Error(text) if !protected => {
                        let text = String::from_utf8_lossy(&text).into_owned();
                        return Err(ScriptFailure { text, line: *line });
                    }
                    Reply::Nil => Value::Bool(false),
                    reply => Value::Reply(reply),
                }
            }
            Expression::Not(inner) => Value::Bool(!self.value(inner)?.is_true()),
            Expression::Binary(operator, operands) => {
                let (left, right) = (self.value(&operands[0])?, &operands[1]);
                match operator {
                    Operator::Or if left.is_true() => left,
                    Operator::And if !left.is_true() => left,
                    Operator::Or | Operator::And => self.value(right)?,
                    Operator::Equal => Value::Bool(left.equals(&self.value(right)?)),
                    Operator::NotEqual => Value::Bool(!left.equals(&self.value(right)?)),
                }
            }
        })
    }

    fn values(&mut self, expressions: &[Expression]) -> Result<Vec<Value>, ScriptFailure> {
        expressions.iter().map(|expression| self.value(expression)).collect()
    }

    /// Executes one `redis.call`. Returns its reply, or the error text if a check rejects it.
    fn command(&mut self, words: Vec<Value>) -> Result<Reply, String> {
        if words.is_empty() {
            return Err("ERR Please specify at least one argument for this redis lib call".into());
        }
        let words: Option<Vec<Bytes>> = words.into_iter().map(Value::into_word).collect();
        let argv = Argv::new(
            words.ok_or("ERR Lua redis lib command arguments must be strings or integers")?,
        );
        let command = look_up(self.node.profile, &argv)
            .map_err(|_| "ERR Unknown Redis command called from script")?;
        if !command.accepts_arg_count(argv.len()) {
            return Err("ERR Wrong number of args calling Redis command from script".into());
        }
        if command.flags.has(CommandFlags::NOSCRIPT) {
            return Err("ERR This Redis command is not allowed from script".into());
        }
        self.check_acl(command, &argv)?;
        self.check_write(command)?;
        self.has_written |= command.flags.has(CommandFlags::WRITE);
        self.check_route(command, &argv)?;
        let Call { now, conn, .. } = *self.call;
        let (may_block, monitor_source, out) =
            (false, MonitorSource::ByScript, &mut *self.call.out);
        match self.node.run(&mut Call { now, conn, argv, command, may_block, monitor_source, out })
        {
            Outcome::Reply(reply) => Ok(to_lua_value(reply)),
            Outcome::Silent | Outcome::Blocked => Ok(Reply::Nil),
        }
    }

    fn check_acl(&mut self, command: &'static Command, argv: &Argv) -> Result<(), String> {
        let Call { now, conn, .. } = *self.call;
        check_and_log(self.node, now, conn, (command, argv), Context::Script).map_err(|denial| {
            let what = match denial {
                Denial::Command => "run this command or subcommand",
                Denial::Key(_) => {
                    "access at least one of the keys mentioned in the command arguments"
                }
                Denial::Channel(_) => "publish to the channel mentioned in the command",
            };
            format!("ERR The user executing the script can't {what}")
        })
    }

    fn check_write(&self, command: &Command) -> Result<(), String> {
        let (node, flags) = (&*self.node, command.flags);
        let is_read_only = self.call.command.flags.has(CommandFlags::READONLY);
        if is_read_only && flags.has(CommandFlags::WRITE.or(CommandFlags::MAY_REPLICATE)) {
            return Err("ERR Write commands are not allowed from read-only scripts.".into());
        }
        if self.has_written || !flags.has(CommandFlags::WRITE) {
            return Ok(());
        }
        if node.replication.master().is_some() && node.config.replica_read_only {
            return Err(CommandError::ReadOnlyReplica.to_string());
        }
        if node.has_too_few_replicas() {
            return Err(NO_REPLICAS_ERROR.into());
        }
        if flags.has(CommandFlags::DENYOOM) && node.was_out_of_memory() {
            return Err(OOM.into());
        }
        Ok(())
    }

    fn check_route(&self, command: &Command, argv: &Argv) -> Result<(), String> {
        if !self.node.config.cluster_enabled {
            return Ok(());
        }
        let client = self.node.clients.get(self.call.conn);
        let query = Query {
            keys: command.keys.indices(argv).into_iter().filter_map(|at| argv.get(at)).collect(),
            writes: command.flags.has(CommandFlags::WRITE),
            is_write_command: command.flags.has(CommandFlags::WRITE),
            asking: client.is_some_and(|client| client.asking),
            readonly: client.is_some_and(|client| client.readonly),
            ..Query::default()
        };
        let why = match self.node.route(self.call.now, &query) {
            Route::Here => return Ok(()),
            Route::Down => "Script attempted to execute a command while the cluster is down",
            Route::DownForWrites => {
                "Script attempted to execute a write command while the cluster is down and readonly"
            }
            _ => return Err(super::NON_LOCAL_KEY.to_owned()),
        };
        Err(format!("ERR {why}"))
    }
}

/// Converts a reply to the types that Lua has: no maps, no sets and only one kind of null.
fn to_lua_value(reply: Reply) -> Reply {
    let to_array = |parts: Vec<Reply>| Reply::Array(parts.into_iter().map(to_lua_value).collect());
    match reply {
        Reply::NilArray => Reply::Nil,
        Reply::Double(text) | Reply::Verbatim(text) => Reply::Bulk(text),
        Reply::Array(parts) | Reply::Set(parts) | Reply::Push(parts) => to_array(parts),
        Reply::Map(pairs) => {
            to_array(pairs.into_iter().flat_map(|(key, value)| [key, value]).collect())
        }
        Reply::ByProtocol(forms) => {
            let [resp2, _] = *forms;
            to_lua_value(resp2)
        }
        Reply::WithProtocol(_, reply) => to_lua_value(*reply),
        Reply::Simple(_) | Reply::Error(_) | Reply::Int(_) | Reply::Bulk(_) | Reply::Nil => reply,
    }
}
