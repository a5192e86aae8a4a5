//! Tests what leaves the page: no planted value does, and the receiver still sees the same run.

use crate::browser::Browser;
use crate::planted::Planted;
use crate::seeds;
use crate::tab::{Tab, assert_has};
use slotlab_app::labs::sharing::view::share_dialog;
use slotlab_app::view;
use slotlab_client_tools::compose::{self, Files, labs};
use slotlab_engine::sim::World;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::messages::author::AuthorMessage;
use slotlab_ui_protocol::messages::embedding::EmbedMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::article::SnippetPreparation;
use std::fs;
use std::path::Path;

const TYPED: [&str; 15] = [
    "ls",
    "cat .env",
    "cat notes.txt",
    "export TYPED=@@",
    "echo LATER=@@ >> later.env",
    "cat > written.env <<EOF\nIN_A_DOCUMENT=@@\nEOF",
    "curl -H 'Key: @@' example.org",
    "docker compose exec n1 printenv STRIPE",
    "docker compose exec n1 redis-cli -u redis://app:@APP@@n2 ping # @@",
    "docker compose exec n1 redis-cli -c",
    "auth @@",
    "hello 2 auth app @APP@",
    "acl setuser typed on >@@",
    "AUTH @PW@",
    "set order:pen paid",
];

fn with_project(files: &Files) -> Tab {
    let mut tab = Tab::new();
    let uploads =
        files.iter().flat_map(|(path, text)| slotlab_upload_reader::read(path, text.as_bytes()));
    tab.send(ProjectMessage::Uploads(uploads.collect()));
    tab.skip(20_000);
    tab
}

/// The text with every run link in it unpacked.
fn decoded(text: &str) -> String {
    let links = text.match_indices("run=").filter_map(|(at, _)| {
        let link = text[at + 4..].trim_start_matches(['"', '#']).trim_start_matches("run=");
        Some(Recording::read(&format!("#run={link}")).ok()?.to_json())
    });
    links.chain([text.to_owned()]).collect()
}

fn link(tab: &mut Tab) -> String {
    tab.send(PageMessage::Dialog(Some(Dialog::Share)));
    share_dialog::share(&tab.session).and_then(|it| it.link).expect("a link")
}

fn receiver(link: &str) -> Tab {
    let mut browser = Browser::new();
    let link = format!("#{}", &link[link.find("run=").expect("a run")..]);
    let mut tab = Tab { session: browser.load_at(Some(link)), browser };
    tab.browser.settle(&mut tab.session);
    tab
}

/// Every text that the page offers for others.
fn outputs(tab: &mut Tab) -> Vec<(String, String)> {
    let mut all = vec![("link".to_owned(), link(tab))];
    all.extend(tab.browser.noted.get("report").map(|it| ("crash report".into(), it.clone())));
    tab.send(ShareMessage::Save);
    all.push(("file".into(), tab.browser.files["slotlab-run.json"].clone()));
    tab.send(PageMessage::Dialog(Some(Dialog::Embed)));
    for way in view::of(&tab.session).embed.expect("the dialog").snippets {
        let pen = if let SnippetPreparation::CodePen(pen) = way.preparation {
            pen
        } else {
            String::new()
        };
        all.push((way.platform.into(), way.code + &pen));
    }
    tab.send(Message::Author(AuthorMessage::Open));
    all.push(("exercise".into(), tab.session.exercise_draft.as_ref().expect("a draft").text()));
    all
}

/// What each server knows of the cluster, and how many keys it has.
fn cluster(world: &World) -> Vec<String> {
    let nodes = world.nodes();
    nodes.map(|(_, it)| format!("{} {}", it.cluster().topology(), it.keyspace().len())).collect()
}

#[track_caller]
fn assert_same_run(sender: &Tab, receiver: &Tab, name: &str) {
    assert_eq!(cluster(receiver.world()), cluster(sender.world()), "{name}");
    assert_ne!(
        receiver.session.sharing.shared_run.as_ref().expect("it opened").matches_fingerprint,
        Some(false),
        "{name}"
    );
}

