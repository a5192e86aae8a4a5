### The story of a failure: its chapters, its numbers, who took over or why nobody can.
### A chapter has a title; `.says` explains it in a line or two, `.line` is all of it in one sentence.

## The state of the cluster, for clients

state-ok = Cluster ok
state-all-served = all slots served
state-cut-off =
    { $count ->
        [one] 1 node cut off
       *[other] { $count } nodes cut off
    }
state-nodes-away = { $count } nodes down or cut off
state-nodes-down =
    { $count ->
        [one] 1 node down
       *[other] { $count } nodes down
    }
state-held = Writes wait
state-down = Cluster down
state-none-served = no slot served
state-silent =
    { $count ->
        [one] 1 slot down
       *[other] { $count } slots down
    }
state-refused =
    { $count ->
        [one] 1 slot refused
       *[other] { $count } slots refused
    }
state-read-only =
    { $count ->
        [one] 1 slot refuses writes
       *[other] { $count } slots refuse writes
    }
# Not "not served": that is how Redis says that nobody owns a slot.
state-not-served = { $count } slots without service
state-unowned =
    { $count ->
        [one] 1 slot without owner
       *[other] { $count } slots without owner
    }
state-of-one = master { $who }
state-of-many = { $count } masters
state-no-cluster = No cluster yet
state-job-pending = { $who } has not finished
state-forming = Cluster is being made
state-servers =
    { $all ->
        [one] 1 server
       *[other] { $all } servers
    }
state-some-servers = { $up } of { $all } servers run

## Words that the sentences share

story-seconds = { $n } s
story-milliseconds = { $n } ms
story-slots =
    { $count ->
        [one] slot { $list }
       *[other] slots { $list }
    }
story-many-slots = { $count } slots
story-and = { $first } and { $last }
story-masters = { $count } masters

## The whole of it

story-title-died = { $all } died
story-title-stopped =
    { $all } { $fell ->
        [one] was
       *[other] were
    } shut down
story-title-paused =
    { $all } { $fell ->
        [one] is
       *[other] are
    } frozen
story-title-cut-off =
    { $all } { $fell ->
        [one] was
       *[other] were
    } cut off from most masters
story-title-unreached = No client reaches { $all }
story-title-late = The others do not hear { $who }
story-title-unheard = { $who } does not answer
story-title-handover = { $by } was asked to replace { $who }
story-title-took-over = { $by } replaced { $who }
story-title-came-back = { $who } came back
story-title-stuck = Nobody can replace { $who }

story-died = { $all } died at { $at }.
story-stopped =
    { $all } { $fell ->
        [one] was
       *[other] were
    } shut down at { $at }.
story-paused = { $all } froze at { $at }.
story-cut-off =
    { $all } { $fell ->
        [one] was
       *[other] were
    } cut off at { $at }.
story-side-lost = Writes that { $of } took after the cut are lost.
story-side = Only a side with { $needed } of the { $masters } masters can replace one and go on.
story-unreached = No client reached { $all } from { $at } on.
story-unheard = { $who } stopped answering at { $at }.
story-late = { $first } got no answer from { $who } in time at { $at }.
story-handover = { $by } was asked to replace { $who } at { $at }.

story-noticed = { $first } suspected { $of } after { $noticed } (PFAIL).
story-agreed = { $first } suspected { $of } after { $noticed } (PFAIL), and { $agreed } later { $agreers } agreed (FAIL).
story-elected = { $first } suspected { $of } after { $noticed } (PFAIL), { $agreers } agreed { $agreed } later (FAIL), and { $elected } later { $by } was elected by { $voters }.
story-agreed-at-once = { $agreers } agreed { $agreed } later (FAIL).
story-elected-at-once = { $agreers } agreed { $agreed } later (FAIL), and { $elected } later { $by } was elected by { $voters }.
story-elected-alone = { $elected } later { $by } was elected by { $voters }.
story-taken-over = { $by } took over { $elected } later.

story-waits = Writes to { $slots } wait.
story-waited = Writes to { $slots } waited for { $span }.
story-outage =
    { $count ->
        [one] Slot { $list } was without service for { $span }.
       *[other] Slots { $list } were without service for { $span }.
    }
story-outage-many = { $count } slots were without service for { $span }.
story-outage-lasts =
    { $count ->
        [one] Slot { $list } has been without service for { $span }.
       *[other] Slots { $list } have been without service for { $span }.
    }
story-outage-lasts-many = { $count } slots have been without service for { $span }.
story-outage-begins =
    { $count ->
        [one] Slot { $list } is without service.
       *[other] Slots { $list } are without service.
    }
