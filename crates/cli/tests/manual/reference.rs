//! Generates the reference of commands, options and checks: `REWRITE=1 cargo test --test serve manual::reference`.

use super::{captures, in_repository, read};
use crate::support;
use slotlab_what_if::checks::{ACTION_NAMES, ANSWERS, CheckFunction, ExpressionType, TABLE};

const START: &str = "<!-- generated -->";
const END: &str = "<!-- end -->";

/// Compares the page's generated parts with these, or rewrites them.
fn check(name: &str, parts: &[String]) {
    let path = format!("docs/reference/{name}.md");
    let committed = read(&path);
    assert_eq!(committed.matches(START).count(), parts.len(), "{path}");
    let mut pieces = committed.split(START);
    let mut page = pieces.next().unwrap_or_default().to_owned();
    for (part, piece) in parts.iter().zip(pieces) {
        let (_, written) = piece.split_once(END).expect("a generated part has an end");
        page += &format!("{START}\n\n{part}\n\n{END}{written}");
    }
    if std::env::var_os("REWRITE").is_some() {
        std::fs::write(in_repository(&path), page).expect("it can be written");
    } else {
        assert!(page == committed, "{path} is out of date: run this test with REWRITE=1");
    }
}

fn row(cells: &[&str]) -> String {
    let cells: Vec<String> = cells.iter().map(|cell| cell.replace('|', "\\|")).collect();
    format!("\n|{}|", cells.join("|"))
}

fn table(header: &[&str], rows: impl Iterator<Item = String>) -> String {
    format!("|{}|\n|{}{}", header.join("|"), "---|".repeat(header.len()), rows.collect::<String>())
}

fn code_list(names: &[&str]) -> String {
    format!("`{}`", names.join("`, `"))
}

#[test]
fn the_commands_are_those_of_the_help() {
    let help = support::slotlab(&["help"]).1;
    let (mut parts, mut shared) = (Vec::new(), Vec::new());
    for command in help.split("\n\n\n").skip(1) {
        let (name, text) = command.trim().split_once(": ").expect("a name");
        let (about, text) = text.split_once("\n\n").expect("a description");
        parts.push(format!("## {name}\n\n{about}."));
        for paragraph in text.split("\n\n") {
            parts.push(help_paragraph(paragraph, &mut shared));
        }
    }
    parts.retain(|part| !part.is_empty());
    check("cli", &[[parts, shared].concat().join("\n\n")]);
}

/// A paragraph of help as Markdown. A group of options that several commands have goes into `shared`.
fn help_paragraph(paragraph: &str, shared: &mut Vec<String>) -> String {
    if let Some(usage) = paragraph.strip_prefix("Usage: ") {
        return format!("`{usage}`");
    }
    let Some((heading, body)) = paragraph.split_once(":\n  ") else { return prose(paragraph) };
    let lines: Vec<&str> =
        body.lines().map(str::trim).filter(|it| !it.starts_with("-h,")).collect();
    let rows = lines.iter().map(|line| {
        let (flag, meaning) = line.split_once("  ").expect("every option has a help text");
        row(&[&code_list(&[flag]), &prose(meaning.trim())])
    });
    match heading {
        _ if lines.is_empty() => String::new(),
        "Examples" => format!("```sh\n{}\n```", lines.join("\n")),
        "Arguments" | "Options" => table(&[heading, "Meaning"], rows),
        _ => {
            let title = heading.split(' ').next().unwrap_or_default();
            let section = format!("## {title}\n\n{}", table(&[&prose(heading), "Meaning"], rows));
            if !shared.contains(&section) {
                shared.push(section);
            }
            format!("It also takes the options under [{title}](#{}).", title.to_lowercase())
        }
    }
}

/// Help text with its flags as code.
fn prose(text: &str) -> String {
    let flag = regex_lite::Regex::new("--[a-z-]+").expect("a valid pattern");
    flag.replace_all(text, "`$0`").replace('*', "\\*")
}

#[test]
fn the_checks_are_those_of_the_table() {
    let check_row = |check: &CheckFunction| {
        let kind = match check.result_type {
            ExpressionType::Bool => "boolean".to_owned(),
            ExpressionType::Duration => "duration".to_owned(),
            other if check.values.is_empty() => other.key().to_owned(),
            _ => code_list(check.values),
        };
        row(&[&format!("`{}`", check.usage()), &kind, check.description])
    };
    let [past, present] = [true, false].map(|past| {
        table(
            &["Check", "Result", "Meaning"],
            TABLE.iter().filter(|it| it.supports_past == past).map(check_row),
        )
    });
    let names =
        format!("- Replies: {}\n- Methods: {}", code_list(&ANSWERS), code_list(&ACTION_NAMES));
    check("checks", &[past, present, names]);
}

/// The name and the table row of each member of a TypeScript interface.
fn members(interface: &str) -> Vec<(String, String)> {
    let types = read("embed/embed.d.ts");
    let body = captures(&format!(r"(?s)interface {interface} .*?\{{(.*?);\n\}}"), &types)[0];
    let member = |text: &str| {
        let (comment, declaration) = text.split_once("*/").expect("every option has a comment");
        let (name, kind) = declaration.split_once("?:").expect("it is optional");
        let name = name.trim().trim_matches('\'');
        let words: Vec<&str> = comment.split_whitespace().filter(|it| !it.ends_with('*')).collect();
        let mut meaning = words.join(" ");
        let values = captures("'([^']+)'", kind);
        if values.iter().any(|value| !meaning.contains(&format!("`{value}`"))) {
            meaning += &format!(" Values: {}.", code_list(&values));
        }
        (name.to_owned(), row(&[&code_list(&[name]), &meaning]))
    };
    body.split(";\n").map(member).collect()
}

#[test]
fn the_options_are_those_of_the_type_declarations() {
    let groups = ["Options", "BuildOptions", "WhatIfOptions", "HashOptions"].map(members);
    let names: Vec<&str> = groups.iter().flatten().map(|(name, _)| name.as_str()).collect();
    let (script, grammar) = (read("embed/embed.js"), read("embed/parts/block-grammar.js"));
    let mut in_urls = captures(r"([\w-]+)", captures("OPTIONS = `([^`]+)", &script)[0]);
    // It has no value, so the script adds it to a URL separately.
    in_urls.push("figure");
    let in_blocks = captures(r"([\w-]+)", captures("optionName: (.+)", &grammar)[0]);
    let except = |accepted: &[&str]| {
        let others: Vec<&str> = names.iter().copied().filter(|it| !accepted.contains(it)).collect();
        code_list(&others)
    };
    let rows = |group: &Vec<(String, String)>| {
        table(&["Option", "Meaning"], group.iter().map(|(_, row)| row.clone()))
    };
    let mut parts: Vec<String> = groups.iter().map(rows).collect();
    parts.push(format!(
        "A cluster's first block takes every attribute except {}.",
        except(&in_blocks)
    ));
    parts.push(format!(
        "A plain frame takes every attribute in its URL except {}.",
        except(&in_urls)
    ));
    check("options", &parts);
    let page = read("docs/reference/options.md");
    for name in in_urls.iter().chain(&in_blocks) {
        assert!(page.contains(&format!("\n|`{name}`|")), "the option {name} is not described");
    }
}
