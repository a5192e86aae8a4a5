### The story of a failure: its chapters, its numbers, who took over or why nobody can.
### A chapter has a title; `.says` explains it in a line or two, `.line` is all of it in one sentence.

## The state of the cluster, for clients

state-ok = Cluster ok
state-for-clients = What the client in the picture gets from the cluster now
state-first-sync = replicas not synced yet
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
state-held = Writes paused
state-down = Cluster down
state-split = Network split
state-stale-map = Stale map
state-for-this-client = { $count } { $count ->
    [one] slot
   *[other] slots
} unavailable to this client
state-none-served = no slot served
state-silent =
    { $count ->
        [one] 1 slot down
       *[other] { $count } slots down
    }
state-refused =
    { $count ->
        [one] 1 slot rejects commands
       *[other] { $count } slots reject commands
    }
state-read-only =
    { $count ->
        [one] 1 slot rejects writes
       *[other] { $count } slots reject writes
    }
# Not "not served": that is how Redis says that nobody owns a slot.
state-not-served = { $count } slots unavailable
state-unowned =
    { $count ->
        [one] 1 slot unassigned
       *[other] { $count } slots unassigned
    }
state-of-one = on master { $who }
state-of-many = on { $count } masters
state-no-cluster = No cluster yet
state-job-pending = { $who } has not finished
state-forming = Creating the cluster
state-servers =
    { $all ->
        [one] 1 server
       *[other] { $all } servers
    }
state-some-servers = { $up } of { $all } servers up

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
    } cut off from the majority
story-title-unreached = Clients cannot reach { $all }
story-title-late = Other nodes cannot reach { $who }
story-title-unheard = { $who } is not responding
story-title-handover = { $by } was asked to replace { $who }
story-title-took-over = { $by } was promoted to replace { $who }
story-title-came-back = { $who } came back
story-title-stuck = { $who } has no successor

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
story-side-lost = Writes that { $of } accepted during the partition are lost.
story-side = Only a side with { $needed } of the { $masters } masters can fail over and keep serving.
story-unreached = Clients lost access to { $all } at { $at }.
story-unheard = { $who } stopped responding at { $at }.
story-late = { $first } timed out waiting for { $who } at { $at }.
story-handover = { $by } was asked to replace { $who } at { $at }.

story-noticed = { $first } suspected { $of } after { $noticed } (PFAIL).
story-agreed = { $first } suspected { $of } after { $noticed } (PFAIL), and { $agreed } later { $agreers } agreed (FAIL).
story-elected = { $first } suspected { $of } after { $noticed } (PFAIL), { $agreers } agreed { $agreed } later (FAIL), and { $elected } later { $by } was elected by { $voters }.
story-agreed-at-once = { $agreers } agreed { $agreed } later (FAIL).
story-elected-at-once = { $agreers } agreed { $agreed } later (FAIL), and { $elected } later { $by } was elected by { $voters }.
story-elected-alone = { $elected } later { $by } was elected by { $voters }.
story-taken-over = { $by } took over { $elected } later.

story-waits = Writes to { $slots } are paused.
story-waited = Writes to { $slots } were paused for { $span }.
story-outage =
    { $count ->
        [one] Slot { $list } was unavailable for { $span }.
       *[other] Slots { $list } were unavailable for { $span }.
    }
story-outage-many = { $count } slots were unavailable for { $span }.
story-outage-lasts =
    { $count ->
        [one] Slot { $list } has been unavailable for { $span }.
       *[other] Slots { $list } have been unavailable for { $span }.
    }
story-outage-lasts-many = { $count } slots have been unavailable for { $span }.
story-outage-begins =
    { $count ->
        [one] Slot { $list } is unavailable.
       *[other] Slots { $list } are unavailable.
    }
