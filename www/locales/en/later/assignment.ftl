### An assignment as a student sees it.

## Work that cannot be graded, or is not saved

part-too-long = This part ran for more than { $hours } hours of simulated time.
part-too-many-events = This part simulated more than { $millions } million events.
part-too-large = This part has more than { $actions } actions, or more than { $kilobytes } kB of typed text.
part-too-much-data = Commands in this part create more than { $megabytes } MB of data.
part-impossible = This run does not follow from the start of the part.
part-fix-rewind = It cannot be graded like this. Go back on the timeline, or choose “Do this part again”.
part-fix-undo = It cannot be graded like this. Undo your last steps, or choose “Do this part again”.
part-fix-restart = It cannot be graded like this. If you went back to before the start, go forward again. Otherwise choose “Do this part again”.
hand-in-too-large = This hand-in is too large to be graded. Tell your teacher.
work-unsaved-full = Your work is not being saved: this browser's storage is full. Hand in before you close this tab.
work-unsaved-forbidden = Your work is not being saved: this browser blocks storage for this page. Hand in before you close this tab.
