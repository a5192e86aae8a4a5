//! The paths of the repository and its build outputs, and whether this is a CI run.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;

/// The top of the repository.
pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("xtask/ is inside the repository")
}

/// Cargo's target directory, which the environment or a configuration file may have moved.
pub(crate) fn target() -> PathBuf {
    static TARGET: LazyLock<PathBuf> = LazyLock::new(|| {
        target_of(Command::new(env!("CARGO")))
            .expect("`cargo metadata` reads the workspace that Cargo has just built")
    });
    TARGET.clone()
}

fn target_of(mut cargo: Command) -> Option<PathBuf> {
    cargo.args(["metadata", "--no-deps", "--format-version=1"]).current_dir(root());
    let output = cargo.stderr(Stdio::inherit()).output().ok()?;
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).ok()?;
    metadata["target_directory"].as_str().map(PathBuf::from)
}

/// The directory that the dev server serves.
pub(crate) fn dev_page() -> PathBuf {
    target().join("page")
}

/// The directory of the published site.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// Whether this is a CI run, in which nothing may be skipped.
pub(crate) fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| value == "true")
}

#[cfg(test)]
mod tests {
    use super::{Command, root, target_of};

    #[test]
    fn the_target_directory_follows_cargos_configuration() {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.env_remove("CARGO_TARGET_DIR").arg("--config=build.target-dir='elsewhere'");
        assert_eq!(target_of(cargo), Some(root().join("elsewhere")));
    }
}
