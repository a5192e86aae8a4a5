//! Rosters as learning systems and spreadsheets write them, and the files that go back. The students are invented.

mod upload;

use super::{Teacher, digest, file, hand, set};
use crate::browser::Browser;
use crate::view;
use slotlab_app::classroom::view::command_line::results;
use slotlab_app::classroom::view::gradebook::input_summary;
use slotlab_app::formats::{AnswerLog, Assignment, ExerciseAttempt, Handout};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::{UploadError, zip};
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, GradebookMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::roster::{RosterChoice, RosterMessage};
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::view::roster::RosterView;
use slotlab_upload_reader::read as uploads;

const MOODLE: &str = include_str!("../../rosters/moodle.csv");
const CANVAS: &str = include_str!("../../rosters/canvas.csv");
/// In decomposed Hangul.
const KOREAN: &str = include_str!("../../rosters/korean.csv");
/// Written by XlsxWriter: a cover, a hidden sheet, and a table with a number format, rich text and a formula.
const WORKBOOK: &[u8] = include_bytes!("../../rosters/korean.xlsx");

fn message(msg: RosterMessage) -> ClassroomMessage {
    ClassroomMessage::Gradebook(GradebookMessage::RosterTable(msg))
}

impl Teacher {
    fn with_roster(text: &str) -> Teacher {
        let mut teacher = Teacher::new();
        teacher.load_roster(text);
        teacher
    }
    fn load_roster(&mut self, text: &str) {
        self.classroom(message(RosterMessage::Files(uploads("roster.csv", text.as_bytes()))));
    }
    /// An assignment without an id, for which any hand-in counts.
    fn paste_assignment(&mut self, title: &str, numbers: &[u16]) {
        let files = numbers.iter().map(|it| Handout::File(file(*it))).collect();
        self.paste(&Assignment::new(title, files).to_link());
    }
    fn roster(&self) -> RosterView {
        view::of(&self.1).roster
    }
    fn students(&self) -> String {
        let rows = self.view().gradebook.rows;
        rows.iter().map(|it| format!("{}={}", it.name, it.id)).collect::<Vec<_>>().join("|")
    }
    fn select(&mut self, label: &str, option: &str) {
        let roster = self.roster();
        let export = roster.export.expect("a roster");
        let mut selects = [roster.selects, export.questions, export.selects].into_iter().flatten();
        let options = selects.find(|it| it.label == label).expect(label).options;
        let (_, choice) = options.into_iter().find(|it| it.0.contains(option)).expect(option);
        self.classroom(message(RosterMessage::Choose(choice)));
    }
    fn upload(&mut self) -> Vec<String> {
        let text = self.download(Message::Classroom(message(RosterMessage::Download)));
        text.trim_start_matches('\u{feff}').lines().map(str::to_owned).collect()
    }
    fn obstacle(&self) -> String {
        self.roster().export.expect("a roster").export_error.unwrap_or_default()
    }
}

#[test]
fn columns_are_read_by_their_headers() {
    let moodle = "Alpha One=20260001|Beta Two=20260002|가나다=20260003|Delta Four=20260004|Écho Five=20260005";
    let separated = [",", ";", "\t", "|", ":"].map(|it| MOODLE.replace(',', it));
    let cases = [
        (CANVAS, "One, Alpha=20260001|Two, Beta=20260002|Four, Delta=20260004"),
        (KOREAN, "가나다=20260003|강산들=20260006"),
        ("학번,성명,연락처\n20260003,가나다,010-0000-0003", "가나다=20260003"),
        ("20260003\t가나다\t010-0000-0003", "가나다=20260003"),
        ("학번 성명\n20260003 가나다", "가나다=20260003"),
        ("이름,성,ID 번호\n나다,가,20260003", "가나다=20260003"),
        ("성명(영문),성명,학번(ID)\nNada Ga,가나다,'007", "가나다=007"),
        ("Name,ID,Group\nAda,1001,A\nAda,1001,B\nTotal,2,", "Ada=1001"),
        ("Name;ID\nAda;20.260.001\nBob;１００２\nCy;1003.00", "Ada=20260001|Bob=1002|Cy=1003"),
        ("Quiz,Student,ID\n15,Points Possible,\n,Ada,1001", "Ada=1001"),
        ("Name,ID\nAda,1001\nDee 2026004\nPrinted in 2026", "Ada=1001|Dee 2026004="),
        ("Name\tID\nAda\t1001, Addie", "Ada=1001"),
        ("Name\nHopper, Grace\nNguye\u{302}\u{303}n 1002", "Hopper, Grace=|Nguyễn=1002"),
    ];
    let mut teacher = Teacher::new();
    for (text, students) in separated.iter().map(|it| (it.as_str(), moodle)).chain(cases) {
        teacher.load_roster(text);
        assert_eq!((&*teacher.students(), teacher.roster().errors), (students, vec![]), "{text}");
    }
}

