### The director, the speed, the timeline and its chapters.

## Speed and clock

speed-auto = Auto
speed-auto-says = slow where it matters
time-waits = starts with you
time-stands = paused
time-magnified = { $times }× slower
notice-nothing-ahead = From here on nothing more happens by itself. Do something to the cluster: start or kill a node, cut the network or heal it.

## Chapters

chapters = Chapters of this failure
chapter-of = Chapter { $nth } of { $of }
chapter-nth = Chapter { $nth }
chapter-go = { $name }, { $at } s
chapter-to-come = { $name }: not yet
# The first part of a failure, where there were several: 7001: Silence
part-of = { $node }: { $name }
part-silence = Silence
part-cut-off = Cut off
part-handover = Handover
part-suspected = Suspected
part-agreed = Agreed
part-votes = Votes
part-promoted = Promoted
part-served = Served again
# While those of another failure are not.
part-served-alone = Only its slots served
part-migrated = Replica moved
part-stepped-down = Now a replica
part-returned = Returned
voters = Who has a vote

## Timeline

timeline-empty = Failures will be marked here
lens-near = Look closer at the last failure
lens-all = Show the whole run
writes = Application
writes-fine = { $count } fine
writes-redirected = { $count } redirected
writes-refused = { $count } refused
writes-unanswered = { $count } no answer
writes-lost = { $count } lost

## The card of a failure

card-noticed = { $first } suspected { $of } (node timeout: { $timeout })
card-agreed = { $agreers } agreed
card-voted = { $by } got the votes of { $voters }
card-took-over = { $by } took over
card-without-service = Without service: { $slots }
card-waited = Writes waited: { $slots }
card-all-refused = No slot was served at all
card-why-noticed = A node is suspected when a PING has had no answer for { $timeout }. Nodes are asked in turn, so it takes up to half as long again.
card-why-agreed = Masters mention whom they miss in their PINGs, a few nodes at a time. { $needed } of { $masters } have to agree.
card-why-voted = A replica waits for 0.5 to 1 s before it asks for votes, so that all have heard of the failure, and whoever has copied most comes first.
card-why-outage = Nobody answers for these slots until the others have noticed, agreed and voted, or their master is back.
card-why-outage-stuck = Nobody answers for these slots until their master is back.
card-why-all = As long as a failed master has no successor, the others refuse as well, unless cluster-require-full-coverage is set to no.
card-refused = { $fell ->
    [one] Writes refused
   *[other] Writes refused, for { $slots }
}
card-unanswered = Writes without an answer
card-lost = Acknowledged writes lost
card-keys = Your keys in these slots: still there
card-keys-found = { $found } of { $all }
card-besides-of = What became of { $of }
card-besides = At the same time:
card-start = Start { $who } again
card-resume = Let { $who } go on
card-copy = Copy text
card-again = Watch again
card-still-there = Still there?
card-run = Run

## What interrupts a screen reader

urgent-down = The cluster is down: no slot is served.
urgent-ok = The cluster is ok again: all slots are served.
urgent-lost = An acknowledged write was lost.
