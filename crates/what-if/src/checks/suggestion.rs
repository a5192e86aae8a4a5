//! Finds the valid word that is most similar to a misspelt one, for suggestions in error messages.

/// The known word with the smallest edit distance, if that is at most a third of `found`'s length, rounded up.
pub fn nearest<'a>(found: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let distance = |word: &str| strsim::levenshtein(&found.to_lowercase(), &word.to_lowercase());
    let best = known
        .into_iter()
        .map(|word| (distance(word), word))
        .min_by_key(|(distance, _)| *distance)?;
    (best.0 <= found.chars().count().div_ceil(3).max(1)).then_some(best.1)
}

#[cfg(test)]
mod tests {
    use super::nearest;

    #[test]
    fn a_typo_gets_a_suggestion_and_an_unrelated_word_gets_none() {
        let known = ["serves", "slots_served", "master_of"];
        assert_eq!(nearest("serve", known), Some("serves"));
        assert_eq!(nearest("masterof", known), Some("master_of"));
        assert_eq!(nearest("weather", known), None);
    }
}
