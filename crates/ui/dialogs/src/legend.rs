//! The legend: everything that the stage draws, by the stage's own classes and shapes, with its name.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::glyph::GlyphView;
use slotlab_ui_protocol::view::packets::Glyph;
use yew::prelude::*;

/// Properties of [`Legend`].
#[derive(Properties, PartialEq)]
pub(crate) struct LegendProps {
    /// The language.
    pub(crate) lang: Lang,
}

/// The legend: nodes, slots and lines, packets.
#[component]
pub(crate) fn Legend(LegendProps { lang }: &LegendProps) -> Html {
    let rows = |group: Vec<(&'static str, Html)>| {
        group
            .into_iter()
            .map(|(id, drawing)| {
                html! {
                    <li key={id}>
                        <svg viewBox="-18 -15 36 30" aria-hidden="true">{ drawing }</svg>
                        <span>{ word(*lang, id) }</span>
                    </li>
                }
            })
            .collect::<Html>()
    };
    html! {
        <ul class="legend" aria-label={word(*lang, "legend")}>
            { rows(nodes()) }
            { rows(lines()) }
            { rows(packets()) }
        </ul>
    }
}

/// Draws a node, with `more` on top of its disc.
fn node(class: &'static str, more: Html) -> Html {
    html! { <g class={classes!("node", class, "sh-a")}><circle class="disc" r="9" />{ more }</g> }
}

fn nodes() -> Vec<(&'static str, Html)> {
    let cross = html! { <path class="x" d="M-6-6 6 6M6-6-6 6" /> };
    let bars = html! { <path class="bars" d="M-3-4v8M3-4v8" /> };
    let votes = html! {
        <><path class="vote counted" d="M0-13A13 13 0 0 1 0 13" /><path class="vote" d="M0 13A13 13 0 0 1 0-13" /></>
    };
    vec![
        ("legend-master", node("master", html! {})),
        ("legend-replica", node("replica", html! {})),
        ("legend-candidate", node("replica", votes)),
        ("legend-suspect", node("master", html! { <circle class="pfail" r="13" /> })),
        ("legend-fail", node("fail", cross)),
        ("legend-off", node("off", html! {})),
        ("legend-paused", node("paused", bars)),
        ("legend-cut-off", node("cutoff", html! {})),
    ]
}

fn lines() -> Vec<(&'static str, Html)> {
    const ARC: &str = "M-17 5Q0-7 17 5";
    let arc =
        |class| html! { <path class={classes!("arc", "sh-a", class)} d={ARC} stroke-width="9" /> };
    vec![
        ("legend-served", arc("")),
        (
            "legend-silent",
            html! {
                <>{ arc("down") }<path class="arc-edge" d="M-17 1Q0-11 17 1M-17 10Q0-2 17 10" /></>
            },
        ),
        (
            "legend-refused",
            html! {
                <>{ arc("") }<path class="arc-edge refused" d="M-17 12Q0 0 17 12" /></>
            },
        ),
        ("legend-key", html! { <>{ arc("") }<path class="keytick" d="M0-9V7" /></> }),
        ("data-legend-key", html! { <circle class="key-mark served sh-a" r="4" /> }),
        (
            "data-legend-moved",
            html! { <path class="key-mark moved sh-a" d="M-5 0 0-5 5 0 0 5z" /> },
        ),
        ("data-legend-unavailable", html! { <circle class="key-mark unavailable sh-a" r="4" /> }),
        ("data-legend-lost", html! { <path class="key-mark lost sh-a" d="M-4-4 4 4M4-4-4 4" /> }),
        ("legend-copies", html! { <path class="rails" d="M-16-2.5H16M-16 2.5H16" /> }),
        (
            "legend-copies-not",
            html! {
                <><path class="rails cut" d="M-16-2.5H16M-16 2.5H16" /><path class="cross" d="M-5-5 5 5M5-5-5 5" /></>
            },
        ),
        (
            "legend-wall",
            html! { <><path class="wall" d="M-16 0H16" /><path class="wall ties" d="M-16 0H16" /></> },
        ),
    ]
}

fn packets() -> Vec<(&'static str, Html)> {
    let glyph_view = |glyph| html! { <GlyphView {glyph} /> };
    vec![
        (
            "legend-gossip",
            html! {
                <>
                    <g transform="translate(-6 0)">{ glyph_view(Glyph::Ping) }</g>
                    <g transform="translate(6 0)">{ glyph_view(Glyph::Pong) }</g>
                </>
            },
        ),
        ("legend-meet", glyph_view(Glyph::Meet)),
        ("legend-says-fail", glyph_view(Glyph::Fail)),
        ("legend-request", glyph_view(Glyph::AuthRequest)),
        ("legend-vote", glyph_view(Glyph::AuthAck)),
        ("legend-update", glyph_view(Glyph::Update)),
        ("legend-command", glyph_view(Glyph::Request)),
        ("legend-reply", glyph_view(Glyph::Reply)),
        ("legend-stream", glyph_view(Glyph::Stream)),
    ]
}
