//! Checks that only a few boundary files match on the stored form of an `Action`, in which one variant can encode
//! another kind of action.

use super::{files, has_word, product, report};

/// The files that define, decode or validate the stored form.
const BOUNDARY: [&str; 4] = [
    "crates/common/src/model/",
    "crates/client-tools/src/client/spec.rs",
    "crates/client-tools/src/action/",
    "crates/client-tools/src/recording/check.rs",
];
/// The variants whose name does not tell what an action is, or covers only some of its kind.
const AMBIGUOUS: [&str; 3] =
    ["Action::RunJob {", "Action::OpenClient {", "Action::StartApplication {"];
const DECODERS: [&str; 6] = [
    "NewAddress::of",
    "Writer::of",
    "ApplicationSpec::of",
    "as_script",
    "as_copied_files",
    "uses_terminal_shell",
];

/// The offsets of the patterns of ambiguous variants. Constructing one is allowed.
fn patterns(text: &str) -> Vec<usize> {
    let is_pattern = |at: &usize| {
        let (fields, after) = text[*at..].split_once('}').unwrap_or_default();
        let after = after.trim_start_matches([')', ',', '_', ' ', '\n']);
        fields.trim_end().ends_with("..")
            || after.starts_with(['=', '|'])
            || after.starts_with("if ")
    };
    let found = AMBIGUOUS.iter().flat_map(|name| text.match_indices(name)).map(|(at, _)| at);
    found.filter(|at| !text[..*at].ends_with("Sim")).filter(is_pattern).collect()
}

#[test]
fn only_the_boundary_reads_a_stored_job() {
    let mut offences = Vec::new();
    for file in files(&product()) {
        if BOUNDARY.iter().any(|path| file.path.starts_with(path)) {
            continue;
        }
        let matched = patterns(&file.text).into_iter().map(|at| file.line_at(at));
        let lines = (1..).zip(file.text.lines());
        let decoded = lines.filter(|(_, line)| DECODERS.iter().any(|name| has_word(line, name)));
        let numbers = matched.chain(decoded.map(|(number, _)| number));
        offences.extend(numbers.map(|number| format!("{}:{number}", file.path)));
    }
    report("match entry.action() or SimAction::decode(action) instead", &offences);
}

#[test]
fn a_pattern_is_distinguished_from_a_constructor() {
    assert_eq!(patterns("matches!(it, Action::RunJob { .. })"), [13]);
    assert_eq!(patterns("(Some(Action::OpenClient { at, argv }), _) => {}"), [6]);
    assert!(patterns("act(Action::OpenClient { at, argv }); SimAction::RunJob { .. }").is_empty());
}
