### Terms that explain themselves: a name, and `.says` in two sentences of plain words.
### The ids are those of crates/app/src/lessons/view/glossary; [a word](id) in any other sentence marks it as one of them.
### True for Redis 7.0.15 as this page runs it.

## The card

term-here-timeout = Here it is { $timeout }.
term-here-covers = Here it is yes.
term-here-covers-not = Here it is no.
term-go = See it happen, { $at } s
term-go-boot = See it happen during cluster creation
term-run = Run { $line }
term-kill = Kill { $who } and watch
term-crash = Crash { $who } and watch
term-cut = Cut off { $who } and watch
term-hand-over = Fail over to { $who } and watch
term-reshard-now = Move 100 slots and watch
term-open-slot = Start migrating slot { $slot }

## Where a key is

term-key = key
    .says = The name under which a value is stored. The name alone determines its slot, and so its node.
term-slot = slot
    .says = Redis Cluster hashes every key to one of 16,384 hash slots: CRC16 of the key, modulo 16384. Each slot is served by one master, which stores all of its keys.
term-hash-tag = hash tag
    .says = If a key contains a part in braces, only that part is hashed. So {"{user:1}:name"} and {"{user:1}:city"} always end up on the same node.
term-master = master
    .says = A node that owns slots and serves the keys in them. Every write goes to a master first.
term-replica = replica
    .says = A node that keeps a copy of one master's data. If that master fails, the replica can be promoted.
term-shard = shard
    .says = A master together with its replicas. They all hold the same slots.
term-acknowledged-write = acknowledged write
    .says = A write to which the master has replied OK. Replication is asynchronous, so the write is lost if the master fails before the replica receives it.

## How a failure is noticed

term-cluster-bus = cluster bus
    .says = The connections that nodes use to talk to each other. It has its own port, usually the client port plus 10000, which must be open too.
term-ping = PING and PONG
    .says = The heartbeat: nodes keep sending each other PING and expect PONG. Both also carry gossip about other nodes.
term-meet = MEET
    .says = The message that adds a node to the cluster. Nodes ignore an unknown node that was not introduced this way.
term-gossip = gossip
    .says = With every PING and PONG a node shares what it knows about a few others. This spreads cluster state without a central server.
term-node-timeout = node timeout
    .says = How long a node may be unreachable before others flag it PFAIL. It is cluster-node-timeout in redis.conf: 15 seconds by default.
term-pfail = PFAIL
    .says = “Possible failure”: one node has had no reply from another for longer than the node timeout. It is one node's view and does not trigger a failover.
term-failure-report = failure report
    .says = A master's report, spread by gossip, that it cannot reach a node. Reports are counted, and expire after twice the node timeout.
term-majority = majority
    .says = More than half of the masters that serve slots. Failed masters count toward the total: of 3 masters, 2 must be up and agree.
term-quorum = quorum
    .says = The number of masters that must agree on a failure or an election: more than half of those that serve slots. At most one side of a partition can have it.
term-fail = FAIL
    .says = A majority of masters agree that a node is unreachable, and every node is told. Its replicas may now start an election.

## How a new master is found

term-failover = failover
    .says = A replica is promoted to master and takes over its old master's slots. After a failure this is automatic, if a majority of masters agree.
term-election = election
    .says = A replica of a failed master asks all masters for their votes. With a majority, it is promoted to master.
term-candidate = candidate
    .says = A replica that is asking for votes to replace its master. If it does not get a majority, it may try again later.
term-rank = rank
    .says = The order in which a failed master's replicas ask for votes: the highest replication offset goes first. Each further rank waits one second longer (in Valkey, at most that).
term-vote = vote
    .says = A master's approval of a replica's failover request. Each master votes once per epoch; replicas do not vote.
term-epoch = epoch
    .says = A counter that increases with every election. It tells nodes which information is newer, without comparing clocks.
term-config-epoch = config epoch
    .says = The epoch in which a master got its slots. If two nodes claim the same slot, the higher config epoch wins.
term-manual-failover = manual failover
    .says = CLUSTER FAILOVER asks a replica to take over from a healthy master. The master pauses writes until the replica has caught up, so nothing is lost.

## What a client is told

term-moved = MOVED
    .says = A redirection: the slot is served by another node, at this address. redis-cli -c and cluster clients follow it automatically and remember it.
