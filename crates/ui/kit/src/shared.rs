//! `Shared`: a reference-counted view part that compares by pointer, so that a component renders again only when its
//! part has been replaced.

use std::ops::Deref;
use std::rc::Rc;
use yew::html::ImplicitClone;

/// A shared part of the view.
#[derive(Debug, Default)]
pub struct Shared<T>(Rc<T>);

impl<T> Shared<T> {
    /// Shares `part`.
    pub fn new(part: T) -> Shared<T> {
        Shared(Rc::new(part))
    }
    /// Replaces the value if `part` is `Some`, and returns whether it did. Otherwise the pointer stays, so nothing
    /// renders again.
    pub fn renew(&mut self, part: Option<T>) -> bool {
        part.map(|part| self.0 = Rc::new(part)).is_some()
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Shared<T> {
        Shared(self.0.clone())
    }
}

impl<T> ImplicitClone for Shared<T> {}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Shared<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}