story-outage-begins-many = { $count } slots are without service.
story-all-were-refused = For { $span } no slot was served.
story-all-refused = No slot is served now.
story-others-refused = The cluster still refuses commands for all other slots.
story-returned = { $of } was back after { $span }, and nobody had taken over.
story-returned-unnoticed = { $of } was back after { $span }, before anybody noticed.
story-returned-replica = { $of } has been a replica of { $by } since { $back }.
story-reached-again = Clients reached { $of } again after { $span }.
story-returned-spare = { $of } was back after { $span }.
story-spare = { $of } had no slots, so nobody has to take over.
story-stuck = Nobody can take over from { $of }: { $why }.
story-not-missed = Nobody takes over from { $of }: { $why }.
story-given-up = The failover was given up: { $why }.
story-writes =
    { $refused ->
        [one] 1 write refused
       *[other] { $refused } writes refused
    }, { $unanswered ->
        [0] {""}
       *[other] { $unanswered } without an answer,{" "}
    }{ $lost ->
        [one] 1 acknowledged write lost
       *[other] { $lost } acknowledged writes lost
    }.
story-lost =
    { $lost ->
        [one] 1 acknowledged write was lost.
       *[other] { $lost } acknowledged writes were lost.
    }

## Why this replica and no other. Ranks, offsets and delays are those that Redis logs.

won-only = { $by } was the only replica of { $of }.
    .now = It is the only replica of { $of }.
won-only-left = No other replica of { $of } could be reached.
    .now = No other replica of { $of } can be reached.
won-by-data = { $by } asked first because it had copied more: offset { $offset } (rank { $rank }, delay { $delay } ms), while { $other } was at { $other-offset } (rank { $other-rank }, delay { $other-delay } ms).
    .now = It asks first because it has copied more: offset { $offset } (rank { $rank }, delay { $delay } ms), while { $other } is at { $other-offset } (rank { $other-rank }, delay { $other-delay } ms).
won-by-luck = { $by } and { $other } had the same rank ({ $rank }): neither had copied more. { $by } asked first because its random delay was shorter: { $delay } ms against { $other-delay } ms.
    .now = It has the same rank as { $other } ({ $rank }): neither has copied more. It asks first because its random delay was shorter: { $delay } ms against { $other-delay } ms.
won-by-chance = { $by } and { $other } had the same rank ({ $rank }): neither had copied more. Chance decided, and { $by } came to ask first.
    .now = It has the same rank as { $other } ({ $rank }): neither has copied more. Chance decides, and it comes to ask first.
won-already = { $other } has won already; { $by } has not heard of it yet.
won-second = { $other } had asked before, but did not get enough votes.
won-voted-before = { $who } had already voted for { $other } in epoch { $epoch }.
won-without = { $who } did not vote for it: { $why }.

## Why nobody can take over

stuck-no-replica = it has no replica
stuck-replicas-gone =
    { $count ->
        [one] its replica { $list } cannot be reached either
       *[other] its replicas { $list } cannot be reached either
    }
stuck-no-copy-yet = { $replica } has no copy yet
stuck-data-too-old = the data of { $replica } is too old
stuck-forbidden = { $replica } may not (cluster-replica-no-failover)
stuck-few-masters =
    { $needed } of { $of } masters are needed to agree, { $left ->
        [0] none is left
        [one] 1 is left
       *[other] { $left } are left
    }
stuck-not-missed = the other nodes still hear it
stuck-timed-out = it took longer than 5 seconds

## Chapters

chapter-died = { $all } died
    .says =
        { $fell ->
            [one] Its process is gone.
           *[other] Their processes are gone.
        } From now on nobody answers for { $slots }, and the others do not know it yet.
    .line = { $all } died; { $slots } are without service
chapter-stopped =
    { $all } { $fell ->
        [one] was
       *[other] were
    } shut down
    .says = No other node is told. From now on { $slots } are without service, and the others have to find out.
    .line =
        { $all } { $fell ->
            [one] was
           *[other] were
        } shut down; { $slots } are without service
chapter-paused =
    { $all } { $fell ->
        [one] is
       *[other] are
    } frozen
    .says = The process exists, but does nothing: no answer, no PING. What it knew before it froze, it still takes for true.
    .line =
        { $all } { $fell ->
            [one] is
           *[other] are
        } frozen; { $slots } are without service
chapter-cut-off =
    { $all } { $fell ->
        [one] is
       *[other] are
    } cut off from most masters
    .says = The process runs, but nothing gets through between { $of } and most masters. Neither side knows yet why the other is silent.
    .line =
        { $all } { $fell ->
            [one] is
           *[other] are
        } cut off from most masters
chapter-unreached = No client reaches { $all }
    .says = The other nodes hear it as before, but the way from the host is closed: by a rule, or because the address that it announces does not lead there.
    .line = No client on the host reaches { $all }; the other nodes do
chapter-unheard = { $who } does not answer
    .says = Its process runs, but nothing comes from it.
    .line = { $who } does not answer; { $slots } are without service
chapter-late = The others do not hear { $who }
    .says = It runs and answers clients, but within the node timeout the others got no answer from it.
    .line = The others get no answer from { $who } in time
chapter-spare =
    { $all } { $fell ->
        [one] is
       *[other] are
    } gone
    .says = { $of } was a replica: nobody has to take over, but there is one copy less.
    .line = The replica { $of } is gone: there is one copy less
chapter-handover = { $who } is asked to replace { $of }
    .says = { $of } is alive. It makes its clients wait for a moment, so that { $who } can catch up and nothing is lost.
    .line = { $who } is asked to replace its master { $of }
