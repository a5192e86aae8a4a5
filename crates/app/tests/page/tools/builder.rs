//! The topic "Build a cluster", and `--cluster create` step by step.

use crate::tab::{Tab, assert_has};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_ui_protocol::messages::builder::{
    BuildMessage, CreateStepsMessage, HostMessage, LayoutField,
};
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage, UndoMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::builder::{BuildView, CreateStepView, LayoutForm};

const TUTORIAL: &str = include_str!("../../../../../tests/testdata/create/tutorial.txt");
const AFFINITY: usize = 3;
const REPLICATE: usize = 6;

fn form(tab: &Tab) -> LayoutForm {
    let Some(BuildView::Form(form)) = tab.view().builder else { panic!("no form") };
    form
}

fn set(tab: &mut Tab, field: LayoutField, text: &str) -> LayoutForm {
    tab.send(Message::Build(BuildMessage::Set(field, text.into())));
    form(tab)
}

fn step(tab: &mut Tab, msg: CreateStepsMessage) -> CreateStepView {
    tab.send(Message::Build(BuildMessage::Steps(msg)));
    match tab.view().builder {
        Some(BuildView::Steps(step)) => step,
        other => panic!("no step: {other:?}"),
    }
}

fn prose(step: &CreateStepView) -> String {
    step.paragraphs.iter().map(|text| text.to_text() + "\n").collect()
}

/// `7001: master of slots 0–5460`, for each node of the picture.
fn drawn_roles(tab: &mut Tab) -> Vec<String> {
    let mut roles: Vec<String> = tab.tables()[0].rows.iter().map(|row| row[2].clone()).collect();
    roles.sort();
    roles
}

/// The roles as `drawn_roles` formats them, but from the running cluster's `CLUSTER NODES`, and each node's address.
fn real_roles(tab: &Tab) -> (Vec<String>, Vec<String>) {
    let mut nodes = tab.world().nodes().next().expect("a node runs").1.cluster().topology().nodes;
    nodes.sort_by_key(|node| node.address.port);
    let role = |node: &slotlab_common::model::topology::NodeLine| match nodes
        .iter()
        .find(|it| Some(it.id) == node.master)
    {
        Some(master) => format!("{}: replica of {}", node.address.port, master.address.port),
        None => format!(
            "{}: master of slots {}",
            node.address.port,
            node.slots.to_string().replace('-', "–")
        ),
    };
    (nodes.iter().map(role).collect(), nodes.iter().map(|node| node.address.to_string()).collect())
}

#[test]
fn the_preview_and_the_steps_agree_with_what_create_then_does() {
    let mut rng = Rng::new(Seed(34), 0);
    let mut below = |bound: u64| rng.below(bound);
    for _ in 0..24 {
        let (masters, replicas) = (3 + below(4), below(3));
        let hosts = 1 + below(5.min(masters));
        let query = format!("topic=build&masters={masters}&replicas={replicas}&hosts={hosts}");
        let mut tab = Tab::at(&query);
        let preview = drawn_roles(&mut tab);
        assert_eq!(preview.len() as u64, masters * (1 + replicas), "{query}");
        step(&mut tab, CreateStepsMessage::OpenForLayout);
        step(&mut tab, CreateStepsMessage::GoToStep(REPLICATE));
        assert_eq!(drawn_roles(&mut tab), preview, "{query}: the steps");
        let planned = step(&mut tab, CreateStepsMessage::AllLines(true)).lines;
        tab.send(Message::Build(BuildMessage::Create));
        assert_eq!(real_roles(&tab).0, preview, "{query}: the cluster");
        step(&mut tab, CreateStepsMessage::OpenForLab(String::new()));
        step(&mut tab, CreateStepsMessage::GoToStep(REPLICATE));
        assert_eq!(
            step(&mut tab, CreateStepsMessage::AllLines(true)).lines,
            planned,
            "{query}: the output"
        );
    }
}

#[test]
fn a_moved_node_keeps_its_role_and_is_created_on_its_new_host() {
    let mut tab = Tab::at("topic=build&masters=3&replicas=1&hosts=3");
    let before = drawn_roles(&mut tab);
    assert!(form(&tab).checks.iter().all(|(passes, ..)| *passes));
    assert_eq!(before[4], "7005: replica of 7001");
    tab.send(Message::Host(HostMessage::Move(4, 0)));
    let moved = form(&tab);
    assert_eq!(moved.checks[0].2, "7005 and its master 7001 both run on host-1.");
    assert_eq!(
        (moved.checks[1].1.as_str(), moved.command),
        ("Losing host-1 stops the cluster", None)
    );
    assert_has(&tab.view().navigation.query, "moved=7005:1");
    tab.send(Message::Build(BuildMessage::Create));
    tab.play(10);
    let (roles, addresses) = real_roles(&tab);
    assert_eq!(roles, before);
    assert_has(&addresses[4], "10.20.0.11:7005");
    assert_has(&tab.rows()[4], "7005 | host-1");
}

