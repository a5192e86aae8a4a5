//! The ACL users of a node, and whether one of them may run a command.
//!
//! Invariant: the default user exists. In Redis: `ACLSelectorCheckCmd`,
//! `ACLDescribeSelectorCommandRules` (acl.c 7.0.15).

use super::command_keys::keys_and_flags;
use super::{Command, find};
use crate::node::Node;
use crate::node::commands::metadata::{MetadataTable, all_rows};
use bytes::Bytes;
use slotlab_common::model::Config;
use slotlab_common::model::config::AclUser;
use slotlab_common::primitives::order::Arrange;
use slotlab_keyspace::arguments::is_keyword;
use slotlab_keyspace::row::CommandFlags;
use std::cmp::Reverse;
use std::sync::Arc;

/// The users, the default one first.
#[derive(Clone, Debug)]
pub(in crate::node) struct Users {
    all: Arc<Vec<AclUser>>,
    /// Command categories and key specifications. Loaded only once a user is restricted.
    metadata: Option<Arc<MetadataTable>>,
    /// Whether a command has changed a user, so that CONFIG REWRITE has something to write.
    pub(super) edited: bool,
}

/// What a user lacks permission for. A key or channel comes with its argument index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Denial {
    Command,
    Key(usize),
    Channel(usize),
}

impl Denial {
    /// The reason as `ACL LOG` names it, and the denied command, key or channel.
    pub(super) fn subject(self, command: &Command, words: &[Bytes]) -> (&'static str, Bytes) {
        match self {
            Denial::Command => ("command", Bytes::from(command.name)),
            Denial::Key(at) => ("key", words[at].clone()),
            Denial::Channel(at) => ("channel", words[at].clone()),
        }
    }
}

impl Users {
    /// The users of a configuration.
    pub(in crate::node) fn new(config: &Config) -> Users {
        let mut users = Users { all: Arc::new(config.users()), metadata: None, edited: false };
        users.load_metadata();
        users
    }

    /// Whether new connections are authenticated automatically, because the default user needs no password.
    pub(in crate::node) fn is_open(&self) -> bool {
        self.all[0].enabled && self.all[0].nopass
    }

    pub(super) fn default_user(&self) -> &AclUser {
        &self.all[0]
    }

    pub(in crate::node) fn get(&self, name: &[u8]) -> Option<&AclUser> {
        self.all.iter().find(|user| user.name == name)
    }

    /// All users, sorted by name.
    pub(super) fn sorted(&self) -> Vec<&AclUser> {
        let mut all: Vec<&AclUser> = self.all.iter().collect();
        all.arrange(|a, b| a.name.cmp(&b.name));
        all
    }

    /// Adds a user, or replaces the one of that name.
    pub(super) fn put(&mut self, user: AclUser) {
        let all = Arc::make_mut(&mut self.all);
        match all.iter_mut().find(|old| old.name == user.name) {
            Some(old) => *old = user,
            None => all.push(user),
        }
        self.edited = true;
        self.load_metadata();
    }

    /// Removes a user other than the default one. Returns whether it existed.
    pub(super) fn remove(&mut self, name: &[u8]) -> bool {
        let Some(at) = self.all[1..].iter().position(|user| user.name == name) else {
            return false;
        };
        Arc::make_mut(&mut self.all).remove(at + 1);
        self.edited = true;
        true
    }

    /// Sets the default user's password, for `CONFIG SET requirepass`.
    pub(super) fn require_password(&mut self, password: Option<&str>) {
        Arc::make_mut(&mut self.all)[0].require_password(password);
    }

    /// Whether any user is denied anything. If not, no command needs a check.
    pub(super) fn are_restricted(&self) -> bool {
        self.metadata.is_some()
    }

    /// Whether `user` may run a command, which has the right number of words.
    pub(super) fn check(
        &self,
        user: &AclUser,
        command: &Command,
        words: &[Bytes],
    ) -> Result<(), Denial> {
        let Some(metadata) = self.metadata.as_deref().filter(|_| !user.is_unrestricted()) else {
            return Ok(());
        };
        if !command.flags.has(CommandFlags::NO_AUTH)
            && !may_run(metadata, user, command, words.get(1))
        {
            return Err(Denial::Command);
        }
        for (at, key_flags) in keys_and_flags(metadata, command, words) {
            let writes = ["insert", "update", "delete"].iter().any(|flag| key_flags.contains(flag));
            if !user.may_access(&words[at], key_flags.contains("access"), writes) {
                return Err(Denial::Key(at));
            }
        }
        let mut channels = match command.name {
            "publish" | "spublish" => 1..2,
            "subscribe" | "ssubscribe" | "psubscribe" => 1..words.len(),
            _ => return Ok(()),
        };
        let is_pattern = command.name == "psubscribe";
        let denied = channels.find(|&at| !user.may_use_channel(&words[at], is_pattern));
        denied.map_or(Ok(()), |at| Err(Denial::Channel(at)))
    }

    /// The rules that rebuild a user, as ACL LIST shows them.
    pub(super) fn rules(&self, user: &AclUser, lists_databases: bool) -> Vec<String> {
        let mut rules: Vec<String> = user.flags().map(str::to_owned).collect();
        rules.extend(user.passwords.iter().map(|digest| format!("#{digest}")));
        let databases = lists_databases.then(|| "alldbs".to_owned()).into_iter().collect();
        [rules, user.key_rules(), user.channel_rules(), databases, self.command_rules(user)]
            .concat()
    }

