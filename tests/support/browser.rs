//! A fake browser for page tests. It carries out a session's effects on its storage, history and downloads.

#![allow(dead_code, reason = "each test uses a part of it")]

use slotlab_app::Session;
use slotlab_ui_protocol::effect::{BrowserState, Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::speed::{PlaybackSpeed, REAL_TIME};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::storage::StorageBackend;
use std::collections::BTreeMap;

/// The state that a browser keeps between page loads.
#[derive(Default)]
pub(crate) struct Browser {
    pub(crate) always: BTreeMap<String, String>,
    pub(crate) noted: BTreeMap<String, String>,
    /// The lab ID of each history entry.
    pub(crate) steps: Vec<u64>,
    /// The storage quota in bytes; `None` if storage is unavailable.
    pub(crate) quota: Option<usize>,
    /// The downloaded files, by name.
    pub(crate) files: BTreeMap<String, String>,
    /// How many pages were loaded.
    pub(crate) loads: u64,
    /// The build that it loads.
    pub(crate) build: u64,
}

impl Browser {
    /// A browser with storage, in which the learner chose real-time speed.
    pub(crate) fn new() -> Browser {
        let mut browser = Browser { quota: Some(5_000_000), ..Browser::default() };
        browser.always.insert("speed".into(), PlaybackSpeed::Fixed(REAL_TIME).to_stored());
        browser
    }
    /// Another window of the same browser.
    pub(crate) fn window(&self) -> Browser {
        Browser { always: self.always.clone(), loads: self.loads + 100, ..Browser::new() }
    }
    pub(crate) fn load(&mut self) -> Session {
        self.load_at(None)
    }
    pub(crate) fn load_at(&mut self, link: Option<String>) -> Session {
        let mut session = self.start(link);
        self.serve(&mut session);
        session
    }
    /// A session whose first effects are pending, so its lessons have not arrived.
    pub(crate) fn start(&mut self, link: Option<String>) -> Session {
        self.loads += 1;
        let kept = BrowserState {
            local_storage: self.always.clone(),
            session_storage: self.noted.clone(),
            lab: self.steps.last().copied().filter(|_| link.is_none()),
            link,
            date: 1_800_000_000_000,
            tab_id: self.loads * 1000,
            build: Some(self.build),
            article: None,
        };
        Session::start(&kept, Page::default())
    }
    pub(crate) fn send(&mut self, session: &mut Session, msg: impl Into<Message>) {
        session.update(msg);
        self.serve(session);
    }
    /// Runs frames for `seconds` of wall clock time.
    pub(crate) fn wait(&mut self, session: &mut Session, seconds: u64) {
        for _ in 0..seconds * 20 {
            self.send(session, Message::Frame { elapsed: 50_000 });
        }
    }
    /// Runs frames until a run that is being replayed has opened.
    pub(crate) fn settle(&mut self, session: &mut Session) {
        while session.is_opening() {
            self.send(session, Message::Frame { elapsed: 0 });
        }
    }
    pub(crate) fn reload(&mut self, mut session: Session) -> Session {
        self.send(&mut session, BrowserMessage::Leave);
        self.load()
    }
    pub(crate) fn serve(&mut self, session: &mut Session) {
        for _ in 0..100 {
            let effects = session.take_effects();
            if effects.is_empty() {
                return;
            }
            effects.into_iter().for_each(|effect| self.carry_out(session, effect));
        }
        panic!("the session never stops wishing");
    }
    pub(crate) fn carry_out(&mut self, session: &mut Session, effect: Effect) {
        match effect {
            Effect::SetPreference { ref key, ref value } => {
                if !self.set_evicting_cache(key, value) {
                    session.update(BrowserMessage::SaveFailed {
                        effect,
                        is_full: self.quota.is_some(),
                    });
                    // The page's backend also calls this after every response.
                    session.last_effects();
                }
            }
            Effect::Store(ref write) => {
                if !write.apply(self) {
                    session.update(BrowserMessage::SaveFailed {
                        effect,
                        is_full: self.quota.is_some(),
                    });
                    session.last_effects();
                } else if write.confirm {
                    session.update(Message::Storage(StorageMessage::Saved(write.key.clone())));
                }
            }
            Effect::RemovePreference(key) => {
                self.always.remove(&key);
            }
            Effect::SetTabValue { key, value: Some(value) } => {
                self.noted.insert(key, value);
            }
            Effect::SetTabValue { key, value: None } => {
                self.noted.remove(&key);
            }
            Effect::UpdateHistory(HistoryUpdate::Replace, lab) => {
                self.steps.pop();
                self.steps.push(lab);
            }
            Effect::UpdateHistory(_, lab) => self.steps.push(lab),
            Effect::FetchLessons(lang) => {
                let text = lessons(lang.tag());
                session.update(Message::Lessons(LessonsMessage::Fetched(lang, Some(text))));
            }
            Effect::DownloadText { name, text } => {
                self.files.insert(name, text);
            }
            Effect::DownloadArchive { .. }
            | Effect::CopyTranscript
            | Effect::Copy(_)
            | Effect::Focus(_)
            | Effect::Select(_)
            | Effect::ScrollIntoView(_)
            | Effect::ScrollToTop(_)
            | Effect::FocusNode
            | Effect::OpenWindow(_)
            | Effect::ResetTextScroll
            | Effect::CopyOrDownload { .. }
            | Effect::ApplyTheme => {}
        }
    }
}

impl StorageBackend for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.always.get(key).cloned()
    }
    fn set(&mut self, key: &str, value: &str) -> bool {
        let others = self.always.iter().filter(|(other, _)| *other != key);
        let size = value.len() + others.map(|(_, value)| value.len()).sum::<usize>();
        // As in browsers, a write that does not add to the total always succeeds.
        let shrinks = self.always.get(key).is_some_and(|old| value.len() <= old.len());
        let fits = self.quota.is_some_and(|room| size <= room || shrinks);
        if fits {
            self.always.insert(key.into(), value.into());
        }
        fits
    }
    fn remove(&mut self, key: &str) {
        self.always.remove(key);
    }
}

/// All lessons in a language, as the page fetches them.
pub(crate) fn lessons(tag: &str) -> String {
    let folder = std::path::Path::new("../../www/lessons").join(tag);
    let mut files: Vec<_> = std::fs::read_dir(folder).expect("lessons").flatten().collect();
    files.sort_by_key(std::fs::DirEntry::path);
    let text = |file: &std::fs::DirEntry| {
        let path = file.path();
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        format!("=== {name}\n{}\n", std::fs::read_to_string(&path).expect("UTF-8").trim_end())
    };
    files.iter().map(text).collect()
}
