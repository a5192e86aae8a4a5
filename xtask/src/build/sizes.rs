//! Reports the sizes of the page's wasm programs, raw and gzipped.

use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::Result;
use flate2::Compression;
use flate2::write::GzEncoder;

use super::files;

/// Prints a table of the wasm files under `folder`.
pub(super) fn print(folder: &Path) -> Result<()> {
    println!("{:>12} {:>12}  file", "bytes", "gzip -9");
    for path in files::list_files(folder)? {
        if path.extension().is_some_and(|it| it == "wasm") {
            let bytes = fs::read(folder.join(&path))?;
            println!("{:>12} {:>12}  {}", bytes.len(), gzipped(&bytes)?.len(), path.display());
        }
    }
    Ok(())
}

/// Compresses with gzip at the highest level.
pub(super) fn gzipped(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}