story-outage-begins-many = { $count } slots are unavailable.
story-all-were-refused = For { $span } no slot was served.
story-all-refused = No slot is served now.
story-others-refused = The cluster still rejects commands for all other slots.
story-all-moved = All nodes get new addresses.
story-request-timed-out = A manual failover timed out at { $at } and changed no role.
story-still-down = Still down since { $at }. Slots that take no writes: { $count } of 16384.
story-down-from-start = Still down since the start of this run. Slots that take no writes: { $count } of 16384.
story-returned = { $of } was back after { $span }, with no failover.
story-returned-unnoticed = { $of } was back after { $span }, before any node noticed.
story-returned-replica = { $of } has been a replica of { $by } since { $back }.
story-reached-again = Clients reached { $of } again after { $span }.
story-returned-spare = { $of } was back after { $span }.
story-spare = { $of } had no slots, so no failover is needed.
story-stuck = No replica can take over from { $of }: { $why }.
story-not-missed = No replica takes over from { $of }: { $why }.
story-given-up = The failover was aborted: { $why }.
story-writes =
    { $refused ->
        [one] 1 write rejected
       *[other] { $refused } writes rejected
    }, { $unanswered ->
        [0] {""}
       *[other] { $unanswered } without a reply,{" "}
    }{ $lost ->
        [one] 1 acknowledged write lost
       *[other] { $lost } acknowledged writes lost
    }.
story-writes-so-far =
    { $refused ->
        [one] 1 write rejected
       *[other] { $refused } writes rejected
    }{ $unanswered ->
        [0] {""}
       *[other] , { $unanswered } without a reply
    }. Whether acknowledged writes are lost is not known yet.
story-writes-together = That is the total for { $all }.
story-writes-partial = There may be more: only the most recent operations are kept.
story-lost =
    { $lost ->
        [one] 1 acknowledged write was lost.
       *[other] { $lost } acknowledged writes were lost.
    }

## Why this replica and no other. Ranks, offsets and delays are those that Redis logs.

won-only = { $by } was the only replica of { $of }.
    .now = It is the only replica of { $of }.
won-only-left = No other replica of { $of } was reachable.
    .now = No other replica of { $of } is reachable.
won-by-data = { $by } asked first because it had replicated more: offset { $offset } (rank { $rank }, delay { $delay } ms), while { $other } was at { $other-offset } (rank { $other-rank }, delay { $other-delay } ms).
    .now = It asks first because it has replicated more: offset { $offset } (rank { $rank }, delay { $delay } ms), while { $other } is at { $other-offset } (rank { $other-rank }, delay { $other-delay } ms).
won-by-luck = { $by } and { $other } had the same rank ({ $rank }): neither had replicated more. { $by } asked first because its random delay was shorter: { $delay } ms versus { $other-delay } ms.
    .now = It has the same rank as { $other } ({ $rank }): neither has replicated more. It asks first because its random delay was shorter: { $delay } ms versus { $other-delay } ms.
won-by-chance = { $by } and { $other } had the same rank ({ $rank }): neither had replicated more. { $by } happened to ask first.
    .now = It has the same rank as { $other } ({ $rank }): neither has replicated more. It happens to ask first.
won-by-id = { $other } has replicated no more than { $by }. Valkey breaks the tie by the smaller node ID, which gives { $by } the better rank.
won-without-delay = In Valkey the best-ranked replica skips the election delay; in Redis it waits 500 to 1,000 ms.
won-with-empty-stream = Valkey delays the election of a replica whose offset is still 0.
won-already = { $other } has already won; { $by } does not know yet.
won-second = { $other } asked first but did not get enough votes.
won-voted-before = { $who } had already voted for { $other } in epoch { $epoch }.
won-without = { $who } did not vote for it: { $why }.

## Why nobody can take over

stuck-no-replica = it has no replica
stuck-replicas-gone =
    { $count ->
        [one] its replica { $list } is also unreachable
       *[other] its replicas { $list } are also unreachable
    }
stuck-no-copy-yet = { $replica } has not synced yet
stuck-data-too-old = the data of { $replica } is too old
stuck-forbidden = { $replica } has cluster-replica-no-failover set
stuck-few-masters =
    { $needed } of { $of } masters must agree, and { $left ->
        [0] none can take part
       *[other] only { $left } can take part
    }
stuck-not-missed = the other nodes can still reach it
stuck-timed-out = it took longer than 5 seconds

## Chapters

