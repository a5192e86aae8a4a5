//! What the script calls. The argument lies on the host's tray, and so does the answer afterwards.

#![expect(unsafe_code, reason = "the script calls by name; no other symbol has one of these")]

use std::cell::RefCell;

use slotlab::backstage::Backstage;
use slotlab::seam::{Crossing, Down, Hello, pack, unpack};
use slotlab::session::Session;
use slotlab::session::class::pile::LentPaper;

use crate::host::{GAUGES, give, take};

thread_local! {
    /// There is a session once the engine was greeted.
    static BACKSTAGE: RefCell<Option<Backstage>> = const { RefCell::new(None) };
}

/// The `Up` that answers a `Hello`, and after that a `Down`.
#[unsafe(no_mangle)]
extern "C" fn hear() {
    let said = take();
    let up = BACKSTAGE.with_borrow_mut(|backstage| match backstage {
        Some(backstage) => backstage.hear(Down::from_bytes(&said)),
        None => {
            let Hello { kept, page } = Hello::from_bytes(&said);
            let mut session = Session::start(&kept, page);
            session.enable_atomic_writes();
            let (started, up) = Backstage::with_session(session, GAUGES);
            *backstage = Some(started);
            up
        }
    });
    give(&up.to_bytes());
}

/// A hand-in for another worker to [`grade`], if many wait.
#[unsafe(no_mangle)]
extern "C" fn lend() {
    if let Some(lent) = BACKSTAGE.with_borrow_mut(|backstage| backstage.as_mut()?.desk().lend()) {
        give(&pack(&lent));
    }
}

/// Plays a hand-in that an engine has lent.
#[unsafe(no_mangle)]
extern "C" fn grade() {
    give(&pack(&unpack::<LentPaper>(&take()).grade()));
}

/// What came of it.
#[unsafe(no_mangle)]
extern "C" fn take_back() {
    let graded = unpack(&take());
    BACKSTAGE.with_borrow_mut(|backstage| {
        if let Some(backstage) = backstage {
            backstage.desk().take_back(graded);
        }
    });
}
