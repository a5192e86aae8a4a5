//! Builds the form fields of "What if": the options of the open tool, and the assumptions that all tools share.

use crate::tools::what_if::options::{
    ASSUMPTIONS, DEFAULT_CHECK, DEFAULT_DIRECTIVE, DEFAULT_SEARCH_RUNS, NO_FAULTS, OTHER, Options,
    Tool,
};
use slotlab_client_tools::client::config::changed_options;
use slotlab_client_tools::client::{ClientConfig, ClientOption, Library, OptionValue, Preset};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::what_if::{Field, TextArea, WhatIfView};
use slotlab_what_if::analysis::output::search::goal_label;
use slotlab_what_if::analysis::output::{case_title, scope};
use slotlab_what_if::analysis::{
    CLIENT, CLIENT_OPTION, Case, Cluster, Fault, Goal, LATENCY, NODE_TIMEOUT, OPTIONAL_FAULTS,
    REPLICAS, SearchFault, default_values, option_setting,
};

const ASSUMPTION_LABELS: [&str; 4] = [
    "what-if-field-node-timeout",
    "what-if-field-latency",
    "what-if-field-rate",
    "what-if-field-wait",
];
const TEXT_AREAS: [(&str, &str); 3] = [
    ("host", "what-if-field-hosts"),
    ("zone", "what-if-field-zones"),
    ("conf", "what-if-field-conf"),
];

struct Form<'a> {
    lang: Lang,
    options: &'a Options,
    /// The cluster with the assumptions applied. `None` while no cluster is up.
    cluster: Option<&'a Cluster>,
}

pub(super) fn add(view: &mut WhatIfView, lang: Lang, options: &Options, cluster: Option<&Cluster>) {
    let form = Form { lang, options, cluster };
    let assumption = |((name, setting), label)| {
        form.text(name, label, cluster.and_then(|it| it.setting(setting)).unwrap_or_default())
    };
    let mut assumptions: Vec<Field> =
        ASSUMPTIONS.into_iter().zip(ASSUMPTION_LABELS).map(assumption).collect();
    let seeds = form.text(
        "seeds",
        "what-if-field-seeds",
        cluster.map(|it| options.default_seeds(it).to_string()).unwrap_or_default(),
    );
    let limits = [
        ("max-downtime", "what-if-field-max-downtime"),
        ("max-lost-writes", "what-if-field-max-lost-writes"),
    ]
    .map(|(name, label)| form.text(name, label, word(lang, "what-if-no-limit")));
    match options.tool() {
        Tool::Report => {
            view.fields = vec![form.further_cases()];
            assumptions.extend([seeds].into_iter().chain(limits));
        }
        Tool::Rehearse => {
            let switch = form.switch("no-failures", "what-if-field-no-failures");
            view.fields = vec![Field::Checks(String::new(), vec![switch])];
            assumptions.extend([seeds].into_iter().chain(limits));
        }
        Tool::Compare => {
            view.fields = form.comparison();
            assumptions.extend([seeds, form.text("pause", "what-if-field-pause", "4000".into())]);
        }
        Tool::Search => {
            view.fields = form.search();
            assumptions.push(form.text(
                "runs",
                "what-if-field-runs",
                DEFAULT_SEARCH_RUNS.to_string(),
            ));
        }
    }
    view.fields.extend(form.client());
    assumptions.extend(form.client_options());
    let area = |(name, label)| Field::TextArea(text_area(lang, name, label, options.get(name)));
    assumptions.extend(TEXT_AREAS.map(area));
    view.assumption_fields = assumptions;
}

/// The message `label` has the placeholder as its attribute `example`.
pub(super) fn text_area(lang: Lang, name: &str, label: &str, value: &str) -> TextArea {
    let mut area = TextArea::default();
    (area.name, area.label, area.value) = (name.into(), word(lang, label), value.into());
    area.placeholder = word(lang, &format!("{label}.example"));
    area
}

pub(super) fn choice(label: String, name: &str, value: &str, on: bool) -> Button {
    Button {
        is_on: on,
        ..Button::new(label, Message::WhatIf(WhatIfMessage::Choose(name.into(), value.into())))
    }
}

/// The usual values of a client's option, and its present one.
fn option_select(client: &ClientConfig, option: &ClientOption) -> Field {
    let present = client.value(option);
    let entry = |value: OptionValue| {
        let mut changed = client.clone();
        changed.set(option.name, &value.to_string()).ok()?;
        Some(choice(
            value.to_string(),
            CLIENT_OPTION,
            &changed_options(&changed).join(","),
            value == present,
        ))
    };
    let unusual = Some(present).filter(|it| !option.choices.contains(it));
    let values = option.choices.iter().copied().chain(unusual);
    Field::Select(option.name.into(), values.filter_map(entry).collect())
}

/// The list of the chosen names after one of them was added or removed.
fn toggled(all: &[&str], chosen: &[&str], name: &str) -> String {
    let after = all.iter().copied().filter(|it| chosen.contains(it) != (*it == name));
    after.collect::<Vec<_>>().join(",")
}

