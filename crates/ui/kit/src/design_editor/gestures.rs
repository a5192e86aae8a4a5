//! Drag and drop in the cluster design editor: an item is moved by dragging, by two taps, or with Enter and the arrow
//! keys.

use crate::focus::{focus_element, step_among};
use crate::shared::Shared;
use slotlab_ui_protocol::view::design::{Board, DesignMessage, DesignView, Item, Target};
use slotlab_ui_protocol::view::point::Point;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The distance in pixels that a pointer must move for a press to become a drag.
const MIN_DRAG: f64 = 8.0;

#[derive(Clone, Copy, PartialEq)]
enum Gesture {
    None,
    Selected { item: Item, by_keyboard: bool },
    Dragged { item: Item, at: Point, over: Option<Target> },
}

#[derive(Clone, Copy, PartialEq)]
enum Pointer {
    Up,
    Down(Item, Point),
    /// A drag has just ended, so the click event that follows it is ignored.
    Dropped,
}

#[derive(Clone)]
pub(super) struct Gestures {
    pub(super) root: NodeRef,
    view: Shared<Option<DesignView>>,
    send: Callback<DesignMessage>,
    gesture: UseStateHandle<Gesture>,
    pointer: Rc<RefCell<Pointer>>,
}

#[hook]
pub(super) fn use_gestures(
    view: &Shared<Option<DesignView>>,
    send: &Callback<DesignMessage>,
) -> Gestures {
    let (root, gesture) = (use_node_ref(), use_state_eq(|| Gesture::None));
    let pointer = use_mut_ref(|| Pointer::Up);
    let gestures = Gestures { root, view: view.clone(), send: send.clone(), gesture, pointer };
    let this = gestures.clone();
    use_effect_with(*gestures.gesture, move |gesture| {
        if matches!(gesture, Gesture::Selected { by_keyboard: true, .. }) {
            this.focus(".design-board .is-target");
        }
    });
    gestures
}

/// The id of an item's element.
pub(super) fn item_id(item: Item) -> String {
    match item {
        Item::NewMaster => "design-master".into(),
        Item::NewReplica => "design-replica".into(),
        Item::Node(port) => format!("design-{port}"),
    }
}

