//! The page: the one component that talks with the engine, and does what that wants from the browser.

use crate::connection::Connection;
use crate::events::{self, PageEvent};
use crate::layout::{PIECES, Screen, ScreenRefs};
use crate::port::{ArticlePort, Bell};
use crate::traffic::Painter;
use crate::{browser, carry, keyboard};
use gloo_timers::callback::Timeout;
use slotlab_protocol::effect::{Effect, Kept};
use slotlab_protocol::internal::bar::{ControlTab, Section};
use slotlab_protocol::internal::keys::KeysMessage;
use slotlab_protocol::internal::{Message, Navigation, Request, Update};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::NarrationPace;
use slotlab_protocol::{Farewell, Hello};
use slotlab_ui_kit::internal::{CommandPreviewProvider, ContextParts, Parts};
use yew::prelude::*;

/// The page.
#[derive(Debug)]
pub(super) struct App {
    wire: Connection,
    /// None until the engine has answered.
    parts: Option<Parts>,
    /// What the browser has kept, or would have if it could.
    kept: Kept,
    farewell: Farewell,
    /// One for as long as the page lives, so that a part whose view is the same is not drawn again.
    dispatch: Callback<Message>,
    /// The same for released properties.
    on_msg: Callback<Msg>,
    places: ScreenRefs,
    sizes: crate::sizes::SizeWatcher,
    painter: Painter,
    /// How much of the first view is drawn, behind the first screen; None once all of it is.
    pieces: Option<usize>,
    /// Whether the browser's events are listened to.
    listens: bool,
    /// What shall have the focus when it is drawn.
    focus: Option<Effect>,
    /// The channel to the article around the page, and what waits for it.
    port: Option<ArticlePort>,
    bell: Option<Bell>,
    /// Whether persistent storage was requested since the page was loaded.
    requested_persistence: bool,
    /// The query that was last put into the address.
    query: String,
    /// Whether Back or Forward waits for its answer. Until then, the view is that of another entry.
    is_returning: bool,
    /// The query that the page was loaded with, until it is followed. Opening the first lab rewrites the address before that.
    initial_query: Option<Vec<(String, String)>>,
}

