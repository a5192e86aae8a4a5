### Setting up a cluster, adding a node and moving slots.

## Short names of chapters

phase-handshake = Handshake
phase-gossip = Gossip
phase-joined = Joined
phase-migrating = Migrating
phase-new-owner = New owner
phase-moved = Moved
phase-unconfirmed = Unconfirmed
phase-stopped = Stopped

## A node joins

join-handshake = { $who } meets the cluster
join-handshake-says = CLUSTER MEET starts a handshake between { $who } and one node. The other nodes learn of it from that node.
join-known = Gossip has introduced { $who }
join-known-says = Each PING names some of the nodes that its sender knows. That is how { $who } and the other running nodes found each other.
join-master = { $who } joined as a master
join-master-says = Joining moves no data. A new master gets slots only from a reshard or a rebalance.
join-replica = { $who } joined as a replica of { $other }
join-replica-says = It copies the keys of { $other }. Once it has them, it can take over if { $other } fails.
join-failed = { $who } did not finish joining
join-failed-says = It went down, or its handshake got no answer. Check that it runs and can reach the cluster bus port of the other nodes.
join-known-by = Nodes that know it
join-no-slots = { $who } has no slots and no replica.

## Slots move

move-begins = Slots start moving from { $other } to { $who }
move-begins-says = A slot is marked IMPORTING on its target and MIGRATING on its source. Then MIGRATE moves its keys. For a key that has left, the source replies ASK.
move-begins-atomic = { $other } sends a snapshot of the slots, then every later write. It keeps serving them meanwhile, so clients get no ASK.
move-owner = { $who } becomes the owner
move-owner-says = CLUSTER SETSLOT NODE ends the move of a slot. The new owner tells every node, and the old one then replies MOVED. Each slot goes through the same steps.
move-owner-atomic = Writes pause briefly while { $who } catches up. It then takes all slots of this migration at once, and tells every node.
move-done =
    { $count ->
        [one] 1 slot moved
       *[other] { $slots } slots moved
    }
move-done-says = Every key keeps its slot; only the slot’s owner has changed. A client with an old slot map is redirected with MOVED.
move-unconfirmed =
    { $count ->
        [one] 1 slot
       *[other] { $slots } slots
    } moved, completion not confirmed
move-unconfirmed-says = This summary has no exit code from redis-cli, as when it runs in a script or a pipeline. Check its output to see whether all planned slots moved.
move-owners = Slots per master afterwards: { $counts }
move-fix-unreachable = To fix the slot, redis-cli needs every master, and it cannot reach { $who }. First start, resume or reconnect each one. If one is gone for good, run CLUSTER FORGET for it on every node.
move-stopped = The migration did not finish
move-stopped-says =
    It was interrupted or failed. { $count ->
        [0] No slot has changed its owner.
        [one] 1 slot had moved, and is not moved back.
       *[other] { $slots } slots had moved, and are not moved back.
    }
move-slots = Slots moved
move-others = Between other masters
move-keys = Keys in the moved slots
move-left-open = Slots left open
move-still-open = Slot { $slot } is still open: its keys may be on two masters.
move-no-replica =
    { $who } { $count ->
        [one] has
       *[other] have
    } no replica. If such a master fails, no node can take over its slots.

## The next step in a lab without a cluster

next-compose = Start with your tutorial’s Compose file: create it here and paste its text. If the tutorial uses docker run or redis-server, type its commands into the console.
next-fill = { $name } is empty. Paste its text into the editor.
next-open = Open { $name }
next-conf-missing =
    { $count ->
        [one] A configuration file is
       *[other] { $count } configuration files are
    } missing: { $names }.
next-conf-effect = Without its file, Redis starts on port 6379 with cluster mode off, so no cluster forms.
next-copy =
    Copy { $name } for { $count ->
        [one] port
       *[other] ports
    } { $ports }
next-copy-says = Creates the missing files. Only port numbers are changed.
next-up = The files are ready. Start the containers.
next-up-button = Start the containers
next-boot = The files have changed since the containers started. Boot again to apply them.
next-starting = Waiting for containers to start and commands to finish. There is no cluster yet.
next-exited = There is no cluster, and { $name } has exited with an error. Its log says why.
next-logs = Show its log
next-standalone = { $name } runs with cluster mode off. Start it with cluster-enabled yes.
next-too-few = Nodes running in cluster mode: { $count }. Creating a cluster takes at least 3, so start more.
next-unassigned = No node knows an owner for more than { $slots } of the 16384 slots. Connect the nodes with CLUSTER MEET, and assign the remaining slots with CLUSTER ADDSLOTS.
next-create = { $count } nodes are running, but they are not a cluster yet: they do not know each other and have no slots.
next-create-button = Create the cluster
