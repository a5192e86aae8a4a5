# The course's card in the playground.

course-offer-for = New to Redis Cluster?
course-offer = Learn it in an hour
course-offer-detail = Eight short chapters, from one server to a cluster of your own design.
course-welcome-back = Welcome back
course-continue = Continue chapter { $nth }
course-continue-lesson = Continue your lesson
course-step = Step { $nth } of { $of }
course-complete = You finished the course
course-explore = Your design and challenges
course-explore-detail = Review your mistakes, or try for a better score.
challenges-title = Challenges
