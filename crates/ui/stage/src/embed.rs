//! The Embed dialog, which puts a run into an article: a live preview, options, the code to paste, and picture export.

use crate::picture_export::{Export, ExportProgress, use_picture_export};
use crate::snippet_picker::SnippetPicker;
use crate::still::PictureFormat;
use gloo_timers::callback::Timeout;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::input::on_press;
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::embedding::EmbedMessage;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::animation::PictureFrames;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::embed::EmbedView;
use yew::prelude::*;

/// Properties of [`EmbedDialog`].
#[derive(Properties, PartialEq)]
pub struct EmbedDialogProps {
    /// The options, the code snippets and the preview's URL.
    pub embed: EmbedView,
    /// The frames that the engine captured for a picture export.
    pub frames: Shared<Option<PictureFrames>>,
    /// The language.
    pub lang: Lang,
}

/// The dialog. The preview is last in the tab order, because it has many tab stops of its own.
#[component]
pub fn EmbedDialog(props: &EmbedDialogProps) -> Html {
    let EmbedDialogProps { embed, frames, lang } = props;
    let say = |id: &str| word(*lang, id);
    let close = use_node_ref();
    use_focus(&close);
    let (export, progress) = use_picture_export(frames);
    let on_picture = export.reform(|(format, is_animated)| Export::Picture(format, is_animated));
    // The picture that belongs to a figure's snippet is its still.
    let is_figure = embed.buttons.is_some();
    let on_snippet_picture = export.reform(move |(format, is_animated): (_, bool)| {
        if is_figure && !is_animated { Export::Still } else { Export::Picture(format, is_animated) }
    });
    let preview = use_debounced(embed.preview.clone());
    html! {
        <DialogFrame name="embed" title={say("embed-title")} lang={*lang} {close}>
            <p class="sec">{ say("embed-says") }</p>
            <div class="halves">
                <div>
                    <Choices embed={embed.clone()} lang={*lang} />
                    <SnippetPicker snippets={embed.snippets.clone()} lang={*lang} on_picture={on_snippet_picture} />
                    if let Some(warning) = &embed.warning { <p class="sec">{ warning }</p> }
                </div>
                <div>
                    if let Some(address) = preview {
                        <h3>{ say("embed-preview") }</h3>
                        // The key creates a new iframe for each URL; navigating the old one would add a history entry.
                        <div><iframe key={address.clone()} src={address.clone()} height={embed.height.to_string()}
                            title={say("embed-preview")} /></div>
                    }
                    { pictures(embed.can_animate, &progress, *lang, &on_picture) }
                </div>
            </div>
        </DialogFrame>
    }
}

/// Debounces the preview's URL, so that its cluster does not restart on every letter typed into the task.
#[hook]
fn use_debounced(address: Option<String>) -> Option<String> {
    const DEBOUNCE_MS: u32 = 400;
    let debounced = use_state_eq(|| address.clone());
    let set = debounced.setter();
    use_effect_with(address, move |address| {
        let address = address.clone();
        let timer = Timeout::new(DEBOUNCE_MS, move || set.set(address));
        move || drop(timer)
    });
    (*debounced).clone()
}

#[derive(Properties, PartialEq)]
struct ChoicesProps {
    embed: EmbedView,
    lang: Lang,
}

