//! Loads the locale files, and parses them once for each language.
//!
//! Native builds have the files compiled in. The page fetches only the language in use, beginning with the messages
//! that its first minute needs. In wasm, [`set_fetcher`] must be called before any message is formatted.

use super::{Lang, particle};
use fluent_bundle::FluentResource;
use fluent_bundle::concurrent::FluentBundle;
use std::sync::OnceLock;

macro_rules! files {
    ($tag:literal first) => {
        files!($tag: "facts" "diagnostics" "ui" "story" "labs" "director" "stage"
            "controls" "shell" "terms" "notes" "steps" "lessons" "topics" "course"
            "bar" "card" "data" "keys" "nodes" "failures" "traffic" "hashing" "hops"
            "operations" "diagnosis" "remedies")
    };
    ($tag:literal later) => {
        files!($tag: "later/class" "later/grade" "later/embed" "later/embed-source"
            "later/paste" "later/assignment" "later/gradebook" "later/formats" "later/uploads" "later/terminal"
            "later/views" "later/builder" "later/create" "later/explain" "later/what-if"
            "later/requests" "later/clients" "later/replay" "later/course" "later/checks" "later/pictures"
            "later/answers" "later/roster" "later/feedback"
            "later/rehearsal" "later/check"
            "later/score" "later/design" "later/design-test" "later/inputs" "later/challenges" "later/lesson-controls"
            "later/submitters" "later/points" "later/class-plan" "later/presentation" "later/scorm"
            "later/incidents")
    };
    ($tag:literal: $($name:literal)*) => {
        concat!($(include_str!(concat!(
            "../../", env!("SLOTLAB_ASSETS"), "/www/locales/", $tag, "/", $name, ".ftl"
        ))),*)
    };
}

/// The names of each language's two bundles: the one that is needed at startup, and the one that is loaded on demand.
const NAMES: [[&str; 2]; Lang::ALL.len()] = [["en", "en-later"], ["ko", "ko-later"]];

/// The compiled-in Fluent source of the bundle with this name. A program that never calls this does not include the
/// files.
pub fn built_in(name: &str) -> String {
    match name {
        "en" => files!("en" first),
        "ko" => files!("ko" first),
        "en-later" => files!("en" later),
        "ko-later" => files!("ko" later),
        _ => "",
    }
    .to_owned()
}

static FETCH: OnceLock<fn(&str) -> String> = OnceLock::new();

/// Sets the function that fetches a bundle's source, by its name in [`built_in`], when it is first needed. Only the
/// first call has an effect.
pub fn set_fetcher(fetch: fn(&str) -> String) {
    FETCH.get_or_init(|| fetch);
}

fn source(name: &str) -> String {
    match FETCH.get() {
        Some(fetch) => fetch(name),
        None if cfg!(target_arch = "wasm32") => panic!("say::fetch_with comes first"),
        None => built_in(name),
    }
}

type Bundle = FluentBundle<FluentResource>;

static BUNDLES: [[OnceLock<Bundle>; 2]; Lang::ALL.len()] =
    [const { [const { OnceLock::new() }; 2] }; Lang::ALL.len()];

/// The bundle that has this id, if any has.
pub(super) fn bundle_for(lang: Lang, id: &str) -> Option<&'static Bundle> {
    let texts = BUNDLES[lang as usize].iter().zip(NAMES[lang as usize]);
    let mut bundles = texts.map(|(bundle, name)| bundle.get_or_init(|| parse(lang, name)));
    bundles.find(|bundle| bundle.has_message(id))
}

/// All languages, with the already loaded ones first. A caller that tries them in order may avoid fetching the rest.
pub fn loaded_first() -> impl Iterator<Item = Lang> {
    let (loaded, not_loaded): (Vec<_>, Vec<_>) =
        Lang::ALL.into_iter().partition(|lang| BUNDLES[*lang as usize][0].get().is_some());
    loaded.into_iter().chain(not_loaded)
}

/// The ids of a language's messages, in the order of the files.
pub fn ids(lang: Lang) -> Vec<String> {
    let id = |line: &str| {
        let (id, _) = line.split_once(" =")?;
        id.starts_with(|c: char| c.is_ascii_lowercase()).then(|| id.to_owned())
    };
    NAMES[lang as usize].map(source).concat().lines().filter_map(id).collect()
}

fn parse(lang: Lang, name: &str) -> Bundle {
    let tag = lang.tag().parse().expect("our tags are language tags");
    let mut bundle = Bundle::new_concurrent(vec![tag]);
    bundle.set_use_isolating(false);
    bundle.add_function("JOSA", particle::josa).expect("added once");
    let resource = FluentResource::try_new(source(name)).unwrap_or_else(|(resource, errors)| {
        let lines = resource.source().get(errors[0].pos.start..).unwrap_or_default();
        panic!("locales/{}: no Fluent at {:?}", lang.tag(), lines.lines().next())
    });
    let added = bundle.add_resource(resource);
    debug_assert!(added.is_ok(), "locales/{}: {added:?}", lang.tag());
    bundle
}
