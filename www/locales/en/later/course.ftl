# The course's header, buttons and outline.

course-chapter = Chapter { $nth } of { $of }
course-chapter-short = Ch. { $nth }
course-time-left = about { $minutes } min left
course-next-chapter = Next chapter: { $title }
course-next-lesson = Next lesson: { $title }
course-finish = Finish the course
course-start = Start the course
course-chapter-done = Done
course-to-playground = Back to my own lab
course-no-step = There is no such step. Choose a chapter or a lesson.
course-assign = Assign the whole course
hand-out-own = Your own exercises
hand-out-others = Others
wrong-course-line = Cannot read “{ $found }”. Start the line with a field and a colon (question, minutes, steps, your-turn, note, mistake, homework, library, practice)
wrong-course-empty = There are no steps. Add a steps: line below a chapter's ## heading.
wrong-course-lesson = No lesson or exercise is named “{ $found }” (one of your own needs its file too)
wrong-course-topic = There is no practice topic “{ $found }”
wrong-course-step = There is no step “{ $found }”. That lesson has: { $steps }.
wrong-course-task = “{ $found }” has nothing to solve. Name an exercise or a challenge.
wrong-course-twice = “{ $found }” is listed twice. Remove one.
wrong-course-minutes = “{ $found }” is not a number of minutes. Write a whole number from 1 to { $most }.
wrong-class-title = A class needs exactly one title, such as “# Week 3”. Chapters start with ##.
wrong-class-head = “{ $found }” cannot come before the first chapter, which starts with ##
wrong-class-turn = Give an exercise and its minutes, such as “your-turn: challenge-checkout, 6”.
wrong-class-untimed = This chapter has no duration. Add a line such as “minutes: 5”.
wrong-class-timer = The your-turn timers take longer than this chapter. Shorten them, or raise its minutes.
wrong-class-size = A class file can have at most { $most } kB.
wrong-class-screens = A class can have at most { $most } steps and your-turn screens.
wrong-class-homework = Homework can have at most { $most } exercises.

# A search finds the course if it consists of these words. A keyword may have any ending.
course-keywords = beginner basic intro tutorial course learn start overview fundamental newbie hour 101
course-filler-words = redis valkey cluster clusters clustering what whats s is a an the to for in how does do it i am m new work works get getting where why use guide one

# The Learn page.

learn-title = Learn Redis Cluster
learn-summary = { $done ->
    [0] Find { $of } rules in about an hour. You only need to know GET and SET.
   *[other] You have found { $done } of { $of } rules. Press one to see its step.
  }
learn-challenges-summary = { $done ->
    [0] Lower scores win. Par is the score of our solution.
   *[other] You have solved { $done } of { $of }, and { $par } at par or better.
  }
learn-search = Search rules, lessons and errors
learn-found = { $count ->
    [one] 1 result
   *[other] { $count } results
  }
learn-continue = Continue: { $title }
learn-all = All chapters
learn-deeper = Deeper
learn-more = More
learn-print = Print the rules
learn-playground = Back to the playground
wrong-class-optional = “{ $found }” is not listed above in this chapter. Name one of its steps or your-turn exercises.
