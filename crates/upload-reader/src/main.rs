//! The reader of uploads as a wasm program, which the page downloads when a file is first chosen
//! (`www/upload-reader.js`).

/// The program's exports. `crates/ui/kit/src/transfer/upload.rs` declares them again.
#[cfg(target_arch = "wasm32")]
pub mod exports {
    use slotlab_common::model::files::UploadError;
    use slotlab_ui_protocol::pack;
    use slotlab_upload_reader::UploadBatch;
    use wasm_bindgen::prelude::wasm_bindgen;

    /// An [`UploadBatch`] for JavaScript.
    #[wasm_bindgen]
    #[derive(Default)]
    pub struct Batch(UploadBatch);

    #[wasm_bindgen]
    impl Batch {
        /// An empty batch.
        #[wasm_bindgen(constructor)]
        pub fn new() -> Batch {
            Batch::default()
        }

        /// See [`UploadBatch::admit`].
        pub fn admit(&mut self, path: &str, size: f64) -> bool {
            self.0.admit(path, size as u64)
        }

        /// Adds a file that was last written at `modified`, in milliseconds since 1970.
        pub fn add(&mut self, path: &str, bytes: &[u8], modified: f64) {
            self.0.modified = Some(modified as u64);
            self.0.add(path, bytes);
        }

        /// Records a file or folder that the browser could not read.
        pub fn reject(&mut self, path: &str) {
            self.0.reject(path, UploadError::Unreadable);
        }

        /// See [`UploadBatch::is_full`].
        #[wasm_bindgen(js_name = isFull)]
        pub fn is_full(&self) -> bool {
            self.0.is_full()
        }

        /// Frees the batch, and returns its serialized uploads.
        pub fn finish(self) -> Vec<u8> {
            pack(&self.0.finish())
        }
    }
}

fn main() {}
