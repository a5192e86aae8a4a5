//! Parses the file names that learning systems use in a download of all submissions, to find the submitter.
//!
//! In Moodle: `mod/assign/classes/downloader.php`. In Canvas: `lib/content_zipper.rb`.

use super::receipt::{Account, Identity, Receipt};
use super::roster::clean_cell;
use super::roster::matching::is_anonymous;
use slotlab_common::model::files::Upload;

const MOODLE_MARK: &str = "_assignsubmission_";

/// A receipt without entries for the file at this path. The outer name decides, because a student chooses the inner ones.
pub(crate) fn receipt_for(path: &str) -> Receipt {
    let parts = || path.split(['/', '\\']);
    let found = parts()
        .filter(|part| canvas(part).is_none())
        .find_map(moodle)
        .or_else(|| parts().filter(|part| part.ends_with(".html")).find_map(canvas))
        .or_else(|| parts().find_map(canvas));
    // Canvas's anonymous IDs are in none of its exports.
    let (submitter, is_late) = found
        .unwrap_or_else(|| (Identity::default(), parts().any(|it| it.starts_with("LATE_anon_"))));
    Receipt { path: path.replace(char::is_control, " "), submitter, is_late, ..Receipt::default() }
}

/// Whether this is the page that Moodle writes for a student who typed no online text.
pub(super) fn is_empty_online_text(Upload { path, text, .. }: &Upload) -> bool {
    let is_blank = |html: &String| {
        html.replace("&nbsp;", "").split('<').all(|piece| {
            let (tag, after) = piece.split_once('>').unwrap_or(("", piece));
            !tag.contains("href=") && !tag.contains("src=") && after.trim().is_empty()
        })
    };
    path.contains(MOODLE_MARK)
        && path.ends_with("onlinetext.html")
        && text.as_ref().is_ok_and(is_blank)
}

/// The name of Moodle's folder for the students without a group, which has no number.
pub(super) fn default_group(path: &str) -> Option<&str> {
    let (name, _) = path.split(['/', '\\']).find_map(|part| part.split_once(MOODLE_MARK))?;
    (!name.contains('_')).then_some(name)
}

/// Parses Moodle's `Ann Lee_101_assignsubmission_file`, as a folder or as the start of a file's name.
fn moodle(part: &str) -> Option<(Identity, bool)> {
    let (name, participant) = part.split_once(MOODLE_MARK)?.0.rsplit_once('_')?;
    let name = clean_cell(&name.replace('_', " "));
    let name = if is_anonymous(&name) { String::new() } else { name };
    let account = Some(Account::Participant(number(participant)?));
    Some((Identity { name, account, ..Identity::default() }, false))
}

/// Parses Canvas's `leeann_501_link.html`, `leeann_LATE_501_text.html` or `leeann_501_9001_file.txt`. The flag is true
/// for a late submission.
fn canvas(part: &str) -> Option<(Identity, bool)> {
    let words: Vec<&str> = part.split('_').collect();
    let at = (1..words.len()).find(|at| number(words[*at]).is_some())?;
    let is_submission = match words[at + 1..] {
        ["link.html" | "text.html"] => true,
        [attachment, file, ..] => number(attachment).is_some() && file != "assignsubmission",
        _ => false,
    };
    let is_late = words[at - 1].eq_ignore_ascii_case("late");
    let name = clean_cell(&words[..at - usize::from(is_late)].concat());
    let is_name = !name.contains(|c: char| c.is_uppercase() || c == ' ' || c == '.');
    let account = number(words[at]).map(Account::Canvas);
    (is_submission && is_name && words[0] != "anon")
        .then(|| (Identity { name, account, ..Identity::default() }, is_late))
}

fn number(word: &str) -> Option<u64> {
    word.parse().ok().filter(|_| !word.starts_with(['0', '+']))
}
