//! What the script calls. The argument lies on the host's tray, and so does the answer afterwards.

#![expect(unsafe_code, reason = "the script calls by name; no other symbol has one of these")]

use std::cell::RefCell;

use slotlab::backstage::Backstage;
use slotlab::seam::{Crossing, Down, Hello, pack, unpack};
use slotlab::session::Session;
use slotlab::session::class::pile::LentPaper;
use slotlab::what_if::{Job, Runner};

use crate::host::{GAUGES, give, take};

thread_local! {
    /// There is a session once the engine was greeted.
    static BACKSTAGE: RefCell<Option<Backstage>> = const { RefCell::new(None) };
    /// In a worker of the pool: it keeps a settled cluster from one job to the next.
    static RUNNER: RefCell<Runner> = RefCell::default();
}

/// The `Response` that answers a `Hello`, and after that a `Down`.
#[unsafe(no_mangle)]
extern "C" fn hear() {
    let said = take();
    let response = BACKSTAGE.with_borrow_mut(|backstage| match backstage {
        Some(backstage) => {
            let up = backstage.hear(Down::from_bytes(&said));
            backstage.complete(up)
        }
        None => {
            let Hello { kept, page } = Hello::from_bytes(&said);
            let mut session = Session::start(&kept, page);
            session.enable_atomic_writes();
            let (started, up) = Backstage::with_session(session, GAUGES);
            backstage.insert(started).complete(up)
        }
    });
    give(&response.to_bytes());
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

/// Takes one byte: whether a pool of workers runs the jobs of the topic "What if". Answers if there are jobs for it.
#[unsafe(no_mangle)]
extern "C" fn set_pool() {
    let has_pool = take() == [1];
    if BACKSTAGE
        .with_borrow_mut(|backstage| backstage.as_mut().is_some_and(|it| it.set_pool(has_pool)))
    {
        give(&[1]);
    }
}

/// A job for a worker of the pool, if there is one. It is JSON, since a spec leaves out fields.
#[unsafe(no_mangle)]
extern "C" fn lend_job() {
    if let Some(job) = BACKSTAGE.with_borrow_mut(|backstage| backstage.as_mut()?.lend_job()) {
        give(&serde_json::to_vec(&job).expect("a job has no map with other keys than texts"));
    }
}

/// Runs a job that an engine has lent.
#[unsafe(no_mangle)]
extern "C" fn run_job() {
    let (id, job): (u64, Job) =
        serde_json::from_slice(&take()).expect("both workers are of one build");
    let output = RUNNER.with_borrow_mut(|runner| runner.run(&job));
    give(
        &serde_json::to_vec(&(id, output))
            .expect("an output has no map with other keys than texts"),
    );
}

/// Takes its output.
#[unsafe(no_mangle)]
extern "C" fn accept_output() {
    let (id, output) = serde_json::from_slice(&take()).expect("both workers are of one build");
    BACKSTAGE
        .with_borrow_mut(|backstage| backstage.as_mut().map(|it| it.accept_output(id, output)));
}
