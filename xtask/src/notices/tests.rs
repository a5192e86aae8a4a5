//! Tests of the generator, of the committed notices and of where they go.

use super::*;

fn example(name: &str, license: &str, files: &[(&str, &str)]) -> Dependency {
    Dependency {
        name: name.to_owned(),
        license: license.to_owned(),
        attribution: format!("Authors: {name} team"),
        files: files.iter().map(|&(path, text)| (path.into(), text.to_owned())).collect(),
    }
}

fn mit(holder: &str) -> String {
    read_text("LICENSE-MIT").unwrap().replace("The Slotlab authors", holder)
}

#[test]
fn the_committed_notices_are_up_to_date() {
    let generated = render(&dependencies::shipped().unwrap()).unwrap();
    assert!(generated == read().unwrap(), "{FILE} is out of date: run `cargo xtask notices`");
}

#[test]
fn the_notices_cover_what_is_shipped_and_no_build_tool() {
    let notices = read().unwrap();
    let holders = ["The Slotlab authors", "Salvatore Sanfilippo", "Valkey contributors"];
    let crates = ["\nyew v", "\nwasm-bindgen v", "\nresvg v", "\nwindows-sys v"];
    // The standard library needs these, whichever crates there are.
    let texts = ["] MIT\n", "] Apache-2.0\n", "] Unicode-3.0\n"];
    for expected in holders.iter().chain(&crates).chain(&texts) {
        assert!(notices.contains(expected), "{expected}");
    }
    for unexpected in ["\nwalrus v", "\nserde_derive v", "\nfancy-regex v", "\nslotlab v"] {
        assert!(!notices.contains(unexpected), "{unexpected}");
    }
}

#[test]
fn every_published_crate_links_to_the_notices() {
    let (metadata, notices) = (dependencies::metadata().unwrap(), read().unwrap());
    let folders: Vec<_> = dependencies::published(&metadata).map(dependencies::folder).collect();
    assert!(1 < folders.len());
    for folder in folders {
        let mut text = read_text(folder.join(FILE)).unwrap();
        // Git on Windows may write a link as a text file.
        if text.starts_with("../") {
            text = read_text(folder.join(text.trim())).unwrap();
        }
        assert!(text == notices, "{}", folder.display());
    }
}

#[test]
fn each_folder_of_the_site_gets_a_copy() {
    let site = project::target().join("tmp/site-notices");
    let folders = [site.clone(), site.join("hash")];
    fs::create_dir_all(&folders[1]).unwrap();
    copy_into(&folders).unwrap();
    let copies = folders.map(|folder| read_text(folder.join(FILE)).unwrap());
    fs::remove_dir_all(site).unwrap();
    assert!(copies.iter().all(|copy| *copy == read().unwrap()));
}

#[test]
fn a_shared_text_is_printed_once_with_every_copyright() {
    let notices = render(&[
        example("a", "MIT", &[("LICENSE", &mit("First"))]),
        example("b", "MIT", &[("LICENSE", &mit("Second").replace("is hereby", "is\n  hereby"))]),
        example("c", "MIT", &[("LICENSE", &mit("First"))]),
    ])
    .unwrap();
    assert_eq!(notices.matches("hereby granted").count(), 1);
    assert!(notices.contains("\na\nc\n    Copyright (c) 2026 First\n    Licence text: MIT [1]\n"));
    assert!(notices.contains("\nb\n    Copyright (c) 2026 Second\n    Licence text: MIT [1]\n"));
}

#[test]
fn changed_terms_and_notice_files_stay_and_a_declined_licence_goes() {
    let changed = mit("First").replace("free of charge", "at no cost");
    let files = [("LICENSE-MIT", &*changed), ("NOTICE", "Has data"), ("LICENSE-GPL", "Copyleft")];
    let notices = render(&[example("a", "GPL-2.0-only OR MIT", &files)]).unwrap();
    assert!(notices.contains("at no cost") && notices.contains("Has data"));
    assert!(!notices.contains("Copyleft"));
}

#[test]
fn a_crate_without_licence_files_gets_a_standard_text_or_is_an_error() {
    let notices = render(&[example("a", "MIT/Apache-2.0", &[])]).unwrap();
    assert!(notices.contains("\na\n    Authors: a team\n    Licence text: Apache-2.0 [2]\n"));
    let error = render(&[example("a", "MIT AND Zlib", &[])]).unwrap_err();
    assert_eq!(format!("{error:#}"), "cannot ship a: its package lacks the text of Zlib");
}

#[test]
fn and_binds_tighter_than_or() {
    let choose = |expression| license::choose(expression, &["MIT", "Apache-2.0", "Zlib"]).unwrap();
    assert_eq!(choose("MIT OR Apache-2.0 AND Zlib"), ["MIT"]);
    assert_eq!(choose("(Apache-2.0 OR MIT) AND Zlib"), ["MIT", "Zlib"]);
}

#[test]
fn a_crate_without_a_known_permissive_licence_is_an_error() {
    let unknown = ["", "GPL-3.0-only", "(MIT OR Zlib) AND SSPL-1.0", "MIT WITH Commons-Clause"];
    for license in unknown.into_iter().chain(["(MIT", "MIT OR", "MIT GPL-3.0-only"]) {
        let error = render(&[example("a", license, &[("LICENSE", &mit("First"))])]).unwrap_err();
        assert!(format!("{error:#}").contains("not a known permissive licence"), "{license}");
    }
}

#[test]
fn a_shipped_npm_dependency_is_an_error() {
    assert!(dependencies::refuse_npm_dependencies(r#"{"devDependencies":{"a":"1"}}"#).is_ok());
    assert!(dependencies::refuse_npm_dependencies(r#"{"dependencies":{"a":"1"}}"#).is_err());
}

#[test]
fn a_file_may_hold_several_texts_and_an_unfilled_template() {
    let template = "\nCopyright [yyyy] [name of copyright owner]\nlimitations under the License.";
    let file = mit("First") + mit("Second").trim_end_matches(['.', '\n']) + template;
    let (remainder, terms) = license::split(&file);
    assert_eq!(remainder, "    Copyright (c) 2026 First\n    Copyright (c) 2026 Second\n");
    assert_eq!(terms.len(), 2);
}
