//! Builds the Lab sidebar: the file tabs, the open file with its diagnostics, and the Boot button.

use crate::Session;
use crate::labs::incoming_files::missing_path;
use crate::labs::missing_conf;
use crate::simulation::run::view::next_step;
use slotlab_client_tools::compose::{Diagnostic, Severity};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::files::split_encoding;
use slotlab_ui_protocol::view::files_panel::{
    ApplyToOthersView, DiagnosticView, FileTab, FilesPanelView, SourceLine,
};

/// The maximum number of servers that are listed by name.
const MAX_NAMES: usize = 8;
/// The maximum file size for syntax highlighting, in bytes. Larger files would make the view data enormous.
const MAX_HIGHLIGHTED_BYTES: usize = 200_000;

/// Builds the sidebar.
pub fn draw(session: &Session) -> FilesPanelView {
    let editor = &session.editor;
    let diagnostics = &missing_conf::diagnostics(editor.parsed());
    let mut views: Vec<_> =
        diagnostics.iter().map(|it| diagnostic_view(session.page.lang, it)).collect();
    if let paths @ [_, _, ..] = &editor.missing_confs()[..] {
        views[0].message = next_step::missing_sentence(session.page.lang, paths);
        views[0].help = word(session.page.lang, "next-conf-effect");
    }
    let open = editor.open_file().to_owned();
    let source = split_encoding(editor.files().get(&open).unwrap_or_default()).1.to_owned();
    let (label_id, description_id) = match (&session.run, session.is_changed()) {
        (None, _) => ("boot", "boot-says"),
        (Some(_), true) => ("boot-changed", "boot-keeps"),
        (Some(_), false) => ("boot-anew", "boot-keeps"),
    };
    FilesPanelView {
        files: editor.files().iter().map(|(path, _)| file_tab(path, &open, diagnostics)).collect(),
        lines: lines(&open, &source, diagnostics),
        text: source,
        open,
        readers_note: config_users_text(session),
        most_severe: (0..diagnostics.len()).min_by_key(|&nth| diagnostics[nth].severity()),
        diagnostics: views,
        line: editor.line(),
        apply_to_others: config_sync_view(session),
        boot_label: word(session.page.lang, label_id),
        boot_description: word(session.page.lang, description_id),
    }
}

/// The maximum number of settings that are listed by name.
const MAX_SETTINGS: usize = 2;

fn config_sync_view(session: &Session) -> Option<ApplyToOthersView> {
    let sync = session.config_edit_to_copy()?;
    let count = sync.total_files.unwrap_or(sync.files.len());
    let id = if sync.total_files.is_some() { "file-spread-all" } else { "file-spread" };
    let mut settings = sync.settings;
    if MAX_SETTINGS < settings.len() {
        settings.truncate(MAX_SETTINGS);
        settings.push("…".into());
    }
    let label = text(session.page.lang, id, &[("count", count.into())]);
    Some(ApplyToOthersView { label, settings: settings.join(", ") })
}

/// Says which servers read the open file. Servers often have similar files, and an edit of one affects only its
/// readers.
fn config_users_text(session: &Session) -> String {
    let lang = session.page.lang;
    let (readers, others) = session.editor.config_users();
    let count = readers.len() + others.len();
    let list = |names: &[String]| match names.len() {
        0..=MAX_NAMES => names.join(", "),
        _ => format!("{}, …", names[..MAX_NAMES].join(", ")),
    };
    let args = [
        ("count", Arg::from(count)),
        ("readers", readers.len().into()),
        ("names", list(&readers).into()),
        ("others", list(&others).into()),
    ];
    match (readers.is_empty(), others.is_empty()) {
        (true, _) => String::new(),
        (false, true) => text(lang, "file-read-by-all", &args),
        (false, false) => text(lang, "file-read-by", &args),
    }
}

/// The CSS class for a severity.
fn class(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Hint => "hint",
    }
}

fn file_tab(path: &str, open: &str, diagnostics: &[Diagnostic]) -> FileTab {
    let severities: Vec<Severity> =
        diagnostics.iter().filter(|it| &*it.at.file == path).map(Diagnostic::severity).collect();
    FileTab {
        path: path.to_owned(),
        open: path == open,
        diagnostics: severities
            .iter()
            .min()
            .map(|&most_severe| (severities.len(), class(most_severe))),
    }
}

fn lines(path: &str, source: &str, diagnostics: &[Diagnostic]) -> Vec<SourceLine> {
    if MAX_HIGHLIGHTED_BYTES < source.len() {
        return Vec::new();
    }
    let is_yaml = path.ends_with(".yml") || path.ends_with(".yaml");
    let at = |line: u32| {
        let in_line = diagnostics.iter().filter(|it| &*it.at.file == path && it.at.line == line);
        in_line.map(Diagnostic::severity).min().map_or("", class)
    };
    source
        .split('\n')
        .zip(1..)
        .map(|(line, number)| SourceLine {
            spans: highlight_line(line, is_yaml),
            severity: at(number),
        })
        .collect()
}

/// Splits a line into key, value and comment for simple syntax highlighting.
fn highlight_line(line: &str, is_yaml: bool) -> Vec<(&'static str, String)> {
    let comment =
        line.find('#').filter(|&at| line[..at].trim().is_empty() || line[..at].ends_with(' '));
    let (code, comment) = line.split_at(comment.unwrap_or(line.len()));
    let mut pieces = Vec::new();
    let key = if is_yaml {
        code.find(": ")
            .map(|at| at + 1)
            .or_else(|| code.trim_end().strip_suffix(':').map(|k| k.len() + 1))
    } else {
        code.find([' ', '='])
    };
    let (key, value) = code.split_at(key.unwrap_or(0).min(code.len()));
    for (class, piece) in [("key", key), ("", value), ("cm", comment)] {
        if !piece.is_empty() {
            pieces.push((class, piece.to_owned()));
        }
    }
    pieces
}

fn diagnostic_view(lang: Lang, diagnostic: &Diagnostic) -> DiagnosticView {
    let localized = diagnostic.localize(lang);
    let file = diagnostic.at.file.to_string();
    DiagnosticView {
        severity: class(diagnostic.severity()),
        message: localized.description,
        help: localized.details.join(" "),
        missing_file: missing_path(diagnostic).map(|file| {
            let create_label = text(lang, "file-make", &[("name", file.as_str().into())]);
            (file, create_label)
        }),
        location: match diagnostic.at.line {
            0 => file.clone(),
            line => format!("{file}:{line}"),
        },
        file,
        line: diagnostic.at.line,
    }
}
