### An assignment as a student sees it.

## Work that cannot be graded, or is not saved

part-too-long = This part ran for more than { $hours } hours of simulated time.
part-too-many-events = This part simulated more than { $millions } million events.
part-too-large = This part has more than { $actions } actions, or more than { $kilobytes } kB of typed text.
part-too-much-data = Commands in this part create more than { $megabytes } MB of data.
part-impossible = This run does not follow from the start of the part.
part-fix-rewind = It cannot be graded like this. Go back on the timeline, or choose “Do this part again”.
part-fix-undo = It cannot be graded like this. Undo your last steps, or choose “Do this part again”.
part-fix-restart = It cannot be graded like this. If you went back to before the start, go forward again. Otherwise choose “Do this part again”.
hand-in-too-large = This hand-in is too large to be graded. Tell your teacher.
hand-in-unreadable = Your answer in “{ $part }” could not be read, and has used no try. Go back and press Check to see what is expected.
work-unsaved-full = Your work is not being saved: this browser's storage is full. Hand in before you close this tab.
work-unsaved-forbidden = Your work is not being saved: this browser blocks storage for this page. Hand in before you close this tab.

## The list of exercises

assignment-title = Assignment
assignment-error = This assignment cannot be opened
assignment-damaged = The link is incomplete or was altered. Copy all of it, or ask your teacher for it again.
assignment-newer = A newer version of Slotlab made this link. Reload the page and try again.
assignment-too-large = This link is too large: an assignment has at most { $max } exercises, or { $more } if it gives points. Ask your teacher to split it.
assignment-intro = { $count ->
    [one] This assignment has 1 exercise.
   *[other] This assignment has { $count } exercises. Do them in any order, and hand them in together.
}
assignment-student = Student: { $name }
assignment-change-name = Change name
assignment-not-begun = not started
assignment-parts-solved = { $solved } of { $of ->
    [one] 1 task
   *[other] { $of } tasks
} solved
assignment-review = Review
assignment-unknown-lesson = This page has no lesson named “{ $id }”. Reload the page; if that does not help, tell your teacher.
assignment-bad-file = This exercise cannot be read ({ $reason }). Tell your teacher.
assignment-exercise = Exercise { $nth }
assignment-position = Exercise { $nth } of { $of }
assignment-list = All exercises
assignment-next = Next exercise
assignment-next-titled = Next exercise: { $title }
assignment-back = Back to the assignment
assignment-close = Leave the assignment
assignment-note = Nothing is sent automatically: once you have begun, “Hand in” gives you a link to send to your teacher. To come back after leaving, open the link again in this browser.
assignment-all-solved = All exercises are solved.
assignment-unfinished = Not finished: { $unsolved ->
        [0] { $unbegun } not started
       *[other] { $unsolved } unsolved{ $unbegun ->
            [0] {""}
           *[other] , { $unbegun } not started
        }
    }. You can hand in now, or finish first. An answer counts only after you press Check.
