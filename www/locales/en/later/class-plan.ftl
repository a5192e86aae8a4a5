# The teacher's tab Teach: classes, their plans and their editor.

classes-present = Present
classes-plan = Plan
classes-homework = Homework
classes-copy = Copy and edit
classes-delete = Delete
classes-open = Open a class file
classes-untitled = Untitled class
classes-added = Added { $file }.
classes-duplicate = { $file } is already among your classes.
classes-too-large = { $file } was not added: a class file can have at most { $most } kB.
classes-deleted = Deleted “{ $title }”. You can restore it until you close this tab or delete another class.
classes-minutes = { $count } min
classes-votes = { $count ->
    [1] 1 question to vote on
   *[other] { $count } questions to vote on
}
classes-turns = { $count ->
    [1] 1 “your turn” task
   *[other] { $count } “your turn” tasks
}
classes-exercises = { $count ->
    [1] 1 homework exercise
   *[other] { $count } homework exercises
}

classes-print = Print
classes-back = All classes
classes-goals = Goals
classes-time = { $start }–{ $end } min
classes-notes = Notes
classes-mistakes = Expected mistakes
classes-step-read = Read: { $title }
classes-step-vote = Vote: { $title }
classes-step-task = Solve together: { $title }
classes-turn = Your turn, { $minutes } min: { $title }

classes-file = The class as Markdown
classes-help = Changes are saved in this browser as you type. A chapter starts with ## and needs a line such as “minutes: 5”. Its other fields, one per line, are question, steps, your-turn, note, mistake and homework. The projector shows titles, the introduction, goals, steps, your-turn and homework, and the question of a chapter without steps or your-turn. The rest is only in the plan. Limits: { $screens } screens, { $exercises } homework exercises, { $size } kB.
classes-done = Done
classes-discard = Discard changes
classes-go-to-line = Go to line { $line }
classes-search = Find a step or an exercise
classes-found = { $count ->
    [0] No step or exercise matches.
    [1] 1 name to copy into the file
   *[other] { $count } names to copy into the file
}
classes-name-exercise = For your-turn or homework: { $title }
classes-name-individual = For homework, differs per student: { $title }
classes-optional = { $title } (skip to finish in time)