/// The embed options. A component whose field shows the engine's text must have no state of its own: a render caused by
/// anything but the engine's reply would discard the letters that the engine has not echoed yet.
#[component]
fn Choices(ChoicesProps { embed, lang }: &ChoicesProps) -> Html {
    let dispatch = use_dispatch();
    let lang = *lang;
    let press = |choice: &Button| on_press(&dispatch, choice);
    let row = |(name, all): &(String, Vec<Button>)| {
        html! {
            <>
                <b>{ name }</b>
                <div class="seg" role="group" aria-label={name.clone()}>
                    { for all.iter().map(|one| html! {
                        <button aria-pressed={one.is_on.to_string()} onclick={press(one)}>{ &one.label }</button>
                    }) }
                </div>
            </>
        }
    };
    let task_label =
        if embed.is_widget || embed.buttons.is_some() { "embed-caption" } else { "embed-task" };
    html! {
        <div class="picks">
            if !embed.embed_kinds.is_empty() { { toggles(word(lang, "embed-form"), &embed.embed_kinds) } }
            { for embed.rows.iter().take(usize::from(!embed.is_widget)).map(row) }
            if let Some(task) = embed.task.clone() {
                <label for="embed-task">{ word(lang, task_label) }</label>
                <input class="field" id="embed-task" value={task} maxlength="400" autocomplete="off"
                    placeholder={word(lang, "embed-task-like")}
                    oninput={dispatch.reform(|event: InputEvent| Message::Share(ShareMessage::Embed(EmbedMessage::Task(value(&event)))))} />
            } else {
                <label for="embed-lesson">{ word(lang, "embed-which") }</label>
                <select class="field" id="embed-lesson" onchange={dispatch.reform(|event: Event| Message::Share(ShareMessage::Embed(EmbedMessage::Lesson(value(&event)))))}>
                    { for embed.lessons.iter().map(|(name, title, chosen)| html! {
                        <option value={name.clone()} selected={*chosen}>{ title }</option>
                    }) }
                </select>
            }
            { buttons_field(embed, lang, &dispatch) }
            if !embed.part_toggles.is_empty() {
                <b>{ word(lang, "embed-shows") }</b>
                <div class="shows" role="group" aria-label={word(lang, "embed-shows")}>
                    { for embed.part_toggles.iter().map(|one| html! {
                        <button class="switch" role="switch" aria-checked={one.is_on.to_string()} onclick={press(one)}><i />{ &one.label }</button>
                    }) }
                </div>
            }
            if !embed.tabs.is_empty() { { toggles(word(lang, "embed-tabs"), &embed.tabs) } }
            { for embed.rows.iter().skip(1).map(row) }
        </div>
    }
}

fn toggles(name: String, buttons: &[Button]) -> Html {
    html! {
        <>
            <b>{ &name }</b>
            <div class="seg" role="group" aria-label={name}>
                { for buttons.iter().map(|it| html! { <ActionButton button={it.clone()} is_toggle=true /> }) }
            </div>
        </>
    }
}

fn buttons_field(embed: &EmbedView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let oninput = dispatch.reform(|it: InputEvent| {
        Message::Share(ShareMessage::Embed(EmbedMessage::Buttons(value(&it))))
    });
    html! {
        if let Some(text) = embed.buttons.clone() {
            <label for="embed-buttons">{ word(lang, "embed-buttons") }</label>
            <div class="embed-buttons">
                <input class="field" id="embed-buttons" value={text} autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-describedby="embed-buttons-note" aria-invalid={embed.buttons_error.is_some().to_string()} {oninput} />
                <p id="embed-buttons-note" class={embed.buttons_error.as_ref().map_or("sec", |_| "wrn")}>
                    { embed.buttons_error.clone().unwrap_or_else(|| word(lang, "embed-buttons-like")) }
                </p>
            </div>
        }
    }
}

fn pictures(
    can_animate: bool,
    progress: &ExportProgress,
    lang: Lang,
    on_picture: &Callback<(PictureFormat, bool)>,
) -> Html {
    const ALL: [(&str, PictureFormat, bool); 4] = [
        ("picture-png", PictureFormat::Png, false),
        ("picture-svg", PictureFormat::Svg, false),
        ("picture-gif", PictureFormat::Gif, true),
        ("picture-film", PictureFormat::Svg, true),
    ];
    let description = match progress {
        ExportProgress::Idle => {
            word(lang, if can_animate { "picture-says" } else { "picture-no-failure" })
        }
        ExportProgress::Busy(_) => word(lang, "picture-busy"),
        ExportProgress::Saved(name) => {
            text(lang, "picture-saved", &[("name", name.as_str().into())])
        }
        ExportProgress::Failed => word(lang, "picture-failed"),
    };
    html! {
        <>
            <h3>{ word(lang, "picture-title") }</h3>
            <p class="sec" role="status">
                { &description }
                if let ExportProgress::Busy(percent) = progress {
                    <progress max="100" value={percent.to_string()} aria-hidden="true" />
                }
            </p>
            <p class="row-of">
                { for ALL.into_iter().filter(|(.., is_animated)| can_animate || !is_animated).map(|(id, format, is_animated)| html! {
                    <button class="btn" onclick={on_picture.reform(move |_| (format, is_animated))}>{ word(lang, id) }</button>
                }) }
            </p>
        </>
    }
}
