//! The rules of the application: features that own their state, and a `Session` that only connects them.

use super::imports::{each_path, is_within, leads, paths};
use super::{File, each_line, files, has_word, report};
use std::collections::{BTreeMap, BTreeSet};

const APP: [&str; 1] = ["crates/app/src"];

/// The subjects in reading order. Each imports only its own row and earlier ones.
const SUBJECTS: [&[&str]; 13] = [
    &["formats"],
    &["simulation", "address", "effects", "links", "notice", "numbers", "text_width", "warnings"],
    &["controls"],
    &["tools"],
    &["labs"],
    &["lessons"],
    &["picture"],
    &["classroom"],
    &["learning"],
    &["session", "view"],
    &["article"],
    &["api", "verify"],
    &["backend", "inspect"],
];

/// The one import of a later subject: a lesson's lab is stored together with the learner's place in that lesson.
const STORED_LESSON: (&str, &str) = ("labs/storage/lab_format", "lessons/LessonVisit");

/// The row of a path's subject. The crate's root, which exports the `Session`, is in none.
fn subject(path: &str) -> Option<usize> {
    let name = path.split('/').next()?;
    SUBJECTS.iter().position(|names| names.contains(&name))
}

/// Whether the module drives a session from outside, as the worker's backend does.
fn is_above_session(module: &str) -> bool {
    subject("session") < subject(module)
}

fn is_view(module: &str) -> bool {
    module.split('/').any(|name| name == "view")
}

#[test]
fn state_never_imports_a_view() {
    // It reads the console of another session, which it drives from outside.
    const EXEMPT: &str = "learning/flow/evidence";
    let offences = each_path(&APP, |file, path| {
        let module = file.module_path();
        (is_view(path) && !is_view(&module) && !is_above_session(&module) && module != EXEMPT)
            .then(|| path.to_owned())
    });
    report("a view is computed from the state, not the other way", &offences);
}

#[test]
fn a_subject_imports_only_earlier_ones() {
    let mut offences = each_path(&APP, |file, path| {
        let module = file.module_path();
        let is_allowed = (&*module, path) == STORED_LESSON;
        (subject(&module)? < subject(path)? && !is_allowed).then(|| path.to_owned())
    });
    let modules = files(&APP).iter().map(File::module_path).collect::<Vec<_>>();
    offences.extend(modules.into_iter().filter(|it| it != "lib" && subject(it).is_none()));
    report("move it to an earlier subject, or pass in a value (see SUBJECTS)", &offences);
}

#[test]
fn the_logic_of_a_feature_does_not_see_the_session() {
    // Grading replays a hand-in in a session of its own.
    const EXEMPT: [&str; 2] = ["lib", "classroom/grading"];
    let offences = each_line(&APP, |file, line| {
        let module = file.module_path();
        let connects = ["session", "learning/flow"].iter().any(|it| is_within(&module, it));
        let may =
            is_view(&module) || connects || is_above_session(&module) || EXEMPT.contains(&&*module);
        (!may && has_word(line, "Session")).then(|| line.trim().to_owned())
    });
    report("take the feature's own state and a Context", &offences);
}

#[test]
fn the_page_reads_every_part_of_the_view() {
    let list = &files(&["crates/ui-protocol/src"]);
    let list = list.iter().find(|it| it.path.ends_with("/update.rs")).expect("the list of parts");
    let rows = list.text.lines().skip_while(|it| !it.contains("$make! {")).skip(1);
    let parts: Vec<&str> = rows.map_while(|it| Some(it.trim().split_once(": ")?.0)).collect();
    assert!(parts.contains(&"main_card"), "{parts:?}");
    let mut page = files(&["crates/ui"]);
    page.retain(|it| !it.path.contains("/tests/"));
    let is_read = |part: &&str| {
        let read = format!("parts.{part}");
        page.iter().any(|file| {
            let mut found = file.text.split(&read).skip(1);
            found.any(|rest| !rest.starts_with(|it: char| it.is_alphanumeric() || it == '_'))
        })
    };
    let unread: Vec<String> = parts.into_iter().filter(|it| !is_read(it)).map(Into::into).collect();
    report("remove it from `with_view_parts`", &unread);
}

#[test]
fn only_playback_starts_and_stops_time() {
    let offences = each_line(&APP, |_, line| {
        let writes = ["playback.playing = ", "playback.playing |= ", "playback.playing &= "];
        let in_tuple =
            line.split_once(") = ").is_some_and(|(left, _)| left.contains("playback.playing"));
        (in_tuple || writes.iter().any(|it| line.contains(it))).then(|| line.trim().to_owned())
    });
    report("call a method of Playback", &offences);
}

#[test]
fn no_import_cycle_passes_through_two_features() {
    report("give what they share a file of its own", &cycles_between_features(&files(&APP)));
}

#[test]
fn a_cycle_through_a_child_is_found() {
    let file = |path: &str, text: &str| File {
        path: format!("crates/app/src/{path}.rs"),
        text: text.into(),
    };
    let all = [
        file("a/mod", "use child::Child;"),
        file("a/child", "use crate::b::B;"),
        file("b", "use crate::a::A;"),
    ];
    assert_eq!(cycles_between_features(&all), ["a/child -> b", "b -> a"]);
}

/// Unlike the rule for all packages, this one follows imports between parent and child.
fn cycles_between_features(files: &[File]) -> Vec<String> {
    // `View` contains every feature, and every view reads it.
    const ROOT: &str = "view";
    let modules: BTreeSet<String> = files.iter().map(File::module_path).collect();
    let mut imports: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for file in files {
        let own = file.module_path();
        let children = file.text.lines().filter_map(|line| {
            let (child, _) = line.split_once("use ")?.1.split_once("::")?;
            Some(format!("{own}/{child}"))
        });
        let used = paths(file).into_iter().map(|(_, path)| path).chain(children);
        let used = used.filter_map(|path| modules.iter().rfind(|it| is_within(&path, it)));
        let used = used.map(String::as_str).filter(|it| *it != ROOT).collect();
        imports.insert(own, used);
    }
    let feature = |module: &str| module.split('/').next().map(str::to_owned);
    let all = imports.iter().flat_map(|(from, used)| used.iter().map(move |to| (from, to)));
    all.filter(|(from, to)| feature(from) != feature(to) && leads(&imports, to, from))
        .map(|(from, to)| format!("{from} -> {to}"))
        .collect()
}
