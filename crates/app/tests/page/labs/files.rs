//! Tests the files panel: creating, renaming, deleting and dropping files, all of which can be undone.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{Message, ProjectMessage, ShareMessage, UndoMessage};
use slotlab_ui_protocol::page::Page;

fn session() -> Session {
    Session::new(Editor::tutorial(), Page::default())
}

fn paths(session: &Session) -> Vec<&str> {
    session.editor.files().iter().map(|(path, _)| path).collect()
}

const OWN: &str = "services:\n  mine:\n    image: redis:7.0\n    command: redis-server /etc/redis.conf\n    \
    volumes: [\"./conf/redis.conf:/etc/redis.conf\"]\n";

#[test]
fn a_dropped_compose_file_is_a_project_of_its_own() {
    for name in ["docker-compose.yml", "my cluster.yaml"] {
        let mut session = session();
        session.update(ProjectMessage::Files(FileChange::Import(Files::new().with(name, OWN))));
        assert!(session.opening.is_none(), "it is no recording");
        assert_eq!(paths(&session), ["docker-compose.yml"]);
        assert_eq!(session.run.as_ref().map(|run| run.servers().len()), Some(1), "it is booted");
        session.update(UndoMessage::Undo);
        assert_eq!(paths(&session).len(), 8, "the lab before is back");
        assert_eq!(session.run.as_ref().map(|run| run.servers().len()), Some(6));
    }
}

#[test]
fn a_pasted_compose_file_is_a_project_too() {
    let mut session = session();
    session.update(ShareMessage::Open(OWN.into()));
    assert_eq!(paths(&session), ["docker-compose.yml"]);
}

#[test]
fn a_dropped_folder_keeps_its_paths() {
    let folder = Files::new().with("work/docker-compose.yml", OWN).with("work/conf/redis.conf", "");
    let mut session = session();
    session.update(ProjectMessage::Files(FileChange::Import(folder)));
    assert_eq!(paths(&session), ["conf/redis.conf", "docker-compose.yml", "lab.json"]);
}

#[test]
fn files_without_a_compose_file_join_the_project() {
    let mut session = session();
    let more = Files::new().with("a.conf", "port 1").with("b.conf", "port 2");
    session.update(ProjectMessage::Files(FileChange::Import(more)));
    assert_eq!(paths(&session).len(), 10);
    assert_eq!(session.editor.open_file(), "a.conf");
    session.update(UndoMessage::Undo);
    assert_eq!(paths(&session).len(), 8);
}

/// The first file is dropped before its compose file, and none has its folder in its name.
#[test]
fn files_that_are_dropped_one_by_one_go_where_they_are_missed() {
    let folder = "../../tests/testdata/projects/nested-confs";
    let mut session = session();
    for path in
        ["etc/redis/beta.conf", "compose.yaml", "etc/redis/zeta.conf", "etc/redis/alpha.conf"]
    {
        let text = std::fs::read_to_string(format!("{folder}/{path}")).expect("it is there");
        let name = path.rsplit('/').next().unwrap_or(path);
        session.update(ProjectMessage::Files(FileChange::Import(Files::new().with(name, text))));
    }
    let all =
        ["compose.yaml", "etc/redis/alpha.conf", "etc/redis/beta.conf", "etc/redis/zeta.conf"];
    assert_eq!(paths(&session), all);
    session
        .update(ProjectMessage::Files(FileChange::Import(Files::new().with("notes.txt", "mine"))));
    assert!(paths(&session).contains(&"notes.txt"), "what nobody misses lies beside the others");
}

#[test]
fn a_diagnostic_that_misses_a_file_offers_to_make_it() {
    let files = Files::new().with("docker-compose.yml", OWN);
    let mut session = Session::new(Editor::new(files), Page::default());
    let make = |session: &Session| {
        slotlab_app::labs::view::sidebar::draw(session)
            .diagnostics
            .into_iter()
            .find_map(|diagnostic| diagnostic.missing_file)
    };
    let (file, description) = make(&session).expect("conf/redis.conf is missing");
    assert_eq!(
        (file.as_str(), description.as_str()),
        ("conf/redis.conf", "Create conf/redis.conf")
    );
    session.update(ProjectMessage::Files(FileChange::New(file)));
    assert_eq!(session.editor.open_file(), "conf/redis.conf");
    assert_eq!(make(&session), None, "nothing is missing any more");
}

#[test]
fn files_are_renamed_and_deleted_and_come_back() {
    let mut session = session();
    let change = |session: &mut Session, change| session.update(ProjectMessage::Files(change));
    let (from, to) = ("redis-master-1.conf".to_owned(), "conf/one.conf".to_owned());
    change(&mut session, FileChange::Rename { from: from.clone(), to: to.clone() });
    assert!(paths(&session).contains(&to.as_str()) && !paths(&session).contains(&from.as_str()));
    change(&mut session, FileChange::Delete(to.clone()));
    assert_eq!(paths(&session).len(), 7);
    let toast = view::of(&session).undo.toast.expect("it can be undone");
    assert_eq!((toast.text.as_str(), toast.button.as_str()), ("You deleted conf/one.conf", "Undo"));
    session.update(UndoMessage::Undo);
    session.update(UndoMessage::Undo);
    assert!(paths(&session).contains(&from.as_str()));
    assert_eq!(session.editor.files(), Editor::tutorial().files());
}

