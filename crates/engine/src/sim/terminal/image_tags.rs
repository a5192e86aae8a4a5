//! The image tags of containers. A spec has only each server's version, so they are read from the project's files.
//!
//! Invariant: a tag counts only if it selects the version that runs. A lab that runs Redis 7.0 under `redis:latest`
//! therefore shows 7.0, and stays on it.

use crate::sim::World;
use slotlab_client_tools::compose::{self, Caller, Files, server_choice};
use slotlab_client_tools::shell::ShellSession;
use slotlab_common::model::Profile;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The images that the project started with.
#[derive(Clone, Debug, Default)]
pub(super) struct InitialImages {
    by_container: BTreeMap<ContainerIx, String>,
    /// Whether each server's tag selects its version.
    select_versions: bool,
    /// Whether a Docker command has used these tags. From then on, edits of the files count as new definitions.
    is_final: bool,
}

impl World {
    /// Reads the tags from the files as they were copied to the host, with the variables of `session`.
    #[inline(never)]
    pub(super) fn read_initial_images(&mut self, session: &ShellSession, is_final: bool) {
        if self.terminal.initial_images.is_final || !self.has_project_files() {
            return;
        }
        let copied = self.terminal.copied.iter();
        let files = copied.fold(Files::new(), |files, (path, text)| {
            files.with(&self.project_path(path), &**text)
        });
        let images = compose::service_images(&self.caller(session.environment()), &files);
        let found = self
            .container_ixs()
            .filter_map(|ix| Some((ix, self.image_among(&images, ix)?.clone())));
        let (matching, others): (Vec<_>, Vec<_>) =
            found.partition(|(ix, image)| self.selects_version(*ix, image));
        let has_server =
            |all: &[(ContainerIx, String)]| all.iter().any(|(ix, _)| self.server(*ix).is_some());
        let select_versions = has_server(&matching) && !has_server(&others);
        let initial = Arc::make_mut(&mut Arc::make_mut(&mut self.terminal).initial_images);
        initial.by_container.extend(matching);
        initial.select_versions |= select_versions;
        initial.is_final = is_final;
    }

    /// The image that a container was created from, if it is known.
    pub(super) fn image_tag(&self, ix: ContainerIx) -> Option<&String> {
        match self.terminal.origins.get(&ix) {
            Some(origin) => {
                self.image_among(&origin.images, ix).filter(|it| self.selects_version(ix, it))
            }
            None => self.terminal.initial_images.by_container.get(&ix),
        }
    }

    /// Whether `images` has another image for a container than the one that it runs.
    pub(super) fn is_retagged(&self, ix: ContainerIx, images: &BTreeMap<String, String>) -> bool {
        self.image_tag(ix).zip(self.image_among(images, ix)).is_some_and(|(old, new)| old != new)
    }

    /// The files for new containers. A project that started on the versions of its tags keeps following them.
    pub(super) fn with_server_choice(&self, files: Files, caller: &Caller) -> Files {
        if self.terminal.initial_images.select_versions && server_choice::read(&files).is_none() {
            server_choice::following_tags(&files, caller)
        } else {
            files
        }
    }

    /// Whether `docker ps` needs these files, because a tag may not be that of the simulated release.
    pub(super) fn needs_image_tags(&self, files: &Files) -> bool {
        let profiles = self.spec.profiles();
        let differs = |image: &str| {
            image.contains('$')
                || Profile::of_image(image)
                    .is_some_and(|it| profiles.contains(&it) && it.image() != image)
        };
        let lines = files.iter().flat_map(|(_, text)| text.lines());
        !self.has_project_files() && lines.filter_map(server_choice::image_in).any(differs)
    }

    fn image_among<'a>(
        &self,
        images: &'a BTreeMap<String, String>,
        ix: ContainerIx,
    ) -> Option<&'a String> {
        let outer = self.spec.container(ix)?.parent.unwrap_or(ix);
        images.get(self.name(outer)).filter(|image| !image.is_empty())
    }

    fn selects_version(&self, ix: ContainerIx, image: &str) -> bool {
        let server =
            self.inner_programs(ix).into_iter().find(|inner| self.server(*inner).is_some());
        Profile::of_image(image).unwrap_or_default()
            == self.spec.tool_profile(Place::Container(server.unwrap_or(ix)))
    }
}