impl Gestures {
    pub(super) fn on<E: 'static>(&self, handle: impl Fn(&Gestures, E) + 'static) -> Callback<E> {
        let this = self.clone();
        Callback::from(move |event| handle(&this, event))
    }

    pub(super) fn board(&self) -> Option<&Board> {
        self.view.iter().find_map(|view| view.board.as_ref())
    }

    /// The selected or dragged item, unless Undo has removed it.
    pub(super) fn held(&self) -> Option<Item> {
        let (Gesture::Selected { item, .. } | Gesture::Dragged { item, .. }) = *self.gesture else {
            return None;
        };
        (!matches!(item, Item::Node(_)) || self.board()?.node(item).is_some()).then_some(item)
    }

    pub(super) fn dragged(&self) -> Option<(Item, Point)> {
        let Gesture::Dragged { item, at, .. } = *self.gesture else { return None };
        Some((item, at))
    }

    pub(super) fn accepts(&self, target: Target) -> bool {
        self.board().zip(self.held()).is_some_and(|(board, item)| board.accepts(item, target))
    }

    pub(super) fn class(&self, target: Target) -> Classes {
        let is_over =
            matches!(*self.gesture, Gesture::Dragged { over, .. } if over == Some(target));
        classes!(self.accepts(target).then_some("is-target"), is_over.then_some("is-over"))
    }

    /// Drops the held item on a master, or else selects or deselects the pressed one.
    pub(super) fn press(&self, item: Item, by_keyboard: bool) {
        if self.pointer.replace(Pointer::Up) == Pointer::Dropped && !by_keyboard {
            return;
        }
        if self.held() == Some(item) {
            return self.cancel();
        }
        if let Some(node) = self.board().and_then(|board| board.node(item)) {
            if self.accepts(Target::Master(node.id)) {
                return self.drop_on(Target::Master(node.id));
            }
            if matches!(self.held(), Some(Item::NewMaster | Item::NewReplica)) {
                return self.drop_on(Target::Host(node.host));
            }
            self.send.emit(DesignMessage::Select(node.id));
        }
        self.gesture.set(Gesture::Selected { item, by_keyboard });
    }

    pub(super) fn drop_on(&self, target: Target) {
        if let Some(item) = self.held().filter(|_| self.accepts(target)) {
            self.focus_item(if target == Target::Tray { Item::NewMaster } else { item });
            self.send.emit(DesignMessage::Drop(item, target));
        }
        self.cancel();
    }

    pub(super) fn cancel(&self) {
        self.pointer.replace(Pointer::Dropped);
        self.gesture.set(Gesture::None);
    }

    pub(super) fn grab(&self, item: Item, event: &PointerEvent) {
        if let Some(element) = event.target_dyn_into::<Element>().filter(|_| event.button() == 0) {
            // Without the capture, a release outside the editor would go unnoticed.
            let _ = element.set_pointer_capture(event.pointer_id());
            self.pointer.replace(Pointer::Down(item, self.point(event)));
        }
    }

    pub(super) fn drag(&self, event: PointerEvent) {
        let Pointer::Down(item, from) = *self.pointer.borrow() else { return };
        let at = self.point(&event);
        if self.dragged().is_some() || MIN_DRAG < at.distance(from) {
            self.gesture.set(Gesture::Dragged { item, at, over: self.target_at(item, &event) });
        }
    }

    pub(super) fn release(&self, event: PointerEvent) {
        let is_down = matches!(*self.pointer.borrow(), Pointer::Down(..));
        match self.dragged().map(|(item, _)| self.target_at(item, &event)) {
            Some(Some(target)) => self.drop_on(target),
            Some(None) => self.cancel(),
            None if is_down => _ = self.pointer.replace(Pointer::Up),
            None => {}
        }
    }

    pub(super) fn key(&self, event: KeyboardEvent) {
        let Some(item) = self.held() else { return step_among(&event, ".design-node", true) };
        match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => self.focus_next_target(1),
            "ArrowLeft" | "ArrowUp" => self.focus_next_target(-1),
            "Escape" => {
                self.focus_item(item);
                self.cancel();
            }
            _ => return,
        }
        event.prevent_default();
    }

    fn focus_next_target(&self, step: i32) {
        let Some(targets) =
            self.root.cast::<Element>().and_then(|it| it.query_selector_all(".is-target").ok())
        else {
            return;
        };
        let targets: Vec<Element> =
            (0..targets.length()).filter_map(|it| targets.item(it)?.dyn_into().ok()).collect();
        let current =
            targets.iter().position(|it| it.matches(":focus").unwrap_or(false)).unwrap_or(0);
        let Some(next) = (current as i32 + step).checked_rem_euclid(targets.len() as i32) else {
            return;
        };
        focus_element(Some(targets[next as usize].clone().unchecked_into()));
    }

    fn focus_item(&self, item: Item) {
        self.focus(&format!("#{}", item_id(item)));
    }

    fn focus(&self, selector: &str) {
        let found =
            self.root.cast::<Element>().and_then(|root| root.query_selector(selector).ok()?);
        focus_element(found.map(JsCast::unchecked_into));
    }

    /// The pointer's position relative to the editor.
    fn point(&self, event: &PointerEvent) -> Point {
        let width = self.root.cast::<Element>().map_or(0, |root| root.client_width());
        crate::browser::point_on(&self.root, f64::from(width), event.client_x(), event.client_y())
    }

    /// The valid drop target under the pointer, if any. For a replica, a master takes precedence over its host.
    fn target_at(&self, item: Item, event: &PointerEvent) -> Option<Target> {
        let (board, document) = (self.board()?, self.root.get()?.owner_document()?);
        let element =
            document.element_from_point(event.client_x() as f32, event.client_y() as f32)?;
        let closest = |selector: &str| element.closest(selector).ok().flatten();
        let number =
            |name: &str| closest(&format!("[{name}]"))?.get_attribute(name)?.parse::<u16>().ok();
        let node = number("data-port").and_then(|port| board.node(Item::Node(port)));
        let is_replica = board.node(item).map_or(item == Item::NewReplica, |it| !it.is_master);
        let target = match node {
            Some(node) if node.is_master && is_replica => Target::Master(node.id),
            Some(node) => Target::Host(node.host),
            None if closest(".design-tray").is_some() => Target::Tray,
            None => Target::Host(number("data-host")?.into()),
        };
        board.accepts(item, target).then_some(target)
    }
}
