//! The file for upload: its column, its scale, its feedback, and the cells that only pass through.

use super::{CANVAS, ClassroomMessage, MOODLE, Teacher, hand, message, set, uploads};
use slotlab_common::model::files::zip;
use slotlab_ui_protocol::messages::ProjectMessage;
use slotlab_ui_protocol::messages::roster::{RosterChoice, RosterMessage};

const ENGLISH: &str = "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,\
    Last modified (submission),Last modified (grade),Feedback comments";

/// Alpha One solved one of the two exercises of "Week 1".
fn graded(roster: &str) -> Teacher {
    let mut teacher = Teacher::with_roster(roster);
    teacher.paste_assignment("Week 1", &[1, 2]);
    teacher.paste(&set("Alpha One", &[true, false]));
    teacher
}

fn worksheet(scale: &str, feedback: &str) -> String {
    format!("{ENGLISH}\nParticipant 7,Alpha One,Submitted,,{scale},Yes,-,-,{feedback}")
}

impl Teacher {
    fn type_points(&mut self, points: &str) {
        self.classroom(message(RosterMessage::Choose(RosterChoice::Points(points.into()))));
    }
    /// The labels of the questions above the button.
    fn asked(&self) -> String {
        let view = self.roster().export.expect("a roster");
        let labels = view.questions.iter().map(|it| it.label.as_str());
        labels.chain(view.asks_points.then_some("Points")).collect::<Vec<_>>().join("|")
    }
}

#[test]
fn a_worksheet_in_any_language_gives_column_and_scale() {
    let mut teacher = graded("Alpha One");
    for (header, row, grade) in [
        (
            "Identifiant;Nom complet;Statut;Note;Note maximale;Modifiable;Remis;Noté;Commentaires",
            "Participant7;Alpha One;Remis;?;15,00;Oui;lundi 7 décembre 2026, 09:15;-;",
            "7,5",
        ),
        (
            "식별자,이름,상태,점수,만점,채점 단계,변경 가능,제출 일시,채점 일시,의견",
            "참여자 7,Alpha One,제출함,?,30.00,채점 전,예,2026년 12월 7일 오전 9:15,-,",
            "15",
        ),
        (
            "ID,フルネーム,状態,評点,最大評点,変更,提出,評定,コメント",
            "参加者7,Alpha One,済,?,5,はい,-,-,",
            "2.5",
        ),
    ] {
        let text = format!("{header}\n{}", row.replace('?', ""));
        teacher.send(ProjectMessage::Uploads(uploads("grades.csv", text.as_bytes())));
        assert_eq!([teacher.students(), teacher.asked()], ["Alpha One=", ""]);
        let lines = teacher.upload();
        assert_eq!(lines[0], header);
        assert!(lines[1].starts_with(&row.replace('?', grade)), "{lines:?}");
        assert!(lines[1].contains(&format!("You scored {grade} out of")), "{lines:?}");
    }
}

#[test]
fn a_column_that_was_inserted_beside_the_grade_gets_no_score() {
    let roster = worksheet(",10.00", "").replacen("Grade,", "Grade,Bonus,", 1);
    let mut teacher = graded(&roster);
    assert!(teacher.upload()[1].contains("Submitted,5,,10.00"));
    teacher.load_roster(&roster.replace("Grade", "Cijfer"));
    assert!(teacher.obstacle().starts_with("Choose the column"));
}

#[test]
fn a_class_list_that_resembles_a_worksheet_keeps_its_cells() {
    let row = "student01,Alpha One,CS,2,3,Yes,2026-03-02";
    let mut teacher = graded(&format!("Login,Name,Major,Grade,Credits,Paid,Since\n{row}"));
    assert_eq!(teacher.upload()[1], format!("{row},50"));
}

#[test]
fn canvas_s_column_is_found_by_its_title_or_asked_for() {
    let mut teacher = graded(&CANVAS.replace("Week 1", "WEEK  1"));
    assert!(teacher.asked().is_empty() && teacher.upload()[2].ends_with("CS,7.5"));
    teacher.select("Score column", "A new column");
    assert!(
        teacher.upload()[0].ends_with(",Week 1 (Slotlab)"),
        "a bare title means the old column"
    );
    for (from, to) in [("Week 1", "Week 11"), ("Current Score", "Week 1 (902)")] {
        teacher.load_roster(&CANVAS.replace(from, to));
        assert!(teacher.obstacle().starts_with("Choose the column"), "{to}");
        teacher.select("Score column", "(901)");
        assert!(teacher.asked() == "Score column" && teacher.upload()[2].ends_with("CS,7.5"));
    }
}

