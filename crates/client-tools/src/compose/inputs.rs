//! Tells which files each service of a project takes its settings from, and edits those files.

use super::build::{BuildInputs, service_images};
use super::diagnostics::Diagnostics;
use super::image_contents::ImageContents;
use super::model::mounts::MountSource;
use super::model::{ComposeService, Project};
use super::{Caller, lab, project, read_for};
use slotlab_common::model::Spec;
use slotlab_common::model::files::{Files, normalize_path};
use slotlab_common::model::spec::Program;

pub use super::env::file::assignments;
pub use super::yaml::rewrite::{Edit, rewrite};

/// The start-up scripts of the images that are configured through variables.
pub const IMAGE_SCRIPTS: [&str; 5] = [
    include_str!("images/bitnami.sh"),
    include_str!("images/cluster.sh"),
    include_str!("images/many.sh"),
    include_str!("images/single.sh"),
    include_str!("images/stack.sh"),
];

/// The inputs of a service that has an image.
#[derive(Clone, Debug)]
pub struct ServiceInputs {
    /// The service's name.
    pub name: String,
    /// Whether its image has Redis or its command runs something that is simulated.
    pub is_simulated: bool,
    /// The path of its Dockerfile.
    pub dockerfile: Option<String>,
    /// The paths under `env_file:`.
    pub env_files: Vec<String>,
    /// Each mount's target with its source: a path, or a definition such as `secrets/name`.
    pub mounts: Vec<(String, String)>,
}

/// The specification and the services of the project with this Compose file, or else the default one, in all profiles.
pub fn read(files: &Files, compose_file: Option<&str>) -> (Option<Spec>, Vec<ServiceInputs>) {
    let compose_files = compose_file.into_iter().map(String::from).collect();
    let caller = Caller { files: compose_files, profiles: vec!["*".into()], ..Caller::default() };
    let (spec, diagnostics) = (read_for(&caller, files).spec, &mut Diagnostics::default());
    let lab = lab(files, &caller, diagnostics);
    let Some((project, env)) = project(&caller, files, &lab, diagnostics) else {
        return (spec, Vec::new());
    };
    let build_inputs = BuildInputs { files, lab: &lab, env: &env, running: None, server: None };
    let images = service_images(&project, &build_inputs);
    let inputs = |(service, (_, image)): (&ComposeService, (String, ImageContents))| {
        if service.image.is_none() && service.build.is_none() {
            return None;
        }
        let containers = spec.iter().flat_map(|it| &it.containers);
        let mut service_containers = containers.filter(|it| it.service == service.name);
        let dockerfile = service.build.as_ref().and_then(|it| {
            let name = it.dockerfile.as_deref().unwrap_or("Dockerfile");
            normalize_path(&format!("{}/{name}", it.context.value))
        });
        Some(ServiceInputs {
            name: service.name.clone(),
            is_simulated: image.has_redis
                || service_containers.any(|it| !matches!(it.program, Program::Other { .. })),
            dockerfile,
            env_files: service.env_files.iter().map(|it| it.path.value.clone()).collect(),
            mounts: mounts(&project, service),
        })
    };
    let services = project.services.iter().zip(images).filter_map(inputs).collect();
    (spec, services)
}

fn mounts(project: &Project, service: &ComposeService) -> Vec<(String, String)> {
    let source = |source: &MountSource| match source {
        MountSource::Host(path) => Some(path.clone()),
        MountSource::Config(key) => {
            let definition = project.configs.iter().find(|it| it.key == *key)?;
            Some(definition.file.as_ref().map_or(key, |it| &it.value).clone())
        }
        MountSource::Volume(_) | MountSource::Anonymous | MountSource::Tmpfs => None,
    };
    service.mounts.iter().filter_map(|it| Some((it.target.clone(), source(&it.source)?))).collect()
}
