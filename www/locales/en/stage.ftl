### The stage: the ring, its nodes, the ways between them.

ring-title = 16,384 slots
ring-says = every key falls into one
arc-served = { $first }–{ $last }
arc-silent = { $first }–{ $last } no answer
arc-held = { $first }–{ $last } writes wait
arc-read-only = { $first }–{ $last } no writes
arc-refused = { $first }–{ $last } refused
arc-unassigned = { $first }–{ $last } no master
arc-says-served = Slots { $first } to { $last }: { $owner } answers for them.
arc-says-silent = Slots { $first } to { $last }: { $owner } does not answer, so nobody does.
arc-says-held = Slots { $first } to { $last }: { $owner } is well, and has writes wait. They are answered afterwards.
arc-says-no-port = Slots { $first } to { $last }: { $owner } runs, but the address that it announces does not lead there.
arc-says-cut = Slots { $first } to { $last }: { $owner } runs, but the network cuts the way to it.
arc-says-refused = Slots { $first } to { $last }: { $owner } refuses: { $error }.
arc-says-unowned = Slots { $first } to { $last } belong to no master yet.
key-says = The key { $key } falls into slot { $slot }.
key-says-in = The key { $key } falls into slot { $slot }, which { $owner } has now.
key-in = { $key }, in { $owner }
way-to = → { $to }
way-to-says = { $count ->
    [one] Slot { $first } is
   *[other] Slots { $first } to { $last } are
} on the way from { $from } to { $to }. For a key that has gone already { $from } answers ASK.

## Slots that are taken from the ring

hand-grip = Drag some to another master, or press here.
hand-slots = { $count ->
    [one] Slot { $first }
   *[other] Slots { $first }–{ $last }
}
hand-part-of = of slots { $first }–{ $last }, which { $owner } has
hand-key-of = a key in slot { $slot }, which { $owner } has
hand-count = { $count } slots
hand-to = Move to
hand-to-whom = Move to { $name }
hand-says = The keys in them go along. Whoever asks the old master meanwhile is sent on: ASK, then MOVED.
hand-drop = { $what }: drop on another master
hand-no-taker = No other master can take these slots now.
hand-no-owner = Nobody answers for these slots, so they cannot be moved.

## Beside nodes

master = master
master-says = answers for slots { $first }–{ $last }
master-holds = has writes wait
old-master = Replaced
old-master-says = does not know it yet
master-read-only = refuses writes
master-refuses = refuses all commands
master-unreached = no client on the host reaches it
master-says-many = answers for { $count } slots
new-master = new master
replica-of = replica of { $master }
replica-says = has a copy of its keys
replica-alone-says = not connected to it
copying = copying
copying-says = gets all keys of { $master }
candidate = candidate
candidate-votes = { $votes } of { $needed } votes counted
cut-off = cut off
cut-off-master = still runs, refuses commands
cut-off-serves = still runs, does not know it yet
cut-off-replica = its copy of { $master } goes stale
cut-off-orphan = cannot take over from { $master }
cut-off-follows = still follows { $master }
no-port = out of reach
no-port-says = its announced address does not lead there
tag-fail = FAIL
tag-pfail = { $count ->
        [0] PFAIL: only a replica suspects it
        [one] PFAIL: 1 master suspects it, { $needed } needed
       *[other] PFAIL: { $count } masters suspect it, { $needed } needed
    }
tag-pfail-only = PFAIL: { $who } suspects it, { $needed } needed
tag-pfail-enough = PFAIL: { $count } masters suspect it, FAIL once they hear of each other
tag-off = down
tag-paused = paused
tag-loading = loading
rail-says = { $replica } follows { $master }: every write is sent on to it.
rail-copying = { $replica } asks { $master } for a copy of all keys.
rail-cut = Nothing gets from { $master } to { $replica }.

## Packets

say-vote-for-me = “Vote for me?”
say-yes = “Yes”
say-fail = “{ $about } has failed”
say-update = “Those slots have another master now”
say-pause = “Let clients wait”
to-everybody = from { $from } to everybody
on-its-way = on its way to { $to }
has-heard = { $to } has received it
not-counted = from { $from }, not counted yet
counted = from { $from }, counted
packet-drop = Lose it (TCP sends it again)
packet-delay = Hold it for 1 s
packet-deliver = Deliver it now
was-lost = lost on its way to { $to }

## What a packet means, in the menu of one that stands still

means-ping = “Are you there?” With it comes gossip about a few other nodes.
means-pong = The answer to a PING, with gossip about a few other nodes.
means-meet = An invitation into the cluster.
means-fail = Most masters agree that { $about } has failed, and every node is told.
means-auth-request = A replica asks the masters to vote for it, so that it may take its master's place.
means-auth-ack = A master's vote for the replica that asked.
means-update = Tells a node that is behind the times who owns these slots now.
means-mfstart = A replica is about to take over and asks its master to let clients wait.
means-publish = A client's message, passed on to the subscribers of other nodes.
means-stream = The master sends its writes on to a replica, or the replica says how far it has got.
means-request = A client asks for something.
means-reply = What a client is answered.
means-knock = A connection is being opened or closed.

