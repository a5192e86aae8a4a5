//! Recognizes the download of a group assignment, which cannot be graded by student.
//!
//! Moodle names a group's folder with the group's id, which may equal a participant number. Canvas names a group's file
//! with the group's name and the ID of one member.

use super::directory::Directory;
use super::receipt::Identity;
use super::roster::matching::shared_words;
use super::senders::ResolvedReceipt;
use super::submission_path::default_group;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The name of the group for each receipt that is a group's, by the receipt's index.
pub(super) fn find_groups(
    directory: &Directory,
    receipts: &[ResolvedReceipt<'_>],
) -> BTreeMap<usize, String> {
    if directory.students.is_empty() {
        return BTreeMap::new();
    }
    let unnumbered = receipts.iter().filter(|it| it.receipt.submitter.account.is_none());
    let unnumbered =
        unnumbered.filter_map(|it| Some((it.index, default_group(&it.receipt.path)?.to_owned())));
    unnumbered
        .chain(named_after_groups(directory, receipts))
        .chain(
            receipts
                .iter()
                .filter_map(|it| Some((it.index, group_prefix(directory, &it.receipt.submitter)?))),
        )
        .chain(shared_by_members(directory, receipts))
        .gather()
}

/// The files with a group's name. Any name counts as one if most files are named after no student.
fn named_after_groups(
    directory: &Directory,
    receipts: &[ResolvedReceipt<'_>],
) -> Vec<(usize, String)> {
    let submitters = receipts.iter().map(|it| (it, &it.receipt.submitter));
    let named: Vec<_> = submitters
        .filter(|(_, identity)| identity.account.is_some() && !identity.name.is_empty())
        .collect();
    let mut unlisted = named.clone();
    unlisted.retain(|(it, identity)| {
        directory.roster.index().named(&identity.name).is_empty()
            && !shared_words(it.typed_name(), &identity.name).1
    });
    let has_another_s_number = |identity: &Identity| {
        let student = directory.by_account(identity).map(|row| &directory.students[row].name);
        // With anonymous marking, all files have the same word for a name.
        student.is_some_and(|name| !name.is_empty() && shared_words(name, &identity.name).0 == 0)
            && unlisted
                .iter()
                .all(|(_, it)| it.name != identity.name || it.account == identity.account)
    };
    let are_groups =
        named.len() < 2 * unlisted.len() && unlisted.iter().any(|it| has_another_s_number(it.1));
    unlisted.retain(|(_, identity)| are_groups || directory.roster.is_group_name(&identity.name));
    unlisted.into_iter().map(|(it, identity)| (it.index, identity.name.clone())).collect()
}

/// The group in `Owls-Ann Lee`, as an older Moodle names each member's copy of a group's work.
fn group_prefix(directory: &Directory, identity: &Identity) -> Option<String> {
    let row = directory.by_account(identity).filter(|_| directory.roster.is_worksheet())?;
    let group = directory.roster.group_of(row);
    let prefix = format!("{}-", group.replace('_', " "));
    let is_added =
        identity.name.starts_with(&prefix) && !directory.students[row].name.starts_with(&prefix);
    (is_added && !group.is_empty()).then_some(group)
}

/// Finds group work in a Moodle worksheet, which repeats a group's work for each member.
fn shared_by_members(directory: &Directory, all: &[ResolvedReceipt<'_>]) -> Vec<(usize, String)> {
    let mut copies: BTreeMap<_, Vec<(usize, usize)>> = BTreeMap::new();
    for ResolvedReceipt { index, receipt, .. } in
        all.iter().filter(|_| directory.roster.is_worksheet())
    {
        let Some(row) = directory.by_account(&receipt.submitter) else { continue };
        let group = directory.roster.group_of(row);
        if !group.is_empty() && receipt.path.is_empty() {
            copies.entry((group, &receipt.entries)).or_default().push((*index, row));
        }
    }
    copies.retain(|_, all| 1 < all.iter().map(|it| it.1).gather::<BTreeSet<_>>().len());
    copies.iter().flat_map(|((group, _), all)| all.iter().map(|it| (it.0, group.clone()))).collect()
}
