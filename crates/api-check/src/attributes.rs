//! Reads the attributes that affect the API.

use quote::ToTokens;
use syn::Attribute;
use syn::punctuated::Punctuated;

/// The only condition that released items have.
const RELEASED_CONDITION: &str = "feature = \"still\"";

/// Whether one of the attributes has this name, by whatever path.
pub(crate) fn has_attribute(attributes: &[Attribute], name: &str) -> bool {
    attributes.iter().any(|it| it.path().segments.last().is_some_and(|last| last.ident == name))
}

/// Whether the item exists only in some builds, as with `#[cfg(test)]`. It then counts as absent.
pub(crate) fn is_conditional(attributes: &[Attribute]) -> bool {
    let conditions = attributes.iter().filter(|it| it.path().is_ident("cfg"));
    conditions
        .flat_map(|it| it.meta.require_list())
        .any(|it| it.tokens.to_string() != RELEASED_CONDITION)
}

/// The names of the derived traits.
pub(crate) fn derived(attributes: &[Attribute]) -> impl Iterator<Item = String> {
    let parser = Punctuated::<syn::Path, syn::Token![,]>::parse_terminated;
    let lists = attributes.iter().filter(|it| it.path().is_ident("derive"));
    let traits = lists.flat_map(move |it| it.parse_args_with(parser).expect("a list of traits"));
    traits.map(|path| path.segments.last().to_token_stream().to_string())
}
