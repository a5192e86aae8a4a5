//! The released `Backstage`: a wrapper around the backend that uses the released protocol types.

pub use crate::backend::Gauges;

use crate::app::Session;
use crate::app::classroom::Classroom;
use crate::backend::Backend;
use crate::protocol::page::{Dialog, InspectorTab};
use crate::protocol::view::tool::Tool;
use crate::protocol::{Changes, Down, ExtraChanges, Hello, Packed, Response, Up};
use crate::what_if::{Job, Output};
use std::cell::LazyCell;

/// A session, and the record of what was last sent to the page.
#[derive(Debug)]
pub struct Backstage {
    backend: Backend,
    /// The changes that [`Backstage::complete`] has not returned yet.
    extra: ExtraChanges,
    /// The buttons of the stage that was sent last.
    tools: Vec<Tool>,
    /// Whether the last answer had the list of lessons.
    has_map: bool,
}

impl Backstage {
    /// Starts a session. The returned update has all parts of the view.
    pub fn start(Hello { kept, page }: Hello, gauges: Gauges) -> (Backstage, Up) {
        Backstage::with_session(Session::start(&kept, page), gauges)
    }
    /// Like [`Backstage::start`], for a session that the caller has started and configured.
    pub fn with_session(session: Session, gauges: Gauges) -> (Backstage, Up) {
        let (backend, update) = Backend::new(session, gauges);
        let Response { mut up, extra, .. } = update.into();
        let mut backstage = Backstage { backend, extra, tools: Vec::new(), has_map: false };
        backstage.add_released_parts(&mut up.changes);
        (backstage, up)
    }
    /// Handles a request.
    pub fn hear(&mut self, down: Down) -> Up {
        let Response { mut up, extra, .. } = self.backend.handle(down.into()).into();
        macro_rules! keep_new {
            ($($name:ident: $part:ty),*) => {
                $(if extra.$name.is_new() { self.extra.$name = extra.$name; })*
            };
        }
        crate::protocol::with_extra_parts!(keep_new);
        self.add_released_parts(&mut up.changes);
        up
    }
    /// Adds to an answer the extra parts that have changed since the last call.
    pub fn complete(&mut self, up: Up) -> Response {
        let mut response = Response::from(up);
        response.extra = std::mem::take(&mut self.extra);
        response
    }
    /// The session.
    pub fn session(&self) -> &Session {
        self.backend.session()
    }
    /// The classroom, for other threads that grade submissions.
    pub fn desk(&mut self) -> &mut Classroom {
        self.backend.classroom()
    }
    #[doc(hidden)]
    pub fn set_pool(&mut self, has_pool: bool) -> bool {
        self.backend.set_pool(has_pool)
    }
    #[doc(hidden)]
    pub fn lend_job(&mut self) -> Option<(u64, Job)> {
        self.backend.lend_job()
    }
    #[doc(hidden)]
    pub fn accept_output(&mut self, id: u64, output: Output) {
        self.backend.accept_output(id, output);
    }

    /// Adds the parts that only the released view has: the buttons of Help and of the stage, the key form, the menu's
    /// order and the list of lessons.
    fn add_released_parts(&mut self, changes: &mut Changes) {
        let session = self.backend.session();
        let view = LazyCell::new(|| super::whole_view::of(session));
        if changes.outline.is_new() {
            changes.deeds = Packed::of(&super::help::actions(session));
        }
        if session.page.open.node && session.page.inspector == InspectorTab::Keys {
            changes.inspector = Packed::of(&view.inspector);
        }
        let has_map = session.page.dialog == Some(Dialog::Lessons);
        if std::mem::replace(&mut self.has_map, has_map) || has_map {
            changes.map = Packed::of(&view.map);
            self.extra.course = Packed::of(&super::whole_view::extra(session, &view).course);
        }
        if changes.menu.is_new() {
            changes.menu = Packed::of(&view.menu);
        }
        let tools = super::toolbar::of_session(session);
        if changes.stage.is_new() || tools != self.tools {
            (changes.stage, self.tools) = (Packed::of(&view.stage), tools);
        }
    }
}