#[test]
fn a_file_never_takes_the_place_of_another_or_leaves_the_project() {
    let mut session = session();
    let before = session.editor.files().clone();
    for to in ["redis-master-2.conf", "../out.conf", "/etc/redis.conf", " "] {
        let from = "redis-master-1.conf".into();
        session.update(ProjectMessage::Files(FileChange::Rename { from, to: to.into() }));
        assert_eq!(*session.editor.files(), before, "{to}");
    }
    session.update(ProjectMessage::Files(FileChange::New("redis-master-2.conf".into())));
    assert_eq!(*session.editor.files(), before, "it is only opened");
}

#[test]
fn what_is_written_in_one_go_is_one_step() {
    let mut session = session();
    let before = session.editor.files().clone();
    for text in ["p", "po", "port 1"] {
        let file = "redis-master-1.conf".into();
        session.update(ProjectMessage::Edit { file, text: text.into() });
    }
    session.update(UndoMessage::Undo);
    assert_eq!(*session.editor.files(), before);
    session.update(UndoMessage::Redo);
    assert_eq!(session.editor.files().get("redis-master-1.conf"), Some("port 1"));
}

fn readers(session: &mut Session, file: &str) -> String {
    session.update(ProjectMessage::OpenFile(file.into()));
    slotlab_app::labs::view::sidebar::draw(session).readers_note
}

#[test]
fn the_open_file_says_which_servers_read_it() {
    let mut session = session();
    let paths: Vec<String> = paths(&session).into_iter().map(str::to_owned).collect();
    let of =
        paths.iter().find(|path| path.ends_with(".conf")).expect("a server has a file").clone();
    assert_eq!(
        readers(&mut session, &of),
        "Only 7001 reads this file. The others keep their own settings: 7002, 7003, 7004, 7005, 7006."
    );
    assert_eq!(readers(&mut session, "docker-compose.yml"), "");
    let shared = "x-node: &node {image: 'redis:7.0', command: redis-server /redis.conf, \
        volumes: ['./redis.conf:/redis.conf']}\nservices: {a: *node, b: *node}\n";
    let files = Files::new().with("docker-compose.yml", shared).with("redis.conf", "port 6379");
    session.update(ProjectMessage::Files(FileChange::Import(files)));
    assert_eq!(
        readers(&mut session, "redis.conf"),
        "All 2 servers read this file when they start."
    );
}

/// The boot button's label and its description.
fn boots(session: &Session) -> (String, String) {
    let rail = slotlab_app::labs::view::sidebar::draw(session);
    (rail.boot_label, rail.boot_description)
}

#[test]
fn the_button_that_boots_says_what_starts_anew_and_knows_what_runs() {
    let mut session = session();
    let keeps = "Every server restarts empty. The current run is saved: Undo restores it.";
    assert_eq!(boots(&session), ("Boot again".into(), keeps.into()));
    let file = "redis-master-1.conf";
    let old = session.editor.files().get(file).expect("it is there").to_owned();
    let edit = |text: String| Message::Project(ProjectMessage::Edit { file: file.into(), text });
    session.update(edit(format!("# a remark changes nothing\n{old}")));
    assert_eq!(boots(&session).0, "Boot again");
    session.update(edit(old.replace("cluster-node-timeout 5000", "cluster-node-timeout 2000")));
    assert_eq!(boots(&session).0, "Apply and boot");
    session.update(ProjectMessage::Boot);
    assert_eq!(boots(&session).0, "Boot again");
    session.update(UndoMessage::Undo);
    assert_eq!(boots(&session).0, "Apply and boot", "what runs was built from the old files");
    session.update(UndoMessage::Undo);
    assert_eq!(boots(&session).0, "Boot again");
}

#[test]
fn one_change_can_be_made_in_all_six_files() {
    let mut session = session();
    let spread =
        |session: &Session| slotlab_app::labs::view::sidebar::draw(session).apply_to_others;
    let text = |session: &Session, file: &str| {
        session.editor.files().get(file).expect("it is there").to_owned()
    };
    let file = "redis-master-1.conf";
    session.update(ProjectMessage::OpenFile(file.into()));
    assert_eq!(spread(&session), None, "nothing was changed");
    let old = text(&session, file);
    let new = old.replace("port 7001", "port 8001") + "maxmemory 1mb\n";
    session.update(ProjectMessage::Edit { file: file.into(), text: new });
    let offered = spread(&session).expect("one setting is the cluster's");
    assert_eq!(
        (offered.label.as_str(), offered.settings.as_str()),
        ("Same change in 5 more files", "maxmemory 1mb"),
        "a port is a server's own"
    );
    let before = session.editor.files().clone();
    let new = old.replace("cluster-node-timeout 5000", "cluster-node-timeout 2000");
    session.update(ProjectMessage::Edit { file: file.into(), text: new });
    let offered = spread(&session).expect("it can be made in the others");
    assert_eq!(offered.label, "Same change in all 6 files");
    assert_eq!(offered.settings, "cluster-node-timeout 2000");
    session.update(ProjectMessage::Files(FileChange::ApplyToOthers));
    for path in paths(&session).into_iter().filter(|path| path.ends_with(".conf")) {
        assert!(text(&session, path).contains("cluster-node-timeout 2000"), "{path}");
    }
    assert!(text(&session, "redis-replica-3.conf").contains("port 7006"));
    assert_eq!(spread(&session), None, "it is done");
    let toast = view::of(&session).undo.toast.expect("it can be undone");
    assert_eq!(toast.text, "You made the same change in 6 files");
    session.update(UndoMessage::Undo);
    assert_eq!(text(&session, "redis-replica-3.conf"), before.get("redis-replica-3.conf").unwrap());
}
