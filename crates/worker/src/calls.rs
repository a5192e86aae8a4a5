//! The functions that the wasm engine exports to JavaScript. Each reads its argument from the host's transfer buffer
//! (see `host`) and writes its result there.

#![expect(unsafe_code, reason = "the script calls by name; no other symbol has one of these")]

use std::cell::{Cell, RefCell};

use slotlab_app::Session;
use slotlab_app::backend::Backend;
use slotlab_app::classroom::grading_job::GradingJob;
use slotlab_engine::script;
use slotlab_ui_protocol::messages::{Message, Request};
use slotlab_ui_protocol::{Hello, WireFormat, pack, unpack};
use slotlab_what_if::analysis::{Job, Runner};

use crate::host::{GAUGES, read_buffer, write_buffer};

thread_local! {
    /// The engine, which is created by the first `Hello`.
    static BACKEND: RefCell<Option<Backend>> = const { RefCell::new(None) };
    /// Used in a pool worker: it caches a settled cluster between jobs.
    static RUNNER: RefCell<Runner> = RefCell::default();
    /// The latest argument of [`set_partial`], which the script also calls before there is a session.
    static IS_PARTIAL: Cell<bool> = const { Cell::new(false) };
}

/// Handles a `Hello` on the first call and a `Request` on later ones, and replies with an `Update`. An empty request is
/// one that the user has cancelled.
#[unsafe(export_name = "hear")]
extern "C" fn handle_request() {
    let said = read_buffer();
    let update = BACKEND.with_borrow_mut(|backend| match backend {
        Some(backend) if said.is_empty() => {
            backend.handle(Request::Message(Message::Frame { elapsed: 0 }))
        }
        Some(backend) => backend.handle(Request::from_bytes(&said)),
        None => {
            let Hello { browser_state: kept, page } = Hello::from_bytes(&said);
            let mut session = Session::start(&kept, page);
            session.is_program_partial = IS_PARTIAL.get();
            let (started, update) = Backend::new(session, GAUGES);
            *backend = Some(started);
            update
        }
    });
    write_buffer(&update.to_bytes());
}

/// Returns a student's submission for another worker to [`grade`], if many are waiting.
#[unsafe(no_mangle)]
extern "C" fn lend() {
    if let Some(job) =
        BACKEND.with_borrow_mut(|backend| backend.as_mut()?.classroom().take_grading_job())
    {
        write_buffer(&pack(&job));
    }
}

/// Replays and grades a submission from `lend`.
#[unsafe(no_mangle)]
extern "C" fn grade() {
    write_buffer(&pack(&unpack::<GradingJob>(&read_buffer()).grade()));
}

/// Accepts the result of `grade`.
#[unsafe(no_mangle)]
extern "C" fn take_back() {
    let graded = unpack(&read_buffer());
    BACKEND.with_borrow_mut(|backend| {
        if let Some(backend) = backend {
            backend.classroom().finish_grading_job(graded);
        }
    });
}

/// Takes one byte: whether a worker pool runs the "What if" jobs. Replies with a byte if there are jobs for the pool.
#[unsafe(no_mangle)]
extern "C" fn set_pool() {
    let has_pool = read_buffer() == [1];
    if BACKEND.with_borrow_mut(|backend| backend.as_mut().is_some_and(|it| it.set_pool(has_pool))) {
        write_buffer(&[1]);
    }
}

/// Takes one byte: whether parts of this program have yet to be downloaded. Replies with a byte if remedies wait
/// for them.
#[unsafe(no_mangle)]
extern "C" fn set_partial() {
    let is_partial = read_buffer() == [1];
    IS_PARTIAL.set(is_partial);
    if BACKEND.with_borrow_mut(|it| it.as_mut().is_some_and(|it| it.set_partial(is_partial))) {
        write_buffer(&[1]);
    }
}

/// A job for a worker of the pool, if there is one. It is JSON, since a spec leaves out fields.
#[unsafe(no_mangle)]
extern "C" fn lend_job() {
    if let Some(job) = BACKEND.with_borrow_mut(|backend| backend.as_mut()?.take_job()) {
        write_buffer(
            &serde_json::to_vec(&job).expect("a job has no map with other keys than texts"),
        );
    }
}

/// Runs a job from `lend_job`.
#[unsafe(no_mangle)]
extern "C" fn run_job() {
    let (id, job): (u64, Job) =
        serde_json::from_slice(&read_buffer()).expect("both workers are of one build");
    let output = RUNNER.with_borrow_mut(|runner| runner.run(&job));
    write_buffer(
        &serde_json::to_vec(&(id, output))
            .expect("an output has no map with other keys than texts"),
    );
}

/// Accepts the output of `run_job`.
#[unsafe(no_mangle)]
extern "C" fn accept_output() {
    let (id, output) =
        serde_json::from_slice(&read_buffer()).expect("both workers are of one build");
    BACKEND.with_borrow_mut(|backend| backend.as_mut().map(|it| it.accept_output(id, output)));
}

/// Plays a transcript, and replies with the same transcript with this program's output. The tests call it, to check that
/// the published engine behaves like the native one.
#[unsafe(no_mangle)]
extern "C" fn play_transcript() {
    let recorded = String::from_utf8(read_buffer()).expect("a transcript is UTF-8");
    let mut runner = script::Runner::default();
    write_buffer(script::rewritten(&recorded, |input| runner.run(input)).as_bytes());
}
