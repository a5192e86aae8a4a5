### Lessons: the panel beside the cluster, and the map of all of them. What a lesson itself says is in www/lessons.

lesson-place = { $chapter }, lesson { $nth } of { $of }, about { $minutes } minutes
lesson-parts = Parts of this lesson
lesson-question = Answer one more question
lesson-next = Next: { $title }
lesson-over = All lessons
lesson-again = Start over
lesson-part-skipped = { $title } (skipped, not solved)
lesson-part-again = Do this part again
lesson-skip = Skip for now
lesson-lock = Lock in and run
lesson-without = Watch without guessing
lesson-to-end = To the end
lesson-nobody-wrote = Nobody wrote the answer down: the run will show it. A wrong guess costs nothing, and helps you see what really happens.
lesson-no-guess = You made no guess
lesson-as-guessed = What happened, as you guessed
lesson-guessed = You guessed
lesson-happened = What happened
lesson-other = None of these
lesson-spoken = You guessed: { $guess }. What happened: { $happened }.
lesson-how = How it came about
lesson-how-says = choose a moment to go there
lesson-must = Must become true
lesson-stay = Must stay true
lesson-reached = reached
lesson-not-yet = not yet
lesson-so-far = so far
lesson-broken = broken
lesson-at-present = Now: { $name } = { $value }
lesson-too-long = It has been { $value }, which is too long. “Do this part again” gives you another try.
lesson-known = You have finished this lesson before, and that stays so.
lesson-end-skipped = That is the end of this lesson. An exercise that you skipped is still open.
lesson-to-skipped = Back to the exercise
lesson-right = Right is: { $answer }.
lesson-end = That is the end of this lesson.
lesson-solved = Solved
lesson-idea = Idea
lesson-way = Approach
lesson-answer = Answer
lesson-show = show
lesson-hints-says = Hints cost nothing. Checks look at the cluster, not at what you type.
lesson-wait = then wait { $n } s
lesson-yes = Yes.
lesson-no = Not quite.
lesson-nobody = nobody

map-what = What are you looking for?
map-paste = You can paste an error message as it is.
map-none = No lesson is about these words. Try the error message, or one word of it.
map-loading = Loading the lessons…
map-failed = The lessons could not be fetched. Your connection may be down.
map-again = Try again
map-save = Save my progress
map-load = Load progress
map-came = { $count ->
    [0] Nothing new in that file
    [one] Progress in 1 lesson taken over
   *[other] Progress in { $count } lessons taken over
}
map-done = { $done } of { $of } lessons done
map-begin = Begin
map-go-on = Go on
map-new = { $minutes } min
map-open = { $minutes } min, part { $part } of { $of }
map-over = { $minutes } min, done
map-skipped = { $minutes } min, an exercise was skipped
map-build = Make a cluster
    .says = What the first commands really do
map-keys = Keys and slots
    .says = Which node has a key, and why
map-failures = Failures
    .says = Who notices, who decides, who takes over
map-data = Keep your data
    .says = What happens after OK
map-operate = Change it while it runs
    .says = New nodes, moved slots, planned handovers

## Practice: questions with luck of their own

drill-title = Practice
drill-open = Practice
drill-topics = What to practise
drill-all = All
drill-route = Whom to ask
drill-tags = Hash tags
drill-together = Several keys
drill-moving = Moving slots
drill-nodes = CLUSTER NODES
drill-score = { $right } of { $of } right
drill-right = Right.
drill-wrong = Not quite.
drill-next = Next question
drill-ask-route = `{ $key }` is in slot { $slot }, and nobody has written it yet. What does { $node } answer to `GET { $key }`?
    .why = Slot { $slot } belongs to { $owner }. That node answers for the key itself; all others say [MOVED](moved), and where to go.
drill-ask-tags = Which key is always in the same slot as `{ $key }`?
    .why = Of a name with braces only what stands in the first pair counts, its [hash tag](hash-tag), here `{ $tag }`; of a name without, all of it. So `{ $right }` is in the same slot.
drill-ask-together = { $node } has both keys. What does it answer to `{ $command }`?
    .why = The same [hash tag](hash-tag) puts both into slot { $first }.
drill-ask-apart = { $node } has both keys. What does it answer to `{ $command }`?
    .why = They are in slots { $first } and { $second }. One node for both is not enough: all keys of a command must be in one slot, which a common [hash tag](hash-tag) sees to.
drill-ask-moving-here = Slot { $slot } is being moved from { $from } to { $to }. `{ $key }` is still on { $from }. What does { $node } answer to `GET { $key }`?
    .why = A key that has not left yet is answered as ever.
drill-ask-moving-gone = Slot { $slot } is being moved from { $from } to { $to }. `{ $key }` is not on { $from }. What does { $node } answer to `GET { $key }`?
    .why = The key may have gone ahead. [ASK](ask) sends the client to { $to } for this one question; for the slot's other keys it goes on asking { $from }.
drill-ask-moving-early = Slot { $slot } is being moved from { $from } to { $to }. `{ $key }` is still on { $from }. What does { $node } answer to `GET { $key }`?
    .why = Until the last key has arrived the slot belongs to { $from }. { $to } answers only whoever says `ASKING` first.
drill-ask-moving-early-none = Slot { $slot } is being moved from { $from } to { $to }. `{ $key }` is not on { $from }. What does { $node } answer to `GET { $key }`?
    .why = Until the last key has arrived the slot belongs to { $from }. { $to } answers only whoever says `ASKING` first.
drill-ask-nodes-replica = This is what { $node } says of its cluster. Which node is a replica of { $master }?
    .why = Its line says `slave`, and then the id of its master: the first word of { $master }'s own line.
drill-ask-nodes-slot = This is what { $node } says of its cluster. Which node answers for slot { $slot }?
    .why = The slots of a master stand at the end of its line.
drill-ask-nodes-fail = This is what { $node } says of its cluster. Which node is down?
    .why = The flags in the line of { $failed } say `fail`.
