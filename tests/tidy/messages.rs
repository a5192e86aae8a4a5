//! Checks that only a few boundary files use `NavigationMsg`, the released form of a `Message`.

use super::{files, has_word, report};

/// The files that define or convert `NavigationMsg`.
const BOUNDARY: [&str; 3] = [
    "crates/ui-protocol/src/compat/",
    "crates/ui-protocol/src/msg/mod.rs",
    "crates/ui-protocol/src/msg/navigation.rs",
];

#[test]
fn only_compat_builds_a_navigation_msg() {
    let mut offences = Vec::new();
    for file in files(&["src", "crates/cli/src", "crates/ui", "crates/ui-protocol/src"]) {
        let is_boundary = BOUNDARY.iter().any(|path| file.path.starts_with(path));
        let may_build = file.path.contains("/compat/");
        for (number, line) in (1..).zip(file.text.lines()) {
            if has_word(line, "NavigationMsg") && !is_boundary
                || line.contains("NavigationMsg::") && !may_build
            {
                offences.push(format!("{}:{number}", file.path));
            }
        }
    }
    report("use Message, or a conversion in compat", &offences);
}
