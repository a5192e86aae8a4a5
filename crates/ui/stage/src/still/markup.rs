//! Parses the stage's rendered SVG into a tree for picture export, dropping whatever only serves pointers, keys or
//! screen readers.

use std::fmt::Write;

/// An element or a text.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum MarkupNode {
    /// Text, still escaped as in the source.
    Text(String),
    Element {
        name: String,
        /// Names and escaped values.
        attributes: Vec<(String, String)>,
        children: Vec<MarkupNode>,
    },
}

/// Prefixes of the attributes that are dropped.
const INTERACTIVE_ATTRIBUTES: [&str; 5] = ["role", "tabindex", "aria-", "data-", "key"];
/// The classes of invisible elements, which are dropped.
const INVISIBLE_CLASSES: [&str; 3] = ["hit", "reach", "ground"];

/// Parses generated markup, in which every element is closed and every value is quoted.
pub(super) fn read(markup: &str) -> Vec<MarkupNode> {
    let mut rest = markup;
    items(&mut rest)
}

fn items(rest: &mut &str) -> Vec<MarkupNode> {
    let mut nodes = Vec::new();
    while !rest.is_empty() && !rest.starts_with("</") {
        let text_len = rest.find('<').unwrap_or(rest.len());
        if text_len != 0 {
            nodes.push(MarkupNode::Text(rest[..text_len].to_owned()));
            *rest = &rest[text_len..];
            continue;
        }
        nodes.extend(element(rest));
    }
    nodes
}

/// Parses one element. Returns `None` if it is invisible.
fn element(rest: &mut &str) -> Option<MarkupNode> {
    let mut in_quotes = false;
    let end = rest.find(|letter: char| {
        in_quotes ^= letter == '"';
        letter == '>' && !in_quotes
    });
    let end = end.unwrap_or(rest.len() - 1);
    let (start_tag, after) = (rest[1..end].to_owned(), &rest[end + 1..]);
    *rest = after;
    let is_self_closing = start_tag.ends_with('/');
    let start_tag = start_tag.trim_end_matches('/');
    let (name, mut pairs) = start_tag.split_once(' ').unwrap_or((start_tag, ""));
    let mut attributes = Vec::new();
    while let Some((name, value)) = pairs.split_once("=\"") {
        let (value, more) = value.split_once('"').unwrap_or((value, ""));
        let name = name.rsplit(' ').next().unwrap_or_default();
        if !INTERACTIVE_ATTRIBUTES.iter().any(|prefix| name.starts_with(prefix)) {
            attributes.push((name.to_owned(), value.to_owned()));
        }
        pairs = more;
    }
    let mut children = Vec::new();
    if !is_self_closing {
        children = items(rest);
        *rest = rest.split_once('>').map_or("", |(_, after)| after);
    }
    let item = MarkupNode::Element { name: name.to_owned(), attributes, children };
    let is_invisible =
        name == "title" || item.classes().any(|class| INVISIBLE_CLASSES.contains(&class));
    (!is_invisible).then_some(item)
}

impl MarkupNode {
    fn attribute(&self, wanted: &str) -> Option<&str> {
        let MarkupNode::Element { attributes, .. } = self else { return None };
        attributes.iter().find(|(name, _)| name == wanted).map(|(_, value)| value.as_str())
    }
    /// The classes of this element alone.
    pub(super) fn classes(&self) -> impl Iterator<Item = &str> {
        self.attribute("class").unwrap_or_default().split_whitespace()
    }
    /// Replaces a `<g>` that only groups elements with its children, recursively.
    pub(super) fn flatten_groups(self) -> Vec<MarkupNode> {
        let only_groups = self.attribute("transform").is_none()
            && self.classes().all(|class| ["labels", "explained", "grip"].contains(&class));
        match self {
            MarkupNode::Element { name, children, .. } if only_groups && name == "g" => {
                children.into_iter().flat_map(MarkupNode::flatten_groups).collect()
            }
            item => vec![item],
        }
    }
    /// Calls `visit` with each class of this element and of its descendants.
    pub(super) fn each_class<'a>(&'a self, visit: &mut impl FnMut(&'a str)) {
        self.classes().for_each(&mut *visit);
        if let MarkupNode::Element { children, .. } = self {
            children.iter().for_each(|item| item.each_class(visit));
        }
    }
    /// Appends this node's markup to `out`.
    pub(super) fn write(&self, out: &mut String) {
        match self {
            MarkupNode::Text(text) => *out += text,
            MarkupNode::Element { name, attributes, children } => {
                // Writing to a string cannot fail.
                let _ = write!(out, "<{name}");
                for (name, value) in attributes {
                    let _ = write!(out, " {name}=\"{value}\"");
                }
                if children.is_empty() {
                    *out += "/>";
                    return;
                }
                out.push('>');
                children.iter().for_each(|item| item.write(out));
                let _ = write!(out, "</{name}>");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn invisible_elements_and_interactive_attributes_are_dropped() {
        let drawn = r#"<g class="explained" tabindex="0" aria-label="7001"><path class="reach" d="M0 0"></path><text x="1">a &lt; b</text></g><path d="M1 1"/>"#;
        let mut out = String::new();
        let items = read(drawn);
        items
            .into_iter()
            .flat_map(super::MarkupNode::flatten_groups)
            .for_each(|item| item.write(&mut out));
        assert_eq!(out, r#"<text x="1">a &lt; b</text><path d="M1 1"/>"#);
    }
}
