//! The root component: exchanges messages with the engine, and runs the browser effects that the engine requests.

use crate::events::{self, PageEvent};
use crate::layout::{COMPONENT_COUNT, Screen, ScreenRefs};
use crate::port::{ArticleListener, ArticlePort};
use gloo_timers::callback::Timeout;
use slotlab_ui_kit::command_preview::CommandPreviewProvider;
use slotlab_ui_kit::connection::Connection;
use slotlab_ui_kit::resume;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_kit::{browser, keyboard, transfer};
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, Navigation, Request, ShareMessage,
};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::update::{EmbedWork, Update};
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::{Hello, UnloadEffects};
use slotlab_ui_stage::traffic::Painter;
use yew::prelude::*;

/// The root component.
#[derive(Debug)]
pub(super) struct App {
    connection: Connection,
    /// None until the engine has answered.
    parts: Option<Parts>,
    /// A copy of the browser's storage, including writes that the browser refused.
    storage: BrowserState,
    /// The storage effects to run when the page is hidden or closed.
    unload_effects: UnloadEffects,
    /// Created once, so that components whose view is unchanged get equal properties and are not rendered again.
    dispatch: Callback<Message>,
    refs: ScreenRefs,
    sizes: crate::sizes::SizeWatcher,
    painter: Painter,
    /// The number of components rendered so far behind the static first screen; `None` once all are.
    rendered_components: Option<usize>,
    /// Whether the window's event listeners are installed.
    has_listeners: bool,
    /// A focus effect to run after the next render.
    focus: Option<Effect>,
    /// The channel to the article that embeds the page.
    port: Option<ArticlePort>,
    /// The listener that waits for the article to open that channel.
    article_listener: Option<ArticleListener>,
    /// Whether persistent storage was requested since the page was loaded.
    requested_persistence: bool,
    /// Whether leaving the page would lose work.
    has_unsaved_work: bool,
    /// Whether the browser took the last write of an embed's lab.
    is_embed_saved: bool,
    /// The query that was last put into the address.
    query: String,
    /// Whether a Back or Forward navigation awaits the engine's reply. Until then the view belongs to another history
    /// entry.
    is_returning: bool,
    /// The URL query at load time, until it is applied. It is saved because opening the first lab rewrites the URL
    /// earlier.
    initial_query: Option<Vec<(String, String)>>,
}

