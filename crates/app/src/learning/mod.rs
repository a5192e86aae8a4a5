//! Taking lessons: the Learn page, challenges, and the operations that carry a learner through a lesson (`flow`).

pub(crate) mod challenges;
pub(crate) mod flow;
pub(crate) mod page;