#[test]
fn an_existing_column_is_never_filled_on_an_assumed_scale() {
    let mut teacher = graded("Alpha One");
    for roster in [
        CANVAS.replace("15.00", "0.00"),
        CANVAS.replace("    Points Possible,,,,,15.00,(read only)", ""),
        worksheet("", ""),
        "Name,Week 1,Group\nAlpha One,7,A".into(),
        "Name,Week 1,Group\nAlpha One,100,A".into(),
    ] {
        teacher.load_roster(&roster);
        assert!(teacher.obstacle().contains("Give the points"), "{roster}");
        teacher.type_points("8");
        if roster.starts_with("Name") {
            teacher.answer_prompt("already has", "Replace");
        }
        assert!(
            teacher.asked() == "Points" && (teacher.upload().join(",") + ",").contains(",4,"),
            "{roster}"
        );
    }
    teacher.load_roster(&MOODLE.replace("Real", "Percentage"));
    teacher.select("Score column", "Week 1");
    assert!(teacher.upload()[1].ends_with(",50,1798585000"));
}

#[test]
fn no_grade_exceeds_the_maximum() {
    let mut teacher = graded(&worksheet("6.66667", ""));
    teacher.paste(&set("Alpha One", &[true, true]));
    assert!(teacher.upload()[1].contains(",6.66667,6.66667,"));
    teacher.type_points("7");
    assert!(teacher.obstacle().contains("maximum of 6.66667"));
    teacher.type_points("5,5");
    assert!(teacher.upload()[1].contains(",5.5,6.66667,"));
}

#[test]
fn a_named_scale_needs_the_teacher_s_thresholds() {
    let mut teacher =
        graded(&worksheet("\"Fail\n Pass\n Good\"", "").replace("Maximum Grade", "Scale"));
    assert_eq!(teacher.asked(), "Lowest score for “Pass”|Lowest score for “Good”");
    teacher.select("Lowest score for “Good”", "80%");
    teacher.select("Lowest score for “Pass”", "90%");
    assert!(teacher.obstacle().contains("rising order"));
    for (threshold, grade) in [("50%", "Pass"), ("51%", "Fail")] {
        teacher.select("Lowest score for “Pass”", threshold);
        assert!(teacher.upload()[1].contains(&format!("Submitted,{grade},")));
    }
}

#[test]
fn a_locked_row_stays_as_it_is_and_is_named() {
    let roster = worksheet("10.00", "").replace("Yes", "No");
    let mut teacher = graded(&roster);
    assert_eq!(teacher.upload().join("\n"), roster);
    assert!(
        teacher.roster().export.expect("a roster").target_summary.ends_with("as it is: Alpha One.")
    );
}

#[test]
fn a_choice_for_one_assignment_is_not_used_for_the_next() {
    let mut teacher = graded(&CANVAS.replace("Week 1", "Homework"));
    teacher.select("Score column", "Homework");
    teacher.type_points("5");
    teacher.paste_assignment("Week 2", &[3]);
    teacher.paste(&set("Alpha One", &[true, false, true]));
    assert!(teacher.obstacle().starts_with("Choose the score"));
    teacher.select("Score to export", "Week 2");
    assert!(teacher.obstacle().starts_with("Choose the column"));
    teacher.select("Score column", "Homework");
    assert!(teacher.upload()[2].ends_with("CS,15"));
    teacher.send(ProjectMessage::Uploads(uploads("next.csv", worksheet("10.00", "").as_bytes())));
    assert!(teacher.asked() == "Score to export" && !teacher.obstacle().is_empty());
}

#[test]
fn participant_numbers_tell_which_week_a_worksheet_is_for() {
    let mut teacher = Teacher::with_roster(&worksheet("10.00", ""));
    let submit = |teacher: &mut Teacher, week: u16, number: u16, is_solved| {
        teacher.paste_assignment(&format!("Week {week}"), &[week]);
        let path = format!("Alpha One_{number}_assignsubmission_onlinetext/onlinetext.html");
        teacher.classroom(ClassroomMessage::Files(uploads(
            &path,
            hand("Alpha One", week, is_solved).to_text().as_bytes(),
        )));
    };
    submit(&mut teacher, 1, 7, false);
    teacher.load_roster(&worksheet("20.00", "").replace("Participant 7", "Participant 8"));
    assert!(teacher.obstacle().starts_with("Choose the score"), "last week's scores are not used");
    submit(&mut teacher, 2, 8, true);
    assert!(teacher.asked().is_empty() && teacher.upload()[1].contains(",20,20.00,"));
}

#[test]
fn earlier_feedback_is_replaced_however_moodle_returns_it() {
    let mut teacher = graded("Alpha One");
    teacher.1.page.address = "https://example.org/a&b/".into();
    let old = "Slotlab: You scored 1 out of 10. (0 of 2 exercises fully solved.)";
    let label = slotlab_common::i18n::word(slotlab_common::i18n::Lang::Ko, "points-feedback-link");
    for cell in [
        format!("Late {old} {label}: https://example.org/#feedback=1.OLD See me"),
        format!(
            "<p>Late</p><p dir='ltr'>{old} <a rel='x' href='https://x/#feedback=1.OLD'>{label}</a> See me</p>"
        ),
        format!("Late{old} {label}See me"),
        format!("Late {old} See me"),
    ] {
        teacher.load_roster(&worksheet("10.00", &cell));
        let row = teacher.upload().remove(1);
        let link = "<a href=\"\"https://example.org/a&amp;b/#feedback=";
        for once in
            ["Late", "See me", "Slotlab: ", "You scored 5 out of 10.", "#feedback=", "</a>", link]
        {
            assert_eq!(row.matches(once).count(), 1, "{once} in {row}");
        }
        assert!(!row.contains(&label), "{row}");
    }
}

