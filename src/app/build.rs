//! Struct literals for the `non_exhaustive` view types, which another crate defines.

/// `build!(Type { a, b: 1 })`. The fields that are left out have their defaults.
macro_rules! build {
    ($type:ident { $($field:ident $(: $value:expr)?),* $(,)? }) => {{
        let mut built = $type::default();
        $({
            $(let $field = $value;)?
            built.$field = $field;
        })*
        built
    }};
}
pub(crate) use build;
