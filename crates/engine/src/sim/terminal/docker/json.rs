//! JSON values as Docker prints them, and as its templates see them.

/// A JSON value whose fields keep Docker's order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Json {
    Null,
    Bool(bool),
    Number(i64),
    Text(String),
    List(Vec<Json>),
    Object(Vec<(String, Json)>),
}

impl From<&str> for Json {
    fn from(text: &str) -> Json {
        Json::Text(text.to_owned())
    }
}

impl From<String> for Json {
    fn from(text: String) -> Json {
        Json::Text(text)
    }
}

pub(super) fn object(fields: Vec<(&str, Json)>) -> Json {
    Json::Object(fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect())
}

impl Json {
    /// A field, or an item by its number.
    pub(super) fn get(&self, key: &str) -> Option<&Json> {
        match self {
            Json::Object(fields) => fields
                .iter()
                .find(|(name, _)| name == key || key == "ID" && name == "Id")
                .map(|(_, value)| value),
            Json::List(items) => items.get(key.parse::<usize>().ok()?),
            _ => None,
        }
    }

    pub(super) fn is_true(&self) -> bool {
        ![
            Json::Null,
            Json::Bool(false),
            Json::Number(0),
            "".into(),
            Json::List(Vec::new()),
            object(Vec::new()),
        ]
        .contains(self)
    }

    /// The value as a template prints it. `None` for null, lists and objects.
    pub(super) fn plain(&self) -> Option<String> {
        match self {
            Json::Text(text) => Some(text.clone()),
            Json::Bool(_) | Json::Number(_) => Some(self.to_json(None)),
            Json::Null | Json::List(_) | Json::Object(_) => None,
        }
    }

    /// As JSON: in one line, or indented at this depth.
    pub(super) fn to_json(&self, depth: Option<usize>) -> String {
        let (inner, colon) =
            (depth.map(|depth| depth + 1), if depth.is_some() { ": " } else { ":" });
        let quoted = |text: &String| serde_json::to_string(text).unwrap_or_default();
        let (open, close, parts): (char, char, Vec<String>) = match self {
            Json::Null => return "null".into(),
            Json::Bool(value) => return value.to_string(),
            Json::Number(value) => return value.to_string(),
            Json::Text(text) => return quoted(text),
            Json::List(items) => ('[', ']', items.iter().map(|item| item.to_json(inner)).collect()),
            Json::Object(fields) => (
                '{',
                '}',
                fields
                    .iter()
                    .map(|(name, value)| quoted(name) + colon + &value.to_json(inner))
                    .collect(),
            ),
        };
        let line = |depth: Option<usize>| {
            depth
                .filter(|_| !parts.is_empty())
                .map_or(String::new(), |depth| format!("\n{}", "    ".repeat(depth)))
        };
        format!(
            "{open}{}{}{}{close}",
            line(inner),
            parts.join(&format!(",{}", line(inner))),
            line(depth)
        )
    }
}
