### Exercises in a class: what a student hands in, and what a teacher sees of it.

grade-headline = { $title }: { $solved } of { $of } solved
grade-name = Student
grade-result = Result
grade-way = What they did
grade-hints = Hints
grade-time = Time
grade-predicted = Predicted
grade-wrong = First wrong turn
grade-notes = For you to judge
grade-solved = solved
grade-not-yet = not yet
grade-again = Hand-in { $nth } of { $of } under this name.
grade-refused = refused
grade-nothing = nothing
grade-right = { $right } of { $of }
grade-broke = { $did }: breaks “{ $rule }”
grade-same = Same run as { $who }.
grade-borrowed = This run was not started under this name.
grade-differs = The run came out differently here: the student's page was probably another version.
grade-none = There is no hand-in in this text. Look for a link or a code that has “handin=” in it.
grade-damaged = Letters are missing or were changed on the way. Ask for the file, or for the link once more.
grade-other-form = It was made by a newer version of this page. Reload the page and try again.
grade-too-much = It holds more than anybody does in an exercise, so it was not played.
grade-impossible = What it says cannot have been done in this exercise. It may have been changed by hand.
grade-other-exercise = This is a hand-in for another exercise.

exercise-title = Exercise
exercise-wrong = This exercise cannot begin
exercise-unknown = There is no exercise with this name. Ask for the link once more.
exercise-of = Student: { $name }
exercise-name = Your name, as your teacher knows it
exercise-own-run = Timing depends on your name, so it may differ from your classmates’.
exercise-name-note = Work is saved under this name: another name starts afresh, and typing the old one brings its work back. Only parts with a list of goals are marked; one that you skip is unsolved. Nothing is sent automatically. What you hand in at the end shows your teacher what you did, your predictions, hints and time.
hand-in = Hand in
hand-in-whose = { $name }: { $title }
hand-in-note = Send the link, the code or the file to your teacher. It holds your name, what you did, your predictions, hints and time. Only the tasks above are marked, and “not yet” counts as unsolved.
hand-in-back = Go back and solve it
hand-in-copied = Copied. Now paste it where your teacher collects it.
hand-in-link = Link to hand in
hand-in-code = Copy the code

desk-title = In a class
desk-hand-out = Hand out
desk-exercise = Choose an exercise
present-begin = Lead the class through it
present-says = In large type, for a projector. What happens and the answers stay hidden until you show them. A presenter's next and back keys work (PgDn, PgUp).
present-run = Let it happen
present-happened = Show what happened
present-how = Show how it came about ({ $nth } of { $of })
present-after = Show what to know of it
present-ask = Ask one question more
present-answer = Show the answer
present-hint = Show a hint: { $hint }
present-back = Back
present-hands = Hands for “{ $choice }”
present-hands-note = Who thinks so? Count the hands, or go on without.
desk-own-says = Your own exercises are kept in this browser. To grade on another computer, add the exercise’s link or file under “Collect”.
desk-link = Link to hand out
desk-code = Show as QR code
desk-code-says = QR code of the exercise's address
desk-file = The whole page as one file
desk-file-says = Works without a network: from a USB stick, or sent in a chat.
desk-scorm = Package for Moodle and Canvas (SCORM)
desk-scorm-says = The mark that this package reports can be forged in the student's browser. A hand-in cannot: it is played again here.
desk-scorm-none = The package needs slotlab.html, which lies beside a published page. It is not here.
desk-collect = Collect
desk-paste = Hand-ins: links or codes, as many as you like
desk-add = Add
desk-files = Choose files
desk-note = Paste links, a whole chat or emails, or drop files, folders and zips. Nothing is sent anywhere. Names and hand-ins stay in this browser until you delete the gradebook.
desk-choose = Choose an exercise and hand out its link, or add hand-ins.
desk-empty = No hand-ins yet.
desk-unknown = Some hand-ins are for an exercise that this page does not have. Add its link or file under “Collect”.
desk-progress = { $done } of { $of } played again
desk-csv = Save details as CSV
desk-clear = Remove these hand-ins
desk-remove = Remove this exercise
desk-restore = Bring it back
desk-taken = Removed: { $title } { $count ->
        [one] (1 hand-in).
       *[other] ({ $count } hand-ins).
    } It can be brought back until this tab is closed.
