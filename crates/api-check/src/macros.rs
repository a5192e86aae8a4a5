//! Expands `macro_rules!` macros, which declare some public types, and parts of two procedural macros.
//!
//! Absent: hygiene, and separators of more than one character.

use crate::attributes::derived;
use proc_macro2::{Group, Ident, TokenStream, TokenTree};
use quote::{ToTokens, format_ident};
use std::collections::BTreeMap;
use syn::parse::discouraged::{AnyDelimiter, Speculative};
use syn::parse::{ParseStream, Parser};
use syn::{ForeignItem, ForeignItemFn, Item, ItemStruct, parse_quote};

/// A part of a rule's pattern or body.
enum Part {
    Token(TokenTree),
    Group(Group),
    Variable(Ident),
    Repetition { body: Group, separator: Option<TokenTree> },
}

/// The tokens of each variable, by its name and its index in each enclosing repetition.
type Bindings = BTreeMap<(String, Vec<usize>), TokenStream>;

/// The functions of a `#[wasm_bindgen] extern` block, or the hidden module of a `#[derive(Properties)]`, whose
/// contents follow from the struct's fields.
pub(crate) fn generated_items(item: &Item) -> Vec<Item> {
    let function = |item: &ForeignItem| match item {
        ForeignItem::Fn(ForeignItemFn { vis, sig, .. }) => Some(parse_quote!(#vis #sig {})),
        _ => None,
    };
    match item {
        Item::ForeignMod(block) => block.items.iter().filter_map(function).collect(),
        Item::Struct(ItemStruct { attrs, vis, ident, .. })
            if derived(attrs).any(|it| it == "Properties") =>
        {
            let name = format_ident!("_{ident}");
            vec![parse_quote!(#vis mod #name {})]
        }
        _ => Vec::new(),
    }
}

/// The pattern and the body of each rule, alternating.
pub(crate) fn patterns_and_bodies(rules: &TokenStream) -> Vec<Group> {
    let group = |token| if let TokenTree::Group(group) = token { Some(group) } else { None };
    rules.clone().into_iter().filter_map(group).collect()
}

/// The output of the first rule that matches the arguments.
pub(crate) fn expand(rules: &TokenStream, arguments: &TokenStream) -> Option<TokenStream> {
    patterns_and_bodies(rules).chunks(2).find_map(|rule| {
        let matcher = |input: ParseStream<'_>| bind(&rule[0], input, &[]);
        let bindings = matcher.parse2(arguments.clone()).ok()?;
        Some(substitute(&rule[1], &bindings, &[]))
    })
}

fn parts(group: &Group) -> Vec<Part> {
    let mut tokens = group.stream().into_iter();
    let mut parts = Vec::new();
    while let Some(token) = tokens.next() {
        parts.push(match token {
            TokenTree::Group(group) => Part::Group(group),
            TokenTree::Punct(sign) if sign.as_char() == '$' => match tokens.next() {
                Some(TokenTree::Ident(name)) => Part::Variable(name),
                Some(TokenTree::Group(body)) => {
                    let is_separator = |token: &TokenTree| !"*+?".contains(&token.to_string());
                    let separator = tokens.by_ref().take_while(is_separator).last();
                    Part::Repetition { body, separator }
                }
                other => panic!("{other:?} follows `$`"),
            },
            token => Part::Token(token),
        });
    }
    parts
}

fn bind(pattern: &Group, input: ParseStream<'_>, index: &[usize]) -> syn::Result<Bindings> {
    let mut bindings = Bindings::new();
    let mut parts = parts(pattern).into_iter();
    while let Some(part) = parts.next() {
        match part {
            Part::Token(token) => expect(input, &token)?,
            Part::Group(group) => {
                bindings.extend(bind(&group, &input.parse_any_delimiter()?.2, index)?);
            }
            Part::Variable(name) => {
                let Some(Part::Token(kind)) = parts.nth(1) else { panic!("${name} has no kind") };
                let tokens = fragment(input, &kind.to_string())?;
                bindings.insert((name.to_string(), index.to_vec()), tokens);
            }
            Part::Repetition { body, separator } => {
                for nth in (0..).take_while(|_| !input.is_empty()) {
                    let ahead = input.fork();
                    let separator = separator.as_ref().filter(|_| 0 < nth);
                    let inner = separator
                        .map_or(Ok(()), |separator| expect(&ahead, separator))
                        .and_then(|()| bind(&body, &ahead, &[index, &[nth]].concat()));
                    let Ok(inner) = inner else { break };
                    bindings.extend(inner);
                    input.advance_to(&ahead);
                }
            }
        }
    }
    Ok(bindings)
}

fn expect(input: ParseStream<'_>, token: &TokenTree) -> syn::Result<()> {
    let is_next = input.parse::<TokenTree>()?.to_string() == token.to_string();
    if is_next { Ok(()) } else { Err(input.error(format!("expected {token}"))) }
}

fn fragment(input: ParseStream<'_>, kind: &str) -> syn::Result<TokenStream> {
    Ok(match kind {
        "ident" => input.parse::<Ident>()?.into_token_stream(),
        "literal" => input.parse::<syn::Lit>()?.into_token_stream(),
        "ty" | "path" => input.parse::<syn::Type>()?.into_token_stream(),
        "expr" => input.parse::<syn::Expr>()?.into_token_stream(),
        "vis" => input.parse::<syn::Visibility>()?.into_token_stream(),
        "meta" => input.parse::<syn::Meta>()?.into_token_stream(),
        _ => input.parse::<TokenTree>()?.into_token_stream(),
    })
}

fn substitute(body: &Group, bindings: &Bindings, index: &[usize]) -> TokenStream {
    let mut output = TokenStream::new();
    for part in parts(body) {
        match part {
            Part::Token(token) => token.to_tokens(&mut output),
            Part::Group(group) => {
                let inner = substitute(&group, bindings, index);
                Group::new(group.delimiter(), inner).to_tokens(&mut output);
            }
            Part::Variable(name) => {
                let at = |depth: usize| bindings.get(&(name.to_string(), index[..depth].to_vec()));
                // `$crate` is not bound, and becomes `crate`.
                let bound = (0..=index.len()).find_map(at).cloned();
                output.extend(bound.unwrap_or_else(|| name.to_token_stream()));
            }
            Part::Repetition { body, separator } => {
                let indexes = (0..).map(|nth| [index, &[nth]].concat());
                for inner in indexes.take_while(|inner| is_bound(&body, bindings, inner)) {
                    output.extend(separator.clone().filter(|_| inner.last() != Some(&0)));
                    output.extend(substitute(&body, bindings, &inner));
                }
            }
        }
    }
    output
}

/// Whether any variable of a repetition has a value at this index.
fn is_bound(body: &Group, bindings: &Bindings, index: &[usize]) -> bool {
    parts(body).iter().any(|part| match part {
        Part::Token(_) => false,
        Part::Group(body) | Part::Repetition { body, .. } => is_bound(body, bindings, index),
        Part::Variable(name) => {
            let next = bindings.range((name.to_string(), index.to_vec())..).next();
            next.is_some_and(|((other, at), _)| name == other && at.starts_with(index))
        }
    })
}