chapter-forced = { $who } is asked to replace { $of }
    .says = It does not wait for { $of }. Writes that it has not copied yet will be lost.
    .line = { $who } is asked to replace its master { $of }
chapter-suspected = { $who } suspects { $of }
    .says = No answer within the node timeout, which is { $timeout } here: { $who } marks it PFAIL. That is one opinion. FAIL takes { $needed } of the { $masters } masters; what replicas think does not count.
    .line = { $who } is the first to suspect { $of }: PFAIL
chapter-agreed = Most masters agree: { $of } failed
    .says = { $agreers } got no answer, and { $needed } of { $masters } masters are enough. { $who } is the first to have counted their reports: it marks { $of } as FAIL, and tells every node.
    .line = { $agreers } agreed that { $of } failed: FAIL ({ $needed } of { $masters } masters needed)
chapter-may-ask = Now its replicas may ask for votes.
chapter-all-refused-until = Until one of them takes over, the whole cluster refuses commands.
chapter-all-refused = The whole cluster refuses commands.
chapter-agreed-spare = Most masters agree: { $of } failed
    .says = It was a replica, so there is nothing to take over.
    .line = { $agreers } agreed that the replica { $of } failed: FAIL ({ $needed } of { $masters } masters needed)
chapter-migrated = { $who } moves to { $orphan }
    .says = { $orphan } has had no working replica for five seconds, and the master of { $who } can spare one. Of its replicas the one with the smallest node ID goes: { $who } copies { $orphan } from now on.
    .line = { $who } leaves its master and becomes a replica of { $orphan }, which had none
chapter-asks = { $who } asks for votes
    .says = Its master { $of } is FAIL. To take over, { $who } needs the votes of { $needed } of the { $masters } masters.
    .line = { $who } asks for votes: { $needed } of { $masters } masters must say yes
chapter-asks-forced = { $who } asks for votes
    .says = It was forced, so the masters vote whether or not { $of } is FAIL. It needs { $needed } of { $masters }.
    .line = { $who } asks for votes: { $needed } of { $masters } masters must say yes
chapter-asks-handover = { $who } asks for votes
    .says = It has all the data of { $of }. If { $needed } of the { $masters } masters say yes, the two change places.
    .line = { $who } asks for votes: { $needed } of { $masters } masters must say yes
chapter-vote = { $who } votes for { $candidate }
    .says = A master has one vote in each epoch, and { $candidate } was the first to ask { $who }. It needs { $needed }.
    .line = { $who } votes for { $candidate }
chapter-refusal = { $who } does not vote for { $candidate }
    .says = The reason: { $why }. No refusal is sent: { $candidate } only notices that a vote is missing.
    .line = { $who } does not vote for { $candidate }: { $why }
chapter-promoted = { $who } is the master now
    .says = It has enough votes, takes { $slots } over from { $of }, and tells every node.
    .line = { $who } is elected by { $voters } and takes over from { $of }
chapter-promoted-alone = { $who } is the master now
    .says = It took { $slots } over from { $of } without asking for votes, and tells every node.
    .line = { $who } takes over from { $of } without a vote
chapter-served = Clients are answered again
    .says = { $who } answers for { $slots }. They were without service for { $span }.
    .line = { $who } answers for { $slots } again, after { $span } without service
chapter-waited = The wait is over
    .says = { $who } answers for { $slots }. Writes waited for { $span }; none was refused or lost.
    .line = { $who } answers for { $slots }, after a wait of { $span }
chapter-steps-down = { $who } is a replica now
    .says = It has heard that { $by } has its slots, with a newer epoch. It follows { $by }, and sends its clients there.
    .line = { $who } becomes a replica of { $by }
chapter-back = { $who } is back
    .says = Nobody has taken over. After a start, a master waits for two seconds before it serves.
    .line = { $who } is back, and nobody has taken over
chapter-back-awake = { $who } answers again
    .says = Nobody has taken over, so it keeps its slots.
    .line = { $who } answers again, and nobody has taken over
chapter-back-heard = { $who } is in touch again
    .says = It reaches most masters again. Nobody has taken over, so it keeps its slots.
    .line = { $who } reaches most masters again, and nobody has taken over
chapter-back-late = { $who } answers again
    .says = Nobody has taken over yet. But the others have agreed that it failed, so a replica may still be elected in its place.
    .line = { $who } answers again, and nobody has taken over yet
chapter-waits = A master that was in the minority refuses clients for some seconds more, in case it has been replaced.
chapter-still-writes = Until { $of } notices it too, it goes on taking writes from clients on its side. If another node takes over, they are lost.
chapter-still-fail = The others call it FAIL until they hear it answer.
chapter-back-replica = { $who } is back as a replica
    .says = { $by } has its slots, with a newer epoch. So { $who } follows { $by }, and discards whatever { $by } does not have.
    .line = { $who } is back, as a replica of { $by }
chapter-back-spare = { $who } is back
    .says = It asks its master for what it missed.
    .line = The replica { $who } is back

## What the masters say to a candidate

ballot-asked = is being asked
ballot-says-yes = says yes, on its way
ballot-counted = said yes
ballot-refuses = does not vote: { $why }
ballot-down = cannot be reached, so no vote
