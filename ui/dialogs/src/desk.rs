//! A teacher's desk: an exercise to hand out, hand-ins to put on it, and the class as a table.

use crate::choose::ChooseFiles;
use crate::dialog::DialogFrame;
use crate::focus::use_focus;
use crate::icon::{Icon, IconView};
use crate::packed::Packed;
use slotlab_seam::msg::Msg;
use slotlab_seam::msg::author::Draw;
use slotlab_seam::msg::desk::DeskMsg;
use slotlab_seam::say::{Lang, word};
use slotlab_seam::view::desk::{DeskView, progress};
use slotlab_seam::view::grades::{Bars, GradeOutcome, GradeRow};
use slotlab_seam::view::qr::Code;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Properties of [`DeskDialog`].
#[derive(Properties, PartialEq)]
pub struct DeskDialogProps {
    /// What lies on it.
    pub desk: DeskView,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the teacher did.
    pub on_msg: Callback<Msg>,
}

/// The desk. What chooses the exercise takes the focus, or the marks if there are some.
#[component]
pub fn DeskDialog(DeskDialogProps { desk, lang, on_msg }: &DeskDialogProps) -> Html {
    let (first, marks) = (use_node_ref(), use_node_ref());
    use_focus(if desk.rows.is_empty() { &first } else { &marks });
    let say = |id: &str| word(*lang, id);
    let choose = on_msg.reform(|event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        Msg::Desk(DeskMsg::Choose(select.map(|own| own.value()).unwrap_or_default()))
    });
    let copied = use_state_eq(String::new);
    let none = desk.exercises.iter().all(|(.., chosen)| !chosen);
    html! {
        <DialogFrame name="desk" title={say("desk-title")} lang={*lang} {on_msg}>
            <div class="desk-top">
                <section>
                    <h3>{ say("desk-hand-out") }</h3>
                    <select class="field" ref={first} onchange={choose} aria-label={say("desk-exercise")}>
                        <option value="" selected={none} disabled=true>{ say("desk-exercise") }</option>
                        { for desk.exercises.iter().map(|(id, title, chosen)| html! {
                            <option key={id.clone()} value={id.clone()} selected={*chosen}>{ title }</option>
                        }) }
                    </select>
                    if let Some(link) = &desk.link {
                        { hand_out(link, desk.code.as_ref(), &copied, *lang, on_msg) }
                        if let Some(says) = &desk.only_here { <p class="sec">{ says }</p> }
                        if let Some(present) = desk.present.clone() {
                            <p class="row-of">
                                <button class="btn" onclick={on_msg.reform(move |_: MouseEvent| present.clone())}>{ say("present-begin") }</button>
                            </p>
                            <p class="sec">{ say("present-says") }</p>
                        }
                        <Packed title={desk.title.clone()} run={desk.handout.clone()} lang={*lang} />
                    }
                    <p class="sec">{ say("desk-own-says") }</p>
                    <p class="row-of">
                        <button class="btn" onclick={on_msg.reform(|_: MouseEvent| Msg::Author(Draw::Open))}>{ say("author-make") }</button>
                        if desk.is_own { <button class="btn bare" onclick={send(on_msg, DeskMsg::Remove)}>{ say("desk-remove") }</button> }
                    </p>
                </section>
                <Take lang={*lang} {on_msg} />
            </div>
            <div class="desk-says" id="marks" ref={marks} tabindex="-1">
                <p role="status"><b>{ &desk.says }</b></p>
                if let Some((done, of)) = desk.progress {
                    <progress max={of.to_string()} value={done.to_string()} aria-label={progress(*lang, (done, of))} />
                    <span class="sec">{ progress(*lang, (done, of)) }</span>
                }
                if !desk.csv.is_empty() {
                    <button class="btn" onclick={send(on_msg, DeskMsg::Save(desk.csv.clone()))}>{ say("desk-csv") }</button>
                    <button class="btn bare" onclick={send(on_msg, DeskMsg::Clear)}>{ say("desk-clear") }</button>
                }
            </div>
            if let Some(taken) = &desk.taken {
                <p class="row-of taken">
                    <button class="btn" id="desk-restore" aria-describedby="desk-taken" onclick={send(on_msg, DeskMsg::Restore)}>{ say("desk-restore") }</button>
                    <span class="sec" id="desk-taken">{ taken }</span>
                </p>
            }
            if !desk.rows.is_empty() {
                <div class="desk-class">
                    { table(desk, *lang, on_msg) }
                    <aside>
                        if !desk.bars.is_empty() {
                            <h3>{ say("desk-predicted") }</h3>
                            { for desk.bars.iter().map(|own| bars(own, *lang)) }
                            <p class="sec">{ say("desk-never-marked") }</p>
                        }
                        <p class="sec">{ say("desk-proves") }</p>
                    </aside>
                </div>
            }
        </DialogFrame>
    }
}

fn send(on_msg: &Callback<Msg>, step: DeskMsg) -> Callback<MouseEvent> {
    on_msg.reform(move |_: MouseEvent| Msg::Desk(step.clone()))
}