impl Component for App {
    type Message = PageEvent;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> App {
        let kept = browser::kept();
        events::check_link_kind();
        // Where nobody looks, and in a frame, a browser may be in no hurry with timers.
        let pieces = (kept.article.is_none() && !browser::is_hidden()).then_some(0);
        App {
            wire: greet(ctx, &kept),
            pieces,
            parts: None,
            kept,
            farewell: Farewell::default(),
            dispatch: ctx.link().callback(PageEvent::Message),
            on_msg: ctx.link().callback(PageEvent::from),
            places: ScreenRefs::default(),
            sizes: crate::sizes::SizeWatcher::new(ctx.link().callback(|()| PageEvent::Resized)),
            painter: Painter::default(),
            listens: false,
            focus: None,
            port: None,
            bell: None,
            requested_persistence: false,
            query: String::new(),
            is_returning: false,
            initial_query: Some(carry::asked()),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.parts.is_none() || self.pieces.is_some() {
            return;
        }
        if !std::mem::replace(&mut self.listens, true) {
            self.begin(ctx);
        }
        self.sizes.watch([&self.places.stage, &self.places.track]);
        if let Some(effect) = self.focus.take() {
            browser::go_to(&effect);
        }
    }

    fn update(&mut self, ctx: &Context<Self>, input: PageEvent) -> bool {
        match input {
            PageEvent::Answer(update) => {
                if self.parts.is_none() && self.pieces.is_some() {
                    next_piece(ctx);
                }
                let (acts, mut differs) = (self.wire.acts, false);
                for update in self.wire.receive(update.cadence, *update) {
                    differs |= self.show(update) || acts != self.wire.acts;
                }
                self.paint();
                return differs || self.focus.is_some();
            }
            PageEvent::Piece => {
                self.pieces = self.pieces.map(|drawn| drawn + 1).filter(|drawn| *drawn <= PIECES);
                if self.pieces.is_some() {
                    next_piece(ctx);
                }
                return true;
            }
            PageEvent::Message(msg) => self.take(msg),
            PageEvent::Frame => self.wire.frame(),
            PageEvent::Resized => self.measure(),
            PageEvent::Key(event) => {
                let keymap = self.parts.as_ref().map(|parts| &parts.keymap);
                if let Some(down) = keymap.and_then(|keymap| keyboard::pressed(&event, keymap)) {
                    event.prevent_default();
                    self.wire.send(&down.into());
                } else if is_find_key(&event)
                    && self
                        .parts
                        .iter()
                        .any(|it| it.screen.offers(ControlTab::Keys, Section::FindKey))
                {
                    event.prevent_default();
                    self.take(Message::Keys(KeysMessage::FocusFind));
                } else if keyboard::begins_a_command(&event) {
                    // The browser writes the letter where the focus is by then.
                    browser::focus("cli");
                }
            }
            PageEvent::Door(port) => {
                self.port = Some(port);
                self.wire.send(&Request::ConnectArticle);
            }
            PageEvent::Asked(text) => self.wire.send(&Request::Article(text)),
            PageEvent::NewEngine => {
                self.wire = greet(ctx, &self.kept);
                self.measure();
                self.follow_address();
                if self.port.is_some() {
                    self.wire.send(&Request::ConnectArticle);
                }
            }
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let Some(parts) = self.parts.clone() else { return html! {} };
        let context = parts.context();
        html! {
            <ContextProvider<Callback<Message>> context={&self.dispatch}>
                <ContextProvider<ContextParts> {context}>
                    <CommandPreviewProvider>
                        <Screen {parts} acts={self.wire.acts} pieces={self.pieces} places={self.places.clone()} on_msg={&self.on_msg} />
                    </CommandPreviewProvider>
                </ContextProvider<ContextParts>>
            </ContextProvider<Callback<Message>>>
        }
    }
}

fn is_find_key(event: &KeyboardEvent) -> bool {
    let is_taken = event.default_prevented() || browser::is_typing() || browser::is_on(".dialog *");
    event.key() == "/" && !(is_taken || event.ctrl_key() || event.meta_key() || event.alt_key())
}

fn next_piece(ctx: &Context<App>) {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(PageEvent::Piece)).forget();
}

fn greet(ctx: &Context<App>, kept: &Kept) -> Connection {
    let hello = Hello { page: browser::page(kept), kept: kept.clone() };
    // The language is read now, while the page has nothing else to do.
    browser::dress(hello.page.lang, hello.page.theme);
    Connection::open(
        &hello,
        ctx.link().callback(PageEvent::Answer),
        ctx.link().callback(|()| PageEvent::Frame),
    )
}

impl App {
    /// The first view is on the screen.
    fn begin(&mut self, ctx: &Context<Self>) {
        let link = ctx.link();
        self.carry_out(Effect::Dress);
        events::listen(&link.callback(|input| input));
        self.measure();
        self.follow_address();
        // An address may have opened a dialog, which has the focus.
        let is_free = self.parts.iter().all(|it| it.outline.dialog.is_none());
        // Who is busy on the first screen stays there until it is handed over (www/early.js).
        if is_free && browser::is_desktop() && !browser::is_on("#first *, .dialog *") {
            browser::focus_on("#cli:not(.playground *)");
        }
        if self.kept.article.is_some() {
            let (opened, heard) = (link.callback(PageEvent::Door), link.callback(PageEvent::Asked));
            self.bell = Bell::hang(move |port| opened.emit(port), move |text| heard.emit(text));
        } else {
            slotlab_ui_kit::storage::check_persistence(self.on_msg.clone());
        }
    }

    fn measure(&mut self) {
        if let Some(msg) = browser::sizes(&self.places.stage, &self.places.track) {
            self.take(msg.into());
        }
    }

