//! The site as one zip beside its `index.html`, for authors who have no Rust.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use anyhow::Result;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::files;

/// The page offers it under this name (`crates/ui/dialogs/src/downloads.rs`).
pub(super) const NAME: &str = "slotlab-site.zip";

/// The folder that the zip unpacks to, as the manual's examples name it.
const FOLDER: &str = "slotlab";

/// Packs every file of `site`.
pub(super) fn write(site: &Path) -> Result<()> {
    let paths = files::list_files(site)?;
    let mut zip = ZipWriter::new(File::create(site.join(NAME))?);
    for path in paths {
        let name = format!("{FOLDER}/{}", path.to_string_lossy().replace('\\', "/"));
        zip.start_file(name, SimpleFileOptions::default().compression_level(Some(3)))?;
        zip.write_all(&fs::read(site.join(path))?)?;
    }
    zip.finish()?;
    Ok(())
}
