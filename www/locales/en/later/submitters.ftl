### Whose work a hand-in is: the teacher's choices, and the notes in the gradebook.

submitters-unmatched = “{ $label }” cannot be matched to one student on the roster.
submitters-unmatched-file = “{ $label }” cannot be matched to one student on the roster. File: { $file }
submitters-unmatched-count = { $count } names are unmatched. Check that the roster is for this class and assignment.
submitters-doubtful = { $others } submitted work under the name “{ $typed }”, which may be a classmate’s. It does not count until you decide.
submitters-shared = The same work, under the name “{ $typed }”, was submitted by { $others }. Nothing shows who did it, so it does not count until you decide.
submitters-left-out = “{ $label }” is left out of the file for upload.
submitters-matched = “{ $label }” counts for { $authors }.
submitters-copy = { $others } submitted a copy of a hand-in by “{ $typed }”. The copy earns nothing.
submitters-copy-of = { $others } submitted a copy of a hand-in by { $authors }. The copy earns nothing.
submitters-unread = These students submitted something, but no hand-in of theirs was read: { $list }. Add the download of all submissions, or ask them for their links. The file for upload leaves their grades as they are.
submitters-incomplete = Some work of these students could not be read or replayed: { $list }. Ask them for their links, or enter their scores yourself. The file for upload leaves their grades as they are.
submitters-extension = These students have an extension and have not submitted work that can be graded: { $list }. The file for upload leaves their grades as they are.
submitters-groups = Group submissions cannot be graded: { $list }. A group’s download does not identify each member, so grades could go to the wrong students. Remove these submissions, and collect one link per student in an individual assignment.
submitters-obstacle = First decide whose work this is: { $list }.
submitters-roster-replaced = { $file } replaced the roster. Your comments, overrides and matches are kept. Grades that were only in the earlier roster are not.
submitters-roster-pasted = The pasted table replaced the roster. Your comments, overrides and matches are kept. Grades that were only in the earlier roster are not.

submitters-this-is = This is…
submitters-counts-for = It counts for…
submitters-each = Each of them
submitters-nobody = Nobody
submitters-leave-out = Not in this class
submitters-leave-all = Leave them all out
submitters-undo = Undo this choice

submitters-note-copy = Submitted a copy of a hand-in by { $typed }, which earns nothing.
submitters-note-open = Decide who did the work of “{ $typed }”.
submitters-note-unread = Submitted something, but no hand-in was read.
submitters-note-incomplete = Some work could not be graded.
submitters-note-extension = Has an extension.
submitters-note-file = No hand-in was read from { $file }.
submitters-note-late = Submitted late.
submitters-note-late-in = Submitted late: { $list }.
submitters-note-same-name = The same name was typed by { $list }.
submitters-cell-copy = copy
submitters-cell-open = undecided
submitters-account-withheld = { $count } not counted

submitters-match = Add --match '{ $label }=STUDENT' with a name or ID, or --match '{ $label }=' for nobody.
submitters-match-shared = Add --match '{ $label }=STUDENT' for one of them, --match '{ $label }=*' for each, or --match '{ $label }=' for nobody.
submitters-match-name = --match { $option }: expected NAME=STUDENT, with the name of an unmatched or copied hand-in.
submitters-match-student = --match { $option }: name exactly one student on the roster. Shared work can count only for a student who submitted it.