## Where commands come from

client-says = redis-cli: your commands come from here. The prompt below talks to { $who }.
way-no-port = No way from redis-cli to { $who }: the address that it announces does not lead there.
way-cut = No way from redis-cli to { $who }: a rule of the network cuts it.
client-asked = redis-cli: your last command: { $line } → { $reply }

## Rules of the network

wall-stops = Nothing gets { $way ->
    [out] from { $who } to the others
    [in] from the others to { $who }
   *[both] through between { $who } and the others
  }.
wall-slows = What goes { $way ->
    [out] from { $who } to the others
    [in] from the others to { $who }
   *[both] between { $who } and the others
  } takes { $much } ms more.
wall-loses = Of what goes { $way ->
    [out] from { $who } to the others
    [in] from the others to { $who }
   *[both] between { $who } and the others
  } { $much } % is lost.
link-stops = { $way ->
    [both] { $one } and { $other } do not reach each other.
   *[out] Nothing gets from { $one } to { $other }.
  }
link-slows = What goes { $way ->
    [both] between { $one } and { $other }
   *[out] from { $one } to { $other }
  } takes { $much } ms more.
link-loses = Of what goes { $way ->
    [both] between { $one } and { $other }
   *[out] from { $one } to { $other }
  } { $much } % is lost.
wall-slow = { $much } ms slower
wall-lossy = loses { $much } %
wall-out-open = way out open
wall-out-closed = no way out
wall-into-open = way in open
wall-into-closed = no way in

## A line between nodes

line-tool = Cut the network: draw a line (L)
line-name = Cut the network
line-title = Which nodes are cut off?
line-past = You look at an earlier moment, and the cut begins there. What came after is kept.
line-how = Draw a line or a loop across the ring, or press nodes one by one.
line-how-shards = Each disc is a whole shard and goes with all its nodes. Draw a line or a loop across the ring, or press discs one by one.
line-keys = By keyboard: arrow keys to move, Space to mark, Enter to cut.
line-keys-shards = By keyboard: arrow keys to move, Enter to mark a shard, Enter again to cut.
line-behind = Behind the line: { $who }
line-behind-none = Behind the line: nobody yet
line-shard = { $name } with { $count ->
    [one] its replica
   *[other] its { $count } replicas
}
line-does = What the line does
line-since = Since { $at } s{ $others ->
    [0] {""}
    [one] , and there is 1 more line
   *[other] , and there are { $others } more lines
  }
line-cut = Cut
line-cancel = Cancel
line-heal = Heal
line-move = Move the line
line-another = One more line
way-both = Both ways
way-out = Only out
way-in = Only in
scope-others = To all others
scope-pair = Only between two nodes
way-both-says = Neither side hears the other.
way-one-says = One way is enough: a connection needs answers, so soon both sides hear nothing.
harm-stop = Stops all
harm-slow = Slows down
harm-lose = Loses some
harm-slow-says = Everything arrives, 300 ms later.
harm-lose-says = 30 % is lost. TCP sends it again, so it comes late.
part-outvoted = { $all } { $count ->
    [one] is
   *[other] are
  } alive, but outvoted
part-alone = { $who } is alone and does not know it yet
part-unaware = { $all } are cut off and do not know it yet
part-majority = Most masters are behind the line
part-replicas = { $who } cut off
part-slow = The way to { $who } is slow
part-lossy = The way to { $who } loses packets
part-reaches = { $who } reaches { $reached } of { $masters } masters{ $reached ->
    [1] : itself
   *[other] {""}
  }.
part-together = Behind the line { $all } still reach each other.
part-refuses = So it refuses every read and write.
part-serves-yet = Until its node timeout is over it still takes writes.
part-replaced = The other side chose { $new } in its place.
part-others-few = On the other side { $who } reaches only { $reached } of { $masters } masters, so that side refuses every read and write.
part-others-wait = The other side refuses as well until somebody answers for the slots of { $who }.
part-pair = { $all } do not reach each other
part-pair-slow = The way between { $all } is slow
part-pair-lossy = The way between { $all } loses packets
part-pair-why = All others reach both. The two suspect each other, but a failure takes the word of most masters, so nobody is replaced.
part-pair-copy = { $replica } gets no writes from { $master }: its copy goes stale.
part-majority-why = { $who } reaches { $reached } of { $masters } masters, so its side decides.
part-replicas-why = No master is cut off, so all slots are served.
part-replicas-useless = Nobody behind the line can take a master's place.
part-stale = The data behind the line goes stale.
part-slow-why = As long as answers come within the node timeout, nobody is suspected.
part-lossy-why = What is lost is sent again. Only if that takes longer than the node timeout is anybody suspected.
beside-title = What a client next to { $who } gets
beside-silent = no answer
beside-silent-why = { $who } keeps its clients waiting.
beside-refused = A side with too few masters cannot decide anything.
beside-lost = The other side has a new master already: this write will be lost.
beside-served = For now. If the line stays, this write may be lost.
here-title = What your prompt gets for the same slots
here-cut = The line keeps you from { $who }.
here-new = { $new } answers in its place.
key-heal = heal the network
key-line = draw a line that cuts the network