desk-watch = Watch
desk-predicted = What the class predicted
desk-happened = happened
desk-never-marked = Predictions are never marked.
desk-proves = A replay proves the run, not who sat at the keyboard.

author-title = Make this moment an exercise
author-make = Make this moment an exercise
author-name = Title
author-task = What is to be done
author-checks = Checks
author-offers = What can be checked here
author-other = Write a check
author-says = What the student reads
author-asks = What is checked
author-drop = Remove this check
author-anew = Move the start to now
author-true-now = true at the beginning
author-false-now = false at the beginning
author-unread = A check cannot be read yet: see below it.
author-wrong = Cannot be read: { $why }
author-help = Compare one of these with a number, a time or a "name", and join checks with and, or, not: { $all }
author-begins = It begins at { $at } s of your run. A student's clock shows 0 there.
author-is-back = { $who } runs again
author-no-goal = Add at least one goal.
author-true-already = True at the beginning: there is nothing to do.
author-broken-already = Something that must stay true is false at the beginning.
author-false-good = False at the beginning: good.
author-own-run = Your own run makes it true.
author-by-itself = It became true by itself: a student only has to wait.
author-solve-it = Try it yourself: close this, wait a little to see that it does not solve itself, solve it, and come back.
author-all-served = All slots are served
author-no-open = No slot is on its way to another master
author-is-master = { $who } is a master
author-is-replica = { $who } is a replica
author-has-replica = { $who } has a replica
author-no-slots = { $who } has no slots left
author-no-takeover = Nobody forces it with TAKEOVER
author-no-loss = No acknowledged write is lost
author-no-clusterdown = No client is answered CLUSTERDOWN

## What is wrong with the file of a lesson, or with a check

wrong-at = line { $line }: { $why }
wrong-near = { $why }; did you mean { $near }?
wrong-head = it begins with a line ---, its title, and a line ---
wrong-no-title = it has no title
wrong-no-part = it has no part: a line with ## and a title begins one
wrong-head-line = here stands name: value
wrong-number = { $name } is a number, not "{ $found }"
wrong-chapter = there is no chapter "{ $found }"
wrong-lab = there is no lab "{ $found }"
wrong-start = there is no start "{ $found }"
wrong-name = there is no name "{ $found }"
wrong-block = there is no block "{ $found }"
wrong-directive = there is no directive "{ $found }"
wrong-run = run is a moment as a link: it begins with #run=
wrong-no-heading = before it stands a title of its part: ## Title
wrong-two-tasks = a part has one predict or one check: begin another part
wrong-before-check = { $name } stands below the check that it is for
wrong-open-brace = a value begins with {"{"} and does not end with {"}"}
wrong-no-arrow = behind the sentence stands => and what is checked
wrong-predict-line = a line begins with - for a choice, or > for what happens
wrong-predict = a prediction has a question, two choices (-) at least, and what happens (>)
wrong-check-line = a line begins with - for what must become true, or ! for what must stay true
wrong-no-goal = nothing must become true here: a line begins with -
wrong-no-right = no answer is right: it begins with *
wrong-no-span = after { $name } comes a span of time, such as 10 s
wrong-nested = a block begins within another one
wrong-open-block = a block begins here and does not end
wrong-link = the link lost letters on its way, or has none
wrong-no-task = nothing is to be done in it: a block check says what
wrong-long = a check has at most { $most } words and signs
wrong-open-text = a text begins here and does not end
wrong-sign = { $found } cannot stand here
wrong-amount = "{ $found }" is no number and no span such as 10 s or 500 ms
wrong-usage = { $name } is asked as { $usage }
wrong-joint = two checks are joined by "and" or "or", not by "{ $found }"
wrong-more = something is left over at the end
wrong-type = { $wanted ->
     [truth] yes or no
     [number] a number
     [span] a span of time
     [text] a text
    *[place] a key or a slot
    } is wanted here, not { $found ->
     [truth] yes or no
     [number] a number
     [span] a span of time
     [text] a text
    *[place] a key or a slot
    }
wrong-within = { $name } can be asked of the present only: no within
wrong-open-bracket = a bracket is open
wrong-end = something is missing at the end
wrong-value = there is no value "{ $found }", only: { $known }
wrong-check = there is no check "{ $found }"
wrong-unquoted = { $why }; put names and text in double quotes
wrong-answer = there is no answer "{ $found }"
wrong-way = there is no way "{ $found }"
wrong-one-of = here stands one of these: { $known }