impl Component for App {
    type Message = PageEvent;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> App {
        let browser_state = browser::load_browser_state();
        events::check_link_kind();
        // Render everything at once in a hidden tab or an iframe, where a browser may throttle timers.
        let initial_count = (browser_state.article.is_none() && !browser::is_hidden()).then_some(0);
        App {
            connection: connect_engine(ctx, &browser_state),
            rendered_components: initial_count,
            parts: None,
            storage: browser_state,
            unload_effects: UnloadEffects::default(),
            dispatch: ctx.link().callback(PageEvent::Message),
            refs: ScreenRefs::default(),
            sizes: crate::sizes::SizeWatcher::new(ctx.link().callback(|()| PageEvent::Resized)),
            painter: Painter::default(),
            has_listeners: false,
            focus: None,
            port: None,
            article_listener: None,
            requested_persistence: false,
            has_unsaved_work: false,
            is_embed_saved: true,
            query: String::new(),
            is_returning: false,
            initial_query: Some(transfer::query_parameters()),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.parts.is_none() || self.rendered_components.is_some() {
            return;
        }
        if !std::mem::replace(&mut self.has_listeners, true) {
            self.begin(ctx);
        }
        self.sizes.watch([&self.refs.stage, &self.refs.track]);
        if let Some(effect) = self.focus.take() {
            browser::apply_focus_effect(&effect);
        }
    }

    fn update(&mut self, ctx: &Context<Self>, input: PageEvent) -> bool {
        match input {
            PageEvent::EngineUpdate(update) => {
                if self.parts.is_none() && self.rendered_components.is_some() {
                    schedule_next_component(ctx);
                }
                let (actions_before, mut has_changed) = (self.connection.action_count, false);
                for update in self.connection.receive(*update) {
                    has_changed |=
                        self.apply_update(update) || actions_before != self.connection.action_count;
                }
                self.paint();
                return has_changed || self.focus.is_some();
            }
            PageEvent::RenderNextComponent => {
                self.rendered_components = self
                    .rendered_components
                    .map(|count| count + 1)
                    .filter(|count| *count <= COMPONENT_COUNT);
                if self.rendered_components.is_some() {
                    schedule_next_component(ctx);
                }
                return true;
            }
            PageEvent::Message(msg) => self.handle_message(msg),
            PageEvent::BeforeUnload(event) => {
                // The last changes are saved only now, and may not fit.
                self.handle_message(Message::Browser(BrowserMessage::Leave));
                if self.has_unsaved_work {
                    event.prevent_default();
                }
            }
            PageEvent::Frame => self.connection.frame(),
            PageEvent::Resized => self.measure(),
            PageEvent::Key(event) => self.handle_key(&event),
            PageEvent::ArticleConnected(port) => {
                self.port = Some(port);
                self.connection.send(&Request::ConnectArticle);
            }
            PageEvent::ArticleMessage(text) => match transfer::source_zip(&text) {
                Some(zip) => ctx.link().send_future(async move {
                    PageEvent::ArticleZipRead(text, transfer::read_files(&[zip]).await)
                }),
                None => self.connection.send(&Request::Article(text)),
            },
            PageEvent::ArticleZipRead(text, entries) => {
                self.connection.send(&Request::ArticleWithZip(text, entries));
            }
            PageEvent::NewEngine => {
                self.connection = connect_engine(ctx, &self.storage);
                self.measure();
                self.follow_address();
                if self.port.is_some() {
                    self.connection.send(&Request::ConnectArticle);
                }
            }
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let Some(parts) = self.parts.clone() else { return html! {} };
        html! {
            <ContextProvider<Callback<Message>> context={&self.dispatch}>
                <CommandPreviewProvider>
                    <Screen {parts} action_count={self.connection.action_count} component_limit={self.rendered_components} refs={self.refs.clone()} />
                </CommandPreviewProvider>
            </ContextProvider<Callback<Message>>>
        }
    }
}

fn is_find_key(event: &KeyboardEvent) -> bool {
    let is_taken =
        event.default_prevented() || browser::is_typing() || browser::focus_matches(".dialog *");
    event.key() == "/" && !(is_taken || event.ctrl_key() || event.meta_key() || event.alt_key())
}

fn schedule_next_component(ctx: &Context<App>) {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(PageEvent::RenderNextComponent)).forget();
}

/// Opens the connection to the engine and sends it the page's settings and stored data.
fn connect_engine(ctx: &Context<App>, browser_state: &BrowserState) -> Connection {
    let hello =
        Hello { page: browser::initial_page(browser_state), browser_state: browser_state.clone() };
    // Apply the language now, so that its texts are read while the page is idle.
    browser::apply_to_document(hello.page.lang, hello.page.theme);
    Connection::open(
        &hello,
        ctx.link().callback(PageEvent::EngineUpdate),
        ctx.link().callback(|()| PageEvent::Frame),
    )
}

impl App {
    /// Runs once, after the first view is rendered: installs the listeners, applies the URL and sets the focus.
    fn begin(&mut self, ctx: &Context<Self>) {
        let link = ctx.link();
        self.run_effect(Effect::ApplyTheme);
        events::listen(&link.callback(|input| input));
        self.measure();
        self.follow_address();
        // The URL may have opened a dialog, which must keep the focus.
        let has_no_dialog = self.parts.iter().all(|it| it.outline.dialog.is_none());
        // A user who is working in the static first screen keeps the focus until `www/early.js` hands it over.
        if has_no_dialog && browser::is_desktop() && !browser::focus_matches("#first *, .dialog *")
        {
            browser::focus_on("#cli:not(.playground *)");
        }
        if self.storage.article.is_some() {
            let (on_connected, on_message) = (
                link.callback(PageEvent::ArticleConnected),
                link.callback(PageEvent::ArticleMessage),
            );
            self.article_listener = ArticleListener::listen(
                move |port| on_connected.emit(port),
                move |text| on_message.emit(text),
            );
        } else {
            slotlab_ui_kit::storage::check_persistence(self.dispatch.clone());
        }
    }

