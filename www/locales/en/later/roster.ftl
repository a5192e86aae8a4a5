### The roster: its preview, its problems, and its export with scores.

roster-title = Roster
roster-help = Optional. Choose a CSV or .xlsx file from Moodle, Canvas or a spreadsheet, or paste one student per line.
roster-file = Choose a roster file
roster-file-kind = { $file } cannot be read as a roster. Save it as CSV, or as .xlsx without a password.
roster-file-empty = No student was found in the roster file.
roster-too-large = The roster is too large (at most { $size } MiB). Remove the columns that you do not need.
roster-unclosed-quote = Line { $line } of the roster has a quotation mark (") that is not closed. Close it or remove it.
roster-encoding = { $file } is not UTF-8, and was read as { $encoding }. If a name looks wrong, save the file as CSV UTF-8.
roster-count = The roster has { $count ->
        [one] 1 student
       *[other] { $count } students
    }.
roster-skipped = Rows that are not students: { $list }.
roster-other-sheets = Only { $file } is used, not { $list }.
roster-preview = Preview of the first students
roster-account = { $count ->
        [one] 1 roster
       *[other] { $count } rosters
    }
roster-unused = This looks like a roster. To use it, choose it under “Roster”.

roster-header-row = Header row
roster-role-name = Full name
roster-role-first-name = First name
roster-role-last-name = Last name
roster-role-email = Email or login
roster-role-score = Score column
roster-role-feedback = Feedback column
roster-column = “{ $title }” (column { $number })
roster-none = None
roster-new-column = A new column
roster-automatic = Automatic
roster-choose = Choose…

roster-ambiguous = { $role }: several columns fit. Choose one of { $list }.
roster-no-column = { $role }: there is no column “{ $name }”. Choose one of { $list }.
roster-no-names = No column of names was recognized. Choose one of { $list }.
roster-overwrites = { $column } is already in use and would be overwritten. Choose another column for the score or the feedback.
roster-invalid-points = The points for a full score must be a positive number, such as 20 or 12.5.
roster-doubtful-ids = These IDs are repeated, rounded by a spreadsheet, or in the wrong column: { $list }.
roster-missing-exercises = Not graded: { $list }. Add the exercise’s file or link.

roster-source = Score to export
roster-average = Average of all exercises
roster-points = Points for a full score
roster-download = Save file for upload
roster-feedback-title = { $title } (Feedback)
roster-export-help = The file is your roster with scores and feedback. In Moodle, import it under Grades and map the student, score and feedback columns.
roster-export-canvas = Import the file in Canvas’s gradebook. It holds only the grades that change. Canvas does not import comments.
roster-export-unsettled = First correct the problem with the roster.
roster-export-empty = There are no scores yet. Add hand-ins first.
roster-export-pending = Hand-ins are still being graded.
roster-export-undated = Add Moodle’s grading worksheet again, as a file. Moodle accepts new grades only with the time of its download.
roster-export-worksheet = In the Moodle assignment, choose “Upload grading worksheet”.

roster-added-column = a new column “{ $title }”
roster-writes-points = { $title }: scores out of { $scale } go into { $column }.
roster-writes-levels = { $title }: the grades { $scale } go into { $column }.
roster-moodle-item = Import it as a new grade item. To fill { $column } instead, choose that column and give its maximum, which the file lacks.
roster-locked = Locked or excused, so the grade stays as it is: { $list }.
roster-kept = The file for upload keeps the existing grade.
roster-graded-elsewhere = No work counts for these students, so their existing grades are kept: { $list }.
roster-no-hand-in = No hand-in was found for these students: { $list }. This roster does not show extensions or later submissions, so their cells stay as they are. Enter any zeros yourself.
roster-conflict-kept = { $name } already has the grade { $existing }, but the work earns { $computed }. The file for upload keeps { $existing } unless you replace it.
roster-conflict-replaced = { $name }: the file for upload replaces the grade { $existing } with { $computed }.
roster-conflicts = { $count } grades in the roster differ from the scores. Do you want to keep or replace them?
roster-conflicts-open = Different grades that stay unless you press “Replace grade” above: { $count }. That choice lasts until you reload the page.
roster-keep = Keep grade
roster-replace = Replace grade
roster-keep-all = Keep all
roster-replace-all = Replace all
roster-unknown-levels = Moodle accepts only the names of this scale, but { $column } does not list two or more of them. Use an unedited worksheet, or grade the assignment in points.
roster-only-here = Students cannot open the feedback links in this file, because this page is only on your computer. For working links, grade on a site that they can reach.
roster-threshold = Lowest score for “{ $level }”
roster-unknown-source = Choose the score to export: it is not clear which assignment this file is for.
roster-unknown-column = Choose the column for “{ $title }”: { $list }.
roster-unknown-maximum = The maximum of { $column } is not clear from the file. Give the points for a full score.
roster-unknown-thresholds = The grades are { $list }. Give the lowest score for each but the first, in rising order.
roster-above-maximum = The points for a full score cannot exceed the file’s maximum of { $maximum }.
roster-read-only = Canvas computes { $column } itself. Choose an assignment’s column.

# These follow “Slotlab: ” in a student’s feedback, and must end with a full stop.
roster-result-points = You scored { $grade } out of { $maximum }.
roster-result-kept = Your grade was set separately, and may differ from this automatic result.
roster-result-level = Your grade is “{ $grade }”.

## The command line

roster-option-file = This looks like a roster. To use it, pass it with --roster.
roster-option-source = --exercise takes the assignment’s file or link.
roster-option-column = --column score=HEADER or score=NUMBER chooses the column, and --column score= adds a new one.
roster-option-points = --points N gives the points for a full score.
roster-option-item = The options for that are --column score=NUMBER and --points N.
roster-option-thresholds = --thresholds takes them as percentages, such as 50,80 for three grades.
roster-option-site = With --site URL, each student’s feedback also gets a link.
roster-option-overwrite = --overwrite replaces these grades.
