//! Tells components how the latest copy to the clipboard ended, so that none says "Copied" on its own.

use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The text of the latest copy since the component appeared, and whether the browser took it.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct CopyStatus(Option<(Rc<str>, bool)>);

thread_local! {
    static LISTENERS: RefCell<Vec<Callback<CopyStatus>>> = RefCell::default();
}

impl CopyStatus {
    /// The id of the message about the latest copy, if there was one. `copied` is that for a success.
    pub fn message(&self, copied: &'static str) -> Option<&'static str> {
        self.0.as_ref().map(|(_, is_copied)| if *is_copied { copied } else { "copy-refused" })
    }

    /// The same if the latest copy was of this text.
    pub fn message_for(&self, text: &str, copied: &'static str) -> Option<&'static str> {
        self.message(copied).filter(|_| self.0.as_ref().is_some_and(|it| &*it.0 == text))
    }
}

pub(crate) fn report(text: &str, is_copied: bool) {
    let status = CopyStatus(Some((text.into(), is_copied)));
    LISTENERS.with_borrow(Vec::clone).iter().for_each(|it| it.emit(status.clone()));
}

/// The status, which the component may reset.
#[hook]
pub fn use_copy_status() -> UseStateHandle<CopyStatus> {
    let status = use_state_eq(CopyStatus::default);
    let setter = status.setter();
    use_effect_with((), move |()| {
        let listener = Callback::from(move |new| setter.set(new));
        LISTENERS.with_borrow_mut(|all| all.push(listener.clone()));
        move || LISTENERS.with_borrow_mut(|all| all.retain(|it| *it != listener))
    });
    status
}
