# The list of challenges.

challenges-all = All challenges
challenges-next = Next challenge: { $title }
challenges-continue = Continue
challenges-at-par = { $score }, at par
challenges-under-par = { $score }, under par
challenges-score = { $score }
challenges-par = Par: { $score }
challenges-begun = Begun
challenges-solved-earlier = { $score } in an earlier version
challenges-over-par = { $score }, par { $par }
challenges-assisted = { $score }, solution seen
challenges-best = Your best: { $score }

# Sharing one.

challenges-share-title = Share “{ $title }”
challenges-include-solution = Include my solution
challenges-share-unsolved = The link opens this challenge. Solve it to add a score to beat.
challenges-share-score = The link has your best score, { $score }. Without the solution, it is shown as a claim.
challenges-share-solution = The link has your best solution, { $score }. It is scored again when the link is opened, and can be watched.
challenges-link = Link to this challenge
challenges-received = Challenge: { $title }
challenges-to-beat = Score to beat: { $score }
challenges-beaten = You beat the shared score of { $score }
challenges-tied = You matched the shared score of { $score }
challenges-claimed = { $score } (claimed)
challenges-no-solution = The link has no solution, so this score cannot be checked.
challenges-replaying = Replaying the solution to check its score…
challenges-verified = Checked by replaying the solution.
challenges-wrong-claim = This is the score of the replayed solution. The link claims { $score }.
challenges-not-solved = The solution in this link does not solve the challenge, so it has no score.
challenges-not-replayed = The solution cannot be replayed, so its score is not checked.
challenges-other-version = The solution is for another version of this challenge, so its score is not checked.
challenges-accept = Try it myself
challenges-watch = Watch the solution
challenges-watch-note = If you watch it, your later scores are marked “solution seen”.
challenges-watching = This is the shared solution. Your own work is unchanged.
challenges-back = Back to the challenge
challenges-link-error = This challenge link cannot be opened
challenges-link-damaged = The link is incomplete or was changed. Copy all of it, or ask for it again.
challenges-link-newer = The link is from a newer version of Slotlab. Reload the page to update it.
challenges-link-too-large = The challenge or its solution is too large for a link.
challenges-link-unknown = This version of Slotlab has no such challenge.

# The course's end.

ending-open = See my design
ending-unfinished = Your results so far
ending-no-design = You have no saved design. Build one that passes the test in the last chapter, and it is kept here.
ending-design = Design a cluster
ending-built = You built this cluster
ending-survived = It survived every tested failure with { $nodes } nodes.
ending-saved = Saved in My labs as “{ $name }”
ending-export = Export
ending-play = Play with my design
ending-predicted = Look again: you expected “{ $answer }”.
ending-answered = Look again: you answered “{ $answer }”.
ending-mistake = Look again: you expected something else.
