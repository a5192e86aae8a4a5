//! `Tab`, the test helper that represents one open page in a simulated browser.

use crate::browser::Browser;
use crate::view::{self, View};
use slotlab_app::Session;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, World};
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, Navigation, PlaybackMessage,
};
use slotlab_ui_protocol::page::{NarrationPace, StageKind};
use slotlab_ui_protocol::view::diagram::{Diagram, Table};

pub(crate) struct Tab {
    pub(crate) browser: Browser,
    pub(crate) session: Session,
}

impl Tab {
    pub(crate) fn new() -> Tab {
        Tab::of(Browser::new())
    }
    pub(crate) fn of(mut browser: Browser) -> Tab {
        let session = browser.load();
        Tab { browser, session }
    }
    /// A first visit with this query in its address.
    pub(crate) fn at(query: &str) -> Tab {
        let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        let mut tab = Tab::new();
        tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
        tab
    }
    /// The page after it was closed and opened again.
    pub(crate) fn reopened(mut self) -> Tab {
        self.send(BrowserMessage::Leave);
        let mut tab = Tab::of(self.browser);
        tab.browser.settle(&mut tab.session);
        tab
    }
    pub(crate) fn send(&mut self, msg: impl Into<Message>) {
        self.browser.send(&mut self.session, msg);
    }
    pub(crate) fn navigate(&mut self, msg: Navigation) {
        self.send(Message::Navigate(msg));
    }
    /// Plays for `seconds` of wall clock time.
    pub(crate) fn play(&mut self, seconds: u64) {
        if !self.view().transport.playing {
            self.send(PlaybackMessage::TogglePlay);
        }
        self.browser.wait(&mut self.session, seconds);
    }
    /// Seeks forward by `millis` of simulated time.
    pub(crate) fn skip(&mut self, millis: u64) {
        self.send(PlaybackMessage::Seek(self.world().now().plus_micros(millis * 1000)));
    }
    /// The lines of text on the ring.
    pub(crate) fn labels(&self) -> Vec<String> {
        self.view().stage.labels.into_iter().flat_map(|it| it.lines).map(|it| it.text).collect()
    }
    pub(crate) fn say(&mut self, line: &str) {
        self.send(ConsoleMessage::RunLine(line.into()));
        self.play(1);
    }
    pub(crate) fn view(&self) -> View {
        view::of(&self.session)
    }
    pub(crate) fn world(&self) -> &World {
        self.session.run.as_ref().expect("it runs").world()
    }
    pub(crate) fn node(&self, name: &str) -> ContainerIx {
        let run = self.session.run.as_ref().expect("it runs");
        *run.servers().iter().find(|ix| run.name_of(**ix) == name).expect(name)
    }
    pub(crate) fn kill(&mut self, name: &str) {
        self.send(Message::Act(Action::KillProcess(self.node(name))));
    }
    /// Begins a partition around these nodes.
    pub(crate) fn mark(&mut self, names: &[&str]) {
        self.send(Message::Partition(PartitionMessage::Draw));
        let nodes = names.iter().map(|name| self.node(name)).collect();
        self.send(Message::Partition(PartitionMessage::MarkEnclosed(nodes)));
    }
    pub(crate) fn show(&mut self, view: StageKind) -> Diagram {
        self.navigate(Navigation::View(view));
        self.diagram()
    }
    pub(crate) fn diagram(&self) -> Diagram {
        self.view().diagram.expect("the stage shows a diagram")
    }
    /// The text equivalent of the open view.
    pub(crate) fn tables(&mut self) -> Vec<Table> {
        self.navigate(Navigation::AsText(true));
        let tables = self.diagram().tables;
        self.navigate(Navigation::AsText(false));
        tables
    }
    /// The rows of its first table, with bars between the cells.
    pub(crate) fn rows(&mut self) -> Vec<String> {
        let cells =
            |row: &Vec<String>| row.iter().map(|cell| cell.trim()).collect::<Vec<_>>().join(" | ");
        self.tables()[0].rows.iter().map(cells).collect()
    }
}

#[track_caller]
pub(crate) fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in {text:?}");
}
