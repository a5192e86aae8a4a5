//! Sets `SLOTLAB_ASSETS`: the path from this package to the top-level files that it embeds.
//!
//! `assets/` holds symbolic links, which `cargo package` replaces with copies. A checkout reads the
//! originals instead, because Git on Windows may write a link as a text file.

fn main() {
    let packaged =
        std::fs::symlink_metadata("assets/examples/procedures").is_ok_and(|it| it.is_dir());
    let assets = if packaged { "assets" } else { "../.." };
    println!("cargo::rustc-env=SLOTLAB_ASSETS={assets}");
    println!("cargo::rerun-if-changed=build.rs");
}