term-ask = ASK
    .says = A one-time redirection: the slot is migrating and the key is not here, so ask the target node. Unlike MOVED, clients must not remember it.
term-asking = ASKING
    .says = What a client sends before the command when it follows an ASK. Without it, the target node would redirect the client back.
term-tryagain = TRYAGAIN
    .says = A multi-key command needs keys of a migrating slot, and only some have moved. Retry shortly, when they are on one node again.
term-crossslot = CROSSSLOT
    .says = A command uses keys that hash to different slots, which could be on different nodes. Keys with the same hash tag are always in one slot.
term-clusterdown = CLUSTERDOWN
    .says = The node rejects commands because some slots have no working master, or because it cannot reach a majority of masters. It recovers when that is resolved.
term-full-coverage = full coverage
    .says = By default, a node rejects all keys if any slot has no working master. With cluster-require-full-coverage no, the other slots are still served.
term-partition = partition
    .says = The network is split: nodes on one side cannot reach those on the other. The side with a majority of masters keeps serving; after the node timeout, the minority side rejects commands.

## Client libraries

term-slot-map = slot map
    .says = A client's cached copy of which master serves each slot. After a failover it is stale until the client gets MOVED or reloads it.
term-topology-refresh = topology refresh
    .says = A client asks a node for the current slot map. Depending on the library and its settings, it does so periodically, after errors, or never.
term-command-timeout = command timeout
    .says = How long a client waits for a reply before it gives up; a socket timeout also closes the connection. The server may still run the command.
term-idempotent = idempotent
    .says = Running the command twice leaves the same data as running it once. SET and SADD are idempotent; INCR and RPUSH are not.

## Slots on their way

term-reshard = resharding
    .says = Moving slots, with their keys, from one master to another. The cluster keeps serving clients meanwhile.
term-migrating = migrating
    .says = The state of a slot that is leaving this master. It serves the keys it still has, and redirects with ASK for the others.
term-importing = importing
    .says = The state of a slot that is moving to this master. Until the migration ends, it serves only commands preceded by ASKING.

## How data is copied

term-replication = replication
    .says = A master streams every change to its replicas. It is asynchronous: the master replies to the client without waiting for them.
term-offset = offset
    .says = A node's position in the replication stream, in bytes. The difference between master and replica is the replication lag.
term-full-resync = full resync
    .says = The replica receives the whole dataset, because a partial resync is not possible. It cannot be promoted until it has synced.
term-backlog = backlog
    .says = The most recent part of the replication stream, kept in the master's memory. A replica that disconnects briefly receives only what it missed.
term-replica-migration = replica migration
    .says = A master that has lost its last replica gets one from a master that has more than one. The replica migrates automatically.

## How a server is run

term-node-id = node ID
    .says = 40 hexadecimal digits that a node generates when it first starts. Other nodes identify it by this ID, even if its address changes.
term-nodes-conf = nodes.conf
    .says = The file in which a node saves its view of the cluster, including its own ID. The node writes it automatically; do not edit it.
term-published-port = published port
    .says = A container port that Docker maps to a port on the host. Without it, nothing outside the Docker network reaches the server.
term-restart-policy = restart policy
    .says = Whether Docker restarts a container when its process exits: restart: in the Compose file. If it is back before the node timeout, there is no failover.

## Help

manual-link = Manual
manual-format = File format in the manual
manual-new-tab = Opens in a new tab
help-title = Help
help-shapes = What the shapes mean
help-words = Glossary
help-search = Search, for example: vote
help-found =
    { $count ->
        [0] Nothing found. Try a shorter word.
        [one] 1 term found
       *[other] { $count } terms found
    }
help-keys = Keyboard
ledger-see = Show the list

## What the stage draws

legend-master = master
legend-replica = replica
legend-candidate = asks for votes; solid: counted
legend-suspect = PFAIL: suspected
legend-fail = FAIL: agreed
legend-off = down, not detected yet
legend-paused = frozen
legend-cut-off = cut off
legend-served = served slots
legend-silent = no node serves these slots
legend-refused = its master rejects commands
legend-key = the exact slot of a key
legend-copies = replication
legend-copies-not = replication blocked
legend-wall = network partition
legend-gossip = PING and PONG
legend-meet = MEET: a new node
legend-says-fail = “It has failed”
legend-request = “Vote for me?”
legend-vote = “Yes”
legend-update = “Those slots have a new master”
legend-command = command
legend-reply = reply
legend-stream = replication stream
