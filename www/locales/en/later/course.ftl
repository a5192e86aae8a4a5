# The course's header, buttons and outline.

course-chapter = Chapter { $nth } of { $of }
course-chapter-short = Ch. { $nth }
course-time-left = about { $minutes } min left
course-next-chapter = Next chapter: { $title }
course-next-lesson = Next lesson: { $title }
course-finish = Finish the course
course-start = Start the course
course-done = { $done } of { $of } chapters done
course-chapter-done = Done
course-related = Go deeper
course-library = Library
course-to-library = Search the library by error or symptom
course-to-playground = Back to my own lab
course-ending = You have seen how a key finds its slot, how slots and replicas are assigned, how a failover works and when it loses writes. Next, try your own Compose file in the playground, or go deeper in the library.
course-no-step = There is no such step. Choose a chapter or a lesson.
course-assign = Assign the whole course
wrong-course-line = Cannot read “{ $found }”. Use question, minutes, steps or library, name only lessons and parts that exist, and list each step once.
wrong-course-empty = A course needs chapters, and each chapter needs steps.

# A search finds the course if it consists of these words. A keyword may have any ending.
course-keywords = beginner basic intro tutorial course learn start overview fundamental newbie hour 101
course-filler-words = redis valkey cluster clusters clustering what whats s is a an the to for in how does do it i am m new work works get getting where why use guide one
