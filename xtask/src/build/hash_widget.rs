//! Builds the standalone hashing widget: a page of its own in `hash/`, which shares no file with the simulator.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::files;
use crate::project;

/// Its package and binary.
pub(super) const PROGRAM: &str = "slotlab-hash-widget";
/// Its folder in the built page. Articles link to it.
pub(super) const FOLDER: &str = "hash";

/// The locale files that its messages come from.
const LOCALE_FILES: [&str; 2] = ["hashing.ftl", "widget/hash.ftl"];

/// Writes the widget into `page`. `built` is Cargo's output directory.
pub(super) fn write(built: &Path, page: &Path) -> Result<()> {
    let (root, folder) = (project::root(), page.join(FOLDER));
    files::copy(&root.join("embed/hash"), &folder)?;
    let calculator = fs::read_to_string(folder.join("calculator.js"))?;
    fs::write(folder.join("calculator.wasm"), program_for(&calculator, built)?)?;
    fs::copy(root.join("www/css/tokens.css"), folder.join("tokens.css"))?;
    let script = fs::read_to_string(folder.join("widget.js"))?;
    for language in ["en", "ko"] {
        let locale = root.join("www/locales").join(language);
        let mut fluent = String::new();
        for file in LOCALE_FILES {
            fluent += &fs::read_to_string(locale.join(file))?;
        }
        let messages = used_messages(&script, "hash-", &fluent)
            .with_context(|| format!("www/locales/{language}: {LOCALE_FILES:?}"))?;
        fs::write(folder.join(language).with_extension("txt"), messages)?;
    }
    Ok(())
}

/// The hashing program with only the functions that `script` calls.
pub(super) fn program_for(script: &str, built: &Path) -> Result<Vec<u8>> {
    let file = built.join(PROGRAM).with_extension("wasm");
    let mut module = walrus::ModuleConfig::new().generate_name_section(false).parse_file(file)?;
    let unused = module.exports.iter().filter(|it| !script.contains(&format!(".{}(", it.name)));
    for export in unused.map(walrus::Export::id).collect::<Vec<_>>() {
        module.exports.delete(export);
    }
    walrus::passes::gc::run(&mut module);
    Ok(module.emit_wasm())
}

/// The lines of `fluent` whose ids begin with `prefix`, and which `script` has in single quotes.
/// The singular of a message that ends with a choice by count becomes `id.one`.
pub(super) fn used_messages(script: &str, prefix: &str, fluent: &str) -> Result<String> {
    let mut messages = String::new();
    for rest in script.split(&format!("'{prefix}")).skip(1) {
        let id = format!("{prefix}{}", rest.split('\'').next().unwrap_or_default());
        let start = format!("{id} = ");
        let mut lines = fluent.lines().skip_while(|line| !line.starts_with(&start));
        let value = &lines.next().with_context(|| format!("a script needs {id}"))?[start.len()..];
        let forms = match value.strip_suffix("{ $count ->") {
            None => vec![("", value.to_owned())],
            Some(before) => {
                let mut form = |key: &str| {
                    Some(format!("{before}{}", lines.next()?.trim().strip_prefix(key)?))
                };
                let (one, other) = form("[one] ")
                    .zip(form("*[other] "))
                    .with_context(|| format!("{id}: a script knows only [one] and *[other]"))?;
                vec![(".one", one), ("", other)]
            }
        };
        for (suffix, value) in forms {
            ensure!(is_simple(&value), "{id}: a script formats only variables and literals");
            messages += &format!("{id}{suffix} = {value}\n");
        }
    }
    Ok(messages)
}

/// Whether a message is one string literal, or text with `{ $variable }`s. The widget has no Fluent library.
fn is_simple(value: &str) -> bool {
    let is_variable = |rest: &str| {
        let name = rest.strip_prefix(" $").and_then(|rest| rest.split_once(" }"));
        name.is_some_and(|(name, _)| name.chars().all(|it| it.is_ascii_alphabetic()))
    };
    (value.starts_with("{\"") && value.ends_with("\"}"))
        || value.split('{').skip(1).all(is_variable)
}

#[cfg(test)]
mod tests {
    use super::used_messages;

    #[test]
    fn only_the_messages_that_the_script_names_are_shipped() {
        let fluent = "hash-a-b = other\nhash-a = slot { $slot }\n";
        assert_eq!(
            used_messages("t('hash-a')", "hash-", fluent).unwrap(),
            "hash-a = slot { $slot }\n"
        );
    }

    #[test]
    fn a_choice_by_count_becomes_two_messages() {
        let fluent = "hash-a = { $n } { $count ->\n    [one] key\n   *[other] keys\n}\n";
        assert_eq!(
            used_messages("t('hash-a')", "hash-", fluent).unwrap(),
            "hash-a.one = { $n } key\nhash-a = { $n } keys\n"
        );
    }

    #[test]
    fn a_message_that_the_widget_cannot_format_fails_the_build() {
        for fluent in ["hash-b = other", "hash-a = { $count ->", "hash-a = { JOSA($key) }"] {
            assert!(used_messages("t('hash-a')", "hash-", fluent).is_err(), "{fluent}");
        }
    }
}
