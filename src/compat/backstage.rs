//! The released `Backstage`: a wrapper around the backend that uses the released protocol types.

pub use crate::backend::Gauges;

use super::{chapter_row, lesson_list, playground, whole_view};
use crate::app::Session;
use crate::app::classroom::Classroom;
use crate::backend::Backend;
use crate::protocol::view::moment::Moment;
use crate::protocol::{Changes, Down, ExtraChanges, ExtraView, Hello, Packed, Response, Up};
use crate::what_if::{Job, Output};

/// A session, and the record of what was last sent to the page.
#[derive(Debug)]
pub struct Backstage {
    backend: Backend,
    /// The changes that [`Backstage::complete`] has not returned yet.
    extra: ExtraChanges,
    /// The last value of each part that differs from the page's.
    sent: (Changes, ExtraChanges),
    /// The backend's last moment. The chapter's progress can change without it.
    moment: Option<Moment>,
    /// The number of views that the backend had built at the last answer.
    views: u64,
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
        let mut backstage =
            Backstage { backend, extra, sent: Default::default(), moment: None, views: 0 };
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

    /// Adds the parts that the page does not draw, and replaces those that have more fields in the released view.
    fn add_released_parts(&mut self, changes: &mut Changes) {
        let (session, (sent, sent_extra)) = (self.backend.session(), &mut self.sent);
        macro_rules! replace {
            ($($name:ident: $value:expr),*) => {
                let mut new = Changes { $($name: Packed::of(&$value),)* ..Changes::default() };
                new.sift(sent);
                $(changes.$name = new.$name;)*
            };
        }
        if let Some(moment) = changes.moment.open().or_else(|| self.moment.take()) {
            self.moment = Some(moment.clone());
            replace!(moment: Moment { bar: chapter_row::bar(session), ..moment });
        }
        let (Some(view), count) = self.backend.last_view() else { return };
        if std::mem::replace(&mut self.views, count) == count {
            return;
        }
        let mut extra = ExtraView::default();
        extra.course = view.course.clone();
        let view = whole_view::convert(session, view.clone());
        replace!(
            stage: view.stage, inspector: view.inspector, menu: view.menu, steps: view.steps, advice: view.advice,
            telling: view.telling, card: view.card, chapters: view.chapters, map: view.map, deeds: view.deeds
        );
        extra.course.outline = lesson_list::outline(session);
        extra.playground = playground::draw(session, view.steps.as_ref(), view.telling.is_some());
        let new = ExtraChanges::since(&extra, sent_extra);
        if new.course.is_new() || self.extra.course.is_new() {
            self.extra.course = Packed::of(&extra.course);
        }
        if new.playground.is_new() {
            self.extra.playground = new.playground;
        }
    }
}
