//! A driver written for Slotlab 0.1.0, which knows only `Effect::Keep` and `Effect::Forget`, keeps saving labs.

use crate::view;
use slotlab::app::Session;
use slotlab::app::effects::{BrowserState, Effect};
use slotlab::app::labs::store::LabStoreMsg;
use slotlab::protocol::msg::Msg;
use slotlab::protocol::page::Page;

#[derive(Default)]
struct Driver {
    kept: BrowserState,
    is_full: bool,
}

impl Driver {
    fn start(&mut self) -> Session {
        self.kept.luck += 1000;
        let mut session = Session::start(&self.kept, Page::default());
        while session.is_opening() {
            session.update(Msg::Frame { elapsed: 0 });
        }
        session
    }
    fn apply(&mut self, session: &mut Session, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Keep { .. } if self.is_full => {
                    session.update(Msg::NotKept { wish: effect, full: true })
                }
                Effect::Keep { key, value } => _ = self.kept.always.insert(key, value),
                Effect::Forget(key) => _ = self.kept.always.remove(&key),
                _ => {}
            }
        }
    }
    fn send(&mut self, session: &mut Session, msg: Msg) {
        session.update(msg);
        for _ in 0..20 {
            let effects = session.take_effects();
            self.apply(session, effects);
        }
        assert_eq!(session.take_effects(), [], "it stops retrying");
    }
    fn write(&mut self, session: &mut Session, text: &str) {
        self.send(session, Msg::Edit { file: "notes.txt".into(), text: text.into() });
        self.send(session, Msg::Leave);
    }
    /// The notes in each lab that a new session lists.
    fn notes(&mut self) -> Vec<String> {
        let session = self.start();
        let labs = session.shelf.used();
        labs.iter().filter_map(|(_, lab)| Some(lab.files.get("notes.txt")?.to_owned())).collect()
    }
}

#[test]
fn labs_reopen_and_old_copies_do_not_pile_up() {
    let mut driver = Driver::default();
    for visit in ["one", "two", "three", "four", "five"] {
        let mut session = driver.start();
        driver.write(&mut session, visit);
        assert_eq!(driver.notes(), [visit]);
        assert!(driver.kept.always.len() <= 2, "{:?}", driver.kept.always.keys());
    }
    let mut session = driver.start();
    session.update(Msg::Edit { file: "notes.txt".into(), text: "closed".into() });
    let effects = session.last_effects();
    driver.apply(&mut session, effects);
    assert_eq!(driver.notes(), ["closed"]);

    let mut session = driver.start();
    let lab = session.shelf.open().lab;
    driver.send(&mut session, Msg::Shelf(LabStoreMsg::Delete(lab)));
    assert_eq!(driver.notes(), [""; 0]);
}

#[test]
fn a_refused_write_removes_nothing_and_is_shown_until_one_succeeds() {
    let mut driver = Driver::default();
    let mut session = driver.start();
    driver.write(&mut session, "saved");
    let mut session = driver.start();
    driver.is_full = true;
    driver.write(&mut session, "refused");
    assert!(view::of(&session).shelf.unsaved);
    assert_eq!(driver.notes(), ["saved"]);
    driver.is_full = false;
    driver.write(&mut session, "saved again");
    assert!(!view::of(&session).shelf.unsaved);
    assert_eq!(driver.notes(), ["saved again"]);
}
