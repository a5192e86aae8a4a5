//! Tests that Enter and Tab indent in the file editor as they do in common editors.

use slotlab_ui_panels::indent::{self, TextEdit};

/// Applies a key's edit to `text`, in which `|` marks the cursor or both ends of the selection.
fn typed(text: &str, press: impl Fn(&str, (u32, u32)) -> Option<TextEdit>) -> String {
    let places: Vec<usize> = text.match_indices('|').map(|(at, _)| at).collect();
    let from = places[0];
    let to = places.get(1).map_or(from, |to| to - 1);
    let plain = text.replace('|', "");
    let Some(edit) = press(&plain, (from as u32, to as u32)) else { return text.to_owned() };
    let mut after = plain;
    after.replace_range(edit.from as usize..edit.to as usize, &edit.text);
    let (from, to) = edit.selected;
    if from < to {
        after.insert(to as usize, '|');
    }
    after.insert(from as usize, '|');
    after
}

#[test]
fn enter_keeps_the_indentation_of_yaml() {
    let enter = |text: &str| typed(text, |text, at| Some(indent::enter(text, at, true)));
    for (before, after) in [
        ("services:|", "services:\n  |"),
        ("  node:  # the first|", "  node:  # the first\n    |"),
        ("    image: redis:7.0|", "    image: redis:7.0\n    |"),
        ("    ports:\n      - \"7001:7001\"|", "    ports:\n      - \"7001:7001\"\n      |"),
        ("  - type: bind|", "  - type: bind\n    |"),
        ("  - healthcheck:|", "  - healthcheck:\n      |"),
        ("  command: >|", "  command: >\n    |"),
        ("  # a remark:|", "  # a remark:\n  |"),
        ("  a: |b|c", "  a: \n    |c"),
        ("|", "\n|"),
    ] {
        assert_eq!(enter(before), after, "{before}");
    }
    let conf = typed("save 60:|", |text, at| Some(indent::enter(text, at, false)));
    assert_eq!(conf, "save 60:\n|", "redis.conf has no steps");
}

#[test]
fn tab_indents_and_shift_tab_takes_it_back() {
    let tab = |text: &str, back| typed(text, |text, at| indent::tab(text, at, back));
    assert_eq!(tab("a\n|b: 1", false), "a\n  |b: 1");
    assert_eq!(tab(" |b: 1", false), "  |b: 1", "to the next step");
    assert_eq!(tab("    b|: 1", true), "  b|: 1");
    assert_eq!(tab("b|: 1", true), "b|: 1", "there is nothing to take back");
    assert_eq!(tab("|a:\n\n  b: 1\n|c", false), "  |a:\n\n    b: 1\n|c");
    assert_eq!(tab("  |a:\n    b|: 1\nc", true), "|a:\n  b|: 1\nc");
}
