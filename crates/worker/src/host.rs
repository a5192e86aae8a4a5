//! What the engine needs from the script around it. Bytes cross on a tray that the script keeps: they are copied to
//! it and from it, so that no address outlives a call.

#![expect(unsafe_code, reason = "the script reads and writes the program's memory")]

use slotlab::internal::page::Gauges;
use slotlab::say;
use slotlab::shapes::files::set_cp949_decoder;

/// As `glue.js` has them.
mod script {
    #[link(wasm_import_module = "host")]
    unsafe extern "C" {
        /// How many bytes are on the tray.
        pub(super) safe fn waiting() -> usize;
        /// Writes all of them to `into`, and empties the tray.
        pub(super) fn take(into: *mut u8);
        /// Puts a copy on the tray.
        pub(super) fn give(from: *const u8, length: usize);
        /// Replaces a text's name on the tray with the text.
        pub(super) safe fn text();
        /// Converts the tray from CP949 to UTF-8.
        pub(super) safe fn decode_cp949();
        /// Throws what is on the tray.
        pub(super) safe fn panicked();
        /// Milliseconds.
        pub(super) safe fn now() -> f64;
    }
}

/// Returns the transfer buffer's bytes and empties it.
pub(crate) fn read_buffer() -> Vec<u8> {
    let mut bytes = vec![0; script::waiting()];
    // SAFETY: there is room for what waits, and nothing has run since that was asked but the allocator.
    unsafe { script::take(bytes.as_mut_ptr()) };
    bytes
}

/// Copies `bytes` into the transfer buffer.
pub(crate) fn write_buffer(bytes: &[u8]) {
    // SAFETY: the script only reads the slice, and only before it returns.
    unsafe { script::give(bytes.as_ptr(), bytes.len()) };
}

/// From now on texts come from the script, and a panic is told to it.
pub(crate) fn connect() {
    std::panic::set_hook(Box::new(|panic| {
        write_buffer(panic.to_string().as_bytes());
        script::panicked();
    }));
    say::fetch_with(|name| {
        write_buffer(name.as_bytes());
        script::text();
        String::from_utf8(read_buffer()).expect("a TextEncoder writes UTF-8")
    });
    set_cp949_decoder(|bytes| {
        write_buffer(bytes);
        script::decode_cp949();
        String::from_utf8(read_buffer()).expect("a TextEncoder writes UTF-8")
    });
}

pub(crate) const GAUGES: Gauges = Gauges { wall: || (script::now() * 1000.0) as u64, memory };

fn memory() -> u64 {
    #[cfg(target_arch = "wasm32")]
    return std::arch::wasm32::memory_size(0) as u64 * 65_536;
    #[cfg(not(target_arch = "wasm32"))]
    0
}
