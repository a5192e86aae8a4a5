//! The lines under "On a real cluster" run on their step's cluster, and the Learn page finds what the steps teach.

use super::{Tab, steps};
use crate::view;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{ConsoleMessage, OperationMessage, ProjectMessage};
use slotlab_ui_protocol::page::ConsoleTab;

fn commands(step: &str) -> Vec<String> {
    let mut tab = Tab::at(step);
    tab.answer();
    view::of(&tab.session).lesson_controls.expect("a step").commands
}

#[test]
fn every_real_command_runs_on_the_cluster_of_its_step() {
    let (mut count, mut failures) = (0, Vec::new());
    for step in steps() {
        let (commands, mut tab) = (commands(&step), Tab::at(&step));
        tab.session.page.console = ConsoleTab::Cli;
        let wait = |tab: &mut Tab| tab.class(LessonsMessage::RunLine(LessonLine::Wait(20_000_000)));
        if commands.iter().any(|it| it.contains("add-node")) {
            tab.send(OperationMessage::AddServer);
            wait(&mut tab);
        }
        for line in &commands {
            tab.send(ConsoleMessage::RunLine(line.clone()));
            wait(&mut tab);
            let lines = view::of(&tab.session).console.lines;
            // A long output pushes the typed line out of the console.
            let typed = lines.iter().rposition(|it| it.class == "cmd" && it.text() == *line);
            let printed: Vec<_> =
                lines[typed.map_or(0, |it| it + 1)..].iter().map(|it| it.text()).collect();
            let is_error = |it: &String| {
                ["ERR", "(error)", "not simulated", "not found", "Could not"]
                    .iter()
                    .any(|word| it.contains(word))
            };
            let is_silent = line.starts_with("id=") || line == "redis-cli -c -p 7001";
            if printed.iter().any(is_error) || printed.is_empty() != is_silent {
                failures.push(format!("{step}: {line}: {printed:?}"));
            }
            count += 1;
        }
    }
    assert!(failures.is_empty() && 20 < count, "{count} lines:\n{}", failures.join("\n"));
}

#[test]
fn a_broken_design_is_explained_by_its_own_cause() {
    let mut tab = Tab::at("course=shop-design.break");
    tab.answer();
    let after = format!("{:?}", view::of(&tab.session).lesson_part.expect("a step").after);
    assert!(after.contains("No majority. Replacing a master takes a majority"), "{after}");
}

#[test]
fn a_search_finds_a_lesson_by_its_title_and_a_step_by_its_details() {
    let mut tab = Tab::at("course");
    tab.class(LessonsMessage::Search("Restart without downtime".into()));
    assert_eq!(view::found(&tab.session)[0], "rolling");
    tab.class(LessonsMessage::Search("maxmemory".into()));
    assert!(format!("{:?}", tab.learn().search_results).contains("Store every customer"));
}

#[test]
fn a_progress_file_that_is_cut_short_is_called_damaged() {
    let mut tab = Tab::at("course");
    let file = slotlab_client_tools::compose::Files::new()
        .with("progress.json", "{\n  \"slotlab\": \"progress\",\n  \"vers");
    tab.send(ProjectMessage::Files(FileChange::Import(file)));
    assert!(tab.learn().status.contains("progress file is damaged"));
}
