//! The controls that download an exercise or an assignment as a SCORM package for Moodle and Canvas.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::transfer;
use slotlab_ui_protocol::view::scorm_package::ScormView;
use yew::prelude::*;

/// Properties of [`ScormDownload`].
#[derive(Properties, PartialEq)]
pub(crate) struct ScormDownloadProps {
    /// The exercise's title.
    pub(crate) title: String,
    /// The exercise's link from the `#` on.
    pub(crate) run: String,
    /// Has the link without solutions, if there is one.
    pub(crate) scorm: Shared<ScormView>,
    /// The language.
    pub(crate) lang: Lang,
    /// Is called when a package has been downloaded.
    pub(crate) on_saved: Callback<()>,
}

/// The download button and its options. The package is built from `slotlab.html`, which the development server does not
/// have.
#[component]
pub(crate) fn ScormDownload(
    ScormDownloadProps { title, run, scorm, lang, on_saved }: &ScormDownloadProps,
) -> Html {
    let say = |id: &str| word(*lang, id);
    let missing = use_state_eq(|| false);
    let withholds = use_state_eq(|| true);
    let withheld = &scorm.withheld_link;
    let toggle = {
        let withholds = withholds.clone();
        Callback::from(move |_: Event| withholds.set(!*withholds))
    };
    let pack = {
        let run = withheld.as_ref().filter(|_| *withholds).unwrap_or(run);
        let (title, run, missing) = (title.clone(), run.clone(), missing.clone());
        let on_saved = on_saved.clone();
        Callback::from(move |_: MouseEvent| {
            let (missing, on_saved) = (missing.clone(), on_saved.clone());
            let told = Callback::from(move |made: bool| {
                missing.set(!made);
                if made {
                    on_saved.emit(());
                }
            });
            transfer::save_scorm(title.clone(), run.clone(), told);
        })
    };
    html! {
        <>
            <p class="row-of"><button class="btn" onclick={pack}>{ say("classroom-scorm") }</button></p>
            if *missing { <p role="alert">{ say("classroom-scorm-none") }</p> }
            if withheld.is_some() {
                <label class="desk-option"><input type="checkbox" checked={*withholds} onchange={toggle} />{ say("scorm-withhold") }</label>
            }
            <p class="sec">{ say("scorm-settings-moodle") }</p>
            <p class="sec">{ say("scorm-settings-canvas") }</p>
            <p class="sec">{ say("classroom-scorm-says") }</p>
        </>
    }
}
