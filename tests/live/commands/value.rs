//! Parses a RESP reply into a tree, for inspecting and comparing command metadata.

/// A parsed reply. Numbers are kept as text.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Value {
    /// A string, status, error, number or null, with its RESP type character.
    Text(char, String),
    /// An array or set, with its RESP type character.
    List(char, Vec<Value>),
    /// A map of RESP3.
    Map(Vec<(Value, Value)>),
}

impl Value {
    /// Reads one whole answer.
    pub(crate) fn read(bytes: &[u8]) -> Value {
        let mut rest = bytes;
        let value = take(&mut rest);
        assert!(rest.is_empty(), "there is more than one answer");
        value
    }
    /// The reply without its command summaries, for which the simulator has its own wording.
    pub(crate) fn without_summaries(self) -> Value {
        let is_summary =
            |key: Option<&Value>| matches!(key, Some(Value::Text(_, key)) if key == "summary");
        let rest = |key: Option<&Value>, value: Value| {
            if is_summary(key) {
                Value::Text('$', String::new())
            } else {
                value.without_summaries()
            }
        };
        match self {
            Value::Text(..) => self,
            Value::Map(pairs) => {
                let pairs = pairs.into_iter().map(|(key, value)| {
                    let value = rest(Some(&key), value);
                    (key, value)
                });
                Value::Map(pairs.collect())
            }
            // RESP2 has a map's keys and values in turn.
            Value::List(mark, items) => {
                let mut kept: Vec<Value> = Vec::new();
                for item in items {
                    kept.push(rest(kept.last(), item));
                }
                Value::List(mark, kept)
            }
        }
    }
    /// A measure of the reply's size that does not depend on the order of its elements.
    pub(crate) fn size(&self) -> usize {
        format!("{self:?}").len()
    }
    /// Its text.
    pub(crate) fn text(&self) -> &str {
        match self {
            Value::Text(_, text) => text,
            _ => panic!("no text: {self:?}"),
        }
    }
    /// Its members.
    pub(crate) fn items(&self) -> &[Value] {
        match self {
            Value::List(_, items) => items,
            _ => panic!("no list: {self:?}"),
        }
    }
    /// Its pairs.
    pub(crate) fn pairs(&self) -> &[(Value, Value)] {
        match self {
            Value::Map(pairs) => pairs,
            _ => panic!("no map: {self:?}"),
        }
    }
    /// The value under a key of a map.
    pub(crate) fn get(&self, name: &str) -> Option<&Value> {
        self.pairs().iter().find(|(key, _)| key.text() == name).map(|(_, value)| value)
    }
}

fn take(rest: &mut &[u8]) -> Value {
    let end = rest.windows(2).position(|two| two == b"\r\n").expect("a line ends");
    let (mark, line) = (char::from(rest[0]), String::from_utf8_lossy(&rest[1..end]).into_owned());
    *rest = &rest[end + 2..];
    let count: usize = line.parse().unwrap_or(0);
    match mark {
        '$' | '=' if line != "-1" => {
            let text = String::from_utf8_lossy(&rest[..count]).into_owned();
            *rest = &rest[count + 2..];
            Value::Text(mark, text)
        }
        '*' | '~' | '>' if line != "-1" => {
            Value::List(mark, (0..count).map(|_| take(rest)).collect())
        }
        '%' => Value::Map((0..count).map(|_| (take(rest), take(rest))).collect()),
        _ => Value::Text(mark, line),
    }
}
