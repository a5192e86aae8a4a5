//! A driver written for Slotlab 0.1.0, which knows only `Wish::Keep` and `Wish::Forget`, keeps saving labs.

use slotlab::session::page::Page;
use slotlab::session::shelf::ShelfMsg;
use slotlab::session::wish::{Kept, Wish};
use slotlab::session::{Msg, Session};
use slotlab::view;

#[derive(Default)]
struct Driver {
    kept: Kept,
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
    fn apply(&mut self, session: &mut Session, wishes: Vec<Wish>) {
        for wish in wishes {
            match wish {
                Wish::Keep { .. } if self.is_full => {
                    session.update(Msg::NotKept { wish, full: true })
                }
                Wish::Keep { key, value } => _ = self.kept.always.insert(key, value),
                Wish::Forget(key) => _ = self.kept.always.remove(&key),
                _ => {}
            }
        }
    }
    fn send(&mut self, session: &mut Session, msg: Msg) {
        session.update(msg);
        for _ in 0..20 {
            let wishes = session.take_wishes();
            self.apply(session, wishes);
        }
        assert_eq!(session.take_wishes(), [], "it stops retrying");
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
    let wishes = session.last_wishes();
    driver.apply(&mut session, wishes);
    assert_eq!(driver.notes(), ["closed"]);

    let mut session = driver.start();
    let lab = session.shelf.open().lab;
    driver.send(&mut session, Msg::Shelf(ShelfMsg::Delete(lab)));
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