chapter-died = { $all } died
    .says =
        { $fell ->
            [one] Its process has exited.
           *[other] Their processes have exited.
        } No node serves { $slots }, and the others have not noticed yet.
    .line = { $all } died; { $slots } are unavailable
chapter-stopped =
    { $all } { $fell ->
        [one] was
       *[other] were
    } shut down
    .says = No other node is notified. No node serves { $slots }, and the others must detect the failure.
    .line =
        { $all } { $fell ->
            [one] was
           *[other] were
        } shut down; { $slots } are unavailable
chapter-paused =
    { $all } { $fell ->
        [one] is
       *[other] are
    } frozen
    .says = The process exists but sends nothing: no replies, no PINGs. Its view of the cluster goes stale.
    .line =
        { $all } { $fell ->
            [one] is
           *[other] are
        } frozen; { $slots } are unavailable
chapter-cut-off =
    { $all } { $fell ->
        [one] is
       *[other] are
    } cut off from the majority
    .says = The process is running, but no traffic passes between { $of } and the majority of masters. Neither side knows why the other is silent.
    .line =
        { $all } { $fell ->
            [one] is
           *[other] are
        } cut off from the majority
chapter-unreached = Clients cannot reach { $all }
    .says = The nodes still reach each other, but a network rule blocks the host, or an announced address is unreachable.
    .line = Clients on the host cannot reach { $all }; other nodes can
chapter-unheard = { $who } is not responding
    .says = Its process is running but sends nothing.
    .line = { $who } is not responding; { $slots } are unavailable
chapter-late = Other nodes cannot reach { $who }
    .says = It still serves clients, but other nodes got no reply from it within the node timeout.
    .line = Other nodes time out waiting for { $who }
chapter-spare =
    { $all } { $fell ->
        [one] is
       *[other] are
    } down
    .says = { $of } was a replica: no failover is needed, but there is one copy fewer.
    .line = Replica { $of } is down: there is one copy fewer
chapter-handover = { $who } is asked to replace { $of }
    .says = { $of } is up. It pauses client writes briefly so that { $who } can catch up and nothing is lost.
    .line = { $who } is asked to replace its master { $of }
chapter-handover-waits = { $who } is asked to replace { $of }
    .says = Without FORCE it needs a reply from { $of }, and gives up after 5 seconds if none comes.
    .line = { $who } is asked to replace its master { $of }
chapter-forced = { $who } is asked to replace { $of }
    .says = It does not wait for { $of }. If it is promoted, any writes that it has not replicated are lost.
    .line = { $who } is asked to replace its master { $of }
chapter-suspected = { $who } suspects { $of }
    .says = No reply within the node timeout ({ $timeout }): { $who } flags it PFAIL, which is only one node’s view. FAIL needs { $needed } of the { $masters } masters; replicas do not count.
    .line = { $who } is the first to suspect { $of }: PFAIL
chapter-agreed = A majority of masters agree: { $of } failed
    .says = { $agreers } got no reply, and { $needed } of { $masters } masters are a majority. { $who } is the first to collect their failure reports: it marks { $of } as FAIL and tells every node.
    .line = { $agreers } agreed that { $of } failed: FAIL ({ $needed } of { $masters } masters needed)
chapter-may-ask = Its replicas may ask for votes once they know.
chapter-empty-reporter = One of them has no slots. In this version its report counts toward FAIL, but it has no vote.
chapter-refusal-spreads = Each master starts rejecting clients when it learns of the FAIL; not all know yet.
chapter-all-refused-until = Until one is promoted, the whole cluster rejects commands.
chapter-all-refused = The whole cluster rejects commands.
chapter-agreed-spare = A majority of masters agree: { $of } failed
    .says = It was a replica, so no failover is needed.
    .line = { $agreers } agreed that the replica { $of } failed: FAIL ({ $needed } of { $masters } masters needed)
chapter-migrated = { $who } migrates to { $orphan }
    .says = { $orphan } has had no working replica for five seconds, and the master of { $who } has a spare. The replica with the smallest node ID migrates: { $who } now replicates { $orphan }.
    .line = { $who } leaves its master and becomes a replica of { $orphan }, which had none
