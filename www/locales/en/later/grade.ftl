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
grade-differs = The replay gave a different result: the student probably used another version.
grade-none = There is no hand-in in this text. Look for a link or a code that contains “handin=”.
grade-damaged = It is incomplete or was altered. Ask for the file, or for the link again.
grade-other-form = It was made by a newer version of this page. Reload the page and try again.
grade-too-much = It exceeds the limits for an exercise, so it was not replayed.
grade-impossible = Its actions are not possible in this exercise. It may have been edited.
grade-other-exercise = This is a hand-in for another exercise.

exercise-title = Exercise
exercise-wrong = This exercise cannot start
exercise-unknown = There is no exercise with this name. Ask for the link again.
exercise-of = Student: { $name }
exercise-name = Your name, as your teacher knows it
exercise-own-run = Task values and timing can depend on your name, so they may differ from your classmates’.
exercise-name-note = Work is saved under this name: another name starts over, and typing the old one restores its work. Parts with goals or answer fields are graded; one that you skip is unsolved. Nothing is sent automatically. What you hand in at the end shows your teacher what you did, your predictions, hints and time.
hand-in = Hand in
hand-in-whose = { $name }: { $title }
hand-in-note = Send the link, the code or the file to your teacher. It contains your name, what you did, your predictions, hints and time. Only the tasks above are graded, as they are now.
hand-in-back = Go back and solve it
hand-in-copied = Copied. Now paste it where your teacher collects it.
hand-in-link = Link to hand in
hand-in-code = Copy the code

classroom-hand-out = Hand out
classroom-exercise = Choose one to copy or edit
present-begin = Present to the class
present-says = Large type for a projector. Results and answers stay hidden until you show them. A presentation remote's next and back keys work (PgDn, PgUp).
present-run = Run it
present-happened = Show what happened
present-how = Show how it happened ({ $nth } of { $of })
present-after = Show the explanation
present-ask = Ask one more question
present-answer = Show the answer
present-hint = Show: { $hint }
present-back = Back
present-hands = Hands for “{ $choice }”
present-hands-note = Count a show of hands, or skip it.
classroom-own-says = Your own exercises are saved in this browser. To grade on another computer, add the exercise’s link or file under “Grade”.
classroom-link = Link to hand out
classroom-code = Show as QR code
classroom-code-says = QR code of the exercise's link
classroom-file = The whole page as one file
classroom-file-says = slotlab.html needs no server or network, also to present, hand out and grade.
download-title = Download Slotlab
download-site = The site as a zip
download-site-says = Unpack it on any web server to have your own links, embeds and live code blocks.
download-missing = { $file } could not be downloaded. You may be offline, or this site was set up without it.
classroom-scorm = Package for Moodle and Canvas (SCORM)
classroom-scorm-says = The score that this package reports can be forged in the student's browser. A hand-in cannot: it is replayed here.
classroom-scorm-none = The package needs slotlab.html, which is deployed next to a published page. It is missing here.
classroom-paste = Hand-ins: links or codes, as many as you like
classroom-add = Add
classroom-files = Choose files
classroom-note = Paste links, a whole chat or emails, or drop files, folders and zips. Nothing is sent anywhere. Names and hand-ins stay in this browser until you delete the gradebook.
classroom-choose = Choose an exercise and hand out its link, or add hand-ins.
classroom-empty = No hand-ins yet.
classroom-unknown = Some hand-ins are for an exercise that this page does not have. To grade them, add its link or file under “Grade”.
classroom-progress = { $done } of { $of } replayed
classroom-csv = Save details as CSV
classroom-clear = Remove these hand-ins
classroom-remove = Remove this exercise
classroom-restore = Restore it
classroom-taken = Removed: { $title } { $count ->
        [one] (1 hand-in).
       *[other] ({ $count } hand-ins).
    } It can be restored until this tab is closed.
classroom-watch = Watch
classroom-predicted = What the class predicted
classroom-happened = happened
classroom-never-marked = Predictions are never graded.
classroom-proves = A replay verifies the run, not who was at the keyboard.