#[test]
fn an_id_decides_before_the_name_and_doubts_are_listed() {
    let mut teacher = Teacher::with_roster(MOODLE);
    for (typed, row) in [
        ("Delta Four 20260004", 3),
        ("Dee (2026-0004)", 3),
        ("가나다20260003", 2),
        ("\u{1100}\u{1161}나다", 2),
        ("20260002", 1),
        ("A@example.org", 0),
        ("five echo", 4),
        ("Alpha One 20259999", 5),
    ] {
        teacher.paste(&set(typed, &[true]));
        assert!(teacher.view().gradebook.rows[row].handed_in_as.contains(&typed.into()), "{typed}");
    }
    let [unmatched] = &teacher.open_prompts()[..] else { panic!("one question") };
    assert!(unmatched.contains("Alpha One 20259999"));
    teacher.load_roster(&MOODLE.replacen("5000\n", "5000, Alpha One 20259999\n", 1));
    assert_eq!(teacher.view().gradebook.rows.len(), 5);
    assert!(teacher.upload()[1].contains("1798585000,100"), "the added name is not exported");
    teacher.load_roster("Name,ID\nAda,2.03E+07\nBob,1002\nCy,1002\nDee,1004");
    assert!(teacher.roster().warnings[0].ends_with("Ada 2.03E+07, Bob 1002, Cy 1002."));
}

#[test]
fn an_ambiguous_roster_names_its_columns_until_one_is_chosen() {
    for (text, named, label, option) in [
        (
            "Name,Student ID,ID number\nAda,7,1001\nBob,8,1002",
            "“Student ID” (column 2), “ID number” (column 3)",
            "Student ID",
            "ID number",
        ),
        (
            "Ada,1001,1798585000\nBob,1002,1798585000",
            "“1001” (column 2), “1798585000” (column 3)",
            "Student ID",
            "1001",
        ),
        (
            "Alumno;ID\nAda;1001\nBob;1002",
            "“Alumno” (column 1), “ID” (column 2)",
            "Full name",
            "Alumno",
        ),
    ] {
        let mut teacher = Teacher::with_roster(text);
        teacher.paste(&set("Ada", &[true]));
        assert!(teacher.roster().errors.concat().contains(named), "{:?}", teacher.roster().errors);
        assert!(teacher.obstacle().contains("roster"));
        teacher.select(label, option);
        let later = Teacher::of(teacher.0.window());
        assert_eq!([later.students(), later.obstacle()], ["Ada=1001|Bob=1002", ""]);
    }
}

#[test]
fn moodle_gets_its_own_rows_back_with_the_chosen_score() {
    let mut teacher = Teacher::with_roster(MOODLE);
    assert!(teacher.obstacle().contains("no scores"));
    teacher.paste_assignment("", &[1, 2]);
    teacher.paste(&[set("Alpha One", &[true, false, true]), set("Eve", &[true])].join("\n"));
    teacher.leave_out_unmatched();
    assert!(teacher.upload()[1].contains("1798585000,50"), "the only assignment is the default");
    teacher.select("Score to export", "Average");
    let lines = teacher.upload();
    assert_eq!(lines.len(), 6, "Moodle refuses a file with an unknown user");
    for ((line, own), added) in lines.iter().zip(MOODLE.lines()).zip(["Slotlab", "66.67", ""]) {
        assert!(line.starts_with(&format!("{},{added}", own.replace('"', ""))), "{line}");
    }
    teacher.load_roster(&lines.join("\n"));
    teacher.select("Score to export", "Average");
    assert_eq!(teacher.upload(), lines, "an export can be the next roster");
    for (source, score) in [("Assignment 1", "2.5"), ("Start 3", "5")] {
        teacher.select("Score to export", source);
        teacher.select("Score column", "Week 1");
        teacher.classroom(message(RosterMessage::Choose(RosterChoice::Points("5".into()))));
        assert!(teacher.upload()[1].contains(&format!("a@example.org,{score},1798585000")));
    }
    teacher.select("Feedback column", "ID number");
    assert!(teacher.roster().errors[0].contains("overwritten"));
}

