### The stage: the ring, its nodes, the ways between them.

ring-title = 16,384 slots
ring-says = every key hashes to one
arc-unassigned = { $first }–{ $last } no master
arc-says-served = Slots { $first } to { $last }: served by { $owner }.
arc-says-silent = Slots { $first } to { $last }: { $owner } is not responding, so they are unavailable.
arc-says-held = Slots { $first } to { $last }: { $owner } is up but has paused writes. They complete afterwards.
arc-says-no-port = Slots { $first } to { $last }: { $owner } is running, but its announced address is unreachable.
arc-says-cut = Slots { $first } to { $last }: { $owner } is running, but a partition blocks access to it.
arc-says-refused = Slots { $first } to { $last }: { $owner } rejects commands: { $error }.
arc-says-unowned = Slots { $first } to { $last } are not assigned to a master yet.
key-says = The key { $key } hashes to slot { $slot }.
way-to = → { $to }
way-to-says = { $count ->
    [one] Slot { $first } is
   *[other] Slots { $first } to { $last } are
} migrating from { $from } to { $to }. For keys already moved, { $from } replies ASK.

## Slots that are taken from the ring

hand-grip = Drag slots to another master, or press here.
hand-slots = { $count ->
    [one] Slot { $first }
   *[other] Slots { $first }–{ $last }
}
hand-part-of = of slots { $first }–{ $last }, on { $owner }
hand-key-of = a key in slot { $slot }, on { $owner }
hand-count = { $count } slots
boundary = Slot boundary between { $before } and { $after }
    .keys = Arrow keys select slots. Enter moves them.
hand-to = Move to
hand-to-whom = Move to { $name }
hand-says = Keys move with their slot. The old master redirects clients: ASK during the migration, then MOVED.
hand-drop = { $what }: drop on another master
hand-no-taker = No other master can take these slots now.
hand-no-owner = No node serves these slots, so they cannot be moved.

## Beside nodes

master-holds = writes paused
old-master = replaced
master-read-only = rejects writes
no-replica = no replica
new-master = promoted
timer-ping = waited { $elapsed } of { $total } s
    .short = { $elapsed } of { $total } s
timer-election = rank { $rank }: { $delay } s delay
    .short = waits { $delay } s
timer-unanswered = ping?
timer-spoken = its ping to { $who } is unanswered
replica-of = replica of { $master }
replica-alone-says = replication link down
copying = syncing
candidate = candidate
candidate-votes = { $votes } of { $needed } votes counted
cut-off = cut off
no-port = unreachable
tag-fail = FAIL
tag-fail-one = FAIL: { $who }’s view
tag-fail-some = FAIL: { $count } nodes’ view
tag-pfail = { $count ->
        [0] PFAIL: only a replica suspects it
        [one] PFAIL: 1 master suspects it, { $needed } needed
       *[other] PFAIL: { $count } masters suspect it, { $needed } needed
    }
tag-pfail-only = PFAIL: { $who } suspects it, { $needed } masters needed
tag-pfail-enough = PFAIL: { $count } masters suspect it, FAIL once they exchange reports
tag-off = down
tag-paused = frozen
tag-loading = loading
rail-says = { $replica } replicates { $master }: it receives every write.
rail-copying = { $replica } requests a full resync from { $master }.
rail-cut = Replication from { $master } to { $replica } is blocked.

## Packets

say-vote-for-me = “Vote for me?”
say-yes = “Yes”
say-fail = “{ $about } has failed”
say-update = “Those slots have a new master”
say-pause = “Pause client writes”
to-everybody = from { $from } to all nodes
on-its-way = in flight to { $to }
has-heard = received by { $to }
not-counted = from { $from }, not counted yet
counted = from { $from }, counted
packet-drop = Drop it (TCP retransmits)
packet-delay = Delay it by 1 s
packet-deliver = Deliver it now
was-lost = lost in transit to { $to }

## What a packet means, in the menu of one that stands still

means-ping = A heartbeat. It carries gossip about a few other nodes.
means-pong = The reply to a PING, with gossip about a few other nodes.
means-meet = Asks a node to join the cluster.
means-fail = Tells every node that a majority of masters agree that { $about } has failed.
means-auth-request = A replica asks the masters for votes so that it can be promoted.
means-auth-ack = A master's vote for the replica that asked.
means-update = Tells a node with a stale configuration who owns these slots now.
means-mfstart = A replica starts a manual failover and asks its master to pause client writes.
means-publish = A Pub/Sub message, forwarded to subscribers on other nodes.
means-stream = The master streams writes to a replica, or the replica acknowledges its offset.
means-request = A command from a client.
means-reply = A reply to a client.
means-knock = A connection is being opened or closed.

## Where commands come from

client-unconnected-says = redis-cli: your commands come from here.
client-says = redis-cli: your commands come from here. The prompt below is connected to { $who }.
way-no-port = redis-cli cannot reach { $who }: its announced address is unreachable.
way-cut = redis-cli cannot reach { $who }: a network rule blocks it.
client-asked = redis-cli: your last command: { $line } → { $reply }
client-application = App
    .says = { $name }: the application’s client.
    .mapped = { $name }: the application’s client. The small ring is its cached slot map.
client-stale-map = its map still
    .rest = says { $who }
    .says = The map still names { $who } for slots that have another owner.
stream-fails = { $share }% fail
    .long = { $share }% of all requests fail
    .says = { $share }% of its requests fail at { $who }.
hop-label-waiting = { $command }: no reply yet
    .short = waiting…
hop-label-wait = WAIT: no reply yet
    .short = WAIT…