chapter-asks = { $who } asks for votes
    .says = Its master { $of } is FAIL. To be promoted, { $who } needs the votes of { $needed } of the { $masters } masters.
    .line = { $who } asks for votes: { $needed } of { $masters } masters must vote for it
chapter-asks-forced = { $who } asks for votes
    .says = The failover is forced, so the masters vote whether or not { $of } is FAIL. It needs { $needed } of { $masters }.
    .line = { $who } asks for votes: { $needed } of { $masters } masters must vote for it
chapter-asks-handover = { $who } asks for votes
    .says = It has caught up with { $of }. If { $needed } of the { $masters } masters vote for it, the two swap roles.
    .line = { $who } asks for votes: { $needed } of { $masters } masters must vote for it
chapter-vote = { $who } votes for { $candidate }
    .says = A master votes once per epoch, for the first valid request. { $candidate } needs { $needed }.
    .line = { $who } votes for { $candidate }
chapter-refusal = { $who } does not vote for { $candidate }
    .says = Reason: { $why }. No reply is sent: { $candidate } only sees that a vote is missing.
    .line = { $who } does not vote for { $candidate }: { $why }
chapter-promoted = { $who } is promoted to master
    .says = It has enough votes, takes over { $slots } from { $of }, and tells every node.
    .line = { $who } is elected by { $voters } and takes over from { $of }
chapter-promoted-alone = { $who } is promoted to master
    .says = It takes over { $slots } from { $of } without an election, and tells every node.
    .line = { $who } takes over from { $of } without a vote
chapter-served = Service restored
    .says = { $who } serves { $slots }. They were unavailable for { $span }.
    .line = { $who } serves { $slots } again, after an outage of { $span }
chapter-waited = Writes resume
    .says = { $who } serves { $slots }. Writes were paused for { $span }.
    .line = { $who } serves { $slots }, after a pause of { $span }
chapter-steps-down = { $who } is now a replica
    .says = It has learned that { $by } owns its slots, with a newer epoch. It replicates { $by } and redirects clients there.
    .line = { $who } becomes a replica of { $by }
chapter-back = { $who } is back
    .says = No replica replaced it. After starting, a master waits two seconds before it serves.
    .line = { $who } is back, with no failover
chapter-back-awake = { $who } responds again
    .says = No replica replaced it, so it keeps its slots.
    .line = { $who } responds again, with no failover
chapter-back-heard = { $who } is reachable again
    .says = It reaches a majority of masters again. No replica replaced it, so it keeps its slots.
    .line = { $who } reaches a majority of masters again, with no failover
chapter-back-late = { $who } responds again
    .says = There has been no failover yet. But it is already marked FAIL, so a replica may still be elected in its place.
    .line = { $who } responds again, with no failover yet
chapter-waits = A master that was in the minority rejects commands for a few more seconds, in case it has been replaced.
chapter-still-writes = Until { $of } detects the partition, it accepts writes from clients on its side. If a replica is promoted, they are lost.
chapter-still-fail = Other nodes keep it marked FAIL until it replies to them.
chapter-back-replica = { $who } is back as a replica
    .says = { $by } owns its slots, with a newer epoch. So { $who } replicates { $by } and discards any data that { $by } does not have.
    .line = { $who } is back, as a replica of { $by }
chapter-back-spare = { $who } is back
    .says = It resyncs if it still knows its master and can reach it.
    .line = Replica { $who } is back

## What the masters say to a candidate

ballot-asked = request in flight
ballot-says-yes = vote in flight
ballot-counted = voted
ballot-refuses = does not vote: { $why }
ballot-down = unreachable, no vote

## The directive `story` keeps its released wording, which users’ transcripts contain.

script-story-paused = { $all } paused at { $at }.
script-story-cut-off =
    { $all } { $fell ->
        [one] was
       *[other] were
    } partitioned at { $at }.
script-chapter-paused =
    { $all } { $fell ->
        [one] is
       *[other] are
    } paused; { $slots } are unavailable
script-chapter-cut-off =
    { $all } { $fell ->
        [one] is
       *[other] are
    } partitioned from the majority
