//! The application: everything that the page does, without a browser or a clock. A message changes the [`Session`], and
//! [`view`] computes what the page shows of it. A frame message brings the elapsed time, and whatever the browser has
//! to do is returned as an effect.
//!
//! Each of these modules imports only those above it, which `tests/tidy/app.rs` checks.
//!
//! | Module | Responsibility |
//! |---|---|
//! | [`formats`] | The files of lessons, the course, assignments and hand-ins |
//! | [`simulation`] | The open run and what observes it: playback, narration, the console and the simulated application |
//! | [`controls`] | What the user does to the cluster: the Nodes, Keys and Failures panels, and "Why is it down?" |
//! | [`tools`] | The cluster builder, and the page's What if |
//! | [`labs`] | The file editor, saved labs, browser storage, Undo and sharing |
//! | [`lessons`] | The state of a lesson: progress, answers, scores, controls and forms |
//! | [`picture`] | The ring and the other diagrams |
//! | [`classroom`] | The teacher's side: classes, exercises, grading, the gradebook and feedback |
//! | `learning` | The Learn page, challenges, and the operations that take a learner through a lesson |
//! | [`session`], [`view`] | Routing and the operations that involve several features; the whole view |
//! | [`article`], [`api`], [`verify`] | An article's code blocks, its requests to an embed, and testing an exercise |
//! | [`backend`], [`inspect`] | Driving a session from the worker, and reading it in tests |
//!
//! The one exception is that a stored lab includes the learner's place in its lesson.
//!
//! A feature's files hold its state and logic, and its `view/` folder computes what the page shows: text, geometry, and
//! which buttons are enabled. State never imports a view. A feature's logic gets a handler with its own state and a
//! `Context`; only views, `session`, `learning::flow` and `classroom::grading` see the whole session. Only `Playback`
//! starts and stops time.

pub(crate) mod address;
pub mod api;
pub mod article;
pub mod backend;
pub mod classroom;
pub mod controls;
pub mod effects;
pub mod formats;
pub mod inspect;
pub mod labs;
pub(crate) mod learning;
pub mod lessons;
pub(crate) mod links;
mod notice;
pub(crate) mod numbers;
pub mod picture;
pub mod session;
pub mod simulation;
pub mod text_width;
pub mod tools;
pub mod verify;
pub mod view;
pub(crate) mod warnings;

pub use notice::Notice;
pub use session::state::Session;
