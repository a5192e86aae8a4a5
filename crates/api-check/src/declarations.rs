//! Describes the public interface of one definition (a type, trait, function, constant or macro) as a set of text
//! lines.
//!
//! A compatible change only adds lines. The lines do not depend on parameter names, on the order of members, or on the
//! path by which a type is named.

use crate::attributes::{derived, has_attribute, is_conditional};
use crate::macros::patterns_and_bodies;
use crate::modules::{Target, Tree, is_public};
use quote::{ToTokens, format_ident, quote};
use std::collections::BTreeSet;
use syn::visit_mut::{self, VisitMut};
use syn::{
    Attribute, Fields, FnArg, Generics, ImplItem, Item, ItemImpl, Signature, TraitItem, Type,
};

/// Traits for which a derive and a written `impl` give the same line.
const DERIVABLE: &str =
    "Clone Copy Debug Default Deserialize Eq Hash Ord PartialEq PartialOrd Serialize";

/// The lines of a definition, with every type called by its label.
pub(crate) fn describe(tree: &Tree, labels: &[String], index: usize) -> BTreeSet<String> {
    let definition = &tree.definitions[index];
    let mut item = definition.item.clone();
    Normalizer { tree, labels, module: definition.module, own: None }.visit_item_mut(&mut item);
    let mut lines = of_item(&item);
    for (module, block) in definition.impls.iter().filter(|(_, it)| !is_conditional(&it.attrs)) {
        let mut copy = block.clone();
        let own = Some(&*block.self_ty);
        let mut normalizer = Normalizer { tree, labels, module: *module, own };
        if block.trait_.as_ref().is_none_or(|(_, path, _)| !normalizer.is_private_trait(path)) {
            normalizer.visit_item_impl_mut(&mut copy);
            lines.extend(of_impl(&copy));
        }
    }
    lines.into_iter().collect()
}

fn of_item(item: &Item) -> Vec<String> {
    match item {
        Item::Struct(it) => {
            let head = vec![format!("struct{}", generics(&it.generics))];
            [head, derives(&it.attrs), fields(&it.fields, &it.attrs, false)].concat()
        }
        Item::Enum(it) => of_enum(it),
        Item::Trait(it) => of_trait(it),
        Item::Type(it) => vec![format!("type{} = {}", generics(&it.generics), text(&it.ty))],
        // Yew turns these functions into a type and into a function with another signature.
        Item::Fn(it) if has_attribute(&it.attrs, "component") => function("component", &it.sig),
        Item::Fn(it) if has_attribute(&it.attrs, "hook") => function("hook", &it.sig),
        Item::Fn(it) => function("fn", &it.sig),
        Item::Macro(it) => {
            let patterns = patterns_and_bodies(&it.mac.tokens).into_iter().step_by(2);
            patterns.map(|pattern| format!("macro({})", text(&pattern.stream()))).collect()
        }
        Item::Const(it) => vec![format!("const: {}", text(&it.ty))],
        Item::Static(it) => vec![format!("static: {}", text(&it.ty))],
        _ => Vec::new(),
    }
}

fn of_enum(item: &syn::ItemEnum) -> Vec<String> {
    let mut lines = derives(&item.attrs);
    lines.push(format!("enum{}", generics(&item.generics)));
    if is_exhaustive(&item.attrs) {
        lines.push(members("exhaustive", item.variants.iter().map(|it| it.ident.to_string())));
    }
    for variant in &item.variants {
        let head = format!("variant {}", variant.ident);
        match &variant.fields {
            Fields::Unit | Fields::Unnamed(_) if is_exhaustive(&variant.attrs) => {
                lines.push(head + &text(&variant.fields));
            }
            all => {
                let inner = fields(all, &variant.attrs, true);
                lines.extend(inner.iter().map(|line| format!("{head} {line}")));
                lines.extend((!is_exhaustive(&variant.attrs)).then(|| head + " .."));
            }
        }
    }
    lines
}

fn fields(all: &Fields, attributes: &[Attribute], is_variant: bool) -> Vec<String> {
    let public = all.members().zip(all).filter(|(_, field)| is_variant || is_public(&field.vis));
    let mut lines: Vec<String> =
        public.map(|(name, field)| format!("field {}: {}", text(&name), text(&field.ty))).collect();
    if lines.len() == all.len() && is_exhaustive(attributes) {
        lines.push(members("exhaustive", all.members().map(|name| text(&name))));
    }
    lines
}

fn of_trait(item: &syn::ItemTrait) -> Vec<String> {
    let mut lines = vec![format!("trait{}({})", generics(&item.generics), text(&item.supertraits))];
    let mut required = Vec::new();
    for member in &item.items {
        let (name, has_default, declared) = match member {
            TraitItem::Fn(it) => {
                let name = &it.sig.ident;
                (name, it.default.is_some(), function(&format!("fn {name}"), &it.sig))
            }
            TraitItem::Const(it) => {
                (&it.ident, it.default.is_some(), vec![constant(&it.ident, &it.ty)])
            }
            TraitItem::Type(it) => {
                (&it.ident, false, vec![format!("type {}({})", it.ident, text(&it.bounds))])
            }
            _ => continue,
        };
        lines.extend(declared);
        required.extend((!has_default).then(|| name.to_string()));
    }
    lines.push(members("requires", required.into_iter()));
    lines
}

