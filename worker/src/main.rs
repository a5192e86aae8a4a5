//! The engine as a wasm program of its own: bytes in, bytes out. `www/engine.js` runs it, in a worker where it can.

use slotlab::backstage::{Backstage, Gauges};
use slotlab::say;
use slotlab::seam::{Crossing, Down, Hello, pack, unpack};
use slotlab::session::class::pile::LentPaper;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(raw_module = "../www/host.js")]
extern "C" {
    fn text(name: &str) -> String;
    fn now() -> f64;
    fn panicked(message: &str);
}

fn main() {
    std::panic::set_hook(Box::new(|panic| panicked(&panic.to_string())));
    say::fetch_with(text);
}

const GAUGES: Gauges = Gauges { wall: || (now() * 1000.0) as u64, memory };

fn memory() -> u64 {
    #[cfg(target_arch = "wasm32")]
    return std::arch::wasm32::memory_size(0) as u64 * 65_536;
    #[cfg(not(target_arch = "wasm32"))]
    0
}

/// An engine; it has a session once it was greeted.
#[wasm_bindgen]
#[derive(Debug, Default)]
pub struct Engine(Option<Backstage>);

#[wasm_bindgen]
impl Engine {
    /// One that waits for its `Hello`.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Engine {
        Engine::default()
    }

    /// The `Up` that answers a `Hello`, and after that a `Down`.
    pub fn hear(&mut self, said: &[u8]) -> Vec<u8> {
        if let Some(backstage) = &mut self.0 {
            return backstage.hear(Down::from_bytes(said)).to_bytes();
        }
        let (backstage, up) = Backstage::start(Hello::from_bytes(said), GAUGES);
        self.0 = Some(backstage);
        up.to_bytes()
    }

    /// A hand-in for another worker to [`grade`], if many wait.
    pub fn lend(&mut self) -> Option<Vec<u8>> {
        self.0.as_mut()?.desk().lend().map(|lent| pack(&lent))
    }

    /// What came of it.
    #[wasm_bindgen(js_name = takeBack)]
    pub fn take_back(&mut self, graded: &[u8]) {
        if let Some(backstage) = &mut self.0 {
            backstage.desk().take_back(unpack(graded));
        }
    }
}

/// Plays a hand-in that an engine has lent.
#[wasm_bindgen]
pub fn grade(lent: &[u8]) -> Vec<u8> {
    pack(&unpack::<LentPaper>(lent).grade())
}
