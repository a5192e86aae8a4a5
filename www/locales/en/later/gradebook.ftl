### The teacher's side of a course: assignments, the exercise editor, the gradebook, and the account of an input.

hand-out-which = Assignment
hand-out-new = New assignment
hand-out-untitled = Assignment { $nth }
hand-out-title = Title of the assignment, such as “Week 1”
hand-out-exercises = Exercises in the assignment
hand-out-choose = Select up to { $most } exercises, in the order that students should see them. You get one link, and each student hands in once.

hand-out-individual = differs per student
hand-out-full = The assignment is full. Remove an exercise to add another.
hand-out-fixed = This assignment has been handed out, so its exercises are fixed. For other exercises, start a new assignment or copy this one.
hand-out-duplicate = Copy to a new assignment
hand-out-delete = Delete this assignment
hand-out-withhold = Withhold solutions
hand-out-withheld = Students get hints, but no solutions.
hand-out-not-withheld = Students can open a solution, and the gradebook shows who did.
editor-copy = Copy as my exercise
editor-copy-failed = This exercise could not be copied. Download its file and edit that instead.
editor-duplicate = Duplicate
editor-copy-title = { $nth ->
    [1] { $title } (copy)
   *[other] { $title } (copy { $nth })
}
editor-open = Edit
editor-download = Download
editor-text = The exercise as Markdown
editor-help = Change the wording or the checks, then save to get the new link. Hand-ins that you have collected are graded again with the new checks. In a check block, “- text => condition” is a goal, and “! text => condition” must hold the whole time.
editor-save = Save and regrade
editor-cancel = Cancel
editor-reworded = Saved. The checks are the same, so no score changes. Hand out the new link for the new wording.
editor-regraded = Saved as the corrected version. Hand-ins for the earlier version, including future ones, are graded with the new checks. Students may use either link: the new one continues their work.
editor-saved-as-new = Saved as a new exercise, because its start, its parts or its questions differ. The earlier one keeps its hand-ins.

gradebook = Gradebook
gradebook-untitled = Gradebook { $nth }
gradebook-new = New gradebook
gradebook-settings = Gradebook settings
gradebook-title = Class name
gradebook-delete = Delete this gradebook
gradebook-deleted = The gradebook was deleted { $count ->
        [one] (1 hand-in).
       *[other] ({ $count } hand-ins).
    } It can be restored until this tab is closed.
gradebook-restore = Restore the gradebook
gradebook-csv = Save gradebook as CSV
gradebook-backup = Save a backup
gradebook-backup-says = This browser may delete the gradebook, so each grade file comes with a backup. Drop it here to restore the gradebook.
gradebook-not-saved = Not saved: this browser’s storage is full or blocked. Save the gradebook as CSV, or use Labs, Export everything, before you close this tab.
gradebook-summary = { $students ->
        [one] 1 student
       *[other] { $students } students
    }
gradebook-summary-roster = { $roster } on the roster, { $missing } with nothing handed in{ $others ->
        [0] {""}
       *[other] , { $others } more not on the roster
    }
gradebook-scale = A score is a percentage of an exercise’s points, or of its tasks if it was handed out without points. In the average, a missing exercise counts as 0. An assignment counts from its first hand-in.
gradebook-id = Student ID
gradebook-total = Average
gradebook-missing = missing
gradebook-pending = grading…
gradebook-not-graded = not graded
gradebook-unknown-exercise = Unknown exercise { $digest }
gradebook-nothing = Nothing handed in.
gradebook-not-on-roster = Not on the roster.
gradebook-as = Handed in as { $who }.
gradebook-best = { $count } hand-ins; the best counts.
gradebook-remove = Remove hand-ins
gradebook-details = What each student did
gradebook-part-refused = A part was not graded; the details say why.
grade-part-refused = Part { $part } was not graded. { $why }
grade-exercise = Exercise
grade-score = Score

account-files = { $files ->
        [one] 1 file
       *[other] { $files } files
    }: { $counts }
account-files-items = { $files ->
        [one] 1 file
       *[other] { $files } files
    } with { $items } entries: { $counts }
account-text = { $items ->
        [one] 1 link
       *[other] { $items } links
    }: { $counts }
account-graded = { $count } graded
account-pending = { $count } being graded
account-duplicate = { $count ->
        [one] 1 duplicate
       *[other] { $count } duplicates
    }
account-handout = { $count ->
        [one] 1 exercise or assignment
       *[other] { $count } exercises or assignments
    }
account-other = { $count } for another exercise
account-unknown = { $count } with an unknown exercise
account-refused = { $count } refused
account-unreadable = { $count } unreadable
account-problems = Not graded
account-earlier = (This was added earlier: ignore it if you have added it again since.)
account-dismiss = Dismiss this list
account-why-duplicate = The same hand-in from { $name } is already counted.
account-why-unknown = Add the exercise’s file or link to grade it.
account-why-exercise = This exercise cannot be read: { $why }
account-why-none = There is no hand-in in this file.
account-why-full = The gradebook is full ({ $most } hand-ins). Start a new one.

grade-changes-title = Lower these grades?
grade-changes-summary = This change lowers or removes grades of { $count ->
        [one] 1 student
       *[other] { $count } students
    }. It is not saved until you confirm it.
grade-changes-list = Grades that change
grade-changes-grade = Grade for
grade-changes-before = Before
grade-changes-after = After
grade-changes-none = none
grade-changes-cancel = Undo the change
grade-changes-confirm = Lower the grades
