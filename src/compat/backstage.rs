//! The backend, with the released protocol types.

pub use crate::backend::Gauges;

use crate::app::Session;
use crate::app::classroom::Classroom;
use crate::backend::Backend;
use crate::protocol::page::InspectorTab;
use crate::protocol::{Changes, Down, ExtraChanges, Hello, Packed, Response, Up};
use crate::what_if::{Job, Output};

/// A session, and what the page knows of it.
#[derive(Debug)]
pub struct Backstage {
    backend: Backend,
    /// The changes that [`Backstage::complete`] has not returned yet.
    extra: ExtraChanges,
}

impl Backstage {
    /// Starts a session; the answer has all parts of its view.
    pub fn start(Hello { kept, page }: Hello, gauges: Gauges) -> (Backstage, Up) {
        Backstage::with_session(Session::start(&kept, page), gauges)
    }
    /// Like [`Backstage::start`], for a session that the caller has started and configured.
    pub fn with_session(session: Session, gauges: Gauges) -> (Backstage, Up) {
        let (backend, update) = Backend::new(session, gauges);
        let Response { mut up, extra, .. } = update.into();
        add_released_parts(backend.session(), &mut up.changes);
        (Backstage { backend, extra }, up)
    }
    /// Handles a request.
    pub fn hear(&mut self, down: Down) -> Up {
        let Response { mut up, extra, .. } = self.backend.handle(down.into()).into();
        add_released_parts(self.session(), &mut up.changes);
        macro_rules! keep_new {
            ($($name:ident: $part:ty),*) => {
                $(if extra.$name.is_new() { self.extra.$name = extra.$name; })*
            };
        }
        crate::protocol::with_extra_parts!(keep_new);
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
    /// The teacher's state, for other threads that grade hand-ins.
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
}

/// Adds Help's buttons and the key form, which only the released view has.
fn add_released_parts(session: &Session, changes: &mut Changes) {
    if changes.outline.is_new() {
        changes.deeds = Packed::of(&super::help::actions(session));
    }
    if session.page.open.node && session.page.inspector == InspectorTab::Keys {
        changes.inspector = Packed::of(&super::whole_view::of(session).inspector);
    }
}