impl Form<'_> {
    fn text(&self, name: &str, label: &str, placeholder: String) -> Field {
        Field::Text {
            name: name.into(),
            label: word(self.lang, label),
            value: self.options.get(name).into(),
            placeholder,
        }
    }

    /// `entries` are values with their labels. A value from an address that is none of them is added.
    fn select(
        &self,
        name: &str,
        label: &str,
        default: &str,
        mut entries: Vec<(String, String)>,
    ) -> Field {
        let chosen = self.options.get_or(name, default);
        if entries.iter().all(|(value, _)| value != chosen) {
            entries.push((chosen.into(), chosen.into()));
        }
        let entry = |(value, label): (String, String)| {
            choice(label, name, if value == default { "" } else { &value }, value == chosen)
        };
        Field::Select(word(self.lang, label), entries.into_iter().map(entry).collect())
    }

    fn switch(&self, name: &str, label: &str) -> Button {
        let is_on = !self.options.get(name).is_empty();
        choice(word(self.lang, label), name, if is_on { "" } else { "yes" }, is_on)
    }

    fn varies_client(&self) -> bool {
        self.options.tool() == Tool::Compare && self.options.setting() == CLIENT
    }

    fn client(&self) -> Option<Field> {
        let mut entries = vec![(String::new(), word(self.lang, "what-if-field-client.none"))];
        let presets = Preset::ALL.iter().filter(|it| it.library != Library::Slotlab);
        entries.extend(presets.map(|it| (it.name().into(), it.title().into())));
        (!self.varies_client() || !self.options.get(CLIENT).is_empty())
            .then(|| self.select(CLIENT, "what-if-field-client", "", entries))
    }

    /// A list for each option of the client, and a field for other values.
    fn client_options(&self) -> Vec<Field> {
        let mut fields = Vec::new();
        if let Some(client) = self.options.client() {
            fields.extend(client.preset().options.iter().map(|it| option_select(&client, it)));
        }
        if !fields.is_empty() || self.varies_client() || !self.options.get(CLIENT_OPTION).is_empty()
        {
            fields.push(self.text(
                CLIENT_OPTION,
                "what-if-field-client-options",
                "NAME=VALUE, …".into(),
            ));
        }
        fields
    }

    /// The cases that a report has only on request.
    fn further_cases(&self) -> Field {
        let named = self.options.list("also").into_iter().filter_map(Fault::named);
        let (all, chosen) =
            (OPTIONAL_FAULTS.map(Fault::name), Vec::from_iter(named.map(Fault::name)));
        let toggle = |name: &str| {
            let label = word(self.lang, &["what-if-field-also", name].join("."));
            choice(label, "also", &toggled(&all, &chosen, name), chosen.contains(&name))
        };
        let mut checks = vec![self.switch("pairs", "what-if-field-pairs")];
        checks.extend(all.map(toggle));
        Field::Checks(word(self.lang, "what-if-field-also"), checks)
    }

    fn comparison(&self) -> Vec<Field> {
        let lang = self.lang;
        let settings = [
            (NODE_TIMEOUT, word(lang, "what-if-vary-timeout")),
            (REPLICAS, word(lang, "what-if-vary-replicas")),
            ("cluster-require-full-coverage", word(lang, "what-if-vary-coverage")),
            ("min-replicas-to-write", "min-replicas-to-write".into()),
            (LATENCY, word(lang, "what-if-vary-latency")),
            (slotlab_what_if::analysis::SERVER, word(lang, "server-version")),
            (CLIENT, word(lang, "what-if-field-client")),
        ];
        let mut settings = Vec::from(settings.map(|(it, label)| (it.to_owned(), label)));
        let options = self.options.client().map_or(&[][..], |client| client.preset().options);
        settings.extend(options.iter().map(|it| (option_setting(it), it.name.into())));
        settings.push((OTHER.into(), word(lang, "what-if-vary-other")));
        let mut fields = vec![self.select("vary", "what-if-field-vary", NODE_TIMEOUT, settings)];
        if self.options.get("vary") == OTHER {
            fields.push(self.text(
                "directive",
                "what-if-field-directive",
                DEFAULT_DIRECTIVE.into(),
            ));
        }
        let values = self.cluster.map(|cluster| default_values(cluster, self.options.setting()));
        let is_time = [NODE_TIMEOUT, LATENCY].contains(&self.options.setting());
        let label = if is_time { "what-if-field-values-ms" } else { "what-if-field-values" };
        fields.push(self.text("values", label, values.unwrap_or_default()));
        if let Some(cluster) = self.cluster {
            let entry = |case: Case| {
                (case.id(), format!("{}: {}", scope(lang, case.scope), case_title(lang, &case)))
            };
            let default = Case::find(cluster, "").map(|case| case.id()).unwrap_or_default();
            let mut cases = Case::single_failures(cluster);
            if cluster.client.is_some() || self.varies_client() {
                cases.extend(Case::of_each_node(cluster, Fault::Freeze));
            }
            fields.push(self.select(
                "case",
                "what-if-field-case",
                &default,
                cases.into_iter().map(entry).collect(),
            ));
        }
        fields
    }

    fn search(&self) -> Vec<Field> {
        let lang = self.lang;
        let mut goals: Vec<_> = [Goal::LOST_WRITE, Goal::DUPLICATE_WRITE, Goal::TWO_MASTERS]
            .map(|name| (name.into(), goal_label(lang, name)))
            .into();
        goals.push((OTHER.into(), word(lang, "what-if-goal-check")));
        let mut fields = vec![self.select("goal", "what-if-field-goal", Goal::LOST_WRITE, goals)];
        if self.options.get("goal") == OTHER {
            fields.push(self.text("check", "what-if-field-check", DEFAULT_CHECK.into()));
        }
        let (all, allowed) = (SearchFault::ALL.map(SearchFault::name), self.options.faults());
        let toggle = |name: &str| {
            let after = toggled(&all, &allowed, name);
            let value = if after.is_empty() { NO_FAULTS.into() } else { after };
            choice(
                word(lang, &["what-if-fault", name].join(".")),
                "faults",
                &value,
                allowed.contains(&name),
            )
        };
        fields.push(Field::Checks(word(lang, "what-if-field-faults"), all.map(toggle).into()));
        fields
    }
}
