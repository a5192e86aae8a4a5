//! Sets `SLOTLAB_ASSETS`: the path from this package to the top-level files that it embeds.
//!
//! `assets/` holds symbolic links, which `cargo package` replaces with copies. A checkout reads the
//! originals instead, because Git on Windows may write a link as a text file.
//!
//! Also sets `GRAMMAR_<name>` to each pattern of `block-grammar.js`, so that only those in use reach the page.

fn main() {
    let packaged = std::fs::symlink_metadata("assets/www/labs").is_ok_and(|it| it.is_dir());
    let assets = if packaged { "assets" } else { "../.." };
    println!("cargo::rustc-env=SLOTLAB_ASSETS={assets}");
    println!("cargo::rerun-if-changed=build.rs");

    let path = format!("{assets}/embed/parts/block-grammar.js");
    println!("cargo::rerun-if-changed={path}");
    let grammar = std::fs::read_to_string(path).expect("the grammar is part of the package");
    for (name, pattern) in
        grammar.lines().filter_map(|line| line.trim().strip_suffix("/,")?.split_once(": /"))
    {
        println!("cargo::rustc-env=GRAMMAR_{name}={pattern}");
    }
}
