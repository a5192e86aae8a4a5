//! Draws a comparison's dot plots, as shapes for the page and as an SVG file. Lengths are in pixels.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Millis;
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::point::Point;
use slotlab_what_if::analysis::Comparison;
use slotlab_what_if::analysis::compare::Row;
use slotlab_what_if::analysis::output::compare::{headline, label, needless_failovers, value};
use slotlab_what_if::analysis::output::{case_title, client, downtime, lost_writes, seconds};
use slotlab_what_if::analysis::settings::millis;
use slotlab_what_if::analysis::trial::Outcome;
use std::collections::BTreeMap;

pub(crate) const RADIUS: f64 = 3.5;
/// The distance between two dots. `MAX_STACK` is the greatest height of a stack of dots.
const PITCH: f64 = 8.0;
const MAX_STACK: f64 = 40.0;
const LINE: f64 = 20.0;
const MARGIN: f64 = 12.0;
/// The space right of the axis, for runs without a value.
const GUTTER: f64 = 72.0;
const FILE_WIDTH: f64 = 720.0;

/// The dot for one run.
pub(crate) struct Dot {
    pub(crate) at: Point,
    pub(crate) is_bad: bool,
    pub(crate) label: String,
    pub(crate) row: usize,
    pub(crate) seed: u64,
    pub(crate) is_pause: bool,
}

/// All plots, one below the other.
pub(crate) struct Plot {
    pub(crate) size: (f64, f64),
    pub(crate) shapes: Vec<Shape>,
    pub(crate) dots: Vec<Dot>,
}

/// The quantity that one plot shows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Measure {
    ClientDowntime,
    Downtime,
    FullOutage,
    LostWrites,
    NeedlessFailover,
}

impl Measure {
    /// The quantity's value in a run, in milliseconds, writes or promotions.
    fn of(self, [outcome, paused]: &[Outcome; 2]) -> Option<u64> {
        match self {
            Measure::ClientDowntime => outcome.client.as_ref()?.downtime.ok().map(|span| span.0),
            Measure::Downtime => outcome.downtime.map(|span| span.0),
            Measure::FullOutage => outcome.full_outage.map(|span| span.0),
            Measure::LostWrites => outcome.lost_writes.map(u64::from),
            Measure::NeedlessFailover => Some(paused.promotions.min(1).into()),
        }
    }

    fn title(self, lang: Lang, comparison: &Comparison) -> String {
        let (id, case) = match self {
            Measure::ClientDowntime => ("what-if-client-downtime", 0),
            Measure::Downtime => ("what-if-downtime", 0),
            Measure::FullOutage => ("what-if-full-outage", 0),
            Measure::LostWrites => ("what-if-lost-writes", 0),
            Measure::NeedlessFailover => ("what-if-needless", 1),
        };
        format!("{}: {}", case_title(lang, &comparison.cases[case]), word(lang, id))
    }

    fn summary(self, lang: Lang, row: &Row) -> String {
        match self {
            _ if row.error().is_some() => word(lang, "what-if-not-tried"),
            _ if row.runs.is_empty() => String::new(),
            Measure::ClientDowntime => client::downtime(lang, &row.tally()),
            Measure::Downtime => downtime(lang, &row.tally()),
            Measure::FullOutage => String::new(),
            Measure::LostWrites => lost_writes(lang, &row.tally()),
            Measure::NeedlessFailover => needless_failovers(lang, row),
        }
    }

    fn describe(self, lang: Lang, value: Option<u64>) -> String {
        match (self, value) {
            (Measure::LostWrites, None) => word(lang, "what-if-unknown"),
            (Measure::ClientDowntime, None) => word(lang, "what-if-client-stuck"),
            (_, None) => word(lang, "what-if-stays-down"),
            (Measure::LostWrites, Some(count)) => {
                text(lang, "what-if-dot-lost", &[("count", count.into())])
            }
            (Measure::NeedlessFailover, Some(0)) => word(lang, "what-if-dot-no-failover"),
            (Measure::NeedlessFailover, Some(_)) => word(lang, "what-if-dot-failover"),
            (_, Some(span)) => seconds(lang, Millis(span)),
        }
    }
}