    fn measure(&mut self) {
        if let Some(msg) = browser::sizes(&self.refs.stage, &self.refs.track) {
            self.handle_message(msg);
        }
    }

    fn handle_key(&mut self, event: &web_sys::KeyboardEvent) {
        let keymap = self.parts.as_ref().map(|parts| &parts.keymap);
        if let Some(request) = keymap.and_then(|keymap| keyboard::request_for_key(event, keymap)) {
            event.prevent_default();
            self.connection.send(&request);
        } else if is_find_key(event)
            && self.parts.iter().any(|it| it.screen.offers(ControlTab::Keys, Section::FindKey))
        {
            event.prevent_default();
            self.handle_message(Message::Keys(KeysMessage::FocusFind));
        } else if keyboard::begins_a_command(event) {
            // The browser then types this letter into the newly focused field.
            browser::focus("cli");
        }
    }

    /// Handles the part of a message that needs the browser, and forwards the message to the engine.
    fn handle_message(&mut self, msg: Message) {
        match &msg {
            // Safari opens the clipboard and the keyboard only while the press is being handled.
            Message::Share(ShareMessage::Copy(text)) => return transfer::copy_text(text),
            Message::Navigate(Navigation::Return(..)) => self.is_returning = true,
            Message::Console(ConsoleMessage::FocusPrompt) => browser::focus("cli"),
            Message::Browser(BrowserMessage::Leave) => {
                self.unload_effects.take().into_iter().for_each(|effect| self.run_effect(effect))
            }
            Message::Browser(BrowserMessage::StorageChanged { key, value }) => {
                let key = key.clone();
                self.record_storage_change(&match value.clone() {
                    Some(value) => Effect::SetPreference { key, value },
                    None => Effect::RemovePreference(key),
                });
            }
            _ => {}
        }
        self.connection.send(&Request::Message(msg));
    }

    /// Applies an update from the engine. Returns whether the page must be rendered again.
    fn apply_update(&mut self, update: Update) -> bool {
        let has_changed = self.parts.as_mut().is_none_or(|parts| parts.renew(&update.changes));
        self.parts = self.parts.take().or_else(|| Parts::new(&update.changes));
        self.set_unsaved(update.has_unsaved_work);
        update.effects.into_iter().for_each(|effect| self.run_effect(effect));
        self.update_address();
        if update.needs_update {
            events::request_update();
        }
        if update.needs_persistence && self.storage.article.is_none() && !self.requested_persistence
        {
            self.requested_persistence = true;
            slotlab_ui_kit::storage::request_persistence(self.dispatch.clone());
        }
        match &update.embed_work {
            Some(EmbedWork::Lab { text, is_scripted }) => self.save_embed_lab(text, *is_scripted),
            Some(EmbedWork::Options(query)) => resume::remember_options(query),
            Some(EmbedWork::Nothing) => self.save_embed_lab("", false),
            Some(EmbedWork::Unlinkable) => resume::note_unlinkable_work(),
            None => {}
        }
        if let Some(unload_update) = update.on_unload {
            self.unload_effects.apply_update(unload_update);
        }
        if let Some(port) = &self.port {
            update.replies.iter().for_each(|text| port.send(text));
        }
        has_changed
    }

    fn set_unsaved(&mut self, has_unsaved: bool) {
        if std::mem::replace(&mut self.has_unsaved_work, has_unsaved) != has_unsaved {
            resume::note_unsaved_work(has_unsaved);
        }
    }

