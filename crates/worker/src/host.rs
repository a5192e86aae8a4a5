//! The functions that the wasm engine imports from its JavaScript host.
//!
//! Bytes pass through a transfer buffer that the script owns. They are copied in and out, so no pointer outlives a
//! call.

#![expect(unsafe_code, reason = "the script reads and writes the program's memory")]

use slotlab_app::backend::HostMetrics;
use slotlab_common::i18n;

/// The imports, which `glue.js` implements.
mod script {
    #[link(wasm_import_module = "host")]
    unsafe extern "C" {
        /// The number of bytes in the transfer buffer.
        pub(super) safe fn waiting() -> usize;
        /// Copies all of the buffer's bytes to `into`, and empties it.
        pub(super) fn take(into: *mut u8);
        /// Copies `length` bytes into the buffer.
        pub(super) fn give(from: *const u8, length: usize);
        /// Replaces the name of a text resource in the buffer with its content.
        pub(super) safe fn text();
        /// Throws a JavaScript error with the buffer as its message.
        pub(super) safe fn panicked();
        /// The wall-clock time in milliseconds.
        pub(super) safe fn now() -> f64;
    }
}

/// Returns the transfer buffer's bytes and empties it.
pub(crate) fn read_buffer() -> Vec<u8> {
    let mut bytes = vec![0; script::waiting()];
    // SAFETY: `bytes` has the buffer's length, and only the allocator has run since that length was read.
    unsafe { script::take(bytes.as_mut_ptr()) };
    bytes
}

/// Copies `bytes` into the transfer buffer.
pub(crate) fn write_buffer(bytes: &[u8]) {
    // SAFETY: the script only reads the slice, and only before it returns.
    unsafe { script::give(bytes.as_ptr(), bytes.len()) };
}

/// Installs the hooks that report panics to the script, and that load texts through it.
pub(crate) fn connect() {
    std::panic::set_hook(Box::new(|panic| {
        write_buffer(panic.to_string().as_bytes());
        script::panicked();
    }));
    i18n::set_fetcher(|name| {
        write_buffer(name.as_bytes());
        script::text();
        String::from_utf8(read_buffer()).expect("a TextEncoder writes UTF-8")
    });
}

pub(crate) const GAUGES: HostMetrics =
    HostMetrics { wall_clock_us: || (script::now() * 1000.0) as u64, memory_bytes: memory };

fn memory() -> u64 {
    #[cfg(target_arch = "wasm32")]
    return std::arch::wasm32::memory_size(0) as u64 * 65_536;
    #[cfg(not(target_arch = "wasm32"))]
    0
}
