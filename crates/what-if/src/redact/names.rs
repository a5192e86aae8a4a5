//! The names of files, and of the variables in a text.

pub(super) fn file_name(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
}

pub(super) fn is_yaml(path: &str) -> bool {
    path.ends_with(".yml") || path.ends_with(".yaml")
}

/// The variables that `$NAME`, `${NAME…}` and make's `$(NAME)` refer to.
pub(super) fn references(text: &str) -> impl Iterator<Item = &str> {
    let names = text.split('$').skip(1).map(|it| it.trim_start_matches(['{', '(', '#', '!']));
    names.filter_map(|it| it.split(|it| !is_name_char(it)).next()).filter(|it| is_name(it))
}

pub(super) fn is_name_char(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

pub(super) fn is_name(word: &str) -> bool {
    word.starts_with(|it: char| !it.is_ascii_digit()) && word.chars().all(is_name_char)
}
