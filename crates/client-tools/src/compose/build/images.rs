//! Resolves a service's image, pulled or built, and its environment variables.

use super::BuildInputs;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::dockerfile;
use crate::compose::env::Env;
use crate::compose::image_contents::{self, ImageContents, split};
use crate::compose::model::{ComposeService, Project};

/// The limit on the total size of the env files of all services, in bytes.
pub(super) const MAX_ENV_BYTES: usize = 4 << 20;

/// How many of a project's images may be built on top of each other.
const MAX_IMAGE_DEPTH: u32 = 3;

/// Finds images, pulled or built.
pub(super) struct ImageStore<'a> {
    pub(super) project: &'a Project,
    pub(super) prefix: &'a str,
    pub(super) inputs: &'a BuildInputs<'a>,
}

impl ImageStore<'_> {
    /// The contents of a service's image.
    pub(super) fn of(
        &self,
        service: &ComposeService,
        diagnostics: &mut Diagnostics,
    ) -> ImageContents {
        if let Some(built) = self.build(service, MAX_IMAGE_DEPTH, diagnostics) {
            return built;
        }
        let Some(image) = &service.image else {
            diagnostics.add(
                &service.at,
                DiagnosticCode::ImageMissing,
                [("service", service.name.clone())],
            );
            return ImageContents {
                has_unknown_changes: true,
                folder: "/".into(),
                ..ImageContents::default()
            };
        };
        self.built_as(&image.value, service, MAX_IMAGE_DEPTH, diagnostics).unwrap_or_else(|| {
            crate::compose::image::check_tag(image, self.inputs.server, diagnostics);
            image_contents::of(&image.value)
        })
    }

    fn build(
        &self,
        service: &ComposeService,
        depth: u32,
        diagnostics: &mut Diagnostics,
    ) -> Option<ImageContents> {
        let base = |name: &str, diagnostics: &mut Diagnostics| {
            // A build that gets the tag of its own base starts from the public image.
            let is_own_tag = service.image.iter().any(|it| tagged(&it.value) == tagged(name));
            if is_own_tag { None } else { self.built_as(name, service, depth - 1, diagnostics) }
        };
        Some(dockerfile::build(
            service.build.as_ref()?,
            self.inputs.files,
            self.inputs.env,
            &base,
            diagnostics,
        ))
    }

    /// The image that a service other than `user` builds under this name.
    fn built_as(
        &self,
        name: &str,
        user: &ComposeService,
        depth: u32,
        diagnostics: &mut Diagnostics,
    ) -> Option<ImageContents> {
        let wanted = tagged(name);
        let is_builder = |other: &&ComposeService| match &other.image {
            _ if other.build.is_none() || other.name == user.name => false,
            Some(image) => tagged(&image.value) == wanted,
            None => ['-', '_']
                .iter()
                .any(|sign| format!("{}{sign}{}:latest", self.prefix, other.name) == wanted),
        };
        let builder = self.project.services.iter().find(is_builder)?;
        if depth == 0 {
            diagnostics.add_limit(&user.at, "images", MAX_IMAGE_DEPTH as usize);
            return None;
        }
        self.build(builder, depth, diagnostics)
    }
}

/// An image's name with its tag, which is `latest` by default.
fn tagged(name: &str) -> String {
    match split(name) {
        (path, "") => format!("{path}:latest"),
        (path, tag) => format!("{path}:{tag}"),
    }
}

/// The environment of the processes of `service`. Variables from `.env` are included only if the service names them.
pub(super) fn environment(
    service: &ComposeService,
    inputs: &BuildInputs,
    budget: &mut usize,
    diagnostics: &mut Diagnostics,
) -> Env {
    let mut container_env = Env::default();
    // An env file can name the variables of `environment:`, too.
    let mut outer_env =
        if service.env_files.is_empty() { Env::default() } else { inputs.env.clone() };
    for (name, value) in
        service.environment.iter().filter(|(name, _)| inputs.env.get(name).is_none())
    {
        if let Some(value) = value {
            outer_env.set(name, value.clone());
        }
    }
    for file in &service.env_files {
        let path = &file.path;
        match inputs.files.get_key_value(&path.value) {
            Some((name, text)) if text.len() <= *budget => {
                *budget -= text.len();
                if file.raw {
                    container_env.read_raw(name, text, inputs.env, diagnostics)
                } else {
                    container_env.read(name, text, &outer_env, diagnostics)
                }
            }
            Some((_, text)) => {
                let sizes =
                    [("bytes", text.len().to_string()), ("limit", MAX_ENV_BYTES.to_string())];
                diagnostics.add(&path.at, DiagnosticCode::FileTooLarge, sizes);
            }
            None if file.required => diagnostics.add(
                &path.at,
                DiagnosticCode::EnvFileMissing,
                [("file", path.value.clone())],
            ),
            None => {}
        }
    }
    for (name, value) in &service.environment {
        match value.as_deref().or(inputs.env.get(name)) {
            Some(value) => container_env.set(name, value.to_owned()),
            None => container_env.remove(name),
        }
    }
    container_env
}
