//! Matches submissions to students. The option `--match` answers the question that the page asks with "This is…".

use crate::classroom::gradebook::{Grader, Owners, receipt_for, student_key};
use crate::classroom::owner_prompts::sentence;
use crate::classroom::roster_upload::UploadPlan;
use crate::classroom::view::gradebook::kept_grades::unknown_lists;
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::messages::submitters::OwnerAnswer;

/// Whether a learning system named a file or folder in this path after its submitter.
pub fn names_submitter(path: &str) -> bool {
    receipt_for(path).submitter.account.is_some()
}

/// Applies each `NAME=STUDENT` in order, and `*=` last.
///
/// # Errors
/// A sentence, if a name has no question or a student does not fit it.
pub fn apply_matches(lang: Lang, grader: &mut Grader, matches: &[String]) -> Result<(), String> {
    const ALL_UNMATCHED: &str = "*=";
    for option in matches.iter().filter(|it| *it != ALL_UNMATCHED) {
        let owners = grader.owners();
        let error = |id, grader: &Grader| {
            let first = text(lang, id, &[("option", option.as_str().into())]);
            format!("{first}\n{}", report(lang, grader)).trim_end().to_owned()
        };
        let found = option.rsplit_once('=').and_then(|(name, student)| {
            let mut questions = owners.questions.iter();
            Some((questions.find(|it| student_key(&it.label) == student_key(name))?, student))
        });
        let (question, student) = found.ok_or_else(|| error("submitters-match-name", grader))?;
        let answer = match student.trim() {
            "" => Some(OwnerAnswer::Nobody),
            "*" => Some(OwnerAnswer::Each),
            student => find_row(grader, &owners, student).map(OwnerAnswer::Row),
        };
        if answer.is_none() || !grader.choose_owner((&owners, question), answer, 0) {
            return Err(error("submitters-match-student", grader));
        }
    }
    if matches.iter().any(|it| it == ALL_UNMATCHED) {
        grader.leave_out_unmatched(0);
    }
    Ok(())
}

/// The row of the student with this name or ID, if exactly one fits. A number that is one student's ID and another's
/// account is ambiguous.
fn find_row(grader: &Grader, owners: &Owners, student: &str) -> Option<usize> {
    let fits = |row: &usize| {
        let account = owners.identity(*row).and_then(|it| it.account);
        student_key(&owners.label(*row)) == student_key(student)
            || account.is_some_and(|it| student.parse() == Ok(it.number()))
    };
    let mut rows = (0..owners.receipts.len()).filter(fits).chain(grader.roster().find(student));
    rows.next().filter(|first| rows.all(|row| row == *first))
}

/// A line for each copy and each question, and the option that answers an open one.
pub fn report(lang: Lang, grader: &Grader) -> String {
    let owners = grader.owners();
    let mut lines = Vec::new();
    for question in &owners.questions {
        lines.push(sentence(lang, &owners, question));
        if question.counts_for.is_none() {
            // Escape the name: a student typed it, and the line will be pasted into a shell.
            let label = question.label.replace('\'', r"'\''");
            let is_shared = 1 < question.submitters.len();
            let id = if is_shared { "submitters-match-shared" } else { "submitters-match" };
            lines.push(format!("  {}", text(lang, id, &[("label", label.into())])));
        }
    }
    lines.extend(unknown_lists(lang, grader, &UploadPlan::new(lang, grader)));
    lines.into_iter().map(|line| line + "\n").collect()
}