#[test]
fn a_swapped_replica_is_told_the_reason_that_applies_to_it() {
    let mut tab = Tab::at("topic=build&masters=5&replicas=2&hosts=3");
    tab.send(Message::Build(BuildMessage::Select(5)));
    assert_has(&tab.diagram().status, "The draft gave it and 7015, on the same host, to 7005.");
    step(&mut tab, CreateStepsMessage::OpenForLayout);
    tab.send(Message::Build(BuildMessage::Select(5)));
    let title = step(&mut tab, CreateStepsMessage::GoToStep(AFFINITY)).title;
    assert_eq!(title, "7006 replicates 7004, although the output first said 7005");
}

#[test]
fn a_generated_project_has_no_warnings() {
    let mut tab = Tab::at("topic=build&masters=3&replicas=1&hosts=3");
    tab.send(Message::Build(BuildMessage::Create));
    assert!(!tab.view().outline.has_file_warnings);
}

#[test]
fn an_invalid_number_is_named_and_the_last_preview_stays() {
    let mut tab = Tab::at("topic=build&masters=5&replicas=2&hosts=3");
    assert_eq!(tab.diagram().title, "15 nodes on 3 hosts");
    for (field, text, error) in [
        (LayoutField::Masters, "2", "Redis Cluster requires at least 3 master nodes."),
        (LayoutField::Masters, "34", "That makes 102 nodes; the builder allows 100."),
        (LayoutField::Hosts, "", "Hosts: enter a whole number from 1 to 15."),
        (LayoutField::Zones, "4", "Zones: enter a whole number from 1 to 3."),
    ] {
        assert_eq!(set(&mut tab, field, text).error, error);
        assert_eq!(tab.diagram().title, "15 nodes on 3 hosts");
    }
    assert_eq!(set(&mut tab, LayoutField::Masters, "2").fields[0].neighbours, [1, 3]);
    assert_eq!(set(&mut tab, LayoutField::Masters, " 4 ").error, "");
    assert_has(&form(&Tab::at("topic=build&masters=many")).error, "Masters: enter a whole number");
}

#[test]
fn zones_are_checked_and_the_layout_survives_a_closed_tab() {
    let mut tab = Tab::at("topic=build&masters=4&replicas=1&hosts=4");
    let checks = set(&mut tab, LayoutField::Zones, "2").checks;
    assert_eq!(checks[1].1, "Any one host can fail");
    assert_eq!(checks[2].2, "2 of 4 masters would remain, but a failover needs 3.");
    let mut tab = tab.reopened();
    tab.send(Message::Topic(Topic::Build));
    assert_eq!(tab.view().navigation.query, "?topic=build&masters=4&replicas=1&hosts=4&zones=2");
}

#[test]
fn only_create_replaces_the_running_cluster_and_undo_brings_it_back() {
    let mut tab = Tab::new();
    set(&mut tab, LayoutField::Masters, "5");
    assert_eq!(tab.world().nodes().count(), 6);
    assert_eq!(tab.show(StageKind::Beliefs).status, "Create the cluster first.");
    tab.send(Message::Build(BuildMessage::Create));
    assert_eq!(tab.world().nodes().count(), 10);
    tab.send(UndoMessage::Undo);
    assert_eq!(tab.world().nodes().count(), 6);
}

#[test]
fn the_tutorials_steps_explain_why_7004_replicates_7001() {
    let mut tab = Tab::new();
    let draft = step(
        &mut tab,
        CreateStepsMessage::OpenForLab("Adding replica 127.0.0.1:7005 to 127.0.0.1:7001".into()),
    );
    assert_eq!(draft.names[draft.step], "Draft pairs");
    let swaps = step(&mut tab, CreateStepsMessage::GoToStep(AFFINITY));
    assert_eq!(swaps.title, "7004 replicates 7001, although the output first said 7005");
    assert_has(&prose(&swaps), "the score is always 30,000. All 3,000 swaps were kept");
    assert_has(
        &prose(&step(&mut tab, CreateStepsMessage::Swap)),
        "The swap is no better, but it is kept.",
    );
    assert_has(&prose(&step(&mut tab, CreateStepsMessage::GoToStep(1))), "one extra slot to 7002.");
    assert_has(&prose(&step(&mut tab, CreateStepsMessage::OnThreeHosts)), "The draft scores 0");
}

