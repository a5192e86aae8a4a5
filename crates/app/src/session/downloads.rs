//! Takes the run out of this page: as a file, as a project, or into a new window.

use crate::Session;
use slotlab_engine::export;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::links::with_short_query;

impl Session {
    /// Downloads the run up to this moment as a JSON file.
    pub(super) fn save(&mut self) {
        if let Some(recording) = self.recording() {
            self.effects.push(Effect::DownloadText {
                name: "slotlab-run.json".into(),
                text: recording.to_json(),
            });
        }
    }

    /// Downloads the project with its run, as a zip that works without this page. It is the user's own, so it is whole.
    pub(crate) fn export(&mut self) {
        let project = self.editor.files();
        let files = match &self.run {
            Some(run) => export::folder(project, run.world(), run.log(), self.page.lang),
            None => project.iter().map(|(path, text)| (path.into(), text.into())).collect(),
        };
        self.effects.push(Effect::DownloadArchive { name: "slotlab-lab.zip".into(), files });
    }

    /// Opens this moment in the full page in a new window, where the run is saved.
    pub(crate) fn open_in_new_window(&mut self) {
        let link =
            self.own_recording().map(|recording| recording.to_short_link()).unwrap_or_default();
        let pins = self.controls.pins.query('?');
        self.effects.push(Effect::OpenWindow(with_short_query(&format!(
            "{}{pins}{link}",
            self.page.address
        ))));
    }
}
