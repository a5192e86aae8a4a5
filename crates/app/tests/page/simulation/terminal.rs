//! Replays the console transcripts in `terminal/`, each a list of steps with their expected output.
//!
//! The steps are `@lab NAME`, `@upload FOLDER`, `@file PATH` and `@paste` (each followed by lines that begin with `|`),
//! `@type LINE`, `@wait SECONDS`, `@interrupt` and `@reopen`. `REWRITE=1` records the current output, which must then
//! be reviewed line by line. `TRANSCRIPTS=FOLDER` replays other files.

use crate::tab::Tab;
use slotlab_common::model::files::Upload;
use slotlab_engine::sim::EntryKind;
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{ConsoleMessage, ProjectMessage};
use slotlab_ui_protocol::page::ConsoleTab;
use std::path::{Path, PathBuf};
use std::{env, fs};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
/// How many seconds a command may run before the next step is taken.
const TIMEOUT: u64 = 40;

fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> =
        fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn uploads(path: &Path, name: &str) -> Vec<Upload> {
    if !path.is_dir() {
        return slotlab_upload_reader::read(name, &fs::read(path).expect("a file"));
    }
    let below = |path: &PathBuf| {
        uploads(path, &format!("{name}/{}", path.file_name().expect("a name").display()))
    };
    entries(path).iter().flat_map(below).collect()
}

fn screen(tab: &Tab) -> Vec<String> {
    let lines = tab.view().console.lines;
    lines
        .iter()
        .map(|line| format!("{}{}", line.prompt, line.text()).trim_end().to_owned())
        .collect()
}

/// Runs until no command is running and the screen stops changing.
fn finish(tab: &mut Tab) {
    for _ in 0..TIMEOUT {
        let before = screen(tab);
        tab.play(1);
        if !tab.view().console.prompt.busy && before == screen(tab) {
            return;
        }
    }
}

fn type_line(tab: &mut Tab, line: &str) {
    tab.send(ConsoleMessage::Input(line.into()));
    tab.send(ConsoleMessage::Submit);
}

/// Takes a step, and returns what it shows.
fn take(mut tab: Tab, step: &str, text: &str) -> (Tab, Vec<String>) {
    let (name, argument) = step.split_once(' ').unwrap_or((step, ""));
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    if ["@type", "@paste"].contains(&name) {
        tab.send(ConsoleMessage::Press(PromptKey::Clear));
    }
    let before = screen(&tab).len();
    match name {
        "@lab" => tab.send(ProjectMessage::OpenLab(argument.into())),
        "@upload" => {
            let folder = Path::new(ROOT).join("../..").join(argument);
            tab.send(ProjectMessage::Uploads(uploads(
                &folder,
                &folder.file_name().expect("a name").to_string_lossy(),
            )));
        }
        "@file" => {
            tab.send(ProjectMessage::Files(FileChange::New(argument.into())));
            tab.send(ProjectMessage::Edit {
                file: tab.session.editor.open_file().into(),
                text: text.into(),
            });
        }
        // A single line stays in the field until Enter.
        "@paste" if text.lines().count() == 1 => type_line(&mut tab, text.trim_end()),
        "@paste" => {
            tab.send(ProjectMessage::PasteInPrompt { text: text.into(), before: String::new() })
        }
        "@type" => type_line(&mut tab, argument),
        "@wait" => tab.play(argument.parse().expect("seconds")),
        "@interrupt" => tab.send(ConsoleMessage::Press(PromptKey::Interrupt)),
        "@reopen" => tab = tab.reopened(),
        _ => panic!("no such step: {step}"),
    }
    if ["@lab", "@upload", "@file", "@reopen"].contains(&name) {
        let notice = tab.view().notice;
        return (tab, notice.into_iter().collect());
    }
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    finish(&mut tab);
    let (view, mut shown) = (tab.view(), screen(&tab));
    shown.drain(..before.min(shown.len()));
    shown.extend(view.console.prompt.suggestion.map(|choice| format!("({})", choice.reason)));
    (tab, shown)
}

/// Runs a transcript's steps, and returns it with their current output.
fn play(transcript: &str) -> String {
    let (mut tab, mut played) = (Tab::new(), String::new());
    let mut lines = transcript.lines().peekable();
    while let Some(line) = lines.next() {
        if !line.starts_with("    ") {
            played.extend([line, "\n"]);
        }
        if !line.starts_with('@') {
            continue;
        }
        let mut text = String::new();
        while let Some(line) = lines.next_if(|line| line.starts_with('|')) {
            played.extend([line, "\n"]);
            text.extend([line.get(2..).unwrap_or_default(), "\n"]);
        }
        let shown;
        (tab, shown) = take(tab, line, &text);
        played.extend(
            shown.iter().filter(|line| !line.is_empty()).map(|line| format!("    {line}\n")),
        );
    }
    played
}

#[test]
fn transcripts_are_as_recorded() {
    let folder = env::var("TRANSCRIPTS")
        .unwrap_or_else(|_| format!("{ROOT}/tests/page/simulation/terminal"));
    let paths = entries(Path::new(&folder));
    assert!(!paths.is_empty());
    let recorded: Vec<String> =
        paths.iter().map(|path| fs::read_to_string(path).expect("text")).collect();
    for ((path, recorded), played) in
        paths.iter().zip(&recorded).zip(crate::parallel::map(&recorded, |text| play(text)))
    {
        if env::var_os("REWRITE").is_some() {
            fs::write(path, &played).expect("it can be written");
            continue;
        }
        let difference =
            recorded.lines().zip(played.lines()).enumerate().find(|(_, (a, b))| a != b);
        assert!(*recorded == played, "{}: {difference:?}", path.display());
    }
}

