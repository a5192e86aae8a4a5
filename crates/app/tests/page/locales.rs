//! Tests the locale files: every message exists in both languages and is used, and every fact has one.

use slotlab_client_tools::compose::DiagnosticCode;
use slotlab_common::i18n::{self, Lang, ids};
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::NodeId;
use slotlab_ui_protocol::view::terms::{TERMS, find};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The message IDs that the code builds at run time: a prefix, and the enums whose variant names follow it.
const GENERATED_IDS: &[(&str, &[&str])] = &[
    ("fact-", &["ServerEvent"]),
    (
        "why-",
        &[
            "FailClearedReason",
            "DownReason",
            "ReplicaReason",
            "Denial",
            "NoFailoverReason",
            "FullSyncReason",
        ],
    ),
    ("mode-", &["ManualMode"]),
    ("from-", &["DiskKind"]),
    ("role-", &["Role"]),
    ("class-", &["ClientClass"]),
];

/// Confusing words that must not be used, and their replacements.
const AVOIDED_WORDS: &[(&str, &str)] = &[
    ("시간줄", "타임라인"),
    ("무대", "클러스터 화면"),
    ("사건", "이벤트"),
    ("대조 장부", "Redis 동작 검증 목록"),
    ("보는 상태", "이 노드가 본 클러스터 상태"),
    ("의심받음", "장애 의심"),
    ("함께 씀", "공유"),
    ("믿지 않습니다", "보여 줄 클러스터 정보가 없습니다"),
    ("프로세스를 죽", "프로세스를 강제 종료"),
    ("Somebody kills", "You killed"),
    ("it believes nothing", "it has no view of the cluster"),
    ("To the letter", "Raw output"),
    ("takes FAIL of", "no longer marks as FAIL"),
    ("its luck", "its random seed"),
    ("What is claimed of Redis", "How we know this matches Redis"),
];

#[test]
fn avoided_words_are_not_used() {
    let locales = texts(Path::new("../../www/locales"), ".ftl");
    for (avoided, better) in AVOIDED_WORDS {
        assert!(!locales.contains(avoided), "{avoided:?} is said again; better: {better:?}");
    }
}

#[test]
fn both_languages_say_the_same_things() {
    let [en, ko] = Lang::ALL.map(|lang| ids(lang).into_iter().collect::<BTreeSet<_>>());
    assert_eq!(en.difference(&ko).collect::<Vec<_>>(), Vec::<&String>::new(), "not in Korean");
    assert_eq!(ko.difference(&en).collect::<Vec<_>>(), Vec::<&String>::new(), "not in English");
}

#[test]
fn every_command_is_explained_in_both_languages() {
    let names = |tag: &str| -> Vec<String> {
        let file =
            fs::read_to_string(format!("../../www/locales/{tag}/commands.txt")).expect("UTF-8");
        file.lines().filter_map(|line| Some(line.split_once(": ")?.0.to_owned())).collect()
    };
    assert_eq!(names("en"), names("ko"));
}

#[test]
fn no_sentence_is_written_twice() {
    for lang in Lang::ALL {
        let mut seen = BTreeSet::new();
        let twice: Vec<String> =
            ids(lang).into_iter().filter(|id| !seen.insert(id.clone())).collect();
        assert!(twice.is_empty(), "{}: {twice:?}", lang.tag());
    }
}

#[test]
fn every_fact_and_every_reason_has_a_sentence_and_none_is_left_over() {
    let known: BTreeSet<String> = ids(Lang::En).into_iter().collect();
    for &(prefix, enums) in GENERATED_IDS {
        let wanted: BTreeSet<String> = enums
            .iter()
            .flat_map(|name| variants(name))
            .map(|variant| format!("{prefix}{}", kebab(&variant)))
            .collect();
        let found: BTreeSet<String> =
            known.iter().filter(|id| id.starts_with(prefix)).cloned().collect();
        assert_eq!(wanted, found, "{prefix}");
    }
}

#[test]
fn every_diagnostic_has_a_sentence_and_none_is_left_over() {
    let wanted: BTreeSet<String> =
        DiagnosticCode::ALL.iter().map(|code| format!("diagnostic-{}", code.name())).collect();
    let known = ids(Lang::En).into_iter().filter(|id| id.starts_with("diagnostic-"));
    assert_eq!(wanted, known.collect());
}

