//! Extracts the CSS rules that an exported SVG needs from the page's style sheets, so that it looks the same on its
//! own.

use slotlab_ui_protocol::page::Theme;
use std::collections::BTreeSet;

const TOKENS: &str = include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/css/tokens.css"));
const STAGE: &str = include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/css/stage.css"));
const DIAGRAMS: [&str; 2] = [
    include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/css/diagrams.css")),
    include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/css/requests.css")),
];

/// The rules for a picture that only browsers show. They keep their variables, so that without a `theme` the picture
/// can follow the colour scheme of its page.
pub(super) fn browser_rules(classes: &BTreeSet<&str>, theme: Option<Theme>) -> String {
    let tokens = blocks(TOKENS);
    let variables_of = |selector: &str| {
        let matching = tokens.iter().filter(|(matching, _)| matching.ends_with(selector));
        let variables = matching.flat_map(|(_, body)| body.split_inclusive(';')).map(str::trim);
        format!(":root{{{}}}", variables.collect::<String>())
    };
    let of_theme = |theme: Theme| variables_of(&format!("[data-theme={}]", theme.name()));
    let mut out = variables_of(":root") + &of_theme(theme.unwrap_or(Theme::Light));
    if theme.is_none() {
        out.extend(["@media (prefers-color-scheme:dark){", &of_theme(Theme::Dark), "}"]);
    }
    out += "\n.paper{fill:var(--stage)}*{animation:none!important}\n";
    for (selectors, body) in [TOKENS, STAGE].into_iter().chain(DIAGRAMS).flat_map(blocks) {
        if without_arguments(&selectors)
            .split(',')
            .any(|alternative| applies(alternative.trim(), classes))
        {
            out.extend([&selectors, "{", body.trim(), "}\n"]);
        }
    }
    out
}

/// A list of selectors without its `:is()` and `:not()`, so that it matches at least as much.
fn without_arguments(selectors: &str) -> String {
    let mut depth = 0;
    let is_outside = |letter: &char| {
        depth += i32::from(*letter == '(');
        let is_outside = depth == 0;
        depth -= i32::from(*letter == ')');
        is_outside
    };
    selectors.replace(":is(", "(").replace(":not(", "(").chars().filter(is_outside).collect()
}

/// The CSS rules for a picture with these classes, starting with the background's. Variables are replaced by their
/// values, because only browsers support them.
pub(super) fn rules(classes: &BTreeSet<&str>, theme: Theme) -> String {
    let mut out = String::from(".paper{fill: var(--stage)}\n");
    for (selectors, body) in blocks(STAGE) {
        for selector in selectors.split(',').map(str::trim).filter(|one| applies(one, classes)) {
            let rule = format!("{selector}{{{}}}\n", body.trim());
            // A shard colour is a class on a selector's first element. Every `.node` rule gets that class too, so that
            // their relative specificity stays the same.
            if body.contains("var(--sh") || selector.starts_with(".node") {
                let hues = classes.iter().filter(|class| class.starts_with("sh-"));
                out.extend(
                    hues.map(|hue| resolve_variables(&format!(".{hue}{rule}"), &format!(".{hue}"))),
                );
            } else {
                out += &rule;
            }
        }
    }
    resolve_variables(&resolve_variables(&out, &format!("[data-theme={}]", theme.name())), ":root")
}

/// Replaces CSS variables with the values that `tokens.css` defines under `selector`.
fn resolve_variables(rules: &str, selector: &str) -> String {
    let blocks = blocks(TOKENS).into_iter().filter(|(selectors, _)| selectors.ends_with(selector));
    let tokens = blocks
        .flat_map(|(_, body)| body.split(';'))
        .filter_map(|declaration| declaration.rsplit_once(':'));
    tokens.fold(rules.to_owned(), |rules, (name, value)| {
        let name = name.split_whitespace().last().unwrap_or_default();
        rules.replace(&format!("var({name})"), value.trim())
    })
}

/// Splits a style sheet into selectors and declarations. At-rules such as `@media` are left out.
fn blocks(sheet: &str) -> Vec<(String, &str)> {
    let mut found = Vec::new();
    let mut rest = sheet;
    while let Some(open) = rest.find('{') {
        let mut depth = 0;
        let close = rest[open..].find(|letter: char| {
            depth += i32::from(letter == '{') - i32::from(letter == '}');
            depth == 0
        });
        let Some(close) = close.map(|length| open + length) else { break };
        let selectors = rest[..open].rsplit("*/").next().unwrap_or_default().trim();
        if !selectors.starts_with('@') {
            found.push((selectors.to_owned(), &rest[open + 1..close]));
        }
        rest = &rest[close + 1..];
    }
    found
}

/// Whether all of a selector's classes are in `classes`. False if it contains `:`, `[` or `*`.
fn applies(selector: &str, classes: &BTreeSet<&str>) -> bool {
    let ends_name = |letter: char| !letter.is_alphanumeric() && letter != '-';
    let is_used =
        |part: &str| part.split(ends_name).next().is_some_and(|class| classes.contains(class));
    !selector.contains([':', '[', '*']) && selector.split('.').skip(1).all(is_used)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drawing_takes_its_rules_along_and_no_others() {
        let rules = rules(&["arc", "sh-a"].into(), Theme::Light);
        assert!(rules.contains(".sh-a.arc{fill: none; stroke: #3B66E3}"), "{rules}");
        assert!(rules.starts_with(".paper{fill: #F5F6F2}") && !rules.contains("var("), "{rules}");
        assert!(!rules.contains(".node") && !rules.contains(":hover"), "{rules}");
    }
}