#[test]
fn no_planted_value_leaves_and_the_receiver_sees_the_same_failover() {
    for seed in 0..seeds::count(2) {
        let mut planted = Planted::new(seed);
        let files = planted.project();
        let mut tab = with_project(&files);
        if seed % 2 == 1 {
            tab.say("docker compose down");
            tab.skip(15_000);
            tab.say("docker compose up -d");
            tab.skip(30_000);
        }
        TYPED.iter().for_each(|line| tab.say(&planted.fill(line)));
        let master = tab.world().spec().find("n2").expect("a server");
        tab.send(Message::Act(slotlab_engine::sim::Action::KillProcess(master)));
        tab.skip(10_000);
        assert_has(&cluster(tab.world()).concat(), "master,fail");
        assert!(tab.world().nodes().all(|(_, it)| it.cluster().state_ok()), "it failed over");
        assert_eq!(tab.world().nodes().filter(|(_, it)| it.keyspace().len() == 1).count(), 2);

        let outputs = outputs(&mut tab);
        assert_eq!(outputs.len(), 12);
        for (name, text) in &outputs {
            assert_eq!(planted.found_in(&decoded(text)), [""; 0], "{name} of seed {seed}");
        }
        let other = receiver(&outputs[0].1);
        assert_same_run(&tab, &other, "the planted project");
        assert!(!other.session.is_changed() && !other.session.editor.files().is_empty());
        assert_eq!(other.session.editor.files().get("deploy.sh"), None);

        let own = tab.reopened();
        assert!(
            files.iter().all(|(path, text)| own.session.editor.files().get(path) == Some(text))
        );
        let server = own.world().server(master).expect("a server");
        assert_eq!(server.config.requirepass, Some(planted.fill("@PW@")));
    }
}

#[test]
fn a_password_typed_into_a_built_in_lab_is_replaced_in_a_figure_and_an_exercise() {
    let (mut planted, mut tab) = (Planted::new(1), Tab::new());
    for line in ["config set requirepass @PW@", "config rewrite", "auth @PW@", "set b 1"] {
        tab.say(&planted.fill(line));
    }
    tab.send(PageMessage::Dialog(Some(Dialog::Embed)));
    tab.send(ShareMessage::Embed(EmbedMessage::Buttons(planted.fill("In: auth @PW@"))));
    tab.send(Message::Author(AuthorMessage::Open));
    tab.send(Message::Author(AuthorMessage::Task(planted.fill("Log in with @PW@."))));
    let outputs = outputs(&mut tab);
    for (name, text) in &outputs {
        assert_eq!(planted.found_in(&decoded(text)), [""; 0], "{name}");
    }
    assert_has(&outputs[3].1, "auth password-1; set b 1");
    assert_has(&outputs[3].1, "In: auth password-1");
    assert_has(&outputs[11].1, "Log in with password-1.");
    assert_same_run(&tab, &receiver(&outputs[0].1), "the tutorial");
}

#[test]
fn pinned_keys_are_not_sent_to_a_server() {
    let mut tab = Tab::at("pin=order:pen");
    let link = link(&mut tab);
    let (sent, kept) = link.split_once('#').expect("a fragment");
    assert!(!sent.contains("order") && kept.contains("pin=order:pen"), "{link}");
}

#[test]
fn a_built_in_lab_keeps_its_comments_after_an_edit() {
    for lab in labs::LABS {
        let files = lab.files().with("unrelated.txt", "text");
        let mut tab = with_project(&files);
        let other = receiver(&link(&mut tab));
        for (path, text) in lab.files().iter().filter(|it| it.0 != "lab.json") {
            assert_eq!(other.session.editor.files().get(path), Some(text), "{}", lab.name);
        }
    }
}

fn read_folder(root: &Path, folder: &Path, files: &mut Files) {
    for entry in fs::read_dir(folder).expect("a folder").flatten().map(|it| it.path()) {
        if entry.is_dir() {
            read_folder(root, &entry, files);
        } else {
            let path = entry.strip_prefix(root).expect("inside").to_string_lossy();
            files.insert(&path, String::from_utf8_lossy(&fs::read(&entry).expect("a file")));
        }
    }
}

#[test]
fn every_sample_project_runs_the_same_for_its_receiver() {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/compose");
    let mut count = 0;
    for case in fs::read_dir(cases).expect("the cases").flatten().map(|it| it.path()) {
        let (mut files, name) = (Files::new(), case.display().to_string());
        read_folder(&case, &case, &mut files);
        if compose::read(&files).spec.is_none_or(|it| 12 < it.containers.len()) {
            continue;
        }
        let mut tab = with_project(&files);
        for lines in [&[][..], &["docker compose down -v", "docker compose up -d"]] {
            for line in lines {
                tab.say(line);
                tab.skip(12_000);
            }
            let mut other = receiver(&link(&mut tab));
            assert_same_run(&tab, &other, &name);
            assert!(
                !other.session.editor.files().is_empty() && !other.session.is_changed(),
                "{name}"
            );
            let again = receiver(&link(&mut other));
            assert_eq!(again.session.editor.files(), other.session.editor.files(), "{name}");
            tab.send(PageMessage::Dialog(None));
        }
        count += 1;
    }
    assert!(30 < count, "{count}");
}
