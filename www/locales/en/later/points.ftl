# Points, and work that was done outside an assignment.

points-earned = { $earned } of { $of ->
    [one] 1 point
   *[other] { $of } points
}
points-intro = All exercises count equally. Within one, each goal and graded question earns a point, but a part earns none if something that must stay true does not.
points-so-far = Your score is { $score } / 100. All exercises count equally.
points-broken-rule = A part earns no points if something under “Must stay true” does not.
points-conditions = Goals earn points only if the task’s limits are kept and its tests pass.
points-unaided = A goal that holds without any action counts only once all goals are reached.
points-result = { $solved } of { $of ->
    [one] 1 exercise
   *[other] { $of } exercises
} fully solved.
points-no-result = No readable hand-in of your own was found. If you submitted one, send its whole link to your teacher.
points-feedback-link = See your feedback
points-not-counted = Work done outside the assignment was not counted.
points-accepted = Done outside the assignment, and accepted.
points-outside = { $who } handed in work done outside “{ $assignment }”: { $results }.
points-counts = You accepted it, so it counts.
points-counts-if = It counts for this assignment only if you accept it.
points-accept = Accept
points-decline = Do not count
points-no-assignment = No score until its assignment is added.
points-without-assignment = Graded without its assignment.
points-missing = The work of { $who } is for an assignment that this gradebook does not have. Add the link that you handed out, in the same way as a hand-in. Without it, exercises that nobody began and work done outside it go unnoticed.
points-grade-without = Grade without the assignment
points-graded-without = The work of { $who } is graded without its assignment, so scores may be too high.
points-wait = Wait for the assignment
points-add-assignment = Some hand-ins have no score, because their assignment is missing. Add its link.
points-wrong-assignment = Everybody would get 0, because the hand-ins are for another assignment with the same exercises. Add the link that you handed out, or decide whether their work counts.
points-option = To count this work as it is, pass --accept-outside with a student’s name or ID, or with “all”.
points-option-unknown = --accept-outside: “{ $who }” is not a student with outside work that would raise a score
