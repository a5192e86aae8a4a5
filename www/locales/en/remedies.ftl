### Remedies, and their results on a copy of the cluster.

remedy-title = { $first }, then { $next }
    .wait = Wait
    .start = Start { $nodes }
    .start-only = Start { $nodes } only
    .start-masters = Start { $count ->
        [2] both masters
       *[other] all { $count } stopped masters
    }
    .restart = Restart { $nodes }
    .resume = Resume { $nodes }
    .heal = Restore the network
    .takeover = Promote { $count ->
        [1] { $nodes }
        [2] both
       *[other] { $count } replicas
    } without a vote
    .force = Force an election for { $nodes }
    .force-or-wait = Force an election, or wait
    .allow-failover = Allow failover on { $nodes }
    .allow-stale = Let { $nodes } be elected with old data
    .min-replicas = Accept writes without replicas on { $nodes }
    .partial-coverage = Serve the remaining slots
    .masterauth = Correct masterauth on { $nodes }
    .unpause = End the client pause on { $nodes }
    .reset-address = Clear the announced address of { $nodes }
    .meet = Reconnect { $nodes } with CLUSTER MEET
    .fix = Run redis-cli --cluster fix
    .close-slots = Close the open slots without moving keys
    .add-slots = Assign the uncovered slots
    .forget = Forget { $nodes } and reassign the slots

remedy-label = Trying…
    .works = Works
    .works-on-copy = Works on the copy
    .loses = Loses { $keys ->
        [one] 1 key
       *[other] { $keys } keys
    }
    .loses-about = Loses about { $keys } keys
    .loses-data = Loses data
    .may-lose-data = May lose data
    .not-fixed = Not fixed
    .partial = Partly down
    .down = Still down
    .uncertain = Uncertain

remedy-summary = Cluster ok
    .keys = Cluster ok, with { $keys ->
        [one] 1 key
       *[other] { $keys } keys
    }
    .partial = { $slots } of 16384 slots take writes
    .down = No slot takes writes

remedy-service = Every slot is served.
    .may-rejoin = A master that was replaced returns as a replica of its successor, and counts for writes once it has synced. The listing does not show which slots it had, so the copy cannot try that.
    .keys = All { $keys } keys are served after { $time }.
    .slots = Every slot is served after { $time }.
    .partial = { $slots } of 16384 slots take writes.
    .uncertain = { $restored ->
        [0] Service did not return in { $runs } runs, but it might with other timing.
       *[other] Service returned in { $restored } of { $runs } runs, but other timing can give another result.
    }

remedy-remains = Unchanged: { $cause }.
remedy-needs-votes = FORCE also needs { $count ->
        [one] a master's vote
       *[other] { $count } votes
    }.

remedy-loss = { $keys ->
        [one] 1 key is
       *[other] { $keys } keys are
    } lost.
    .keys = { $keys ->
        [one] 1 key of { $nodes } is
       *[other] { $keys } keys of { $nodes } are
    } lost.
    .at-most = The worst run lost { $keys ->
        [one] 1 key
       *[other] { $keys } keys
    }.
    .earlier = { $keys ->
        [one] 1 key was
       *[other] { $keys } keys were
    } lost already.
    .race = A master that returns before it is replaced loses its unsaved keys.
    .empty-copied = { $count ->
        [one] { $nodes } returns empty, and its replicas copy that.
       *[other] { $nodes } return empty, and their replicas copy that.
    }
    .empty = Nothing of { $nodes } was saved to disk.
    .old-file = The files of { $nodes } lack the newer keys.
    .replica = The promoted { $count ->
        [one] replica lacks
       *[other] replicas lack
    } keys of { $nodes }.
    .doubtful = The data of { $nodes } may be old or missing, and what a replica lacks is lost. Check DBSIZE first.
    .unsaved = What { $nodes } had not saved to disk is lost, on any replica too.
    .data = The data of { $nodes } is lost.

remedy-cost = CONFIG SET lasts until a restart.
    .forget = Keys on a forgotten master's disk stay unavailable, and count as lost here.
    .takeover = TAKEOVER is safe only if the old { $count ->
        [one] master is
       *[other] masters are
    } really gone.
    .allow-stale = From then on, even an empty replica can be elected.
    .min-replicas = A write may then exist on one node only.

remedy-assumes = Assumes that no node returns by itself.
    .takeover = Assumes that { $count ->
        [one] { $nodes } is
       *[other] { $nodes } are
    } really down. If a master is only cut off, TAKEOVER gives its slots two masters, and the writes on one of them are lost when the network returns. Stop it first.
    .force = Assumes that { $count ->
        [one] { $nodes } is
       *[other] { $nodes } are
    } really down. A master that is only cut off loses the writes that it has accepted since.
    .start = Assumes that { $nodes } can be started at the same address and with the same nodes.conf. Without an AOF or RDB file, a master returns empty.
    .masterauth = Assumes that the master accepts the password in REDISCLI_AUTH, if it needs one.
    .meet = Assumes that the addresses are right, and that no firewall blocks the cluster bus port. Afterwards, check master_link_status on each replica.
    .fix = Assumes that no resharding is still running. Moving real keys takes longer.
    .close-slots = Assumes that no key has moved yet. Clients can no longer reach those that have.
    .add-slots = Assumes that no other node has keys of these slots. Clients could not reach them.
    .forget = Assumes that { $nodes } will never return.
    .in-sync = Assumes that { $count ->
        [one] { $nodes } was
       *[other] { $nodes } were
    } in sync: what a replica lacks is lost. Check DBSIZE first.
    .eligible = Assumes that the data of { $nodes } is still recent enough for an automatic failover.

## Comments among command lines
remedy-comment = First export REDISCLI_AUTH with the password.
    .meet = Look up the missing address, and send CLUSTER MEET: { $node }.
    .start = Start the server { $node }.
    .restart = Restart the server { $node }.
    .unpause = Resume the process of { $node } (kill -CONT).
    .heal = Restore the network.
