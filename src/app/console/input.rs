//! The console: a line that is typed, and what comes of it.
//!
//! Who gets the line is [`Foreground`]'s business, what a shell makes of it `shell`'s. While time stands still a
//! command takes the time that its answer takes. Absent: what it looks like.

pub use slotlab_seam::msg::console::{HEIGHT, Press};

use super::shell;
use super::shell::availability::asks;
use super::shell::command::is_for_a_shell;
use super::shell::suggest::Suggestion;
use super::shell::{LineEffect, ShellReply, availability, complete, suggest};
use super::terminal::Foreground;
use crate::app::Session;
use crate::app::effects::Wish;
use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::seam::msg::Msg;
use crate::seam::page::{ConsoleTab, Panel};
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, ClientId, Place, What};
use crate::words::Millis;

/// Lines that have room above the prompt, the typed one included.
pub const ROOM: usize = 3;
/// In lower or narrower windows, in pixels, no panel opens by itself.
const ROOMY: (f64, f64) = (900.0, 825.0);

/// Whether a long answer opens the panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Unfold {
    /// Nobody waits for an answer. What a button typed opens nothing: who presses it looks at the stage.
    #[default]
    Rests,
    /// That of the line which was typed now does.
    May,
    /// It did.
    Did,
    /// The learner closed it again: it stays as they left it.
    Never,
}

/// For so long a command may move a clock that stands still.
const PATIENCE: Millis = Millis(100);

impl Session {
    /// Whether whoever has the keyboard reads nothing now.
    pub fn is_busy(&self) -> bool {
        let (Some(run), Some(Foreground::Cli(client))) = (&self.run, self.foreground()) else {
            return false;
        };
        !run.is_at_prompt(client)
    }
    /// Who has the keyboard: the server that was chosen last, or whoever had it in the run.
    pub fn foreground(&self) -> Option<Foreground> {
        let run = self.run.as_ref()?;
        if let Some(node) = self.asked.filter(|ix| run.servers().contains(ix)) {
            // A terminal that followed a redirection is another node's now; one that waits is of no use.
            let asks = |&client: &_| asks(run, client) == Some(node) && run.is_at_prompt(client);
            let own = run.terminal(node, self.follow).filter(asks);
            return Some(own.map_or(Foreground::Fresh(node), Foreground::Cli));
        }
        let front = run.foreground().or_else(|| suggest::home(run).map(Foreground::Fresh))?;
        Some(self.heir(run, front).map_or(front, Foreground::Fresh))
    }
    /// The node that the prompt leads to.
    pub fn asked(&self) -> Option<ContainerIx> {
        let run = self.run.as_ref()?;
        match self.foreground()? {
            Foreground::Fresh(node) => Some(node),
            Foreground::Cli(client) => asks(run, client),
            Foreground::Shell(Place::Container(ix)) => Some(ix),
            Foreground::Shell(Place::Host) => None,
        }
    }
    /// What the prompt suggests while nothing is typed.
    pub fn offer(&self) -> Option<Suggestion> {
        let run = self.run.as_ref()?;
        match suggest::offer(run, self.foreground()?, self.follow) {
            Some(Suggestion::GoOn { silent, why, since, to, line }) => {
                let known = suggest::keeper(run).or_else(|| self.detour.around(run, silent));
                let to = known.unwrap_or(to);
                Some(Suggestion::GoOn { silent, why, since, to, line })
            }
            line => {
                // In a lesson it would be the answer.
                let may = self.class.at.is_none() && self.is_at_command();
                let mend = if may { suggest::mend(run) } else { None };
                mend.map(Suggestion::Line).or(line)
            }
        }
    }
    /// Whether what is typed is for the node, not for a shell.
    pub fn types_to_redis(&self) -> bool {
        let shell = matches!(self.foreground(), Some(Foreground::Shell(_)));
        !shell && !is_for_a_shell(&self.typing.line)
    }