#[test]
fn canvas_gets_its_points_row_and_no_grade_that_was_not_earned_here() {
    let mut teacher = Teacher::with_roster(CANVAS);
    teacher.paste(&[set("Alpha One", &[true, false]), set("dfour", &[true, true])].join("\n"));
    teacher.select("Score column", "A new column");
    let [head, points, alpha, delta] = [
        "Student,ID,SIS User ID,SIS Login ID,Section",
        "    Points Possible,,,,",
        "\"One, Alpha\",501,20260001,aone,CS",
        "\"Four, Delta\",504,20260004,dfour,CS",
    ];
    assert_eq!(
        teacher.upload().join("|"),
        format!("{head},Slotlab|{points},100|{alpha},50|{delta},100")
    );
    teacher.select("Score column", "Week 1");
    assert_eq!(
        teacher.upload().join("|"),
        format!("{head},Week 1 (901)|{points},15.00|{alpha},7.5")
    );
}

#[test]
fn a_grading_worksheet_is_filled_in_on_its_own_scale_and_runs_no_formula() {
    let header = "Identifier;Full name;Status;Grade;Maximum Grade;Feedback comments";
    let mut teacher = Teacher::with_roster(&format!("{header}\nParticipant 7;Ada;=1+1;;15,00;"));
    teacher.paste(&set("Ada 20260001", &[true, false]));
    let lines = teacher.upload();
    assert_eq!(lines[0], header);
    assert!(lines[1].starts_with("Participant 7;Ada;'=1+1;7,5;15,00;"), "{lines:?}");
}

#[test]
fn a_dropped_workbook_becomes_the_roster_but_replaces_none() {
    let mut teacher = Teacher::new();
    teacher.send(ProjectMessage::Uploads(uploads("class.xlsx", WORKBOOK)));
    let students = "가나다=20260003|강산들=00006006|Four, Delta=20260004";
    assert_eq!(teacher.students(), students);
    teacher.send(ProjectMessage::Uploads(uploads("other.csv", KOREAN.as_bytes())));
    assert_eq!(
        teacher.view().gradebook.problems[0],
        "other.csv: This looks like a roster. To use it, choose it under “Roster”."
    );
    for (path, bytes) in
        [("a.xlsx", &WORKBOOK[..900]), ("a.xls", b"\xd0\xcf\x11\xe0\0\0\0\0"), ("a.csv", b"")]
    {
        teacher.classroom(message(RosterMessage::Files(uploads(path, bytes))));
        assert_eq!((&*teacher.students(), teacher.roster().errors.len()), (students, 1), "{path}");
    }
}

#[test]
fn the_command_line_names_its_option_for_an_unused_roster() {
    let mut grader = results::grader(Vec::new(), &[]);
    grader.add(&uploads("other.csv", KOREAN.as_bytes()));
    let summary = input_summary(Lang::En, &grader);
    assert!(summary.ends_with("To use it, pass it with --roster.\n"), "{summary}");
}

#[test]
fn a_roster_that_is_not_utf8_names_its_encoding() {
    let mut teacher = Teacher::new();
    // From `iconv -t CP1250`.
    teacher
        .send(ProjectMessage::Uploads(uploads("r.csv", b"Name,ID\n\xa3ukasz Wa\xb3\xeasa,101\n")));
    assert_eq!(teacher.students(), "Łukasz Wałęsa=101");
    assert!(
        teacher.roster().warnings[0]
            .starts_with("r.csv is not UTF-8, and was read as windows-1250.")
    );
    teacher.classroom(message(RosterMessage::Files(uploads("r.csv", KOREAN.as_bytes()))));
    assert!(!teacher.roster().warnings.concat().contains("UTF-8"));
}

#[test]
fn a_sheet_is_read_within_limits() {
    let read = |rows: &str| {
        let parts = [
            ("xl/workbook.xml", "<workbook><sheet name='A' id='1'/></workbook>"),
            ("xl/_rels/workbook.xml.rels", "<Relationship Id='1' Target='/a.xml'/>"),
            ("a.xml", &format!("<sheetData>{rows}</sheetData>")),
        ];
        uploads("a.xlsx", &zip(&parts.map(|(path, xml)| (path.to_owned(), xml)))).remove(0).text
    };
    let row = "<row><c><v>2.0260001E7</v></c><c t='inlineStr'><is><t>A &amp; B</t></is></c></row>";
    assert_eq!(read(row), Ok("20260001,A & B\n".into()));
    assert_eq!(
        read(&"<row><c r='XFD1'><v>1</v></c></row>".repeat(2_000)),
        Err(UploadError::TooLarge)
    );
    assert_eq!(read("<row><c t='s'><v>9</v></c></row>"), Err(UploadError::Damaged));
    assert_eq!(read(&"<a b='/>'><!--</a>-->".repeat(100_000)), Err(UploadError::Damaged));
}