fn text_at(class: &str, x: f64, y: f64, text: String) -> Shape {
    Shape::Text(class.into(), Point { x, y }, text)
}

/// The path of a circle.
pub(crate) fn circle(center: Point, radius: f64) -> String {
    let arc = |dx: f64| format!("a{radius} {radius} 0 1 0 {dx} 0");
    format!("M{:.1} {:.1}{}{}z", center.x - radius, center.y, arc(2.0 * radius), arc(-2.0 * radius))
}

/// The distance between the ticks of an axis that has at most `count` steps: 1, 2 or 5 times a power of ten.
fn tick_step(max: u64, count: u64) -> u64 {
    let steps = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    steps.into_iter().find(|step| max <= step * count).unwrap_or(max)
}

impl Plot {
    pub(crate) fn new(lang: Lang, comparison: &Comparison, width: f64) -> Plot {
        let mut plot = Plot { size: (width, 0.0), shapes: Vec::new(), dots: Vec::new() };
        // Only this setting changes whether the other shards stop too.
        let full_outage =
            (comparison.setting == "cluster-require-full-coverage").then_some(Measure::FullOutage);
        for measure in [
            comparison.has_client().then_some(Measure::ClientDowntime),
            Some(Measure::Downtime),
            full_outage,
            Some(Measure::LostWrites),
            Some(Measure::NeedlessFailover),
        ]
        .into_iter()
        .flatten()
        {
            plot.add(lang, comparison, measure);
        }
        plot
    }

    fn add(&mut self, lang: Lang, comparison: &Comparison, measure: Measure) {
        let width = self.size.0;
        self.size.1 += LINE;
        self.shapes.push(text_at("b", 0.0, self.size.1, measure.title(lang, comparison)));
        let values = || {
            comparison.rows.iter().flat_map(|row| row.runs.values()).map(|runs| measure.of(runs))
        };
        let max = values().flatten().max().unwrap_or(0).max(if measure == Measure::LostWrites {
            1
        } else {
            1000
        });
        let step = tick_step(max, (width / 90.0).clamp(3.0, 6.0) as u64);
        let end = max.div_ceil(step) * step;
        let x = |value: Option<u64>| {
            value.map_or(width - GUTTER / 3.0, |it| {
                MARGIN + (width - GUTTER - MARGIN) * it as f64 / end as f64
            })
        };
        let top = self.size.1;
        for (index, row) in comparison.rows.iter().enumerate() {
            self.size.1 += LINE;
            let class = if row.is_current { "b" } else { "sec" };
            self.shapes.push(text_at(class, 0.0, self.size.1, label(lang, comparison, row)));
            self.shapes.push(text_at(
                &format!("end {class}"),
                width,
                self.size.1,
                measure.summary(lang, row),
            ));
            self.add_dots(lang, comparison, measure, index, &x);
            self.shapes.push(Shape::Path("rule".into(), format!("M0 {:.1}H{width}", self.size.1)));
        }
        if measure != Measure::NeedlessFailover && top < self.size.1 {
            self.size.1 += 16.0;
            for tick in (0..=end / step).map(|nth| nth * step) {
                let number = text(lang, "story-seconds", &[("n", millis(tick).into())]);
                let number = if measure == Measure::LostWrites { tick.to_string() } else { number };
                self.shapes.push(text_at("mid sec", x(Some(tick)), self.size.1, number));
                self.shapes.push(Shape::Path(
                    "rule".into(),
                    format!("M{:.1} {:.1}v4", x(Some(tick)), self.size.1 - 16.0),
                ));
            }
            let no_value_label =
                values().any(|value| value.is_none()).then(|| measure.describe(lang, None));
            self.shapes.extend(
                no_value_label
                    .map(|no_value_label| text_at("end bad", width, self.size.1, no_value_label)),
            );
        }
        self.size.1 += MARGIN;
    }