hop-label-stale = stale: { $response }
    .short = stale
hop-label-confirmed = { $count } { $count ->
        [one] replica has
       *[other] replicas have
    } it
    .short = { $count } confirmed
hop-label-connect = connect
hop-label-unsent = not sent
hop-label-not-connected = no connection
hop-label-no-reply = no reply
hop-label-large-reply = large reply
hop-label-give-up = call fails
hop-label-late-write = applied late
hop-label-copy = copy
hop-label-no-copy = no copy
hop-label-lost = write lost
out-of-reach = out of reach

## Rules of the network

wall-stops = Traffic is blocked { $way ->
    [out] from { $who } to the others
    [in] from the others to { $who }
   *[both] between { $who } and the others
  }.
wall-slows = Traffic { $way ->
    [out] from { $who } to the others
    [in] from the others to { $who }
   *[both] between { $who } and the others
  } is delayed by { $much } ms.
wall-loses = Packet loss { $way ->
    [out] from { $who } to the others
    [in] from the others to { $who }
   *[both] between { $who } and the others
  } is { $much }%.
link-stops = { $way ->
    [both] { $one } and { $other } cannot reach each other.
   *[out] Traffic is blocked from { $one } to { $other }.
  }
link-slows = Traffic { $way ->
    [both] between { $one } and { $other }
   *[out] from { $one } to { $other }
  } is delayed by { $much } ms.
link-loses = Packet loss { $way ->
    [both] between { $one } and { $other }
   *[out] from { $one } to { $other }
  } is { $much }%.
wall-slow = +{ $much } ms latency
wall-lossy = { $much }% loss
wall-out-open = outbound open
wall-out-closed = outbound blocked
wall-into-open = inbound open
wall-into-closed = inbound blocked

## A line between nodes

line-name = Partition
line-title = Which nodes do you want to cut off?
line-past = You are viewing an earlier moment, so the partition starts a new branch there. Later events are saved.
line-how = Draw a line or a loop across the ring, or press nodes one by one.
line-how-shards = Each disc is a shard with all its nodes. Draw a line or a loop across the ring, or press discs one by one.
line-keys = Keyboard: arrow keys to move, Space to select, Enter to apply.
line-keys-shards = Keyboard: arrow keys to move, Enter to select a shard, Enter again to apply.
line-behind = Selected: { $who }
line-behind-none = Selected: none yet
line-shard = { $name } with { $count ->
    [one] its replica
   *[other] its { $count } replicas
}
line-does = Fault type and direction
line-since = Since { $at } s{ $others ->
    [0] {""}
    [one] , and there is 1 more line
   *[other] , and there are { $others } more lines
  }
line-cut = Partition
line-cancel = Cancel
line-heal = Heal
line-move = Move the line
line-another = Add a line
way-both = Both ways
way-out = Outbound
way-in = Inbound
scope-others = To all others
scope-pair = Between two nodes
way-both-says = Traffic is blocked in both directions.
way-one-says = One direction is enough: TCP needs acknowledgements, so both directions soon stall.
harm-stop = Block
harm-slow = Latency
harm-lose = Packet loss
harm-slow-says = Every packet arrives 300 ms later.
harm-lose-says = 30% of packets are lost. TCP retransmits them, so they arrive late.
part-outvoted = { $all } { $count ->
    [one] is
   *[other] are
  } up, but in the minority
part-alone = { $who } is unaware of the partition
part-unaware = { $all } are unaware of the partition
part-majority = The cut-off side has the majority
part-replicas = { $who } cut off
part-slow = High latency to { $who }
part-lossy = Packet loss to { $who }
part-reaches = { $who } reaches { $reached } of { $masters } masters{ $reached ->
    [1] : itself
   *[other] {""}
  }.
part-together = On the cut-off side, { $all } still reach each other.
part-refuses = So it rejects all reads and writes.
part-serves-yet = It accepts writes until the node timeout expires.
part-replaced = The other side promoted { $new } in its place.
part-others-few = On the other side { $who } reaches only { $reached } of { $masters } masters, so that side rejects all reads and writes.
part-others-wait = The other side also rejects commands until a node serves the slots of { $who }.
part-pair = { $all } cannot reach each other
part-pair-slow = High latency between { $all }
part-pair-lossy = Packet loss between { $all }
part-pair-why = All other nodes reach both. After the node timeout the two suspect each other, but FAIL needs a majority of masters, so there is no failover.
part-pair-more = This cut alone causes no failover, but other nodes have also lost contact with at least one of the two.
part-pair-copy = { $replica } receives no writes from { $master }: its data goes stale.
part-majority-why = { $who } reaches { $reached } of { $masters } masters, so its side has the majority.
part-replicas-why = No master is cut off, so all slots are served.
part-replicas-useless = A replica that is cut off cannot be promoted.
part-stale = Data on the cut-off side goes stale.
part-slow-why = As long as replies arrive within the node timeout, no node is suspected.
part-lossy-why = Lost packets are retransmitted. A node is suspected only if that takes longer than the node timeout.
beside-title = What a client on { $who }’s side gets
beside-silent = no reply
beside-silent-why = { $who } has paused its clients.
beside-refused = A side without a majority of masters cannot serve or fail over.
beside-lost = The other side already has a new master: this write will be lost.
beside-served = For now. If the partition lasts, this write may be lost.
here-title = What a client on the host gets for the same slots
here-cut = The partition blocks it from { $who }.
here-new = { $new } serves its slots now.
key-heal = heal the network
key-line = draw a line to partition the network
