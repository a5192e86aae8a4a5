//! Chooses the user and password with which a simulated application logs in.

use crate::redact::passwords;
use slotlab_common::model::Config;
use slotlab_common::model::config::AclUser;

/// The arguments of AUTH that an application may use, the likeliest first: the default user, the
/// other users that may write, and the replication user. An empty entry needs no AUTH.
///
/// A user whose password is known only as a hash is left out.
pub(super) fn logins(config: &Config) -> Vec<Vec<String>> {
    let (users, known_passwords) = (config.users(), passwords(config));
    let replication_user = config.get("masteruser").unwrap_or_default();
    let rank = |user: &AclUser| {
        if user.name == AclUser::DEFAULT {
            may_write(user).then_some(0)
        } else if user.name == replication_user {
            Some(3)
        } else {
            // A user with key patterns may not be able to write the clients' keys.
            may_write(user).then(|| if user.may_access(b"", true, true) { 1 } else { 2 })
        }
    };
    let login = |user: &AclUser| {
        let name = (user.name != AclUser::DEFAULT)
            .then(|| String::from_utf8_lossy(&user.name).into_owned());
        let password = if user.nopass {
            name.as_ref().map(|_| "nopass".to_owned())
        } else {
            Some(known_passwords.iter().find(|password| user.accepts(password.as_bytes()))?.clone())
        };
        user.enabled.then(|| name.into_iter().chain(password).collect())
    };
    let ranked = (0..4).flat_map(|nth| users.iter().filter(move |user| rank(user) == Some(nth)));
    ranked.filter_map(login).collect()
}

/// Whether the user may run RPUSH, which the simulated clients send, on some key.
fn may_write(user: &AclUser) -> bool {
    let subjects = ["rpush", "@write", "@list", "@fast"];
    let last_rule = user.commands.iter().rfind(|(_, subject)| subjects.contains(&subject.as_str()));
    last_rule.map_or(user.all_commands, |(is_allowed, _)| *is_allowed)
        && user.key_rules().iter().any(|rule| !rule.starts_with("%R"))
}

#[cfg(test)]
mod tests {
    use super::logins;
    use slotlab_common::model::Config;

    fn config(lines: &[&str]) -> Config {
        let mut config = Config { cluster_enabled: true, ..Config::default() };
        for line in lines {
            let words: Vec<&str> = line.split(' ').collect();
            config.apply(words[0], &words[1..]).expect("a valid line");
        }
        config
    }

    #[test]
    fn an_application_logs_in_as_a_user_that_may_write() {
        assert_eq!(logins(&config(&["masterauth unused"])), [Vec::<String>::new()]);
        let config = config(&[
            "masteruser sync",
            "user default off",
            "user sync on >a +psync +replconf",
            "user reader on >b ~* +@all -@write",
            "user former off >c ~* +@all",
            "user app on >d ~* +@write",
        ]);
        assert_eq!(logins(&config), [["app", "d"], ["sync", "a"]]);
    }
}