#[test]
fn the_editor_shows_what_the_shell_wrote_into_a_file() {
    let mut tab = Tab::new();
    let text = |tab: &Tab| {
        tab.session.editor.files().get("redis-master-1.conf").expect("it is there").to_owned()
    };
    for line in ["maxmemory 1mb", "maxclients 5"] {
        type_line(&mut tab, &format!("echo {line} >> redis-master-1.conf"));
        finish(&mut tab);
        assert_eq!(text(&tab).lines().last(), Some(line));
    }
    let before = text(&tab).replace("maxclients 5\n", "");
    tab.send(ProjectMessage::Edit { file: "redis-master-1.conf".into(), text: before.clone() });
    let (tab, shown) = take(tab.reopened(), "@type tail -1 redis-master-1.conf", "");
    assert_eq!((text(&tab), shown[1].as_str()), (before, "maxmemory 1mb"));
}

#[test]
fn enter_after_pasted_lines_types_nothing() {
    let (mut tab, _) = take(Tab::new(), "@paste", "exit\ndocker ps\n");
    assert_ne!(tab.view().console.prompt.suggested_command, "");
    tab.send(ConsoleMessage::Submit);
    assert_eq!(tab.view().console.prompt.line, "");
}

#[test]
fn a_container_that_cannot_start_is_not_said_to_have_started() {
    let mut tab = Tab::new();
    type_line(&mut tab, "docker run -d --name mine -p 7001:6379 redis");
    let undo = format!("{:?}", tab.view().undo);
    assert!(undo.contains("docker run") && !undo.contains("Started"), "{undo}");
    finish(&mut tab);
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    assert!(
        screen(&tab).last().is_some_and(|line| line.contains("Empty lab")),
        "{:?}",
        screen(&tab)
    );
}

#[test]
fn an_empty_lab_misses_no_file_and_what_is_typed_becomes_its_compose_file() {
    let (mut tab, _) = take(Tab::new(), "@lab empty", "");
    assert_eq!(tab.session.editor.parsed().diagnostics, []);
    tab.send(ProjectMessage::Edit {
        file: tab.session.editor.open_file().into(),
        text: "services:".into(),
    });
    assert!(tab.session.editor.files().compose_file().is_some());
}

#[test]
fn removing_a_data_file_says_that_it_is_not_simulated() {
    for (line, has_note) in [
        ("docker exec redis-master-1 rm -rf appendonlydir", true),
        ("docker exec redis-master-1 sh -c 'rm -f /data/*.aof /data/dump.rdb'", true),
        ("docker exec redis-master-1 mv dump.rdb old", true),
        ("rm -rf data/7001/appendonlydir 2>/dev/null", true),
        ("touch own.rdb; rm -f own.rdb other.txt", false),
    ] {
        let mut tab = Tab::new();
        tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
        tab.say(line);
        finish(&mut tab);
        let is_shown = |tab: &Tab| format!("{:?}", tab.view().hints).contains("RDB and AOF files");
        assert_eq!(is_shown(&tab), has_note, "{line}");
        tab.say("get a");
        assert!(!is_shown(&tab), "{line}");
    }
}

#[test]
fn create_cluster_names_commands_that_work() {
    let mut tab = Tab::at("lab=empty");
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    tab.say("./create-cluster start");
    let lines: Vec<String> = tab.view().console.lines.iter().map(|it| it.text()).collect();
    let advice: Vec<&str> = lines
        .iter()
        .flat_map(|it| it.lines())
        .filter_map(|it| Some(it.split_once("run: ")?.1))
        .collect();
    assert_eq!(advice.len(), 2, "{lines:?}");
    for line in advice.into_iter().chain(["yes"]) {
        tab.say(line);
        tab.skip(5_000);
    }
    assert_eq!(tab.world().availability().served(), 16384);
}

/// The lines that a typed line shows below itself, and how many log entries of output it makes.
fn output_of(line: &str) -> (Vec<String>, usize) {
    let mut tab = Tab::at("lab=empty");
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    tab.say(line);
    finish(&mut tab);
    let lines = screen(&tab).into_iter().skip_while(|it| !it.ends_with(line)).skip(1);
    let log = tab.session.run.as_ref().expect("a run").log();
    (lines.collect(), log.iter().filter(|it| matches!(it.kind, EntryKind::Output(_))).count())
}

#[test]
fn printed_text_is_never_shown_as_a_note() {
    for text in ["slotlab: shell-note-ls", "slotlab: jq: not simulated"] {
        for redirection in ["", " >&2"] {
            assert_eq!(output_of(&format!("true; echo '{text}'{redirection}")).0, [text]);
        }
    }
}

#[test]
fn a_note_follows_the_redirections_of_standard_error() {
    let note = "jq: not simulated. Use docker inspect -f, grep or awk.";
    for (line, shown) in [
        ("true; jq", &[note][..]),
        ("jq 2>&1", &[note]),
        ("jq 2>/dev/null", &[]),
        ("jq 2>errors", &[]),
        ("jq 2>&1 | grep other", &[]),
        ("jq 2>&1 | cat", &[note]),
        ("jq 2>errors; cat errors", &["slotlab: jq: not simulated"]),
    ] {
        let (lines, entries) = output_of(line);
        assert_eq!(lines, shown, "{line}");
        assert_eq!(entries, shown.len(), "{line}");
    }
}
