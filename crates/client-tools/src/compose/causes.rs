//! Replaces confusing parser errors with their root cause, such as an invisible character or a Markdown fence left over
//! from copying a web page.

use super::diagnostic::{Diagnostic, FilePlace};
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use slotlab_common::model::files::{Encoding, Files, split_encoding};

/// The name of an invisible character in diagnostics, or `None` for any other character.
fn invisible_char_name(letter: char) -> Option<&'static str> {
    Some(match letter {
        '\u{feff}' => "bom",
        '\u{fffe}' => "utf16",
        '\u{a0}' | '\u{202f}' | '\u{2007}' => "nbsp",
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}' => "zero-width",
        '\u{2000}'..='\u{200a}' | '\u{3000}' => "space",
        _ => return None,
    })
}

/// The diagnostic about the first invisible character of a line.
fn find_invisible_char(line: &str, at: &FilePlace) -> Option<Diagnostic> {
    let (letter, name) =
        line.chars().find_map(|letter| Some((letter, invisible_char_name(letter)?)))?;
    let args =
        vec![("character", name.to_owned()), ("code", format!("U+{:04X}", u32::from(letter)))];
    Some(Diagnostic { at: at.clone(), code: DiagnosticCode::InvisibleCharacter, args })
}

/// Replaces errors by their causes.
pub(super) fn replace_with_root_causes(files: &Files, diagnostics: &mut Diagnostics) {
    report_kubernetes_manifests(files, diagnostics);
    diagnostics.refine(|diagnostic| {
        let cause = match diagnostic.code {
            DiagnosticCode::ConfigFatal => {
                let line = diagnostic.arg("line").unwrap_or_default();
                let has_variable = line.contains("${") || line.contains(" $");
                let code = DiagnosticCode::ConfigVariable;
                find_invisible_char(line, &diagnostic.at)
                    .or_else(|| has_variable.then(|| Diagnostic { code, ..diagnostic.clone() }))
            }
            DiagnosticCode::EnvLineBroken => {
                diagnostic.arg("text").and_then(|line| find_invisible_char(line, &diagnostic.at))
            }
            DiagnosticCode::YamlBroken
            | DiagnosticCode::UnknownKey
            | DiagnosticCode::WrongType
            | DiagnosticCode::NoServices
            | DiagnosticCode::DuplicateKey => files
                .get(&diagnostic.at.file)
                .and_then(|text| yaml_cause(split_encoding(text).1, &diagnostic)),
            _ => None,
        };
        Some(cause.unwrap_or(diagnostic))
    });
    // If the services could not be parsed, it is unknown whether any of them runs Redis.
    if diagnostics.has(DiagnosticCode::InvisibleCharacter) {
        diagnostics
            .refine(|diagnostic| Some(diagnostic).filter(|it| it.code != DiagnosticCode::NoRedis));
    }
}

/// Returns a predicate for follow-on diagnostics: those caused only by a server that does not start, or by a command
/// that a line break cut off from its arguments.
pub(super) fn follow_on_filter(diagnostics: &Diagnostics) -> impl Fn(&Diagnostic) -> bool + use<> {
    let split = diagnostics.places(DiagnosticCode::CommandSplit);
    let exits = diagnostics.has(DiagnosticCode::ContainerExits);
    let lacks_server = exits || diagnostics.has(DiagnosticCode::ConfigFatal);
    move |it| {
        it.is_about_creation() && split.contains(&it.at)
            || lacks_server
                && it.code.is_any(&[DiagnosticCode::PortUnused, DiagnosticCode::CreateUnknownNode])
            || exits && it.code.is_any(&[DiagnosticCode::NoRedis, DiagnosticCode::CreateMissing])
    }
}

/// Replaces all diagnostics about a Kubernetes manifest with one error.
fn report_kubernetes_manifests(files: &Files, diagnostics: &mut Diagnostics) {
    let is_manifest = |text: &str| {
        let has = |key| {
            split_encoding(text)
                .1
                .lines()
                .any(|line| line.trim_start_matches('\u{feff}').starts_with(key))
        };
        has("apiVersion:") && has("kind:") && !has("services:")
    };
    diagnostics.refine(|diagnostic| {
        if !files.get(&diagnostic.at.file).is_some_and(is_manifest) {
            return Some(diagnostic);
        }
        Some(Diagnostic {
            at: diagnostic.at.line(1),
            code: DiagnosticCode::KubernetesManifest,
            args: Vec::new(),
        })
    });
}

/// Finds a copy-and-paste mistake that breaks a whole YAML file: a Markdown fence, an invisible character, or a first
/// line that lost its indentation.
fn yaml_cause(text: &str, diagnostic: &Diagnostic) -> Option<Diagnostic> {
    let lines = || {
        (1..).zip(text.lines()).filter(|(_, line)| !line.trim_matches([' ', '\t']).starts_with('#'))
    };
    let at = |number: u32, code: DiagnosticCode| Diagnostic {
        at: diagnostic.at.line(number),
        code,
        args: Vec::new(),
    };
    if let Some((number, _)) = lines().find(|(_, line)| line.trim_start().starts_with("```")) {
        return Some(at(number, DiagnosticCode::YamlFence));
    }
    // Only indentation and keys count: a value may hold any character.
    let key_end = |line: &str| line.find(": ").map_or(line.len(), |end| end + 2);
    let invisible = lines().find_map(|(number, line)| {
        find_invisible_char(&line[..key_end(line)], &diagnostic.at.line(number))
    });
    if invisible.is_some() {
        return invisible;
    }
    let mut non_blank = lines().filter(|(_, line)| !line.trim().is_empty());
    let (number, first) = non_blank.next()?;
    let rest: Vec<&str> = non_blank.map(|(_, line)| line).collect();
    let is_section = |line: &&str| ["services:", "networks:", "volumes:"].contains(&line.trim());
    let margin = rest.iter().map(|line| line.len() - line.trim_start_matches(' ').len()).min()?;
    let has_section =
        rest.iter().filter(|line| !line[margin.min(line.len())..].starts_with(' ')).any(is_section);
    (!first.starts_with(' ') && 0 < margin && has_section)
        .then(|| at(number, DiagnosticCode::YamlFirstLine))
}

/// The text of a file that Compose reads. An encoding that it refuses is reported, and read anyway.
pub(super) fn compose_text<'a>(
    path: &str,
    text: &'a str,
    diagnostics: &mut Diagnostics,
) -> &'a str {
    let (encoding, text) = split_encoding(text);
    let name = match encoding {
        Encoding::Utf16 => "utf16",
        Encoding::CodePage => "code-page",
        _ => return text,
    };
    diagnostics.add(
        &FilePlace::file(path),
        DiagnosticCode::EncodingRefused,
        [("encoding", name.to_owned())],
    );
    text
}
