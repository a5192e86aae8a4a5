//! Watches the sizes of elements that are replaced when a lesson or a slide opens.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::{Callback, NodeRef};

#[derive(Debug)]
pub(super) struct SizeWatcher {
    observer: Option<ResizeObserver>,
    elements: [Option<Element>; 2],
}

impl SizeWatcher {
    pub(super) fn new(on_resize: Callback<()>) -> SizeWatcher {
        let listener = Closure::<dyn Fn()>::new(move || on_resize.emit(())).into_js_value();
        let observer = ResizeObserver::new(listener.unchecked_ref()).ok();
        SizeWatcher { observer, elements: [None, None] }
    }

    /// Watches the elements that these refer to now.
    pub(super) fn watch(&mut self, nodes: [&NodeRef; 2]) {
        let elements = nodes.map(NodeRef::cast::<Element>);
        if let Some(observer) = self.observer.as_ref().filter(|_| elements != self.elements) {
            observer.disconnect();
            elements.iter().flatten().for_each(|element| observer.observe(element));
            self.elements = elements;
        }
    }
}