fn hand_out(
    link: &str,
    code: Option<&Code>,
    copied: &UseStateHandle<String>,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let says = if **copied == link { "share-code-copied" } else { "share-copy" };
    let copy = {
        let (link, copied) = (link.to_owned(), copied.setter());
        on_msg.reform(move |_: MouseEvent| {
            copied.set(link.clone());
            Msg::Copy(link.clone())
        })
    };
    html! {
        <>
            <p class="row-of snippet">
                <input class="field mono" readonly=true value={link.to_owned()} aria-label={word(lang, "desk-link")} />
                <button class="btn" onclick={copy}>{ word(lang, says) }</button>
            </p>
            if let Some(Code { side, path }) = code {
                <details class="qr">
                    <summary>{ word(lang, "desk-code") }</summary>
                    <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={word(lang, "desk-code-says")} shape-rendering="crispEdges">
                        <path class="paper" d={format!("M0 0h{side}v{side}h-{side}z")} /><path d={path.clone()} />
                    </svg>
                </details>
            }
        </>
    }
}

/// Properties of [`Take`].
#[derive(Properties, PartialEq)]
struct TakeProps {
    lang: Lang,
    on_msg: Callback<Msg>,
}

/// Hand-ins to paste, to choose or to drop.
#[component]
fn Take(TakeProps { lang, on_msg }: &TakeProps) -> Html {
    let field = use_node_ref();
    let say = |id: &str| word(*lang, id);
    let add = {
        let (field, on_msg) = (field.clone(), on_msg.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                on_msg.emit(Msg::Desk(DeskMsg::Take(field.value())));
                field.set_value("");
            }
        })
    };
    html! {
        <section>
            <h3>{ say("desk-collect") }</h3>
            <textarea class="field mono" ref={field} rows="3" spellcheck="false" autocomplete="off" autocapitalize="off"
                aria-label={say("desk-paste")} aria-describedby="desk-note" placeholder="#handin=1.…" />
            <p class="row-of">
                <button class="btn pri" onclick={add}>{ say("desk-add") }</button>
                <ChooseFiles label={say("desk-files")} multiple=true {on_msg} />
            </p>
            <p class="sec" id="desk-note">{ say("desk-note") }</p>
        </section>
    }
}

fn table(desk: &DeskView, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let head = |(nth, (title, sorted)): (usize, &(String, Option<bool>))| {
        let order = sorted.map(|turned| if turned { "descending" } else { "ascending" });
        html! {
            <th scope="col" aria-sort={order}><button onclick={send(on_msg, DeskMsg::Sort(nth))}>
                { title }if let Some(turned) = sorted { <IconView icon={if *turned { Icon::Up } else { Icon::Down }} /> }
            </button></th>
        }
    };
    html! {
        <table>
            <thead><tr>{ for desk.columns.iter().enumerate().map(head) }<td /></tr></thead>
            <tbody>{ for desk.rows.iter().map(|row| row_view(row, &desk.columns, lang, on_msg)) }</tbody>
        </table>
    }
}

fn row_view(
    row: &GradeRow,
    columns: &[(String, Option<bool>)],
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let (class, icon) = match row.came {
        GradeOutcome::Solved => ("is-solved", Icon::Check),
        GradeOutcome::NotYet => ("not-yet", Icon::Part),
        GradeOutcome::Refused => ("refused", Icon::Stop),
    };
    let class = classes!(class, (!row.notes.is_empty()).then_some("noted"));
    let checks = row.checks.iter().map(|(says, holds)| {
        let mark = if *holds { "✓" } else { "–" };
        format!("{mark} {says}")
    });
    let checks = checks.collect::<Vec<_>>().join("\n");
    let cells = row.cells();
    let cell = |(nth, text): (usize, &String)| {
        // Where a student is a card, each line has its column's name; a refusal speaks for itself.
        let titled = columns.get(nth).filter(|_| row.came != GradeOutcome::Refused);
        let title = titled.map(|(title, _)| title.clone());
        match nth {
            0 => html! { <th scope="row">{ text }</th> },
            1 => html! {
                <td class="came" data-title={title} title={checks.clone()}><span class="n"><IconView {icon} /></span>{ text }</td>
            },
            _ => {
                html! { <td data-title={title} class={(text.is_empty()).then_some("none")}>{ text }</td> }
            }
        }
    };
    html! {
        <tr key={row.nth} {class}>
            { for cells.iter().enumerate().map(cell) }
            <td>if let Some(link) = &row.link {
                <button class="btn bare" aria-label={format!("{}: {}", word(lang, "desk-watch"), row.name)}
                    onclick={send(on_msg, DeskMsg::Watch(link.clone()))}>{ word(lang, "desk-watch") }</button>
            }</td>
        </tr>
    }
}

/// What happened is solid, what did not is hatched; both carry their number.
fn bars(own: &Bars, lang: Lang) -> Html {
    let most = own.choices.iter().map(|(_, count, _)| *count).max().unwrap_or(0).max(1);
    html! {
        <div class="bars">
            <b>{ &own.question }</b>
            <ul>{ for own.choices.iter().map(|(says, count, happened)| html! {
                <li class={(*happened != 0).then_some("was")}>
                    <span>{ says }if *happened != 0 { <small>{ " " }<IconView icon={Icon::Check} />{ word(lang, "desk-happened") }</small> }</span>
                    <meter max={most.to_string()} value={count.to_string()} aria-hidden="true" /><b>{ count }</b>
                </li>
            }) }</ul>
        </div>
    }
}