fn of_impl(block: &ItemImpl) -> Vec<String> {
    let (parameters, own) = (generics(&block.generics), text(&block.self_ty));
    let Some((_, path, _)) = &block.trait_ else {
        let is_generic = block.generics.type_params().next().is_some();
        let scope = if is_generic { format!(" in impl{parameters} {own}") } else { String::new() };
        return block.items.iter().flat_map(of_member).map(|line| line + &scope).collect();
    };
    let name = text(&path.segments.last()).replace("<'de>", "");
    if DERIVABLE.split(' ').any(|derivable| derivable == name) {
        return vec![format!("impl {name}")];
    }
    let types = block.items.iter().filter_map(|member| match member {
        ImplItem::Type(it) => Some(format!(", {} = {}", it.ident, text(&it.ty))),
        _ => None,
    });
    vec![format!("impl{parameters} {name} for {own}{}", types.collect::<String>())]
}

fn of_member(member: &ImplItem) -> Vec<String> {
    match member {
        ImplItem::Fn(it) if is_public(&it.vis) && !is_conditional(&it.attrs) => {
            function(&format!("fn {}", it.sig.ident), &it.sig)
        }
        ImplItem::Const(it) if is_public(&it.vis) => vec![constant(&it.ident, &it.ty)],
        _ => Vec::new(),
    }
}

fn constant(name: &syn::Ident, of: &Type) -> String {
    format!("const {name}: {}", text(of))
}

fn function(head: &str, signature: &Signature) -> Vec<String> {
    let Signature { asyncness, unsafety, output, .. } = signature;
    let inputs = signature.inputs.iter().map(|input| match input {
        FnArg::Receiver(it) if it.reference.is_none() && it.colon_token.is_none() => quote!(self),
        FnArg::Receiver(it) => it.to_token_stream(),
        FnArg::Typed(it) => it.ty.to_token_stream(),
    });
    let rest = text(&quote!((#(#inputs),*) #output #asyncness #unsafety));
    let mut lines = vec![format!("{head}{}{rest}", generics(&signature.generics))];
    lines.extend(signature.constness.map(|_| format!("const {head}")));
    lines
}

fn derives(attributes: &[Attribute]) -> Vec<String> {
    derived(attributes).map(|name| format!("impl {name}")).collect()
}

fn is_exhaustive(attributes: &[Attribute]) -> bool {
    !has_attribute(attributes, "non_exhaustive")
}

/// One line that lists a closed set of members, so that adding a member changes the line.
fn members(head: &str, names: impl Iterator<Item = String>) -> String {
    format!("{head} {{{}}}", Vec::from_iter(names.collect::<BTreeSet<_>>()).join(" "))
}

fn generics(generics: &Generics) -> String {
    text(generics) + text(&generics.where_clause).trim_end_matches(',')
}

fn text(tokens: &impl ToTokens) -> String {
    let mut text = tokens.to_token_stream().to_string();
    for spaced in [" ::", ":: ", " <", "< ", " >", " ,", "& ", " ;", " :"] {
        text = text.replace(spaced, spaced.trim());
    }
    text.replace(",)", ")").replace(",>", ">")
}

/// Replaces `Self` and the paths of types with labels, and removes the comments of fields.
struct Normalizer<'a> {
    tree: &'a Tree,
    labels: &'a [String],
    module: usize,
    own: Option<&'a Type>,
}

impl Normalizer<'_> {
    fn is_private_trait(&self, path: &syn::Path) -> bool {
        let Some(Target::Definition(index)) = self.tree.resolve_type(self.module, path) else {
            return false;
        };
        matches!(&self.tree.definitions[index].item, Item::Trait(it) if !is_public(&it.vis))
    }
}

impl VisitMut for Normalizer<'_> {
    fn visit_attribute_mut(&mut self, _: &mut Attribute) {}
    fn visit_block_mut(&mut self, _: &mut syn::Block) {}
    fn visit_expr_mut(&mut self, _: &mut syn::Expr) {}
    fn visit_receiver_mut(&mut self, _: &mut syn::Receiver) {}

    fn visit_field_mut(&mut self, field: &mut syn::Field) {
        field.attrs.clear();
        self.visit_type_mut(&mut field.ty);
    }

    fn visit_type_mut(&mut self, written: &mut Type) {
        if let (Type::Path(it), Some(own)) = (&written, self.own)
            && it.path.is_ident("Self")
        {
            *written = own.clone();
        }
        visit_mut::visit_type_mut(self, written);
    }

    fn visit_path_mut(&mut self, path: &mut syn::Path) {
        visit_mut::visit_path_mut(self, path);
        let name = match self.tree.resolve_type(self.module, path) {
            Some(Target::Definition(index)) => self.labels[index].clone(),
            Some(Target::External(name)) => name,
            Some(Target::Module(_)) | None => return,
        };
        let arguments = path.segments.pop().expect("a segment").into_value().arguments;
        let segment = |name| syn::PathSegment::from(format_ident!("{name}"));
        path.segments = name.split("::").map(segment).collect();
        path.segments.last_mut().expect("a segment").arguments = arguments;
    }
}
