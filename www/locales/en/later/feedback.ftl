# The class's wrong answers, and the feedback for each student.

feedback-open = Feedback
feedback-scope = Exercises to include
feedback-all-exercises = All exercises
feedback-save-links = Save feedback links as CSV
feedback-save-wrong-answers = Save wrong answers as CSV
feedback-wrong-answers = Most common wrong answers
feedback-no-wrong-answers = The graded hand-ins have no wrong answers.
feedback-all-listed = Wrong answers count even if the student corrected them later.
feedback-some-listed = The top { $listed } of { $count }, including those that were corrected later. The CSV has all of them.
feedback-students = { $count } of { $of } { $of ->
        [one] student
       *[other] students
    }
feedback-one-example = { $question } (One student’s values and answer; the others had their own.)
feedback-present = Present this part
feedback-column-count = Students
feedback-column-handed-in = Handed in
feedback-column-part = Part to present
feedback-column-question = Question
feedback-column-answer = Wrong answer
feedback-column-names = Names
feedback-column-email = Email
feedback-no-scores = There are no scores to send yet.
feedback-ungraded = Links are available once every hand-in is graded. If an exercise is missing, add its file or link.
feedback-solution-opened = Solution opened.
feedback-outside-assignment = Done outside the assignment, with other values.
feedback-overridden = Score set by the teacher (automatic score: { $score }).
feedback-comment-note = Comment: { $comment }
feedback-title = Feedback for { $name }
feedback-total = Score: { $score } / 100
feedback-comment = Teacher’s comment
feedback-override = Override score
feedback-invalid-score = Enter a whole number from 0 to 100. Until then, the automatic score counts.
feedback-link = Feedback link
feedback-link-note = Each change gives a new link. Anyone with the link can read this feedback.
feedback-previous = Previous student
feedback-next = Next student
feedback-damaged = This link is incomplete or was altered. Ask your teacher to send it again.
feedback-newer = This link was made by a newer version of Slotlab. Reload the page and try again.
feedback-replaying = Replaying the hand-in…
feedback-no-work = Only the score is included: the work was too large for a link, or its exercise was removed.
feedback-no-replay = This page cannot replay the hand-in, so only its score is shown.
feedback-differs = The replay here gives a different score, perhaps because Slotlab was updated. The teacher’s gradebook counts.
feedback-part = Part { $part }: { $title }
feedback-checks = Checks at hand-in
feedback-met = Met
feedback-not-met = Not met
feedback-first-mistake = First mistake, at { $time }: { $what }
feedback-at-end = The work ended at { $time }. { $what }
feedback-unmet = Not reached: “{ $goal }”
feedback-answered = Answered “{ $answer }”.
feedback-unscored = Wrong answers that do not affect the score
feedback-show-mistake = Show that moment
feedback-watch = Play from the start
feedback-return = Back to the feedback