#[test]
fn every_step_of_every_built_in_lab_has_a_text_in_both_languages() {
    for lab in ["tutorial-6", "three-hosts", "three-masters", "by-hand", "bus-port-forgotten"] {
        for lang in Lang::ALL {
            let mut tab = Tab::new();
            tab.send(PageMessage::Lang(lang));
            tab.send(ProjectMessage::OpenLab(lab.into()));
            step(&mut tab, CreateStepsMessage::OpenForLab(String::new()));
            for nth in 0..8 {
                let shown = step(&mut tab, CreateStepsMessage::GoToStep(nth));
                let text = shown.title.clone() + &prose(&shown);
                assert!(!text.contains("create-") && !text.contains('{'), "{lab} {nth}: {text}");
            }
        }
    }
}

#[test]
fn a_pasted_transcript_shows_draft_and_result_and_says_that_the_swaps_are_unknown() {
    let prefixed: String = TUTORIAL.lines().map(|line| format!("entry-1  | {line}\r\n")).collect();
    for text in
        [TUTORIAL.to_owned(), prefixed, format!("\u{feff}{}", TUTORIAL.replace('\n', " \n\n"))]
    {
        let mut tab = Tab::new();
        step(&mut tab, CreateStepsMessage::Paste(text));
        assert_has(
            &prose(&step(&mut tab, CreateStepsMessage::GoToStep(AFFINITY))),
            "The swaps in between are unknown",
        );
        assert_eq!(tab.rows()[1], "127.0.0.1:7005 | 127.0.0.1:7001 | 127.0.0.1:7002");
    }
}

#[test]
fn a_dropped_transcript_is_decoded_and_other_text_is_refused() {
    let mut tab = Tab::new();
    tab.send(Message::Build(BuildMessage::Steps(CreateStepsMessage::Paste("hello".into()))));
    let Some(BuildView::Paste(error)) = tab.view().builder else { panic!("no field") };
    assert_has(&error, "This is not the output of create.");
    let bytes: Vec<u8> =
        format!("\u{feff}{TUTORIAL}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    tab.send(ProjectMessage::Uploads(slotlab_upload_reader::read("create.txt", &bytes)));
    assert_eq!(
        step(&mut tab, CreateStepsMessage::GoToStep(0)).title,
        "3 of 6 nodes become masters"
    );
}

#[test]
fn a_failed_create_highlights_its_error() {
    let error = "[ERR] Node 127.0.0.1:7001 is not empty. Either the node already knows other nodes (check with CLUSTER \
                 NODES) or contains some key in database 0.";
    let failed = step(&mut Tab::new(), CreateStepsMessage::Paste(error.into()));
    assert_eq!(failed.title, "Create failed at this step");
    assert_has(&failed.lines[0].class, "bad");
    assert_has(&prose(&failed), "nodes.conf");
}

#[test]
fn one_card_leads_to_the_compose_file_the_create_log_and_its_steps_and_back() {
    use slotlab_ui_protocol::view::card::Block;
    let mut tab = crate::tab::Tab::at("");
    let card = |tab: &crate::tab::Tab| crate::view::card(&tab.session);
    let open = card(&tab).actions.into_iter().find(|it| it.button.label == "Compose");
    tab.send(open.and_then(|it| it.button.message).expect("a button"));
    let setup = card(&tab);
    let Some(Block::Choices(buttons)) = setup.block.clone() else { panic!("{setup:?}") };
    let press = |tab: &mut crate::tab::Tab, index: usize| {
        tab.send(buttons[index].message.clone().expect("it is enabled"))
    };
    press(&mut tab, 0);
    assert!(tab.session.page.open.files);
    press(&mut tab, 1);
    let lines = tab.view().console.lines;
    let line = lines.iter().find(|it| it.text().starts_with("Master[0]")).expect("the log");
    assert!(lines.iter().all(|it| !it.text().contains("Ready to accept")));
    tab.send(Message::Why(Some(slotlab_ui_protocol::messages::why::Question::Line(
        line.text(),
        line.at,
    ))));
    let picture = format!("{:?}", tab.view().diagram);
    assert!(
        picture.matches("planned-arc").count() == 3 && picture.contains("5461–10922"),
        "{picture}"
    );
    tab.send(Message::Build(BuildMessage::Steps(CreateStepsMessage::Close)));
    assert!(tab.view().console.open && card(&tab).title == setup.title);
    press(&mut tab, 2);
    tab.send(Message::Build(BuildMessage::Steps(CreateStepsMessage::Close)));
    tab.send(card(&tab).actions.remove(0).button.message.expect("Back"));
    assert!(card(&tab).is_tour);
}
