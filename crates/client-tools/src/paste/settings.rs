//! Gives each member of a pasted cluster the settings that the text shows for it, or infers them from the other nodes.

use super::attribution::{AttributedReply, closest};
use super::directives::applied;
use super::gaps::Gaps;
use super::members::Member;
use slotlab_common::model::variables::gaps::ListingGap as Gap;
use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::quote;
use std::collections::BTreeSet;

const NO_FAILOVER: &str = "cluster-replica-no-failover";
const PASSWORD: &str = "requirepass";
const MASTER_PASSWORD: &str = "masterauth";
/// With these, logins depend on users that the text does not show.
const ACL: [&str; 2] = ["aclfile", "masteruser"];

pub(super) fn assign(
    replies: &[AttributedReply<'_>],
    profile: Profile,
    members: &mut [Member<'_>],
    gaps: &mut Gaps,
) {
    let names: BTreeSet<&'static str> =
        replies.iter().flat_map(|it| &it.reply.settings).map(|it| it.0).gather();
    let has_acl = replies.iter().any(|it| ACL.iter().any(|name| it.reply.setting(name) > Some("")));
    let has_flags = members.iter().any(|member| member.no_failover);
    let mut unchanged = Vec::new();
    for name in names {
        let with_setting: Vec<&AttributedReply<'_>> =
            replies.iter().filter(|it| it.reply.setting(name).is_some()).collect();
        let is_left_out = ACL.contains(&name) || has_acl && name == MASTER_PASSWORD;
        for at in 0..members.len() {
            let own_replies = closest(&with_setting, at);
            if name == NO_FAILOVER && has_flags && own_replies.iter().all(|it| 1 < it.members.len())
            {
                continue;
            }
            let is_suggested = replies
                .iter()
                .any(|it| it.reply.settings.contains(&(name, None)) && it.members.contains(&at));
            let value = match own_replies.last() {
                Some(last) if last.members.len() == 1 => last.reply.setting(name),
                Some(_) => agreed_value(&own_replies, name),
                None => inferred_value(&with_setting, members, at, name)
                    .filter(|it| !is_suggested || !is_default(profile, name, it)),
            };
            let Some(value) = value else {
                let is_ambiguous = !own_replies.is_empty() || is_suggested;
                members[at].listed.ambiguous.extend(is_ambiguous.then(|| name.to_owned()));
                continue;
            };
            match (
                is_left_out || !is_simulated(profile, name, value),
                is_default(profile, name, value),
            ) {
                (true, true) => {}
                (true, false) => gaps.add(Gap::SettingsUnused, name),
                (false, is_default) => {
                    if is_default {
                        unchanged.push(name)
                    } else {
                        gaps.add(Gap::SettingsUsed, name)
                    }
                    members[at].settings.push((name, value.into()));
                }
            }
        }
    }
    if !gaps.has(Gap::SettingsUsed) {
        unchanged.into_iter().for_each(|name| gaps.add(Gap::SettingsUsed, name));
    }
    complete_passwords(members, gaps);
    drop_defaults(profile, members);
}

/// Drops settings with default values, and moves `cluster-replica-no-failover` to `no_failover`, which goes on the
/// command line.
fn drop_defaults(profile: Profile, members: &mut [Member<'_>]) {
    for member in members {
        member.no_failover = member
            .setting(NO_FAILOVER)
            .map_or(member.no_failover, |it| it.eq_ignore_ascii_case("yes"));
        member
            .settings
            .retain(|(name, value)| *name != NO_FAILOVER && !is_default(profile, name, value));
    }
}

fn agreed_value<'a>(replies: &[&AttributedReply<'a>], name: &str) -> Option<&'a str> {
    let value = replies.first()?.reply.setting(name);
    value.filter(|_| replies.iter().all(|it| it.reply.setting(name) == value))
}

/// For a member that was not asked: the value of all nodes that were, or of those with its role.
fn inferred_value<'a>(
    with_setting: &[&AttributedReply<'a>],
    members: &[Member<'_>],
    at: usize,
    name: &str,
) -> Option<&'a str> {
    // One node's mistake in these says nothing about the others.
    if [NO_FAILOVER, MASTER_PASSWORD].contains(&name) {
        return None;
    }
    let is_master = |at: usize| members[at].line.master.is_none();
    let alike = with_setting.iter().copied().filter(|it| is_master(it.members[0]) == is_master(at));
    agreed_value(with_setting, name).or_else(|| agreed_value(&alike.collect::<Vec<_>>(), name))
}

fn is_simulated(profile: Profile, name: &str, value: &str) -> bool {
    applied(profile, name, value).is_some_and(|config| config.unsimulated().all(|it| it != name))
}

/// A directive that the simulated version lacks is compared with a version that has it.
fn is_default(profile: Profile, name: &str, value: &str) -> bool {
    let config =
        [profile].iter().chain(Profile::ALL.iter()).find_map(|it| applied(*it, name, value));
    config.is_some_and(|it| it.get(name) == Config::default().with_profile(it.profile()).get(name))
}

/// A password that is not shown is assumed to be the right one, so that no failure is made up.
fn complete_passwords(members: &mut [Member<'_>], gaps: &mut Gaps) {
    let shown = |name| members.iter().find_map(|it| it.setting(name).filter(|it| !it.is_empty()));
    let Some(fallback) = shown(PASSWORD).or(shown(MASTER_PASSWORD)).map(String::from) else {
        return;
    };
    for name in [PASSWORD, MASTER_PASSWORD] {
        for at in 0..members.len() {
            if members[at].setting(name).is_none() {
                let master = members.iter().find(|it| Some(it.line.id) == members[at].line.master);
                let value = master
                    .unwrap_or(&members[at])
                    .setting(PASSWORD)
                    .unwrap_or(&fallback)
                    .to_owned();
                members[at].settings.push((name, value));
                gaps.add(Gap::AssumedPassword, name);
            }
        }
    }
}

/// Removes the settings that all members have, and returns them.
pub(super) fn take_common(members: &mut [Member<'_>]) -> Vec<(&'static str, String)> {
    let mut common = members[0].settings.clone();
    common.retain(|setting| members.iter().all(|member| member.settings.contains(setting)));
    members.iter_mut().for_each(|member| member.settings.retain(|it| !common.contains(it)));
    common
}

/// Settings as lines of `redis.conf`.
pub(super) fn lines(settings: &[(&'static str, String)]) -> String {
    let mut text = Vec::new();
    for (name, value) in settings {
        text.extend(name.bytes().chain(*b" "));
        let is_plain = value.chars().all(|c| c.is_ascii_alphanumeric() || " -".contains(c));
        if is_plain && !value.is_empty() && ![PASSWORD, MASTER_PASSWORD].contains(name) {
            text.extend(value.bytes());
        } else {
            quote::quoted(value.as_bytes(), &mut text);
        }
        text.push(b'\n');
    }
    String::from_utf8_lossy(&text).into_owned()
}
