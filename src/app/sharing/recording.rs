//! Moments that travel: this one as a link or a file, and what is known of one that came from elsewhere.
//!
//! With the run go the files it was built from and the panels that are open, so that whoever opens it sees
//! what its sender saw, and boots the same. Absent: the clipboard, files, and the page's address (`ui`).

use super::embed_options::{Embedding, Pick};
use super::guest::Guest;
use crate::app::Session;
use crate::app::effects::Wish;
use crate::app::labs::ids::Spot;
use crate::app::labs::pasted_cluster::PasteMsg;
use crate::app::run::Run;
use crate::compose::{Files, labs};
use crate::export;
use crate::say::Lang;
use crate::script::fingerprint;
use crate::seam::msg::Msg;
use crate::seam::page::{ConsoleTab, Dialog};
use crate::timeline::link::LONGEST_LINK;
use crate::timeline::{Recording, Setting};

/// A moment that can be told to others; made when the dialog opens, for time stands still meanwhile.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedMoment {
    /// From the `#` on.
    pub link: String,
}

/// So many actions are told after each of them, for a panic; more take too long.
const MOST_REPORTED: usize = 2_000;

impl Run {
    /// The run up to where it was seen.
    pub(crate) fn whole_recording(&self) -> Recording {
        self.with_zero(self.timeline().whole_recording())
    }
    fn with_zero(&self, recording: Recording) -> Recording {
        Recording { zero: self.zero().micros_since(self.start()), ..recording }
    }
}

impl Session {
    /// This moment, as it can be told to others.
    pub fn recording(&self) -> Option<Recording> {
        let run = self.run.as_ref()?;
        Some(Recording {
            fingerprint: Some(fingerprint(run.world(), &[])),
            setting: Some(Box::new(self.setting())),
            ..run.with_zero(run.timeline().recording())
        })
    }
    /// What lies around this moment.
    fn setting(&self) -> Setting {
        let lab = self.shelf.get(self.shelf.open().lab);
        let ready = labs::ready(self.bench.files());
        Setting {
            name: lab.map(|lab| lab.name.clone()).unwrap_or_default(),
            ready: ready.map(|ready| ready.name.to_owned()).unwrap_or_default(),
            files: if ready.is_some() { Files::new() } else { self.bench.files().clone() },
            lang: self.page.lang.tag().into(),
            panels: self.page.panels(),
        }
    }
    /// This moment as a link, for a report; None if nothing runs, or too much was done.
    pub fn report(&self) -> Option<String> {
        let run = self.run.as_ref()?;
        let few = run.timeline().actions_played().len() <= MOST_REPORTED;
        few.then(|| run.with_zero(run.timeline().recording()).to_link())
    }
    /// Whether the moment fits into a link.
    pub fn fits(&self) -> bool {
        self.share.as_ref().is_some_and(|share| share.link.len() <= LONGEST_LINK)
    }

    /// Gives the learner this moment as a file.
    pub(crate) fn save(&mut self) {
        if let Some(recording) = self.recording() {
            self.wish(Wish::Save { name: "slotlab-run.json".into(), text: recording.to_json() });
        }
    }

    /// Gives the learner this run as a folder that works without this page.
    pub(crate) fn export(&mut self) {
        let Some(run) = &self.run else { return };
        let lang = self.page.lang;
        let files = export::folder(self.bench.files(), run.world(), run.log(), lang);
        self.wish(Wish::Pack { name: "slotlab-lab.zip".into(), files });
    }

    /// Opens a dialog, or none.
    pub(crate) fn show(&mut self, dialog: Option<Dialog>) {
        if dialog == Some(Dialog::Embed) {
            let untouched = self.run.as_ref().is_some_and(|run| run.deeds() == 0);
            let chosen = self.embedding.get_or_insert(Embedding::new(self.page.lang, untouched));
            chosen.first_sketch.take();
            // Who asks from within one of the page's lessons means that lesson.
            let is_ours =
                |id: &&String| self.class.lessons().iter().any(|lesson| lesson.id == **id);
            if let Some(id) = self.class.at.as_ref().map(|at| &at.id).filter(is_ours) {
                chosen.pick(Pick::Lesson(id.clone()));
            }
        }
        self.share = matches!(dialog, Some(Dialog::Share | Dialog::Embed)).then(|| SharedMoment {
            link: self.recording().map(|recording| recording.to_short_link()).unwrap_or_default(),
        });
        if dialog == Some(Dialog::Desk) && self.desk.has_hand_ins() {
            self.wish(Wish::Read("marks"));
        }
        self.page.update(Msg::Dialog(dialog));
        self.pasted = None;
        self.shelf.listed &= dialog.is_none();
        if dialog == Some(Dialog::Paste) {
            self.paste_cluster(PasteMsg::Text(String::new()));
        }
    }

    /// The files that came with a run are a lab of their own; without any it has none.
    pub(crate) fn unpack(&mut self, setting: Option<&Setting>) {
        let ready = setting.and_then(|setting| labs::find(&setting.ready));
        let own = || setting.map(|setting| setting.files.clone()).unwrap_or_default();
        let files = ready.map_or_else(own, |ready| ready.files_in(self.page.lang));
        self.new_lab(files);
        let Some(setting) = setting else { return };
        let open = self.shelf.open().lab;
        self.shelf.christen(open, setting.name.clone());
        self.page.show_panels(&setting.panels);
        if !self.speaks && !setting.lang.is_empty() {
            self.page.lang = Lang::of_tag(&setting.lang);
            self.wish(Wish::Dress);
        }
    }

    /// Says whose run this is, once it is on the page.
    pub(crate) fn welcome(&mut self, recorded: Option<u64>, before: Option<Spot>) {
        let last = || self.shelf.used().into_iter().map(|(id, _)| id).next();
        let before = before.map(|spot| spot.lab).or_else(last);
        let Some(run) = &self.run else { return };
        self.guest = Some(Guest {
            actions: run.timeline().actions_played().len(),
            at: run.world().now(),
            same: recorded.map(|recorded| recorded == fingerprint(run.world(), &[])),
            before,
            // The article around it says whose lab it is.
            greets: self.article.is_none(),
            student: None,
        });
        let typed = run.index().typed().is_empty();
        self.page.console = if typed { ConsoleTab::Log } else { ConsoleTab::Cli };
        self.write_down();
        if let Some(twin) = self.shelf.drop_twin() {
            self.keep_lab(twin);
            let open = self.shelf.open().lab;
            let name = self.shelf.get(open).map(|lab| lab.name.clone()).unwrap_or_default();
            self.shelf.christen(open, name);
        }
    }
}
