//! `docker ps --format '{{.Names}}: {{.Status}}'`: what is printed of each container.
//!
//! Fields alone, as nearly all such lines have them. Absent: functions and `json`.

/// What is printed of each container.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Template {
    /// Whether it begins with `table`: columns stand below each other, with their names above them.
    pub table: bool,
    pieces: Vec<Piece>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Piece {
    Text(String),
    Field(String),
}

impl Template {
    /// Reads one that uses these fields only.
    pub fn read(text: &str, fields: &[&str]) -> Option<Template> {
        let text = text.replace("\\t", "\t").replace("\\n", "\n");
        let (table, mut rest) = match text.strip_prefix("table ") {
            Some(rest) => (true, rest),
            None => (false, text.as_str()),
        };
        let mut pieces = Vec::new();
        while let Some((before, after)) = rest.split_once("{{") {
            let (field, after) = after.split_once("}}")?;
            let field = field.trim().strip_prefix('.').filter(|field| fields.contains(field))?;
            pieces.extend([Piece::Text(before.to_owned()), Piece::Field(field.to_owned())]);
            rest = after;
        }
        // A word alone is the name of a format, not a template.
        (!pieces.is_empty()).then(|| {
            pieces.push(Piece::Text(rest.to_owned()));
            Template { table, pieces }
        })
    }
    /// With what the fields say.
    pub fn fill(&self, says: impl Fn(&str) -> String) -> String {
        let piece = |piece: &Piece| match piece {
            Piece::Text(text) => text.clone(),
            Piece::Field(field) => says(field),
        };
        self.pieces.iter().map(piece).collect()
    }
}
