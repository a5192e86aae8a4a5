//! Modules named `internal` only re-export, so that code lives with its subject and the layer rule sees through them.

use super::imports::{is_within, paths};
use super::{File, files, product, report};

/// Each name that an `internal` module exports, such as `internal/sim/EntryExt`, with the layer that defines it.
/// The name of a glob is `*`.
pub(super) struct Exports(Vec<(String, String)>);

impl Exports {
    pub(super) fn of(all: &[File]) -> Exports {
        let mut exports = Vec::new();
        for file in all.iter().filter(|file| file.layer() == Some("internal")) {
            let lines: Vec<&str> = file.text.lines().collect();
            for (line, path) in paths(file) {
                let inline = lines[line.saturating_sub(2)].strip_prefix("pub mod ");
                let inline = inline.and_then(|it| it.strip_suffix(" {"));
                let name = [Some(&*file.module_path()), inline, path.rsplit('/').next()];
                let name = name.into_iter().flatten().collect::<Vec<_>>().join("/");
                exports.push((name, path.split('/').next().unwrap_or_default().to_owned()));
            }
        }
        Exports(exports)
    }

    /// The layers that a path can lead to. A whole internal module leads to those of all its exports.
    pub(super) fn layers<'a>(&'a self, path: &'a str) -> Vec<&'a str> {
        if !is_within(path, "internal") {
            return path.split('/').take(1).collect();
        }
        let of = |is_wanted: &dyn Fn(&str) -> bool| -> Vec<&str> {
            self.0.iter().filter(|it| is_wanted(&it.0)).map(|it| &*it.1).collect()
        };
        let named = of(&|name| is_within(path, name) || is_within(name, path));
        let is_in_glob = |name: &str| name.strip_suffix("/*").is_some_and(|it| is_within(path, it));
        if named.is_empty() { of(&is_in_glob) } else { named }
    }
}

#[test]
fn an_internal_module_only_re_exports() {
    const DEFINITIONS: [&str; 7] = ["fn", "struct", "enum", "trait", "impl", "const", "type"];
    let mut offences = Vec::new();
    for file in files(&product()) {
        let inline =
            file.text.split_once("pub mod internal {").and_then(|it| it.1.split_once("\n}"));
        let is_internal = file.path.split(['/', '.']).any(|name| name == "internal");
        let text = if is_internal { &file.text } else { inline.map_or("", |it| it.0) };
        let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
        let defines = |line: &&str| line.split(' ').any(|word| DEFINITIONS.contains(&word));
        offences.extend(code.filter(defines).map(|line| format!("{}: {line}", file.path)));
    }
    report("move it to its subject, and re-export it", &offences);
}

#[test]
fn a_path_through_internal_leads_to_the_defining_layer() {
    let file = |name: &str, text: &str| File { path: format!("src/{name}.rs"), text: text.into() };
    let exports = Exports::of(&[
        file("internal/mod", "pub mod a {\n    pub use crate::sim::a::*;\n}"),
        file("internal/b", "pub use crate::app::B;\npub use crate::node::b::*;"),
    ]);
    assert_eq!(exports.layers("internal/a/A"), ["sim"]);
    assert_eq!(exports.layers("internal/b/B"), ["app"]);
    assert_eq!(exports.layers("internal/b/C"), ["node"]);
    assert_eq!(exports.layers("primitives/Slot"), ["primitives"]);
}
