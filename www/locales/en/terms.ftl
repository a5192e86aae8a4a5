### Terms that explain themselves: a name, and `.says` in two sentences of plain words.
### The ids are those of src/app/lessons/view/glossary; [a word](id) in any other sentence marks it as one of them.
### True for Redis 7.0.15 as this page runs it.

## The card

term-here-timeout = Here it is { $timeout }.
term-here-covers = Here it is yes.
term-here-covers-not = Here it is no.
term-go = See it happen, { $at } s
term-go-boot = See it happen, while the cluster is made
term-run = Run { $line }
term-kill = Kill { $who } and watch
term-crash = Crash { $who } and watch
term-cut = Cut { $who } off and watch
term-hand-over = Let { $who } take over and watch
term-reshard-now = Move 100 slots and watch
term-open-slot = Start moving slot { $slot }

## Where a key is

term-key = key
    .says = The name under which a value is stored. Its slot, and so the node that has it, follows from the name alone.
term-slot = slot
    .says = Redis Cluster sorts all keys into 16,384 slots by a checksum of their names. Each slot belongs to one master, which has all of its keys.
term-hash-tag = hash tag
    .says = If a key's name has a part in braces, only that part decides its slot. So {"{user:1}:name"} and {"{user:1}:city"} always end up on the same node.
term-master = master
    .says = A node that owns slots and answers for the keys in them. Every write goes to a master first.
term-replica = replica
    .says = A node that keeps a copy of one master's data. If that master fails, it can take over.
term-shard = shard
    .says = A master together with its replicas. They all hold the same slots.
term-acknowledged-write = acknowledged write
    .says = A write that the master has answered with OK. The replica gets its copy a moment later, so a master that dies in between takes the write with it.

## How a failure is noticed

term-cluster-bus = cluster bus
    .says = The connections over which the nodes talk to each other. They use a port of their own, usually the client port plus 10000, and it has to be open too.
term-ping = PING and PONG
    .says = Nodes keep asking each other PING and expect PONG. Both also carry gossip about other nodes.
term-meet = MEET
    .says = The message that invites a node into the cluster. Nodes pay no attention to a stranger who was not introduced this way.
term-gossip = gossip
    .says = With every PING and PONG a node passes on what it knows about a few others. That is how news gets around without any central server.
term-node-timeout = node timeout
    .says = How long a node may stay silent before others suspect it. It is cluster-node-timeout in redis.conf: 15 seconds unless the file says otherwise.
term-pfail = PFAIL
    .says = “Possibly failed”: one node has had no answer from another for longer than the node timeout. It is one node's opinion, and nothing is done about it yet.
term-failure-report = failure report
    .says = A master's word, passed on by gossip, that it cannot reach a node either. Reports are counted, and expire after twice the node timeout.
term-majority = majority
    .says = More than half of the masters that own slots. Those that are down count too: of 3 masters, 2 must be alive and agree.
term-quorum = quorum
    .says = How many masters must agree before anything happens: more than half of those that own slots. Two halves of a split network can never both have it.
term-fail = FAIL
    .says = Most masters agree that a node does not answer, and every node is told. From this moment its replicas may ask for its place.

## How a new master is found

term-failover = failover
    .says = A replica becomes master and takes over the slots of its old master. After a failure this happens by itself, if most masters agree.
term-election = election
    .says = A replica of a failed master asks all masters for their votes. With more than half of them, it becomes the new master.
term-candidate = candidate
    .says = A replica that is asking for votes to take its master's place. If it does not get enough of them, it may try again later.
term-rank = rank
    .says = The order in which the replicas of a failed master ask for votes: whoever has copied most goes first. Each place further back waits one second more.
term-vote = vote
    .says = A master's yes to a replica that wants to take over. Each master has one vote an epoch; replicas have none.
term-epoch = epoch
    .says = A number that goes up with every election. It tells the nodes which news is newer, without comparing clocks.
term-config-epoch = config epoch
    .says = The epoch in which a master got its slots. If two nodes claim the same slot, the higher config epoch wins.
term-manual-failover = manual failover
    .says = CLUSTER FAILOVER asks a replica to take over from a master that is well. The master makes writers wait until the replica has everything, so nothing is lost.

## What a client is told

term-moved = MOVED
    .says = “This slot belongs to another node”, with that node's address. redis-cli -c and the client libraries go there by themselves and remember it.