    /// Adds the dots of one row. Dots with the same position are stacked. Those of the pause runs are placed side by
    /// side, with the failovers first.
    fn add_dots(
        &mut self,
        lang: Lang,
        comparison: &Comparison,
        measure: Measure,
        index: usize,
        x: &dyn Fn(Option<u64>) -> f64,
    ) {
        let (row, is_pause) = (&comparison.rows[index], measure == Measure::NeedlessFailover);
        let mut runs: Vec<(u64, Option<u64>)> =
            row.runs.iter().map(|(seed, runs)| (*seed, measure.of(runs))).collect();
        let per_line = ((self.size.0 - MARGIN) / (1.5 * PITCH)) as usize;
        if is_pause {
            runs = [1, 0]
                .into_iter()
                .flat_map(|wanted| runs.iter().copied().filter(move |(_, it)| *it == Some(wanted)))
                .collect();
        }
        let mut stacks: BTreeMap<u64, Vec<(u64, Option<u64>)>> = BTreeMap::new();
        for (nth, run) in runs.into_iter().enumerate() {
            let x = if is_pause {
                MARGIN / 2.0 + 1.5 * PITCH * (nth % per_line) as f64
            } else {
                (x(run.1) / (PITCH / 2.0)).round() * PITCH / 2.0
            };
            stacks.entry(x as u64).or_default().push(run);
        }
        let stack_height = |count: usize| (PITCH * count.saturating_sub(1) as f64).min(MAX_STACK);
        self.size.1 += 2.0 * PITCH + stack_height(stacks.values().map(Vec::len).max().unwrap_or(0));
        for (x, stack) in stacks {
            for (nth, &(seed, result)) in stack.iter().enumerate() {
                let y = self.size.1
                    - RADIUS
                    - 2.0
                    - stack_height(stack.len()) * nth as f64 / (stack.len() - 1).max(1) as f64;
                let args = [
                    ("value", value(lang, comparison, row).into()),
                    ("seed", seed.into()),
                    ("result", measure.describe(lang, result).into()),
                ];
                let is_bad = result.is_none() || is_pause && result == Some(1);
                self.dots.push(Dot {
                    at: Point { x: x as f64, y },
                    is_bad,
                    label: text(lang, "what-if-dot", &args),
                    row: index,
                    seed,
                    is_pause,
                });
            }
        }
    }
}

fn escape(text: &str) -> String {
    html_escape::encode_text(text).replace(char::is_control, " ")
}

/// The results as dot plots in a standalone SVG document.
pub fn to_svg(lang: Lang, comparison: &Comparison) -> String {
    let plot = Plot::new(lang, comparison, FILE_WIDTH);
    let (width, height, title) =
        (plot.size.0 + 2.0 * LINE, plot.size.1 + 2.0 * LINE, escape(&headline(lang, comparison)));
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height:.0}\" font-family=\"sans-serif\" font-size=\"12\">\n\
             <title>{title}</title>\n<style>.b{{font-weight:700}}.sec{{fill:#404850}}.bad{{fill:#b8241a}}.mid{{text-anchor:middle}}\
             .end{{text-anchor:end}}.rule{{stroke:#b9bdb2}}</style>\n<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n\
             <text x=\"{LINE}\" y=\"24\" font-size=\"16\" class=\"b\">{title}</text>\n<g transform=\"translate({LINE} 32)\">\n"
    );
    for shape in &plot.shapes {
        svg += &match shape {
            Shape::Path(class, data) => format!("<path class=\"{class}\" d=\"{data}\"/>\n"),
            Shape::Text(class, at, text) => format!(
                "<text class=\"{class}\" x=\"{:.1}\" y=\"{:.1}\">{}</text>\n",
                at.x,
                at.y,
                escape(text)
            ),
            _ => String::new(),
        };
    }
    for Dot { at, is_bad, label, .. } in &plot.dots {
        let class = if *is_bad { "bad" } else { "sec" };
        svg += &format!(
            "<circle class=\"{class}\" cx=\"{:.1}\" cy=\"{:.1}\" r=\"{RADIUS}\"><title>{}</title></circle>\n",
            at.x,
            at.y,
            escape(label)
        );
    }
    svg + "</g>\n</svg>\n"
}