    pub(crate) fn press(&mut self, press: Press) {
        match press {
            Press::Offer => self.take_offer(),
            Press::Older => self.typing.older(),
            Press::Newer => self.typing.newer(),
            Press::Complete => self.complete(),
            Press::Interrupt => self.interrupt(),
            Press::EndOfInput => self.end_of_input(),
            Press::Clear => self.clear_screen(),
            Press::Search => self.typing.search(),
            Press::Take => self.typing.end_search(true),
            Press::Forget => self.typing.end_search(false),
        }
    }
    /// Enter. An empty line runs nothing: what is suggested there, nobody has typed. But it looks typed to some, so
    /// the first Enter types it, and the second one runs it. To a question nobody says yes by accident.
    ///
    /// A line runs at the moment that is on the screen, however one came there.
    pub(crate) fn submit(&mut self) {
        let blank = self.typing.line.trim().is_empty() && !self.typing.searches();
        let line = self.typing.take();
        if !blank {
            self.obey(line);
            self.await_answer(Unfold::May);
        } else if let Some(Suggestion::Line(line)) = self.offer().filter(|_| self.is_at_command()) {
            if self.run.as_ref().is_some_and(suggest::found_it_closed) {
                // It was typed, and lost with its connection: that is what is meant.
                self.say(&line);
            } else {
                self.typing.set(line);
            }
        }
    }
    /// Whether a new line would be a command, not an answer.
    fn is_at_command(&self) -> bool {
        match (&self.run, self.foreground()) {
            (Some(run), Some(Foreground::Cli(client))) => run.is_at_command(client),
            (_, front) => front.is_some(),
        }
    }
    /// A suggested line is typed, and waits for Enter; a way on is taken.
    fn take_offer(&mut self) {
        match self.offer() {
            Some(Suggestion::Line(line)) => self.typing.set(line),
            Some(Suggestion::GoOn { to, line, .. }) => self.go_on(to, line),
            None => {}
        }
    }
    /// Types a line and submits it, for whoever pressed a button instead. Where the node of the prompt is
    /// down, one that answers is asked.
    pub(crate) fn say(&mut self, line: &str) {
        if let Some(Suggestion::GoOn { to, .. }) = self.offer() {
            self.stop_waiting();
            self.asked = Some(to);
        } else if self.is_busy() {
            // What runs goes on; another redis-cli is asked.
            self.asked = self.run.as_ref().and_then(suggest::home);
        } else if let Some(sound) = self.sound_instead() {
            self.asked = Some(sound);
        }
        self.typing.set(String::new());
        self.typing.remember(line);
        self.obey(line.to_owned());
        self.await_answer(Unfold::Rests);
    }

    /// Whom to ask instead of a server that refuses because it is cut off, while others serve.
    fn sound_instead(&self) -> Option<ContainerIx> {
        let run = self.run.as_ref()?;
        let asked = match self.foreground()? {
            Foreground::Cli(client) => asks(run, client)?,
            Foreground::Fresh(node) => node,
            Foreground::Shell(_) => return None,
        };
        let is_sound = |ix: &ContainerIx| {
            let node = run.world().node(*ix);
            node.is_some_and(|node| node.cluster().state_ok())
        };
        let answers =
            |ix: &&ContainerIx| is_sound(ix) && availability::why_fresh(run, **ix).is_none();
        if is_sound(&asked) {
            return None;
        }
        run.servers().iter().find(answers).copied()
    }

    fn obey(&mut self, line: String) {
        let Some(front) = self.foreground() else { return };
        let client = match front {
            _ if is_for_a_shell(&line) => return self.tell_shell(front, line),
            Foreground::Shell(_) => return self.tell_shell(front, line),
            Foreground::Cli(client) => Some(client),
            Foreground::Fresh(node) => self.connect(node),
        };
        let Some(client) = client else { return };
        self.asked = None;
        self.act(Action::Type { client, line });
        self.wait_for_prompt(client);
    }

    /// A line for a shell: it is written down, and then done.
    fn tell_shell(&mut self, front: Foreground, line: String) {
        let Some(run) = &self.run else { return };
        let at = shell::place(run, front, &line);
        let then = shell::answer(run, &line, at).then;
        self.asked = None;
        self.act(Action::Shell { at, line });
        let LineEffect::Act(actions) = then else { return };
        for action in actions {
            if let Some(client) = self.act(action).and_then(|done| done.client) {
                self.wait_for_prompt(client);
            }
        }
    }

    fn wait_for_prompt(&mut self, client: ClientId) {
        if self.playback.playing {
            return;
        }
        let wall = self.playback.wall;
        let Some(run) = &mut self.run else { return };
        let end = run.world().now() + PATIENCE;
        while run.world().now() < end && !run.is_at_prompt(client) {
            run.advance(run.world().now().plus_micros(100), wall);
        }
        // In so short a time a vote can be over: what is told is what is there.
        self.playback.director.follow(0, run.beats());
    }

    /// Opens the panel for an answer that has no room above the prompt.
    pub(crate) fn unfold(&mut self) {
        let window = self.page.window;
        let roomy = ROOMY.0 <= window.0 && ROOMY.1 <= window.1;
        let Some(run) = self.run.as_ref().filter(|_| roomy && !self.page.open.console) else {
            return;
        };
        // In a lesson it would lie over what is read and asked.
        if self.unfold == Unfold::May && self.class.at.is_none() && has_long_answer(run) {
            self.unfold = Unfold::Did;
            self.page.update(Msg::Console(ConsoleTab::Cli));
        }
    }
    fn await_answer(&mut self, unfold: Unfold) {
        if self.unfold != Unfold::Never {
            self.unfold = unfold;
        }
    }
    /// The learner opens or closes the panel.
    pub(crate) fn fold(&mut self) {
        if self.page.open.console && self.unfold == Unfold::Did {
            self.unfold = Unfold::Never;
        }
        self.page.update(Msg::Panel(Panel::Console));
    }

