//! Substitutes values into a lesson's sentences: `7001 has {slots("7001")} slots`.
//!
//! Text between backticks is left unchanged, because keys have braces of their own. Elsewhere, `\{` and `\}` are
//! literal braces.

/// Replaces each `{…}` with the result of `value` for its content. Returns `None` if a brace is not closed.
pub fn fill<E>(
    text: &str,
    mut value: impl FnMut(&str) -> Result<String, E>,
) -> Result<Option<String>, E> {
    let mut filled = String::new();
    for (nth, part) in text.split('`').enumerate() {
        if nth != 0 {
            filled.push('`');
        }
        if nth % 2 == 1 {
            filled += part;
            continue;
        }
        let mut rest = part;
        while let Some((before, inner)) = rest.split_once('{') {
            if let Some(before) = before.strip_suffix('\\') {
                filled += &before.replace("\\}", "}");
                filled.push('{');
                rest = inner;
                continue;
            }
            let Some((expression, after)) = inner.split_once('}') else { return Ok(None) };
            filled += &before.replace("\\}", "}");
            filled += &value(expression)?;
            rest = after;
        }
        filled += &rest.replace("\\}", "}");
    }
    Ok(Some(filled))
}

#[cfg(test)]
mod tests {
    use super::fill;

    #[test]
    fn braces_are_values_but_not_in_code() {
        let said = fill("{a} and `{b}:1`, {c}.", |ask| Ok::<_, ()>(ask.to_uppercase()));
        assert_eq!(said, Ok(Some("A and `{b}:1`, C.".to_owned())));
        assert_eq!(fill("{a", |_| Ok::<_, ()>(String::new())), Ok(None));
    }
}
