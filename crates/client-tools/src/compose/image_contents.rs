//! Models the contents of Docker images: entrypoint, command, environment variables and files.
//!
//! It covers the official images and those configured through environment variables, whose startup scripts are
//! reimplemented in `images/`. Any other image contains only what the project adds to it.

use std::collections::BTreeMap;

/// The parts of an image that matter for starting a container.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ImageContents {
    /// The image's name, as it is written.
    pub(super) name: String,
    /// Whether Redis is in it.
    pub(super) has_redis: bool,
    pub(super) entrypoint: Vec<String>,
    pub(super) command: Vec<String>,
    pub(super) folder: String,
    pub(super) variables: BTreeMap<String, String>,
    /// Text files by absolute path.
    pub(super) files: BTreeMap<String, String>,
    /// Whether the image was modified in a way that is not modelled.
    pub(super) has_unknown_changes: bool,
}

impl ImageContents {
    /// Whether it is an official image of Redis or Valkey, or built from one by steps that are all simulated.
    pub(super) fn is_official(&self) -> bool {
        let name =
            split(&self.name).0.trim_start_matches("docker.io/").trim_start_matches("library/");
        ["redis", "valkey/valkey"].contains(&name) && !self.has_unknown_changes
    }
}

/// The path in the image of Slotlab's replacement startup script.
const SETUP_SCRIPT_PATH: &str = "/usr/local/bin/image-setup.sh";

/// Returns the contents of the image with this name.
pub(super) fn of(name: &str) -> ImageContents {
    let (path, tag) = split(name);
    let base_name = path.rsplit('/').next().unwrap_or(path);
    let is_bitnami = path.contains("bitnami");
    let script = match base_name {
        "redis-cluster" | "valkey-cluster" if path.contains("grokzen") => {
            include_str!("images/many.sh").to_owned()
        }
        "redis-cluster" | "valkey-cluster" if is_bitnami => {
            bitnami_script(include_str!("images/cluster.sh"), base_name, tag)
        }
        "redis" | "valkey" if is_bitnami => {
            bitnami_script(include_str!("images/single.sh"), base_name, tag)
        }
        "redis-stack" | "redis-stack-server" => include_str!("images/stack.sh").to_owned(),
        "redis" | "valkey" | "keydb" => {
            return ImageContents {
                name: name.to_owned(),
                has_redis: true,
                entrypoint: vec!["docker-entrypoint.sh".into()],
                command: vec!["redis-server".into()],
                folder: "/data".into(),
                ..ImageContents::default()
            };
        }
        _ => {
            let has_redis = matches!(base_name, "redis-sentinel" | "valkey-sentinel");
            let command = if has_redis { vec!["redis-sentinel".to_owned()] } else { Vec::new() };
            let folder = if has_redis { "/data" } else { "/" };
            return ImageContents {
                name: name.to_owned(),
                has_redis,
                command,
                folder: folder.into(),
                ..ImageContents::default()
            };
        }
    };
    let folder = if is_bitnami { "/bitnami/redis/data" } else { "/data" };
    let mut files = BTreeMap::from([(SETUP_SCRIPT_PATH.to_owned(), script.clone())]);
    let mut command = vec![SETUP_SCRIPT_PATH.to_owned()];
    if base_name.starts_with("redis-stack") {
        files.insert("/entrypoint.sh".to_owned(), script.clone());
    }
    if is_bitnami {
        // Users call the scripts by these paths in their own commands.
        for product in ["redis-cluster", "redis", "valkey-cluster", "valkey"] {
            let folder = format!("/opt/bitnami/scripts/{product}");
            files.insert(format!("{folder}/run.sh"), script.clone());
            files.insert(format!("{folder}/entrypoint.sh"), "exec \"$@\"\n".to_owned());
        }
        command = vec![format!("/opt/bitnami/scripts/{base_name}/run.sh")];
    }
    ImageContents {
        name: name.to_owned(),
        has_redis: true,
        command,
        folder: folder.into(),
        files,
        ..ImageContents::default()
    }
}

/// The startup script of a Bitnami image. Those for Valkey read only variables with Valkey's names.
fn bitnami_script(body: &str, product: &str, tag: &str) -> String {
    let script = [include_str!("images/bitnami.sh"), body].concat();
    if product.starts_with("valkey") {
        let script = script.replace("REDIS_MASTER_", "REDIS_PRIMARY_").replace("REDIS_", "VALKEY_");
        return format!("#!/bin/sh\nmaster_mode=primary replica_mode=replica is_old=\n{script}");
    }
    let is_old = if tag.starts_with(['5', '6']) { "yes" } else { "" };
    format!("#!/bin/sh\nmaster_mode=master replica_mode=slave is_old={is_old}\n{script}")
}

/// `registry:5000/path/name:tag@digest` as path and tag.
pub(super) fn split(image: &str) -> (&str, &str) {
    let image = image.split_once('@').map_or(image, |(image, _)| image);
    match image.rsplit_once(':') {
        Some((path, tag)) if !tag.contains('/') => (path, tag),
        _ => (image, ""),
    }
}