    /// Keeps an embed's lab for a reload and for a new engine, and reports when storing it fails or works again.
    fn save_embed_lab(&mut self, text: &str, is_scripted: bool) {
        self.storage.session_storage.insert(EmbedWork::RESUMED_KEY.into(), text.into());
        let is_saved = resume::remember_lab(text, is_scripted);
        if std::mem::replace(&mut self.is_embed_saved, is_saved) != is_saved {
            self.handle_message(Message::Storage(StorageMessage::FrameSaved(is_saved)));
        }
    }

    /// Opens the topic and the view that the URL names.
    fn follow_address(&mut self) {
        let query = self.initial_query.take().unwrap_or_else(transfer::query_parameters);
        let stored = self.storage.local_storage.get(NarrationPace::STORAGE_KEY).map(String::as_str);
        self.handle_message(Message::Navigate(Navigation::Start(
            query,
            NarrationPace::stored(stored),
        )));
    }

    /// Writes the topic and the view into the URL, so that it can be reloaded and shared.
    fn update_address(&mut self) {
        let Some(parts) = self.parts.as_ref().filter(|_| self.storage.article.is_none()) else {
            return;
        };
        if self.initial_query.is_some() || self.is_returning && self.connection.is_waiting() {
            return;
        }
        if std::mem::take(&mut self.is_returning) || parts.navigation.query != self.query {
            self.query.clone_from(&parts.navigation.query);
            transfer::show_query(&self.query);
        }
    }

    fn paint(&mut self) {
        if let Some(parts) = self.parts.as_ref().filter(|parts| parts.diagram.is_none()) {
            self.painter.paint(&self.refs.canvas, parts);
        }
    }

    /// Records a storage write or removal, made in this window or in another.
    fn record_storage_change(&mut self, effect: &Effect) {
        self.storage.apply_effect(effect);
        if let Some(key) = effect.key() {
            self.unload_effects.remove_key(key);
        }
    }

    /// Runs a browser effect for the session, and sends back a message if storing fails.
    fn run_effect(&mut self, effect: Effect) {
        self.record_storage_change(&effect);
        match effect {
            Effect::Focus(_)
            | Effect::Select(_)
            | Effect::ScrollIntoView(_)
            | Effect::ScrollToTop(_)
            | Effect::FocusNode => self.focus = Some(effect),
            Effect::ApplyTheme => self
                .parts
                .iter()
                .for_each(|it| browser::apply_to_document(it.outline.lang, it.outline.theme)),
            Effect::ResetTextScroll => browser::scroll_panels_to_top(),
            Effect::OpenWindow(address) => browser::open_window(&address),
            Effect::UpdateHistory(update, lab) => {
                let is_step =
                    self.parts.iter().any(|it| it.screen.is_self_study && it.learn.is_none());
                crate::history::record(&update, lab, is_step, self.storage.article.is_some());
            }
            Effect::Copy(text) => transfer::copy_text(&text),
            Effect::DownloadText { name, text } => transfer::save(&name, &text),
            Effect::CopyOrDownload { name, text } => transfer::copy_or_download(name, text),
            Effect::DownloadArchive { name, files } => transfer::save_lab(name, files),
            Effect::FetchLessons(lang) => transfer::fetch_lessons(lang, self.dispatch.clone()),
            Effect::SetPreference { .. }
            | Effect::RemovePreference(_)
            | Effect::SetTabValue { .. }
            | Effect::Store(_) => {
                if let Some(answer) = browser::store(effect) {
                    // A closing page cannot wait for the engine's reply.
                    if matches!(
                        answer,
                        Message::Browser(BrowserMessage::SaveFailed {
                            effect: Effect::Store(_),
                            ..
                        })
                    ) {
                        self.set_unsaved(true);
                    }
                    self.handle_message(answer);
                }
            }
            // The engine converts this to `CopyOrDownload`, with the text, before it reaches the page.
            Effect::CopyTranscript => {}
        }
    }
}
