//! Recognises commands that only inspect the author's machine, such as `ls` or `ps`. Their output may differ from the
//! simulation's without being an error.

use super::{CommandInfo, Comparison, Edit};
use slotlab_client_tools::shell::prompt::Pattern;

static MACHINE: Pattern = Pattern::new(
    r"^(?:sudo +)?(?:(?:ll|ls|tree|ps|netstat|lsof|uname|whereis|docker (?:images|info|search|(?:image|volume|network) ls))(?: |$)|(?:ss -[alnptu46]+|ifconfig(?: \w+)?|ip a(?:ddr)?(?: show.*)?|which \S+|(?:free|df) -\w+|cat /etc/\S+-release|tail -\d*f \S+\.log)$|(?:\S*/)?(?:(?:redis|valkey)-(?:cli|server)|docker(?:[ -]compose)?|ruby|gem|gcc|make|git|java|node|go|python3?) +(?:-[vV]|-*version)$)",
);
/// `docker inspect` of a whole object, of which the simulation has only some fields.
static WHOLE_OBJECT: Pattern =
    Pattern::new(r"^(?:sudo +)?docker (?:network |container )?inspect \w[\w.-]*$");
static FILTER: Pattern = Pattern::new(r"^(?:e?grep|head|tail|wc|sort|uniq|cut|tr|awk|jq)(?: |$)");

/// The commands of a line that is one pipeline without redirections, each without its quoted text.
fn stages(text: &str) -> Vec<String> {
    let (mut unquoted, mut quote) = (String::new(), None);
    for letter in text.chars() {
        match quote {
            Some(open) if open == letter => quote = None,
            Some(_) => {}
            None if "'\"".contains(letter) => quote = Some(letter),
            None => unquoted.push(letter),
        }
    }
    if unquoted.contains([';', '&', '>', '(', '\n']) || text.contains('`') || text.contains("$(") {
        return Vec::new();
    }
    unquoted.split('|').map(|it| it.trim().to_owned()).collect()
}

pub(crate) fn is_inspection(text: &str) -> bool {
    stages(text).split_first().is_some_and(|(first, rest)| {
        MACHINE.is_match(first) && rest.iter().all(|it| FILTER.is_match(it))
    })
}

/// Whether the command's output depends on the machine, and the simulation neither confirms nor refutes the article.
pub(super) fn is_unchecked(
    source: &CommandInfo,
    comparison: &Comparison,
    shown: &[String],
    printed: &[String],
) -> bool {
    if comparison.is_match() && comparison.edits.iter().all(|it| matches!(it, Edit::Keep(_))) {
        return false;
    }
    // A reply of Redis does not depend on the machine.
    let is_reply =
        |line: &String| ["(integer) ", "(error) ", "(nil)"].iter().any(|it| line.starts_with(it));
    if shown.iter().any(|it| !source.commands.is_empty() || is_reply(it)) {
        return false;
    }
    if is_inspection(&source.text) {
        let mut nodes =
            shown.iter().filter_map(|it| it.split_once(" [cluster]")?.0.rsplit_once(':'));
        let is_printed_port =
            |port: &str| printed.iter().any(|it| it.contains(&format!(":{port} [cluster]")));
        return source.commands.is_empty()
            && (!source.errors.is_empty() || nodes.all(|it| is_printed_port(it.1)));
    }
    let stages = stages(&source.text);
    let mut filters = stages.iter().rev().take_while(|it| FILTER.is_match(it));
    (filters.any(|it| it.starts_with("jq")) || WHOLE_OBJECT.is_match(&source.text))
        && source.errors.iter().all(|it| it.starts_with("jq:"))
}
