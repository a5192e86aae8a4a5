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
lesson-without = Watch without predicting
lesson-to-end = To the end
lesson-nobody-wrote = Predict, then run it. A wrong prediction costs nothing and helps you understand the result.
lesson-no-guess = No prediction
lesson-as-guessed = What happened, as you predicted
lesson-guessed = You predicted
lesson-happened = What happened
lesson-other = None of these
lesson-spoken = You predicted: { $guess }. What happened: { $happened }.
lesson-how = How it happened
lesson-how-says = select a moment to jump to it
lesson-must = Must become true
lesson-stay = Must stay true
lesson-reached = reached
lesson-not-yet = not yet
lesson-so-far = so far
lesson-broken = violated
lesson-at-present = Now: { $name } = { $value }
lesson-check-unknown = Too many commands were sent to check this. Choose “Do this part again” to retry.
lesson-too-long = It took { $value }, which is too long. Choose “Do this part again” to retry.
lesson-known = You have already completed this lesson, and it stays completed.
lesson-end-skipped = That is the end of this lesson. An exercise that you skipped is still open.
lesson-to-skipped = Back to the exercise
lesson-right = Correct answer: { $answer }.
lesson-end = That is the end of this lesson.
lesson-solved = Solved
lesson-idea = Hint
lesson-way = Steps
lesson-answer = Solution
lesson-show = show
lesson-hints-says = Hints cost nothing. Checks look at the cluster, not at what you type.
lesson-wait = then wait { $n } s
lesson-yes = Yes.
lesson-no = Not quite.
lesson-nobody = none

map-what = What are you looking for?
map-paste = You can paste an error message.
map-none = No lesson matches. Try the error message, or one word from it.
map-loading = Loading the lessons…
map-failed = The lessons could not be loaded. Check your connection.
map-again = Try again
map-save = Save my progress
map-load = Load progress
map-came = { $count ->
    [0] Nothing new in that file
    [one] Imported progress for 1 lesson
   *[other] Imported progress for { $count } lessons
}
map-done = { $done } of { $of } lessons done
map-begin = Begin
map-go-on = Continue
map-new = { $minutes } min
map-open = { $minutes } min, part { $part } of { $of }
map-over = { $minutes } min, done
map-skipped = { $minutes } min, an exercise was skipped
map-build = Create a cluster
    .says = What the first commands really do
map-keys = Keys and slots
    .says = Which node stores a key, and why
map-failures = Failures
    .says = Detection, election and failover
map-data = Durability
    .says = What happens after OK
map-operate = Operations
    .says = Adding nodes, resharding, manual failover

## Practice: questions with luck of their own

drill-title = Practice
drill-open = Practice
drill-topics = What to practice
drill-all = All
drill-route = Redirection
drill-tags = Hash tags
drill-together = Multiple keys
drill-moving = Slot migration
drill-nodes = CLUSTER NODES
drill-score = { $right } of { $of } right
drill-right = Right.
drill-wrong = Not quite.
drill-next = Next question
drill-ask-route = `{ $key }` hashes to slot { $slot } and does not exist yet. What does { $node } reply to `GET { $key }`?
    .why = Slot { $slot } is served by { $owner }. That node handles the command; all others redirect to it with [MOVED](moved).
drill-ask-tags = Which key is always in the same slot as `{ $key }`?
    .why = If a key has braces, only the text in the first pair is hashed: its [hash tag](hash-tag), here `{ $tag }`. Otherwise the whole key is hashed. So `{ $right }` is in the same slot.
drill-ask-together = { $node } has both keys. What does it reply to `{ $command }`?
    .why = Both have the same [hash tag](hash-tag), so both hash to slot { $first }.
drill-ask-apart = { $node } has both keys. What does it reply to `{ $command }`?
    .why = They hash to slots { $first } and { $second }. Being on one node is not enough: all keys of a command must be in one slot, which a shared [hash tag](hash-tag) ensures.
drill-ask-moving-here = Slot { $slot } is migrating from { $from } to { $to }. `{ $key }` is still on { $from }. What does { $node } reply to `GET { $key }`?
    .why = A key that has not migrated yet is served as usual.
drill-ask-moving-gone = Slot { $slot } is migrating from { $from } to { $to }. `{ $key }` is not on { $from }. What does { $node } reply to `GET { $key }`?
    .why = The key may already have migrated. [ASK](ask) redirects the client to { $to } for this one command; for the slot's other keys it still uses { $from }.
drill-ask-moving-early = Slot { $slot } is migrating from { $from } to { $to }. `{ $key }` is still on { $from }. What does { $node } reply to `GET { $key }`?
    .why = Until the migration ends, the slot belongs to { $from }. { $to } serves it only to clients that send `ASKING` first.
drill-ask-moving-early-none = Slot { $slot } is migrating from { $from } to { $to }. `{ $key }` is not on { $from }. What does { $node } reply to `GET { $key }`?
    .why = Until the migration ends, the slot belongs to { $from }. { $to } serves it only to clients that send `ASKING` first.
drill-ask-nodes-replica = This is how { $node } sees the cluster. Which node is a replica of { $master }?
    .why = Its line says `slave`, followed by its master's ID: the first field of { $master }'s own line.
drill-ask-nodes-slot = This is how { $node } sees the cluster. Which node serves slot { $slot }?
    .why = A master's slots are listed at the end of its line.
drill-ask-nodes-fail = This is how { $node } sees the cluster. Which node is down?
    .why = The flags of { $failed } include `fail`.
