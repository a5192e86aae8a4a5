//! Sets `SLOTLAB_ASSETS`: the path from this package to the top-level files that it embeds.
//!
//! `assets/` holds symbolic links, which `cargo package` replaces with copies. A checkout reads the
//! originals instead, because Git on Windows may write a link as a text file.

fn main() {
    let packaged = std::fs::symlink_metadata("assets/www/lessons").is_ok_and(|it| it.is_dir());
    let assets = if packaged { "assets" } else { "../.." };
    println!("cargo::rustc-env=SLOTLAB_ASSETS={assets}");
    // The compiler tracks the files that it embedded, but not a lesson that is added.
    println!("cargo::rerun-if-changed={assets}/www/lessons");
}