#[test]
fn two_tabs_with_exports_of_one_class_list_nobody_twice() {
    let mut first = Teacher::with_roster("Ada");
    let mut second = Teacher::of(first.0.window());
    first.load_roster(MOODLE);
    second.load_roster(
        &(MOODLE.to_owned() + "Fox,Six,20260006,,CS,,-,1798585000").replace("5000", "6000"),
    );
    first.0.always.extend(second.0.always);
    assert_eq!(Teacher::of(first.0.window()).view().gradebook.roster.lines().count(), 7);
}

#[test]
fn a_missing_exercise_raises_no_average_and_stops_the_export() {
    let mut teacher = Teacher::of(Browser::new());
    teacher.load_roster("Ada");
    teacher.paste(&file(1));
    teacher.paste(&set("Ada", &[true, false]));
    assert_eq!(teacher.view().gradebook.rows[0].total, None);
    assert!(teacher.obstacle().contains("Unknown exercise"));
    teacher.paste(&file(2));
    assert!(teacher.upload()[0].starts_with("Ada,50"));
}

#[test]
fn a_version_2_gradebook_exports_its_override_and_comment() {
    let mut browser = Browser::new();
    let stored = include_str!("../../samples/gradebook-2.json");
    browser.always.insert("saved.gradebook.7.1".into(), stored.into());
    let lines = Teacher::of(browser).upload();
    assert_eq!(lines[0], "Who,Code,Mark,Week 1 (Feedback)");
    assert!(lines[1].starts_with("Student C,1001,16,\"Late, but right."), "{lines:?}");
}

#[test]
fn a_name_with_the_same_syllables_in_another_order_gets_no_score() {
    for (names, typed, scores) in [
        (["Kim, Min-su", "Kim, Sumin"], "Su-min Kim", [0, 100]),
        (["Kim, Min Su", "Kim, Su Min"], "Min Su Kim", [100, 0]),
        (["Kim, Min-su", "Ray, Bob"], "Su-min Kim", [0, 0]),
        (["Yang, Li", "Li, Yang"], "Yang Li", [0, 0]),
        (["Nguyen Van An", "Ray, Bob"], "An Van Nguyen", [100, 0]),
    ] {
        let mut teacher =
            Teacher::with_roster(&format!("Name;ID\n{};1001\n{};1002", names[0], names[1]));
        teacher.paste(&set(typed, &[true]));
        let rows = teacher.view().gradebook.rows;
        assert_eq!([rows[0].total, rows[1].total], scores.map(Some), "{names:?}");
    }
}

#[test]
fn a_maximum_grade_may_have_three_decimals() {
    let mut teacher =
        Teacher::with_roster("Identifier,Full name,Grade,Maximum Grade\nParticipant 7,Ada,,20.000");
    teacher.paste(&set("Ada", &[true]));
    assert!(teacher.upload()[1].starts_with("Participant 7,Ada,20,20.000"));
}

#[test]
fn an_individual_hand_in_counts_for_the_assignment_that_drew_its_values() {
    let individual = file(1).replace("```begin", "```values\nn = random(1, 9)\n```\n```begin");
    for (variant, average) in [("7", 50), ("8", 100)] {
        let mut teacher = Teacher::of(Browser::new());
        for (id, files) in [(7, vec![individual.clone(), file(2)]), (8, vec![individual.clone()])] {
            let mut homework = Assignment::new(
                format!("Week {id}"),
                files.into_iter().map(Handout::File).collect(),
            );
            homework.id = id;
            teacher.paste(&homework.to_link());
        }
        let (mut hand, mut log) = (hand("Ada", 1, true), AnswerLog::default());
        (hand.exercise, log.variant) = (digest(&individual), variant.into());
        teacher.paste(&ExerciseAttempt::new(hand, log).to_text());
        assert_eq!(teacher.view().gradebook.rows[0].total, Some(average), "{variant}");
    }
}

