### The director, the speed, the timeline and its chapters.

## Speed and clock

speed-auto = Auto
speed-auto-says = slow where it matters
time-waits = press Play
time-stands = paused
time-slow-motion = slow motion
time-magnified = { $times }× slower
notice-nothing-ahead = Nothing more will happen until you act. Start or kill a node, or partition or heal the network.

## Chapters

chapters = Chapters of this failure
chapter-go = { $name }, { $at } s
part-silence = No reply
part-cut-off = Partition
part-handover = Requested
part-suspected = Suspected
part-agreed = Agreed
part-votes = Votes
part-promoted = Promoted
part-served = Restored
part-migrated = Replica migrated
part-stepped-down = Now a replica
part-returned = Returned
voters = Voting masters

## Timeline

timeline-empty = Failures will be marked here
lens-near = Zoom in on the last failure
lens-all = Show the whole run
writes = Writes
writes-fine = { $count } OK
writes-redirected = { $count } redirected
writes-refused = { $count } rejected
writes-unanswered = { $count } no reply
writes-lost = { $count } lost

## The card of a failure

card-noticed = { $first } suspected { $of } (node timeout: { $timeout })
card-agreed = { $agreers } agreed
card-voted = { $by } got the votes of { $voters }
card-took-over = { $by } took over
card-without-service = Unavailable: { $slots }
card-waited = Writes paused: { $slots }
card-all-refused = Whole cluster down
card-why-noticed = A node is suspected when a PING gets no reply for { $timeout }. Nodes are pinged in turn, so this can take up to 50% longer.
card-why-agreed = Masters gossip failure reports in their PINGs, a few nodes at a time. { $needed } of { $masters } must agree.
card-why-voted = { $election ->
        [immediate] This replica asked for votes at once, without the usual delay.
        [usual] A replica waits 0.5 to 1 s before it asks for votes, so that FAIL reaches every node and the most up-to-date replica goes first.
       *[other] A replica waits before it asks for votes, so that FAIL reaches every node. The worse its rank, the longer it waits.
    }
card-why-outage = These slots are unavailable until the other nodes detect the failure, agree and vote, or their master returns.
card-why-all = Until a failed master is replaced, the other nodes reject commands too, unless cluster-require-full-coverage is set to no.
card-refused = Writes rejected
card-unanswered = Writes without a reply
card-lost = Acknowledged writes lost
card-lost-unknown = not known yet
card-keys = Typed keys in these slots: still there
card-keys-found = { $found } of { $all }
card-start = Start { $who } again
card-resume = Resume { $who }
card-client = Try your client library
card-replay = Replay with one change
card-copy = Copy text
card-again = Watch in slow motion
card-still-there = Did your key survive?
open-diagnosis = Show the diagnosis
card-run = Run

## What interrupts a screen reader

urgent-down = The cluster is down: no slot is served.
urgent-ok = The cluster is ok again: all slots are served.
urgent-lost = An acknowledged write was lost.

## A change of ownership in the log

log-owns-range = { $who } learns that { $to } owns slots { $first }–{ $last }
log-owns-slots =
    { $who } learns that { $to } owns { $count ->
        [one] slot { $first }
       *[other] { $count } more slots, starting at { $first }
    }
