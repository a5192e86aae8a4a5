//! The names under which Slotlab's functions are listed. They have no hash and no number, so an edit elsewhere in the
//! source does not change them.

/// A symbol as a Rust path, without hashes.
pub(in crate::build) fn demangled(symbol: &str) -> String {
    format!("{:#}", rustc_demangle::demangle(symbol))
}

/// The name of one of Slotlab's own functions, or `None` for a library's. All instances of a generic function have one
/// name, and a closure has that of the function around it.
pub(super) fn own_name(path: &str) -> Option<String> {
    let name = without_arguments(path);
    let name = name.split("::{").next().unwrap_or_default();
    let is_own = |path: &str| path.trim_start_matches(['<', '&']).starts_with("slotlab");
    name.split(" as ").any(is_own).then(|| name.to_owned())
}

/// The path without generic arguments. The brackets of `<Type as Trait>::method` stay.
fn without_arguments(path: &str) -> String {
    let path = path.replace("->", "");
    let (mut kept, mut depth) = (String::new(), 0);
    for character in path.chars() {
        match character {
            '<' if 0 < depth || kept.contains(|it| it != '<') => depth += 1,
            '>' if 0 < depth => {
                depth -= 1;
                kept.truncate(kept.trim_end_matches(':').len());
            }
            _ if depth == 0 => kept.push(character),
            _ => {}
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::{demangled, own_name};

    #[test]
    fn a_name_has_no_hash_argument_or_closure() {
        assert_eq!(demangled("_RNvCs15kBYyAo9fc_7slotlab4draw"), "slotlab::draw");
        for (path, name) in [
            (
                "slotlab::view::of::<fn(u8) -> alloc::vec::Vec<u8>>::{closure#2}",
                "slotlab::view::of",
            ),
            ("<slotlab_engine::World<u8>>::apply", "<slotlab_engine::World>::apply"),
            ("<slotlab::A as core::From<u8>>::from", "<slotlab::A as core::From>::from"),
            ("<alloc::Vec<u8> as slotlab::Pack>::pack", "<alloc::Vec as slotlab::Pack>::pack"),
            ("<<slotlab::A as b::C>::d::E as b::F>::g", "<<slotlab::A as b::C>::d::E as b::F>::g"),
        ] {
            assert_eq!(own_name(path).as_deref(), Some(name));
        }
    }

    #[test]
    fn a_library_function_stays_one_with_our_types_as_arguments() {
        for path in
            ["core::ptr::drop_in_place::<slotlab::A>", "<alloc::Vec<slotlab::A>>::push", "hear"]
        {
            assert_eq!(own_name(path), None, "{path}");
        }
    }
}
