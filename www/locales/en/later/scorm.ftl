# SCORM packages.

scorm-withhold = Withhold solutions and answers in the package
scorm-settings-moodle = Moodle: the default settings work. Keep Maximum grade at 100, because Moodle does not scale the score, and keep unlimited attempts, because with a limit it shows unfinished work as failed. The status becomes Completed once every task is solved or out of tries; you can also require a minimum score. We recommend Disable preview mode: Yes, and Display course structure in player: Disabled.
scorm-settings-canvas = Canvas: import it as a graded assignment worth 100 points.
scorm-assignment-note = Your work is saved as you go. Use “Hand in” only if your teacher asks for a link.
scorm-read-only-note = Nothing that you do now is saved or graded.
scorm-part-omitted = Not verified: this work did not fit into the learning system's saved data, so it counts as 0 here. The system's score includes it. To verify it, use “Hand in” in the browser where it was done.
scorm-part-restored = What you earned here is kept, but your earlier work on this task could not be restored.
scorm-hand-in-incomplete = This hand-in lacks some work that you did in another browser. Hand in from that browser too.
scorm-not-verified = not verified: some work did not fit into the SCORM data and counts as 0 here, so ask for the student's hand-in link