term-ask = ASK
    .says = “This slot is being moved, and the key is no longer here: ask the new node, just this once.” Unlike MOVED, it is not to be remembered.
term-asking = ASKING
    .says = What a client sends before the command when it follows an ASK. Without it, the new node would send the client back.
term-tryagain = TRYAGAIN
    .says = A command needs several keys of a slot that is being moved, and some have gone while others have not. A moment later they are together again.
term-crossslot = CROSSSLOT
    .says = A command names keys of different slots, which could be on different nodes. Keys with the same hash tag are always in one slot.
term-clusterdown = CLUSTERDOWN
    .says = The node refuses because some slots have no working master, or because it reaches too few masters. It answers again once that is over.
term-full-coverage = full coverage
    .says = By default, a node that knows of a single slot without a working master refuses all keys. With cluster-require-full-coverage no the other slots go on.
term-partition = partition
    .says = The network is split: nodes on one side cannot reach those on the other. The side with most masters goes on; after the node timeout, masters on the other side refuse commands.

## Slots on their way

term-reshard = resharding
    .says = Moving slots, with their keys, from one master to another. Clients can go on working meanwhile.
term-migrating = migrating
    .says = A slot that is leaving this master. It still answers for the keys it has, and sends clients on with ASK for the others.
term-importing = importing
    .says = A slot that is arriving at this master. Until it is all there, only clients that say ASKING are answered.

## How data is copied

term-replication = replication
    .says = A master sends every change to its replicas as a stream. It does not wait for them before it answers the client.
term-offset = offset
    .says = How far a node is in the stream of changes, in bytes. The difference between master and replica is what the replica still lacks.
term-full-resync = full resync
    .says = The replica gets the whole dataset, because it cannot continue where it was. It cannot take over until it has it.
term-backlog = backlog
    .says = The last part of the stream of changes, which a master keeps in memory. A replica that was away briefly gets only what it missed.
term-replica-migration = replica migration
    .says = A master that has lost its last replica gets one from a master that has more than one. The replica moves over by itself.

## How a server is run

term-node-id = node id
    .says = 40 hexadecimal digits that a node gives itself when it first starts. The others know it by this id, even if its address changes.
term-nodes-conf = nodes.conf
    .says = The file in which a node keeps what it knows about the cluster, its own id included. The node writes it by itself; it is not for editing.
term-published-port = published port
    .says = A port of a container that Docker opens on the host. Without it, nothing outside the Docker network reaches the server.
term-restart-policy = restart policy
    .says = Whether Docker starts a container again when its process has ended: restart: in the compose file. If it is back before the node timeout, there is no failover.

## Help

help-title = Help
help-do = What you can do here
help-steps = The first three steps
    .says = Write a key, kill its master, see who takes over.
help-kill = The others notice, agree, and vote for its replica.
help-many = Write a hundred keys at once
    .says = Before you send them you see how many each master gets.
help-line = Cut the network in two
    .says = Draw a line between the nodes. Which side may go on?
help-move = The arcs move, and the keys with them.
help-by-hand = Make a cluster yourself
    .says = Six servers that do not know each other, and the command that joins them.
help-own-files = Open your own compose file
    .says = Paste it or drop it here, and see how it behaves.
help-shapes = What the shapes mean
help-words = What the words mean
help-search = Search, for example: vote
help-found =
    { $count ->
        [0] Nothing found. Try a shorter word.
        [one] 1 word found
       *[other] { $count } words found
    }
help-keys = Keyboard
ledger-see = Show the list

## What the stage draws

legend-master = master
legend-replica = replica
legend-candidate = asks for votes; solid: counted
legend-suspect = PFAIL: suspected
legend-fail = FAIL: agreed
legend-off = down, not noticed yet
legend-paused = paused
legend-cut-off = cut off
legend-served = slots that are served
legend-silent = nobody answers for these slots
legend-refused = its master refuses
legend-key = a key
legend-copies = the replica gets every change
legend-copies-not = nothing gets through
legend-wall = a cut in the network
legend-gossip = PING and PONG
legend-meet = MEET: a new node
legend-says-fail = “It has failed”
legend-request = “Vote for me?”
legend-vote = “Yes”
legend-update = “Those slots have another master now”
legend-command = command
legend-reply = reply
legend-stream = changes for a replica