#[test]
fn a_hand_in_does_not_count_for_a_classmate() {
    for (roster, typed, scores) in [
        ("Name,ID\nAnn Lee,1001\nBob Ray,1002", "Ann Lee 1002", [0, 0]),
        ("Name,ID\nAnn Lee,1001,Ann Lee 1002\nBob Ray,1002", "Ann Lee 1002", [100, 0]),
        ("Name,ID,Lab partner\nAnn Lee,1001,Bob Ray\nRobert Ray,1002,Ann Lee", "Bob Ray", [0, 0]),
        (
            "Name,Email\nAnn Lee,a@example.org\nBob Ray,b@example.org",
            "Ann Lee c@example.org",
            [0, 0],
        ),
    ] {
        let mut teacher = Teacher::with_roster(roster);
        teacher.paste(&set(typed, &[true]));
        let rows = teacher.view().gradebook.rows;
        assert_eq!([rows[0].total, rows[1].total], scores.map(Some), "{roster}");
    }
}

#[test]
fn no_score_goes_to_the_owner_of_a_mistyped_id_or_to_a_partner() {
    let roster = "Name,ID,Partner name\nMin Kim,2001,\nMin Kim,2002,\nBob Ray,2003,Ada Love";
    let mut teacher = Teacher::with_roster(roster);
    for typed in ["Min Kim 2002", "Min Kim 2003", "Min J. Kim ID 2003", "Ada Love"] {
        teacher.paste(&set(typed, &[true]));
    }
    teacher.leave_out_unmatched();
    let lines = teacher.upload();
    let scores: Vec<_> = lines[1..].iter().filter_map(|it| it.split(',').nth(3)).collect();
    assert_eq!(scores, ["", "100", ""]);
}

#[test]
fn feedback_from_a_file_on_a_disk_says_what_to_paste_and_names_no_folder() {
    let header = "Identifier,Full name,Grade,Maximum Grade,Feedback comments";
    let mut teacher = Teacher::with_roster(&format!("{header}\nParticipant 7,Ada,,20.00,"));
    teacher.paste(&set("Ada", &[true]));
    teacher.1.page.address = "file:///home/teacher/slotlab.html".into();
    let lines = teacher.upload();
    assert!(lines[1].contains("Open slotlab.html and paste"), "{lines:?}");
    assert!(lines[1].contains("#feedback=") && !lines[1].contains("file:"), "{lines:?}");
    assert!(!lines[1].contains("href"), "a link without an address leads nowhere: {lines:?}");
    teacher.load_roster(&lines.join("\n"));
    assert_eq!(teacher.upload(), lines, "the link is not added twice");
}

#[test]
fn comments_from_the_learning_system_are_kept() {
    let header = "Identifier,Full name,Grade,Maximum Grade,Feedback comments";
    let bob = "Participant 8,Bob,18.00,20.00,Oral exam";
    let mut teacher =
        Teacher::with_roster(&format!("{header}\nParticipant 7,Ada,,20.00,Late\n{bob}"));
    teacher.paste(&set("Ada", &[true]));
    teacher.1.page.address = "https://example.org/".into();
    let lines = teacher.upload();
    assert!(lines[1].contains("<p>Late</p>") && lines[1].contains("#feedback="), "{lines:?}");
    assert_eq!(lines[2], bob);
    teacher.load_roster(&lines.join("\n"));
    assert_eq!(teacher.upload(), lines, "the link is not added twice");
    teacher.load_roster(&lines.join("\n").replace("</a></p>", "</a></p><p>Not accepted</p>"));
    assert_eq!(teacher.upload()[1], lines[1].replace("Late</p>", "Late</p><p>Not accepted</p>"));
}

#[test]
fn a_formula_without_letters_is_escaped_too() {
    let mut teacher = Teacher::with_roster("Name,ID,A,B,C,D\nAda,1001,+1+1,-,-2.5,\"=\"\"\"\"&1\"");
    teacher.paste(&set("Ada", &[true]));
    assert!(teacher.upload()[1].starts_with("Ada,1001,'+1+1,-,-2.5,\"'="));
}

#[test]
fn the_chosen_score_stays_when_an_earlier_assignment_is_removed() {
    let mut teacher = Teacher::with_roster("Name,ID\nAda,1001");
    let toggle = |teacher: &mut Teacher, index, number| {
        teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Assignment(index)));
        teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Toggle(digest(&file(number)))));
    };
    (1..=3).for_each(|number| teacher.paste_assignment("", &[number]));
    teacher.paste(&set("Ada", &[false, true, false]));
    teacher.select("Score to export", "Assignment 2");
    toggle(&mut teacher, 0, 1);
    assert!(teacher.upload()[1].starts_with("Ada,1001,100"));
}