    /// Starts `redis-cli` against a node; in a container that is down Docker says so.
    fn connect(&mut self, node: ContainerIx) -> Option<ClientId> {
        let run = self.run.as_ref()?;
        let (at, mut argv) = run.way_to(node, self.follow);
        if let Some(password) = run.given_password(node) {
            argv.extend(["--no-auth-warning", "-a", password].map(str::to_owned));
        }
        if at != Place::Host && run.world().node(node).is_none() {
            let name = run.container_name(node);
            let line = format!("docker exec -it {name} redis-cli {}", argv.join(" "));
            self.tell_shell(Foreground::Shell(Place::Host), line);
            return None;
        }
        self.act(Action::OpenClient { at, argv })?.client
    }
    fn open(&mut self, node: ContainerIx) {
        if let Some(client) = self.connect(node) {
            self.asked = None;
            self.wait_for_prompt(client);
        }
    }

    /// Ctrl-C: forgets the line; if there is none, ends what runs.
    fn interrupt(&mut self) {
        if !self.typing.line.is_empty() || self.typing.searches() {
            return self.typing.end_search(false);
        }
        let question = match self.foreground() {
            Some(Foreground::Cli(client)) => Some(client),
            Some(Foreground::Fresh(_) | Foreground::Shell(_)) | None => None,
        };
        let Some(run) = &self.run else { return };
        let question = question.filter(|&client| !run.is_at_command(client));
        if let Some(client) = question.or_else(|| run.busy()) {
            self.end_with_ctrl_c(client);
        } else if self.is_following() {
            // It also ends `docker compose logs -f`.
            let (at, line) = (Place::Host, shell::INTERRUPT.to_owned());
            self.act(Action::Shell { at, line });
        }
    }

    pub(crate) fn end_with_ctrl_c(&mut self, client: ClientId) {
        let before = self.asked();
        self.act(Action::Interrupt(client));
        self.wait_for_prompt(client);
        // redis-cli has ended, and the next one is started where the prompt was: it may have followed a
        // redirection since it was started, and one that was used before talks to another node.
        if !matches!(self.foreground(), Some(Foreground::Shell(_))) {
            self.asked = before;
        }
    }
    fn is_following(&self) -> bool {
        self.run.as_ref().is_some_and(shell::is_following)
    }
    /// Ctrl-D on an empty line: the program ends, and what is below it has the keyboard.
    fn end_of_input(&mut self) {
        match self.foreground().filter(|_| self.typing.line.is_empty()) {
            Some(Foreground::Cli(_) | Foreground::Shell(Place::Container(_))) => {
                self.obey("exit".into())
            }
            // There is nothing below; but a shell is what was wanted.
            Some(Foreground::Fresh(node)) => {
                self.open(node);
                self.obey("exit".into());
            }
            Some(Foreground::Shell(Place::Host)) | None => {}
        }
    }
    /// The Tab key.
    fn complete(&mut self) {
        if let (true, Some(Suggestion::Line(line))) = (self.typing.line.is_empty(), self.offer()) {
            return self.typing.set(line);
        }
        let redis = self.types_to_redis();
        let Some(run) = &self.run else { return };
        self.typing.complete(|line| complete::lines(run, line, redis));
    }
    /// Ctrl-L: the screen begins anew.
    fn clear_screen(&mut self) {
        self.wiped = self.run.as_ref().and_then(|run| run.log().last()).map(|entry| entry.id);
    }
    /// To the first moment, and on from there.
    pub(crate) fn watch_boot(&mut self) {
        self.page.update(Msg::Console(ConsoleTab::Compose));
        if let Some(run) = &mut self.run {
            run.seek(run.start());
            self.playback.playing = true;
        }
    }
    /// Opens a tab of the panel; in the console's own one types, unless that would bring up a phone's
    /// keyboard over it.
    pub(crate) fn show_tab(&mut self, tab: ConsoleTab) {
        self.page.update(Msg::Console(tab));
        if tab == ConsoleTab::Cli && ROOMY.0 <= self.page.window.0 {
            self.wish(Wish::Focus("cli"));
        }
    }
    /// Somebody wants to talk to a node.
    pub(crate) fn talk_to(&mut self, node: ContainerIx) {
        self.close_menu();
        self.asked = Some(node);
        self.wish(Wish::Focus("cli"));
    }
}

/// Whether what came of the line that was typed last has no room above the prompt.
fn has_long_answer(run: &Run) -> bool {
    let log = run.log();
    let Some(&typed) = until(run.index().typed(), log.len()).last() else { return false };
    let said = run.reply(&log[typed]).map_or(0, |reply| match reply {
        ShellReply::Text(text) => text.lines().count(),
        ShellReply::Plan(plan) => plan.steps.len() + 1,
        ShellReply::Logs(..) | ShellReply::Help => ROOM,
        ShellReply::Program(_)
        | ShellReply::Clear
        | ShellReply::Unknown(_)
        | ShellReply::NoDocker => 0,
    });
    let shown = until(run.index().terminals(), log.len());
    let after = &shown[shown.partition_point(|&place| place <= typed)..];
    let mut lines = 1 + said;
    for &place in after {
        if let What::Output(output) = &log[place].what {
            lines += output.bytes.iter().filter(|&&byte| byte == b'\n').count();
        }
        if ROOM < lines {
            break;
        }
    }
    ROOM < lines
}
