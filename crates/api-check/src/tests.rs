//! Tests that the workspace keeps its released API, and that the check distinguishes breaking edits from compatible
//! ones.

use crate::listing::Listing;
use crate::modules::Tree;
use crate::sources;
use std::path::Path;

const SAMPLE: &str = "
    use std::sync::Arc;
    #[derive(Clone)] pub struct Point { pub x: u8 }
    pub struct Opaque { secret: u8 }
    pub enum Shape { Dot, Line { length: u8 }, Ring(u8) }
    #[non_exhaustive] pub enum Open { First }
    pub trait Draw { fn draw(&self); }
    impl Point { pub const fn shift(self, by: i8) -> Point {} }
    impl From<Point> for u8 {}
    pub fn share(point: Arc<Point>) -> hidden::Unnamed {}
    mod hidden { pub struct Unnamed { pub size: u8 } }
    pub mod alias { pub use crate::Shape; }
    macro_rules! codes { ($($name:ident),*) => { pub enum Code { $($name),* } }; }
    codes!(Red, Green);
    pub mod empty {}
    mod files { mod zip { pub fn zip() {} } pub use zip::zip; } pub use files::zip;
    extern { pub fn imported(); }
    pub mod tools { pub fn cut() {} } pub use tools as kit;
    #[macro_export] macro_rules! each { ($make:ident) => {}; }
    #[derive(Properties)] pub struct Props {} #[component] pub fn Panel(props: &Props) {}
    pub mod internal { pub enum Working { One } impl From<Working> for crate::Point {} }
    pub use old_name::Shared;
";

