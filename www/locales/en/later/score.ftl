# Scored tasks: errors in their files, and their results.

wrong-only-once = "{ $name }" may appear only once here
wrong-challenge-field = a challenge also needs "{ $name }:"
wrong-challenge-value = { $name } must be one of { $known }, not "{ $found }"
wrong-challenge-score = the first part of a challenge needs a score block
wrong-empty-server = server cannot be used with "lab: empty"
wrong-score = a score needs the lines "- label => number" and "par: number"
wrong-score-type = a score must be a number from the run, such as moved_slots
wrong-score-budget = the budget must be at least par
wrong-score-unit = write a unit as "{"{n}"} nodes" or "{"{n}"} node | {"{n}"} nodes"
wrong-mistake-line = write a mistake as "- explanation => check"

verify-no-control = Warning: students get no button for a line of this solution, so they have to use commands. To offer it, add “{ $detail }” to controls.
verify-no-rule = a hand-in or a shared solution can contain any action: add a ! rule against what these controls leave out
verify-not-par = the solution scores { $detail }, which is not par
verify-false-mistake = this mistake is shown at the start or during the solution: { $detail }

grade-task-score = { $label }: { $score } (par { $par }).
condition-budget = { $label }: at most { $budget }
condition-score = { $label }: can be counted
condition-design = The cluster is within the limits of the design
condition-failures = The cluster survives every failure
test-without-failures = this part has no failures block
