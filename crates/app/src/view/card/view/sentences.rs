//! Cuts and joins text by sentences.

use slotlab_ui_protocol::view::rich::{Rich, RichPiece};

/// Removes and returns what follows the first `count` sentences. A full stop in code ends no sentence.
pub(super) fn split_off(text: &mut Rich, count: usize) -> Rich {
    let ends = text.0.iter().enumerate().flat_map(|(index, piece)| {
        let words = if let RichPiece::Text(words) = piece { words.as_str() } else { "" };
        let spaces = words.match_indices(' ').map(|(at, _)| at);
        spaces.filter(move |at| words[..*at].ends_with(['.', '?'])).map(move |at| (index, at))
    });
    let Some((index, at)) = ends.take(count).nth(count - 1) else { return Rich::default() };
    let mut rest = text.0.split_off(index + 1);
    if let Some(RichPiece::Text(words)) = text.0.last_mut() {
        rest.insert(0, RichPiece::Text(words[at + 1..].to_owned()));
        words.truncate(at);
    }
    Rich(rest)
}

/// The sentences of a text, without their markup.
pub(crate) fn split(mut text: Rich) -> Vec<String> {
    let mut all = Vec::new();
    while !text.0.is_empty() {
        let rest = split_off(&mut text, 1);
        all.push(std::mem::replace(&mut text, rest).to_text());
    }
    all.retain(|it| !it.is_empty());
    all
}

/// Joins the texts that are not empty with spaces.
pub(super) fn join(texts: impl IntoIterator<Item = String>) -> String {
    texts.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

/// A title as a sentence, so that a screen reader pauses after it.
pub(super) fn with_full_stop(title: &str) -> String {
    if title.is_empty() || title.ends_with(['?', '…']) {
        title.to_owned()
    } else {
        format!("{title}.")
    }
}

#[cfg(test)]
mod tests {
    use super::{Rich, split, split_off};

    #[test]
    fn numbers_and_code_end_no_sentence() {
        let mut text = Rich::from_markup("It took 8.7 s. Did `set a. b` work? It did. Good.");
        assert_eq!(
            split(text.clone()),
            ["It took 8.7 s.", "Did set a. b work?", "It did.", "Good."]
        );
        assert_eq!(split_off(&mut text, 2).to_text(), "It did. Good.");
        assert_eq!(text.to_text(), "It took 8.7 s. Did set a. b work?");
        assert_eq!(split_off(&mut text, 2), Rich::default());
    }
}