    /// Rules that allow the same commands as the user's: whole categories first, then the exceptions.
    /// Like Redis 7.0 it derives them from the result, so they may differ from those that were given.
    pub(super) fn command_rules(&self, user: &AclUser) -> Vec<String> {
        let sign = |allow| if allow { '+' } else { '-' };
        let mut rules = vec![format!("{}@all", sign(user.all_commands))];
        let Some(metadata) = self.metadata.as_deref() else { return rules };
        let mut rebuilt = user.clone();
        rebuilt.commands = category_rules(metadata, user);
        let mut first_arguments = Vec::new();
        for row in all_rows() {
            let allowed = may_run(metadata, user, row, None);
            if allowed != may_run(metadata, &rebuilt, row, None) {
                rebuilt.commands.push((allowed, row.name.to_owned()));
            }
            let is_exception = |(_, subject): &&(bool, String)| {
                let argument = first_argument(subject, row).map(|it| Bytes::from(it.to_owned()));
                !allowed && argument.is_some() && may_run(metadata, user, row, argument.as_ref())
            };
            first_arguments.extend(user.commands.iter().filter(is_exception));
        }
        let all = rebuilt.commands.iter().chain(first_arguments);
        rules.extend(all.map(|(allow, subject)| format!("{}{subject}", sign(*allow))));
        rules
    }

    fn load_metadata(&mut self) {
        if self.metadata.is_none() && !self.all.iter().all(AclUser::is_unrestricted) {
            self.metadata = Some(Arc::new(MetadataTable::read()));
        }
    }
}

/// Whether a replica can log in and synchronize. A master that does not run has the users of its `config`.
pub(crate) fn accepts_replica(master: Option<&Node>, config: &Config, replica: &Config) -> bool {
    let users = master.map_or_else(|| Users::new(config), |node| node.users.clone());
    let name = replica.get("masteruser").filter(|name| !name.is_empty());
    let user = match (&replica.masterauth, name) {
        (None, _) => users.is_open().then(|| users.default_user()),
        (Some(password), name) => {
            // AUTH without a user is an error if no password is required.
            let default = Some(users.default_user()).filter(|user| !user.nopass);
            let user = name.map_or(default, |name| users.get(name.as_bytes()));
            user.filter(|user| user.accepts(password.as_bytes()))
        }
    };
    let restriction = users.metadata.as_deref().zip(find(b"psync"));
    user.is_some_and(|user| {
        restriction.is_none_or(|(metadata, psync)| may_run(metadata, user, psync, None))
    })
}

/// Whether the user's command rules allow the command. The last matching rule decides.
fn may_run(
    metadata: &MetadataTable,
    user: &AclUser,
    command: &Command,
    argument: Option<&Bytes>,
) -> bool {
    let applies = |(_, subject): &&(bool, String)| match subject.strip_prefix('@') {
        Some(category) => is_covered(metadata, command, category),
        None => {
            let wanted = first_argument(subject, command).zip(argument);
            subject == command.name
                || subject == command.container()
                || wanted.is_some_and(|(wanted, given)| is_keyword(given, wanted))
        }
    };
    user.commands.iter().rfind(applies).map_or(user.all_commands, |(allow, _)| *allow)
}

/// Extracts the first-argument restriction of a rule for this command, such as the `0` of `select|0`.
fn first_argument<'a>(subject: &'a str, command: &Command) -> Option<&'a str> {
    subject.strip_prefix(command.name)?.strip_prefix('|').filter(|_| command.subcommands.is_empty())
}

/// A rule about a category also covers the subcommands of a container in it.
fn is_covered(metadata: &MetadataTable, command: &Command, category: &str) -> bool {
    let container = || find(command.container().as_bytes());
    metadata.of(command).is_in(category)
        || command.name.contains('|')
            && container().is_some_and(|it| metadata.of(it).is_in(category))
}

/// The categories in which most commands differ from the user's `@all`, the best fit first.
fn category_rules(metadata: &MetadataTable, user: &AclUser) -> Vec<(bool, String)> {
    let allow = !user.all_commands;
    // Each command, and whether it differs in a way that no chosen category explains.
    let mut rows: Vec<(&Command, bool)> =
        all_rows().map(|row| (row, may_run(metadata, user, row, None) == allow)).collect();
    let mut rules = Vec::new();
    loop {
        let fit = |category: &'static str| {
            let members = rows.iter().filter(|(row, _)| metadata.of(row).is_in(category));
            let (hits, misses) = members.fold((0, 0), |(hits, misses), (_, differs)| {
                if *differs { (hits + 1, misses) } else { (hits, misses + 1) }
            });
            (misses < hits).then_some(((misses, Reverse(hits)), category))
        };
        let best = AclUser::CATEGORIES.into_iter().filter_map(fit).min_by_key(|(fit, _)| *fit);
        let Some((_, category)) = best else { return rules };
        for (row, differs) in &mut rows {
            *differs &= !is_covered(metadata, row, category);
        }
        rules.push((allow, format!("@{category}")));
    }
}
