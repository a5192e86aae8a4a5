//! The locale files, parsed once for each language.
//!
//! Natively they are compiled in. A page fetches the language that is read, and the other one later: in wasm
//! nothing is said before [`fetch_with`] has told from where.

use super::{Lang, particle};
use fluent_bundle::FluentResource;
use fluent_bundle::concurrent::FluentBundle;
use std::sync::OnceLock;

macro_rules! files {
    ($tag:literal) => {
        files!($tag: "facts" "remarks" "ui" "story" "labs" "paste" "director" "stage"
            "controls" "shell" "terms" "notes" "steps" "lessons" "class" "grade" "embed")
    };
    ($tag:literal: $($name:literal)*) => {
        concat!($(include_str!(concat!("../../../www/locales/", $tag, "/", $name, ".ftl"))),*)
    };
}

/// All files of a language as one text. A program that does not call this does not carry them.
pub fn built_in(lang: Lang) -> String {
    match lang {
        Lang::En => files!("en").to_owned(),
        Lang::Ko => files!("ko").to_owned(),
    }
}

static FETCH: OnceLock<fn(Lang) -> String> = OnceLock::new();

/// Says where the text of [`built_in`] comes from when a language is first spoken. The first call counts.
pub fn fetch_with(fetch: fn(Lang) -> String) {
    FETCH.get_or_init(|| fetch);
}

fn source(lang: Lang) -> String {
    match FETCH.get() {
        Some(fetch) => fetch(lang),
        None if cfg!(target_arch = "wasm32") => panic!("say::fetch_with comes first"),
        None => built_in(lang),
    }
}

type Bundle = FluentBundle<FluentResource>;

static BUNDLES: [OnceLock<Bundle>; Lang::ALL.len()] = [const { OnceLock::new() }; Lang::ALL.len()];

pub(super) fn of(lang: Lang) -> &'static Bundle {
    BUNDLES[lang as usize].get_or_init(|| parse(lang))
}

/// All languages, those that were spoken first: who tries one after the other may be spared to fetch the rest.
pub fn nearest_first() -> impl Iterator<Item = Lang> {
    let (here, away): (Vec<_>, Vec<_>) =
        Lang::ALL.into_iter().partition(|lang| BUNDLES[*lang as usize].get().is_some());
    here.into_iter().chain(away)
}

/// The ids of a language's sentences, in the order of the files.
pub fn ids(lang: Lang) -> Vec<String> {
    let id = |line: &str| {
        let (id, _) = line.split_once(" =")?;
        id.starts_with(|c: char| c.is_ascii_lowercase()).then(|| id.to_owned())
    };
    source(lang).lines().filter_map(id).collect()
}

fn parse(lang: Lang) -> Bundle {
    let tag = lang.tag().parse().expect("our tags are language tags");
    let mut bundle = Bundle::new_concurrent(vec![tag]);
    bundle.set_use_isolating(false);
    bundle.add_function("JOSA", particle::josa).expect("added once");
    let resource = FluentResource::try_new(source(lang)).unwrap_or_else(|(resource, errors)| {
        let lines = resource.source().get(errors[0].pos.start..).unwrap_or_default();
        panic!("locales/{}: no Fluent at {:?}", lang.tag(), lines.lines().next())
    });
    let added = bundle.add_resource(resource);
    debug_assert!(added.is_ok(), "locales/{}: {added:?}", lang.tag());
    bundle
}
