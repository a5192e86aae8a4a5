//! Tests of the page's behaviour without a browser. Run one module with `cargo test --test page -- undo::`.
//!
//! They are one test binary, because each further one would compile the view's types again.

#[path = "../support/browser.rs"]
mod browser;
#[path = "../support/layout.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod layout;
#[path = "../support/parallel.rs"]
mod parallel;
#[path = "../support/seeds.rs"]
mod seeds;

mod application;
mod article;
mod assignment;
mod attempts;
mod bar;
mod branches;
mod builder;
mod card;
mod challenge_format;
mod challenge_list;
mod challenges;
mod classes;
mod classroom;
mod console_after_failure;
mod controls;
mod course;
mod data;
mod design_editor;
mod design_trials;
mod diagnosis_card;
mod director;
mod docker;
mod drills;
mod empty_lab;
mod explanations;
mod failures_panel;
mod files;
mod formats;
mod geometry;
mod gradable;
mod gradebook;
mod hand_out;
mod hashing;
mod history;
mod individual;
mod journeys;
mod kept;
mod keys_panel;
mod labs;
mod lesson_controls;
mod lesson_digests;
mod lesson_inputs;
mod lessons;
mod line;
mod links;
mod locales;
mod new_address;
mod newer_links;
mod node_removal;
mod nodes_panel;
mod operations;
mod operator;
mod password;
mod paste;
mod pins;
mod plain_driver;
mod playground;
mod points;
mod presented;
mod protocol;
mod released;
mod released_view;
mod reloaded;
mod replay;
mod reproducible;
mod resume;
mod samples;
mod shell;
mod short_links;
mod skipped;
mod slots;
mod stage;
mod step_card;
mod steps;
mod storage;
mod story;
mod tab;
mod teacher_dialog;
mod terminal;
mod timeline;
mod traffic;
mod transcript;
mod truth;
mod undo;
mod uploads;
mod versions;
mod view;
mod views;
mod what_if;