author-title = Make this moment an exercise
author-make = Make this moment an exercise
author-name = Title
author-task = Instructions
author-checks = Checks
author-offers = Suggested checks
author-other = Write a check
author-says = What the student reads
author-asks = What is checked
author-drop = Remove this check
author-anew = Move the start to now
author-true-now = true at the start
author-false-now = false at the start
author-unread = A check is invalid: see the error below it.
author-wrong = Invalid: { $why }
author-help = Compare one of these with a number, a time or a "name", and join checks with and, or, not: { $all }
author-begins = It starts at { $at } s of your run. A student's clock shows 0 there.
author-is-back = { $who } is running again
author-no-goal = Add at least one goal.
author-true-already = Already true at the start: there is nothing to do.
author-broken-already = Something that must stay true is false at the start.
author-false-good = False at the start: good.
author-own-run = Your own run makes it true.
author-by-itself = It became true without any action: a student only has to wait.
author-solve-it = Try it yourself: close this, wait a little to see that it does not solve itself, solve it, and come back.
author-all-served = All slots are served
author-no-open = No slot is migrating
author-is-master = { $who } is a master
author-is-replica = { $who } is a replica
author-has-replica = { $who } has a replica
author-no-slots = { $who } has no slots left
author-no-title = Enter a title.
author-has-key = { $who } holds a key
author-key-exists = The key { $key } exists
author-key-served = The key { $key } can be written
author-key-on = The slot of { $key } belongs to { $who }
author-keys-together = Three keys share a slot
author-remote-replicas = Every master has a replica on another host
author-masters-apart = No two masters share a host
author-other-host = { $who } replicates a master on another host
author-other-zone = { $who } replicates a master in another zone
author-no-takeover = TAKEOVER is not used
author-no-loss = No acknowledged write is lost
author-no-clusterdown = No client gets CLUSTERDOWN

## What is wrong with the file of a lesson, or with a check

wrong-at = line { $line }: { $why }
wrong-near = { $why }; did you mean { $near }?
wrong-head = the file must start with a --- line, its title, and another --- line
wrong-no-title = the title is missing
wrong-no-part = there are no parts: start one with ## and a title
wrong-head-line = expected name: value
wrong-number = { $name } must be a number, not "{ $found }"
wrong-chapter = there is no chapter "{ $found }"
wrong-lab = there is no lab "{ $found }"
wrong-start = there is no start "{ $found }"
wrong-name = there is no name "{ $found }"
wrong-view = there is no view "{ $found }"
wrong-server = there is no simulated server "{ $found }"
wrong-block = there is no block "{ $found }"
wrong-application = invalid arguments of application: { $why }
wrong-outside-do = { $name } is allowed only in a do block
wrong-directive = there is no directive "{ $found }"
wrong-run = run must be a link that starts with #run=
wrong-no-heading = a part heading must come first: ## Title
wrong-two-tasks = a part can have only one predict or check: start another part
wrong-before-check = { $name } must come after its check
wrong-open-brace = a value starts with {"{"} but has no closing {"}"}
wrong-no-arrow = expected => and a condition after the text
wrong-predict-line = a line must start with - for a choice, or > for an action
wrong-predict = a prediction needs a question, at least two choices (-), and an action (>)
wrong-check-line = a line must start with - for what must become true, or ! for what must stay true
wrong-no-goal = there is no goal: start a line with -
wrong-no-right = no answer is marked correct: start one with *
wrong-long-wait = the waits of a block may add up to at most { $hours } hours
wrong-no-span = expected a duration after { $name }, such as 10 s
wrong-nested = blocks cannot be nested
wrong-open-block = this block is not closed
wrong-link = the link is empty or incomplete
wrong-no-task = there is no task: add a check block, or an answer block for graded questions
wrong-long = a check or formula can have at most { $most } tokens
wrong-open-text = this string is not closed
wrong-sign = unexpected { $found }
wrong-amount = "{ $found }" is not a number or a duration such as 10 s or 500 ms
wrong-usage = usage of { $name }: { $usage }
wrong-joint = join checks with "and" or "or", not "{ $found }"
wrong-more = unexpected text at the end
wrong-type = { $wanted ->
     [truth] yes or no
     [number] a number
     [span] a duration
     [text] a string
    *[place] a key or a slot
    } is expected here, not { $found ->
     [truth] yes or no
     [number] a number
     [span] a duration
     [text] a string
    *[place] a key or a slot
    }
wrong-within = { $name } applies only to the present and cannot take within
wrong-open-bracket = a parenthesis is not closed
wrong-end = unexpected end of the check
wrong-value = there is no value "{ $found }", only: { $known }
wrong-check = there is no check "{ $found }"
wrong-unquoted = { $why }; put names and text in double quotes
wrong-answer = there is no answer "{ $found }"
wrong-way = there is no method "{ $found }"
wrong-one-of = expected one of: { $known }