    fn take(&mut self, msg: Message) {
        match &msg {
            // Safari opens the clipboard and the keyboard only while the press is being handled.
            Message::Basic(Msg::Copy(text)) => return carry::copy_text(text),
            Message::Navigate(Navigation::Return(..)) => self.is_returning = true,
            Message::Basic(Msg::Prompt) => browser::focus("cli"),
            Message::Basic(Msg::Leave) => {
                self.farewell.take().into_iter().for_each(|effect| self.carry_out(effect))
            }
            Message::Basic(Msg::Elsewhere { key, value }) => {
                let key = key.clone();
                self.note(&match value.clone() {
                    Some(value) => Effect::Keep { key, value },
                    None => Effect::Forget(key),
                });
            }
            _ => {}
        }
        self.wire.send(&Request::Message(msg));
    }

    /// Takes in an answer; whether anything looks different.
    fn show(&mut self, update: Update) -> bool {
        let differs = self.parts.as_mut().is_none_or(|parts| parts.renew(&update.changes));
        self.parts = self.parts.take().or_else(|| Parts::new(&update.changes));
        update.effects.into_iter().for_each(|effect| self.carry_out(effect));
        self.update_address();
        if update.needs_update {
            events::request_update();
        }
        if update.needs_persistence && self.kept.article.is_none() && !self.requested_persistence {
            self.requested_persistence = true;
            slotlab_ui_kit::storage::request_persistence(self.on_msg.clone());
        }
        if let Some(link) = &update.embed_link {
            crate::connection::remember_run(link);
        }
        if let Some(parting) = update.parting {
            self.farewell.follow(parting);
        }
        if let Some(port) = &self.port {
            update.replies.iter().for_each(|text| port.say(text));
        }
        differs
    }

    /// Opens the topic and the view that the address names.
    fn follow_address(&mut self) {
        let query = self.initial_query.take().unwrap_or_else(carry::asked);
        let stored = self.kept.always.get(NarrationPace::STORAGE_KEY).map(String::as_str);
        self.take(Message::Navigate(Navigation::Start(query, NarrationPace::stored(stored))));
    }

    /// The address names the topic and the view, so that it can be reloaded and shared.
    fn update_address(&mut self) {
        let Some(parts) = self.parts.as_ref().filter(|_| self.kept.article.is_none()) else {
            return;
        };
        if self.initial_query.is_some() || self.is_returning && self.wire.is_waiting() {
            return;
        }
        if std::mem::take(&mut self.is_returning) || parts.navigation.query != self.query {
            self.query.clone_from(&parts.navigation.query);
            carry::show_query(&self.query);
        }
    }

    fn paint(&mut self) {
        if let Some(parts) = self.parts.as_ref().filter(|parts| parts.diagram.is_none()) {
            slotlab_ui_stage::internal::paint(&mut self.painter, &self.places.canvas, parts);
        }
    }

    /// Something is kept or forgotten, here or in another window.
    fn note(&mut self, effect: &Effect) {
        self.kept.follow(effect);
        if let Some(key) = effect.key() {
            self.farewell.outdate(key);
        }
    }

    /// Does what the session wants from the browser, and tells it what could not be done.
    fn carry_out(&mut self, effect: Effect) {
        self.note(&effect);
        match effect {
            Effect::Focus(_)
            | Effect::Select(_)
            | Effect::See(_)
            | Effect::Read(_)
            | Effect::Nodes => self.focus = Some(effect),
            Effect::Dress => {
                self.parts.iter().for_each(|it| browser::dress(it.outline.lang, it.outline.theme))
            }
            Effect::Top => browser::to_top(),
            Effect::Window(address) => browser::open_window(&address),
            Effect::Address(visit, lab) => carry::visit(&visit, lab),
            Effect::Copy(text) => carry::copy_text(&text),
            Effect::Save { name, text } => carry::save(&name, &text),
            Effect::HandOver { name, text } => carry::hand_over(name, text),
            Effect::Pack { name, files } => carry::save_lab(name, files),
            Effect::Lessons(lang) => carry::fetch_lessons(lang, self.on_msg.clone()),
            Effect::Keep { .. } | Effect::Forget(_) | Effect::Note { .. } | Effect::Store(_) => {
                if let Some(answer) = browser::store(effect) {
                    self.take(answer.into());
                }
            }
            // It crosses the seam with its text, as `HandOver`.
            Effect::Transcript => {}
        }
    }
}