#[test]
fn every_other_sentence_is_used_by_the_code() {
    let code: String = [
        "../../crates/cli/src",
        "../../crates/common/src",
        "../../crates/client-tools/src",
        "../../crates/engine/src",
        "../../crates/what-if/src",
        "../../src",
        "src",
        "../../crates/ui-protocol/src",
        "../../crates/ui",
    ]
    .iter()
    .map(|it| texts(Path::new(it), "rs"))
    .collect();
    let notes = texts(Path::new("../../www/labs"), "");
    let is_predicate = |name: &str| {
        slotlab_what_if::checks::TABLE.iter().any(|it| it.name.replace('_', "-") == name)
    };
    let made = |id: &String| {
        let is_term = id.strip_prefix("term-").is_some_and(|id| find(id).is_some());
        let is_note =
            id.strip_prefix("note-").is_some_and(|id| notes.contains(&format!("#= {id}\n")));
        is_term
            || is_note
            || id.starts_with("diagnostic-")
            || id.strip_prefix("progress-of-").is_some_and(is_predicate)
            || GENERATED_IDS.iter().any(|(prefix, _)| id.starts_with(prefix))
    };
    let literals: BTreeSet<&str> = code.split('"').collect();
    let unused: Vec<String> = ids(Lang::En)
        .into_iter()
        .filter(|id| !made(id) && !literals.contains(id.as_str()))
        .collect();
    assert!(unused.is_empty(), "{unused:?}");
}

#[test]
fn every_term_has_a_name_and_two_sentences_in_both_languages() {
    for lang in Lang::ALL {
        for term in TERMS {
            let (name, description) = (term.name(lang), term.definition(lang));
            let at = format!("{}: {}", lang.tag(), term.id);
            assert!(
                !name.starts_with("term-") && !description.starts_with("term-"),
                "{at} has no words"
            );
            let sentences = description.matches(['.', '?']).count();
            assert!((2..=4).contains(&sentences), "{at}: {description}");
            assert!(description.chars().count() < 260, "{at} is longer than a card: {description}");
        }
    }
}

#[test]
fn every_marked_word_leads_to_a_term() {
    for lang in Lang::ALL {
        let folder = format!("../../www/locales/{}", lang.tag());
        let mut marks = 0;
        let text = texts(Path::new(&folder), "");
        let lines = text.lines().filter(|line| !line.starts_with('#'));
        for rest in lines.flat_map(|line| line.split("](").skip(1)) {
            let id = rest.split(')').next().unwrap_or_default();
            marks += 1;
            assert!(find(id).is_some(), "{}: [...]({id})", lang.tag());
        }
        assert!(10 < marks, "{marks} marks");
    }
}

#[test]
fn a_sentence_names_nodes_as_people_do() {
    let names = |id: NodeId| format!("700{}", id.0[0]);
    let fail = ServerEvent::Fail { peer: NodeId([1; 20]), reports: 2, needed: 2 };
    let say = |lang| i18n::server_event(lang, "7002", &fail, &names);
    assert_eq!(say(Lang::En), "7002 marks 7001 FAIL: 2 masters report it, 2 needed");
    assert_eq!(
        say(Lang::Ko),
        "7002가 7001을 FAIL로 표시합니다: 마스터 2개가 보고했고, 2개가 필요합니다"
    );
}

/// The variant names of a fact enum or of one of its reasons, read from the source so that no list can go out of date.
fn variants(name: &str) -> Vec<String> {
    let source = [
        "../../crates/common/src/model/server_event.rs",
        "../../crates/common/src/model/config/limits.rs",
    ]
    .map(|path| fs::read_to_string(path).expect("the facts"))
    .concat();
    let (_, rest) = source.split_once(&format!("pub enum {name} {{")).expect("the enum");
    let (body, _) = rest.split_once("\n}").expect("its end");
    let variant = |line: &str| {
        let line = line.strip_prefix("    ")?;
        let end = line.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(line.len());
        line.starts_with(|c: char| c.is_ascii_uppercase()).then(|| line[..end].to_owned())
    };
    body.lines().filter_map(variant).collect()
}

fn kebab(camel: &str) -> String {
    let mut out = String::new();
    for (i, c) in camel.chars().enumerate() {
        if c.is_ascii_uppercase() && i != 0 {
            out.push('-');
        }
        out.push(c.to_ascii_lowercase());
    }
    out
}

/// The concatenated contents of all files under `folder` with this extension.
fn texts(folder: &Path, ext: &str) -> String {
    let mut text = String::new();
    for entry in fs::read_dir(folder).expect("src").flatten() {
        let path = entry.path();
        if path.is_dir() {
            text += &texts(&path, ext);
        } else if path.to_string_lossy().ends_with(ext) {
            text += &fs::read_to_string(&path).expect("UTF-8");
        }
    }
    text
}