#[test]
fn a_comment_is_escaped_for_moodle_and_added_once() {
    let mut browser = crate::browser::Browser::new();
    let stored =
        include_str!("../../../samples/gradebook-2.json").replace("Late, but right.", "<b> & co");
    browser.always.insert("saved.gradebook.7.1".into(), stored);
    let mut teacher = Teacher::of(browser);
    teacher.1.page.address = "https://example.org/".into();
    for (last, comment) in
        [("Group", ",<b> & co "), ("Last downloaded from this course", "<p>&lt;b&gt; &amp; co</p>")]
    {
        teacher.load_roster(&format!("Name,ID,{last}\nStudent C,1001,1"));
        teacher.leave_out_unmatched();
        let lines = teacher.upload();
        assert!(lines[1].contains(comment), "{lines:?}");
        teacher.load_roster(&lines.join("\n"));
        teacher.type_points("100");
        assert_eq!(teacher.upload(), lines);
    }
}

#[test]
fn only_what_a_spreadsheet_would_run_is_escaped() {
    let mut teacher = graded("Alpha One");
    let kept = [
        "-",
        "--",
        "-1.5E+3",
        "-$5",
        "+82 10-0000-0003",
        "+1 (555) 010-0000",
        "@alpha",
        "@ann1",
        "- good!",
        "007",
    ];
    let escaped = ["=A1", "@SUM(A1)", "-2+3", "+a|b!A0", "\t=1", "+B2/C2", "-$A$1"];
    for (cell, mark) in kept.map(|it| (it, "")).into_iter().chain(escaped.map(|it| (it, "'"))) {
        teacher.load_roster(&format!("Name,ID,Note\nAlpha One,1001,{cell}"));
        assert_eq!(teacher.upload()[1], format!("Alpha One,1001,{mark}{cell},50"));
    }
}

/// The text of a workbook whose one cell has this format id or code.
fn shown(value: &str, id: u32, code: &str, is_1904: bool) -> String {
    let parts = [
        ("xl/workbook.xml", format!("<w><workbookPr date1904='{is_1904}'/><sheet id='1'/></w>")),
        ("xl/_rels/workbook.xml.rels", "<r><Relationship Id='1' Target='a.xml'/><Relationship Type='/styles' Target='s.xml'/></r>".into()),
        ("xl/s.xml", format!("<s><numFmts><numFmt numFmtId='164' formatCode='{code}'/></numFmts><cellXfs><xf numFmtId='{id}'/></cellXfs></s>")),
        ("xl/a.xml", format!("<row><c s='0'><v>{value}</v></c></row>")),
    ];
    let text =
        uploads("a.xlsx", &zip(&parts.map(|(path, xml)| (path.to_owned(), xml)))).remove(0).text;
    text.expect("a sheet").trim_end().trim_matches('"').to_owned()
}

#[test]
fn a_workbook_s_numbers_are_read_as_they_are_shown() {
    for (value, code, text) in [
        ("120034", "000\\-0000", "012-0034"),
        ("1000000003", "000-0000-0000", "010-0000-0003"),
        ("42", "\"S\"00000", "S00042"),
        ("5550100000", "[&lt;=9999999]###\\-####;\\(###\\)\\ ###\\-####", "(555) 010-0000"),
        ("46363", "dd\\.mm\\.yyyy", "07.12.2026"),
        ("46363", "yyyy\"년\"\\ m\"월\"\\ d\"일\";@", "2026년 12월 7일"),
        ("46363.385416666664", "yyyy-mm-dd hh:mm", "2026-12-07 09:15"),
        ("-1234.5", "#,##0.00_ ", "-1,234.50"),
        ("46363", "m/d aaa", "12/7 Mon"),
        ("7", ";;;", "7"),
        ("7", "]General", "7"),
    ] {
        assert_eq!(shown(value, 164, code, false), text, "{code}");
    }
    for (value, id, text) in [
        ("202600010001", 0, "202600010001"),
        ("0.30000000000000004", 0, "0.3"),
        ("8.5", 2, "8.50"),
        ("0.875", 10, "87.50%"),
        ("46363", 14, "2026-12-07"),
        ("0.75", 18, "6:00 PM"),
    ] {
        assert_eq!(shown(value, id, "", false), text, "{id}");
    }
    assert_eq!(shown("44901", 14, "", true), "2026-12-07");
}
