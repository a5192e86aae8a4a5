### An assignment as a student sees it.
