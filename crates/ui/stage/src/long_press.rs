//! A long press with a finger or pen, for browsers that fire no `contextmenu` event for it (Safari on iOS).
//!
//! Where the browser does fire one, only the first of the two takes effect. The click that may follow is dropped.

use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, PointerEvent};
use yew::Callback;

/// A little longer than Android's own long press.
const HOLD_MS: u32 = 600;
/// A finger that moves further is dragging.
const MAX_DRIFT_PX: i32 = 10;
/// A click later than this after the release comes from something else, such as a screen reader.
const CLICK_DELAY_MS: f64 = 400.0;

enum PressState {
    Idle,
    /// Dropping the timer cancels it.
    Holding {
        x: i32,
        y: i32,
        _timer: Timeout,
    },
    Fired,
    Released {
        at_ms: f64,
    },
}

thread_local! {
    static STATE: RefCell<PressState> = const { RefCell::new(PressState::Idle) };
    static LISTENER: JsValue = Closure::<dyn Fn(Event)>::new(on_event).into_js_value();
}

/// Emits `on_long_press` if the pointer of this `pointerdown` stays where it is.
pub(crate) fn watch(down: &PointerEvent, on_long_press: Callback<()>) {
    if down.pointer_type() == "mouse" || !down.is_primary() {
        return;
    }
    listen();
    let _timer = Timeout::new(HOLD_MS, move || {
        STATE.set(PressState::Fired);
        on_long_press.emit(());
    });
    STATE.set(PressState::Holding { x: down.client_x(), y: down.client_y(), _timer });
}

/// Listens on the window, because the menu may open under the finger. Adding the same listener again does nothing.
fn listen() {
    let Some(window) = web_sys::window() else { return };
    for name in ["pointerdown", "pointermove", "pointerup", "pointercancel", "contextmenu", "click"]
    {
        // Adding a listener to the window does not fail.
        let _ = LISTENER.with(|listener| {
            window.add_event_listener_with_callback_and_bool(name, listener.unchecked_ref(), true)
        });
    }
}

fn on_event(event: Event) {
    let is_near = |x: i32, y: i32| {
        let pointer: &PointerEvent = event.unchecked_ref();
        (pointer.client_x() - x).abs().max((pointer.client_y() - y).abs()) <= MAX_DRIFT_PX
    };
    let cancel = || {
        event.prevent_default();
        event.stop_propagation();
    };
    STATE.with_borrow_mut(|state| match (&*state, event.type_().as_str()) {
        (PressState::Holding { x, y, .. }, "pointermove") if is_near(*x, *y) => {}
        (PressState::Fired | PressState::Released { .. }, "pointermove") => {}
        (PressState::Fired, "contextmenu") => cancel(),
        (PressState::Fired, "pointerup") => {
            *state = PressState::Released { at_ms: event.time_stamp() }
        }
        // Windows fires `contextmenu` on release.
        (PressState::Released { at_ms }, "click" | "contextmenu")
            if event.time_stamp() < at_ms + CLICK_DELAY_MS =>
        {
            cancel();
        }
        _ => *state = PressState::Idle,
    });
}
