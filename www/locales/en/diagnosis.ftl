# Why a cluster is down. $node is the node that a cause is about, and $nodes are $count others.

diagnosis-not-created = The servers do not form a cluster yet.
    .title = Not a cluster yet
diagnosis-no-majority = Replacing a master takes a majority: { $needed } of { $masters ->
        [one] 1 master
       *[other] { $masters } masters
    }. Without { $nodes }, { $left ->
        [0] none is
        [one] only 1 is
       *[other] only { $left } are
    } left, and replicas do not vote.
    .title = No majority
diagnosis-failover-in-progress = { $node } is unavailable. { $count ->
        [one] Its replica
       *[other] One of its replicas
    } { $nodes } can be elected in its place.
    .title = Failover in progress
diagnosis-same-host = { $nodes } share one host, { $host }.
diagnosis-no-replica = { $node } is unavailable and has no replica { $count ->
        [0] to take over.
        [one] left: { $nodes } is unavailable too.
       *[other] left: { $nodes } are unavailable too.
    }
    .title = No replica
diagnosis-replica-too-stale = { $nodes } cannot replace { $node }: { $count ->
        [one] its
       *[other] their
    } data is too old (cluster-replica-validity-factor).
    .title = Stale replica
diagnosis-unsynced-replica = { $nodes } cannot replace { $node }: { $count ->
        [one] it has
       *[other] they have
    } not synchronized since starting.
    .title = Unsynced replica
diagnosis-failover-disabled = { $nodes } will not replace { $node }: failover is turned off (cluster-replica-no-failover).
    .title = Failover turned off
diagnosis-not-detected = { $nodes } cannot replace { $node }: too few masters still ping it to mark it FAIL.
    .title = Failure not detected
diagnosis-not-replaced = { $nodes } { $count ->
        [one] has
       *[other] have
    } not replaced { $node }. The listing does not show why: the data may be stale or never synchronized, or an election may be pending.
    .title = Replica has not taken over
diagnosis-replica-password = { $nodes } cannot replicate: { $node } does not accept { $count ->
        [one] its
       *[other] their
    } credentials (masterauth, masteruser).
    .title = Wrong credentials
diagnosis-snapshot-version = { $nodes } cannot load the snapshots of { $node }, which runs another version.
    .title = Incompatible versions
diagnosis-too-few-replicas = As a master, { $node } refuses writes without { $needed ->
        [one] a replica
       *[other] { $needed } replicas
    } in sync { $count ->
        [0] (min-replicas-to-write).
        [one] (min-replicas-to-write), and { $nodes } is unavailable.
       *[other] (min-replicas-to-write), and { $nodes } are unavailable.
    }
    .title = Too few replicas for writes
diagnosis-unassigned-slots = { $slots ->
        [one] Slot { $ranges } has
       *[other] Slots { $ranges } have
    } no known owner.
    .title = Uncovered slots
diagnosis-open-slot = Slot { $slot } is open: its migration from { $node } to { $nodes } is unfinished.
    .title = Open slot
    .stops-target = { $nodes } is importing slot { $slot }, so it ignores the claim of the slot’s new master. It still gives the slot to the failed { $node }, and therefore refuses all of its own slots.
diagnosis-disk-lost = { $node } started without its nodes.conf and has a new node ID. Its slots still belong to the old one.
    .title = Node ID lost
diagnosis-partition = { $ways ->
        [1] Packets between { $nodes } and other nodes pass in only one direction, so no connection works.
       *[other] A network partition cuts { $nodes } off from other nodes.
    }
    .title = Network partition
diagnosis-clients-cut-off = The network cuts clients off from { $nodes }. That alone starts no failover.
    .title = Clients cut off
diagnosis-wrong-address = { $node } announces { $address }, where it cannot be reached (cluster-announce-ip, -port, -bus-port).
    .title = Wrong announced address
diagnosis-no-address = { $node } has lost the address of { $nodes }, and cannot redirect clients there.
    .title = Missing address
diagnosis-addresses-changed = { $nodes } { $count ->
        [one] is no longer at the address that its
       *[other] are no longer at the addresses that their
    } peers know.
    .title = Changed addresses
diagnosis-unreachable = { $nodes } are running but cannot all reach each other. The listing does not show whether the network is cut or their addresses have changed.
    .title = Unreachable nodes
diagnosis-shared-network-namespace = { $nodes } used the network namespace of { $node }, and lost it when that container stopped. A container that starts again gets a new one.
    .title = Shared network lost
diagnosis-frozen = { $nodes } { $count ->
        [one] is frozen, with its
       *[other] are frozen, with their
    } data still in memory.
    .title = Frozen master
diagnosis-restarting = { $nodes } { $count ->
        [one] is
       *[other] are
    } starting.
    .title = Starting
diagnosis-writes-paused = Writes to { $nodes } wait until CLIENT PAUSE or DEBUG SLEEP ends.
    .title = Writes paused
diagnosis-recovering = Every slot has a running master, but { $nodes } { $count ->
        [one] does
       *[other] do
    } not serve yet.
    .title = Recovering
diagnosis-failed-save = { $nodes } could not write its snapshot or append-only file. By default, a master then refuses writes (MISCONF).
    .title = Failed save
diagnosis-memory-full = { $nodes } has reached maxmemory and evicts nothing. A master then refuses writes (OOM).
    .title = Full memory
diagnosis-not-member = No other node lists { $nodes }. Such a server has restarted without its nodes.conf, was removed, or has never joined.
    .title = Server outside the cluster
diagnosis-forgotten-master = The other masters have forgotten { $node } (CLUSTER FORGET), although { $nodes } had not replaced it.
    .title = Forgotten master
diagnosis-no-pod = No pod has the address of { $nodes }, but pods run at addresses that the listing lacks. The nodes may have moved there.
    .title = Addresses that no pod has
diagnosis-no-verdict = The text allows no verdict.
    .title = No verdict
diagnosis-unknown = Some slots are not served, and Slotlab does not know why.
    .title = Unknown cause

diagnosis-waiting = { $helps ->
        [yes] Waiting helps: the cluster recovers by itself.
        [no] Waiting does not help.
       *[other] The present state alone does not show whether waiting helps.
    }
diagnosis-more-findings = { $count ->
        [one] There is 1 more cause.
       *[other] There are { $count } more causes.
    }
diagnosis-and-more = { $first } and { $count } more
diagnosis-former-node = a former node
evidence-suspects = { $node } suspects { $nodes } (fail?).
evidence-marks-failed = { $node } marks { $nodes } as failed (fail).
evidence-no-address = { $node } has no address for { $nodes } (noaddr).
evidence-lists-at = { $node } lists { $nodes } at { $value }.
evidence-no-replica = { $node } lists no replica of { $nodes }.
evidence-no-failover = { $node } has the flag nofailover.
evidence-migrating = { $node } lists slot { $value } as migrating.
evidence-importing = { $node } lists slot { $value } as importing.
evidence-lists-slots = { $node } lists an owner for { $value } of 16384 slots.
evidence-reports = { $node } reports { $value }.