fn tree(source: &str) -> Tree {
    let libraries = [("lib", source), ("old_name", "pub struct Shared;")].map(|(name, source)| {
        let mut items = syn::parse_file(source).expect("Rust").items;
        sources::inline_modules(&mut items, Path::new(""));
        (name.to_owned(), items)
    });
    let rename = sources::renamed_dependency(r#"new-name = { path = "a", package = "old-name" }"#);
    Tree::new(libraries.into(), rename.into_iter().collect())
}

fn breaks_after(from: &str, to: &str) -> String {
    assert!(SAMPLE.contains(from), "{from}");
    let released = Listing::parse(&Listing::of(&tree(SAMPLE)).to_string()).expect("a listing");
    released.breaks(&tree(&SAMPLE.replace(from, to))).join("\n")
}

#[test]
fn the_released_api_is_intact() {
    let text = include_str!("../released.txt");
    assert!(text.contains(" at slotlab::sim::World"), "the listing is incomplete");
    let tree = sources::load(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."));
    let breaks = Listing::parse(text).expect("a listing").breaks(&tree.expect("the workspace"));
    assert!(breaks.is_empty(), "see \"The public API\" in CONTRIBUTING.md:\n{}", breaks.join("\n"));
}

/// Whether a path belongs to the page, whose public items would have to be kept although no library user needs them.
fn is_of_the_page(path: &str) -> bool {
    let packages = ["slotlab_ui", "slotlab_protocol", "slotlab_seam"];
    let modules = ["view", "session", "backstage", "protocol", "seam"];
    packages.iter().any(|it| path.starts_with(it))
        || modules.iter().any(|it| path.starts_with(&format!("slotlab::{it}::")))
}

#[test]
fn the_page_has_no_new_public_items() {
    let tree = sources::load(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."));
    let released = Listing::parse(include_str!("../released.txt")).expect("a listing");
    let new = released.additions(&tree.expect("the workspace"), is_of_the_page);
    assert!(
        new.is_empty(),
        "make these private, or export them through `internal`:\n{}",
        new.join("\n")
    );
}

#[test]
fn additions_are_found_but_not_aliases_or_internal_items() {
    let released = Listing::parse(&Listing::of(&tree(SAMPLE)).to_string()).expect("a listing");
    let added = "pub struct New; impl Point { pub fn grow(self) {} } pub use Shape as Figure;";
    let source =
        SAMPLE.replace("pub mod internal {", "pub mod internal { pub struct Hidden;") + added;
    let mut found = released.additions(&tree(&source), |path| path.starts_with("lib::"));
    found.sort();
    assert_eq!(found, ["lib::New", "lib::Point: fn grow(self)"]);
}

#[test]
fn breaking_edits_are_reported() {
    for (from, to, message) in [
        ("by: i8", "by: i16", "became `fn shift(self, i16) -> Point`"),
        ("shift(self", "shift(&mut self", "became `fn shift(&mut self"),
        ("const fn", "fn", "`const fn shift` is gone"),
        ("std::sync::Arc", "triomphe::Arc", "became `fn(triomphe::Arc<Point>)"),
        ("pub fn share", "pub(crate) fn share", "lib::share(): removed"),
        ("pub use crate::Shape;", "", "`at lib::alias::Shape` is gone"),
        ("#[derive(Clone)]", "", "`impl Clone` is gone"),
        ("impl From<Point> for u8 {}", "", "`impl From<Point> for u8` is gone"),
        ("fn draw(&self);", "fn draw(&self); fn erase(&self);", "`requires` gained erase"),
        ("trait Draw", "trait Draw: Send", "became `trait(Send)`"),
        ("pub x: u8", "pub x: u8, pub y: u8", "lib::Point: `exhaustive` gained y"),
        ("pub x: u8", "pub x: u8, y: u8", "lib::Point: no longer exhaustive"),
        ("pub struct Point", "#[non_exhaustive] pub struct Point", "no longer exhaustive"),
        ("pub enum Shape", "#[non_exhaustive] pub enum Shape", "no longer exhaustive"),
        ("Dot,", "Dot, Square,", "gained Square"),
        ("Dot,", "#[non_exhaustive] Dot,", "variant Dot"),
        ("Dot,", "", "`variant Dot` is gone"),
        ("length: u8", "length: u8, width: u8", "gained width"),
        ("Ring(u8)", "Ring(u8, u8)", "became `variant Ring(u8, u8)`"),
        ("size: u8", "size: u16", "became `field size: u16`"),
        ("Red, Green", "Red, Green, Blue", "lib::Code: `exhaustive` gained Blue"),
        ("pub mod empty", "mod empty", "mod lib::empty: removed"),
        ("pub use tools as kit;", "pub mod kit {}", "`at lib::kit::cut()` is gone"),
        ("crate::Shape;", "crate::Open as Shape;", "`at lib::alias::Shape` is gone"),
        ("pub fn cut", "#[cfg(unix)] pub fn cut", "lib::kit::cut(): removed"),
        ("pub fn imported", "fn imported", "lib::imported(): removed"),
        ("#[macro_export]", "", "lib::each!: removed"),
        ("$make:ident", "$make:literal", "became `macro("),
        ("#[component]", "", "`component(&Props)` is gone"),
        ("struct Props {}", "struct New {} pub use New as Props;", "mod lib::_Props: removed"),
        ("-> hidden::Unnamed", "-> internal::Working", "`field size: u8` is gone"),
    ] {
        let breaks = breaks_after(from, to);
        assert!(breaks.contains(message), "{from} -> {to}: {breaks}");
    }
}

#[test]
fn compatible_edits_pass() {
    let point = "#[derive(Clone)] pub struct Point { pub x: u8 }";
    let renamed = point.replace("Point", "Spot");
    for (from, to) in [
        (point, &*format!("mod inner {{ {point} }} pub use inner::*;")),
        (point, &*format!("mod inner {{ {renamed} }} pub use inner::Spot as Point;")),
        ("#[derive(Clone)]", "impl Clone for Point {} #[derive(Debug)]"),
        ("(self, by: i8) -> Point", "(mut self, offset: i8,) -> Self"),
        ("Arc<Point>", "std::sync::Arc<crate::Point>"),
        ("secret: u8", "secret: u16, pub more: u8"),
        ("First", "First, Second"),
        ("fn draw(&self);", "fn draw(&self) {} fn erase(&self) {}"),
        ("mod hidden", "pub mod hidden"),
        ("size: u8", "size: u8, more: u8"),
        ("Unnamed", "Renamed"),
        ("struct Unnamed { pub size: u8 }", "struct New { pub size: u8 } pub use New as Unnamed;"),
        (
            "mod tools { pub fn cut() {} }",
            "mod new { pub fn trim() {} pub use trim as cut; } pub use new as tools;",
        ),
        ("pub use tools as kit;", "pub mod kit { pub use crate::tools::*; }"),
        (
            "pub use crate::Shape;",
            "mod a { pub struct Shape; } mod b { pub use super::a::*; pub use super::Late as Shape; } pub use b::Shape; pub use crate::Shape as Late;",
        ),
        ("old_name::", "new_name::"),
        ("mod zip { pub fn zip() {} } pub use zip::zip;", "pub fn zip() {}"),
        ("One", "One, Two"),
        ("impl From<Working> for crate::Point {}", ""),
        ("pub mod internal", "mod internal"),
    ] {
        assert_eq!(breaks_after(from, to), "", "{from} -> {to}");
    }
}
