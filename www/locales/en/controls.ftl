### What can be done to nodes, keys and the network.

## What was done, as the log says it
did-lose-power = You cut the power of the machine of { $who }
did-clock-ahead = You set the clock of { $who } { $by } s ahead
did-clock-back = You set the clock of { $who } { $by } s back
did-clock-fast = The clock of { $who } runs { $by } % too fast now
did-clock-slow = The clock of { $who } runs { $by } % too slow now
did-clock-right = You set the clock of { $who } right
did-add-server = You added a fresh server
did-lift-harm = The network of { $who } is as fast as before
did-lift = You healed a cut in the network
did-start-application = An application starts writing
life-lost-power = { $who } has lost its power
did-remove = You removed the container { $container } ({ $who })
life-removed = The container of { $who } is removed
refused-no-rule = That cut is healed already.
refused-no-room = No port or address is left for another server.

## The application's writes
write-fine = Write { $nth } to { $key }: acknowledged
write-redirected = Write { $nth } to { $key }: acknowledged after a detour ({ $moved } MOVED, { $asked } ASK)
write-refused = Write { $nth } to { $key }: refused ({ $why })
write-no-answer = Write { $nth } to { $key }: no answer, so nobody knows whether it was done
write-lost = Write { $nth } to { $key }: acknowledged, but lost

## What can be done to a node: its name, and what comes of it
node-is = { $role ->
    [replica] replica of { $of }
    [alone] knows only itself
    [empty] master without slots
   *[master] master, slots { $slots }
}{ $state ->
    [up] {""}
    [loading] {" · reads its files"}
    [paused] {" · frozen"}
    [cut-off] {" · cut off, this is its own view"}
   *[off] {" · down"}
}
deeds-more = Failover, and more ways to fail
deeds-back = Back
deeds-details = Details
deed-kill = Kill
deed-kill-says = The process is gone at once and stays down: no restart policy applies.
deed-pause-says = The process freezes and keeps its memory; its kernel still accepts connections.
deed-resume-says = It goes on with what it knew when it stopped.
deed-start-says = It reads its files and joins again.
deed-restart-says = Down and up again, usually sooner than anybody notices.
deed-isolate-says = Nothing gets to it or away from it; it goes on alone.
deed-rejoin-says = Lets it talk to the others again.
deed-crash = Crash, as in your Docker
deed-crash-always = Your file says “restart: always”: Docker starts it again at once, so there is usually no failover.
deed-crash-unless-stopped = Your file says “restart: unless-stopped”: Docker starts it again at once, so there is usually no failover.
deed-crash-on-failure = Your file says “restart: on-failure”: Docker starts it again at once, so there is usually no failover.
deed-crash-stays = Your file has no restart policy: it stays down, and its container with it.
deed-stop = Stop the container
deed-stop-says = SIGTERM: it saves and ends in order. Docker leaves it down.
deed-stop-others = SIGTERM: it ends in order. Who shares its network loses it: { $others }.
deed-kill-container = Kill the container
deed-kill-container-says = Its network is gone with it: who connects waits instead of being refused.
deed-kill-container-others = Who shares its network loses it, too: { $others }. No client gets there.
deed-power = Lose the machine
deed-power-says = Power off: nobody says goodbye, so the others only hear silence.
deed-power-others = Power off. On the same machine, and gone with it: { $others }.
deed-disk = Lose the disk
deed-disk-says = Killed, its files deleted, started again: it comes back empty, under a new id.
deed-clock-ahead = Clock one minute ahead
deed-clock-ahead-says = To it, everything it last heard is a minute old. (In Docker all containers have the host’s clock.)
deed-clock-back = Clock one minute back
deed-clock-back-says = What it heard before lies in its future: for a minute it may not notice who is silent.
deed-clock-right = Set the clock right
deed-clock-right-says = Its clock is wrong now.
deed-add-master = Add to the cluster as a master
deed-add-master-says = It meets the others, and has no slots yet.
deed-add-replica = Add to the cluster as a replica
deed-add-replica-says = It copies the master that has the fewest replicas.
deed-give-slots = Give it slots
deed-give-slots-says = Every master hands over a part of its slots, with the keys in them.
deed-fix = Finish the open slot
deed-fix-says = A slot was left halfway between two masters. This brings its keys together.
deed-why-not-met = Not yet: first every node has to know it and see the cluster as ok. Let time run for a few seconds.
deed-why-busy = redis-cli is still at work.
new-alone = { $who } runs, but belongs to no cluster yet. As what should it join?
new-met = { $who } is getting to know the others …
new-empty = { $who } is in the cluster as a master, but has no slots: no key can be stored there yet.
new-poor = { $who } has { $slots } slots. Its part would be { $due }.
new-open = On the way to { $who } a slot was left open. Finish that first.

## What can be done to the lab
lab-add-node = Add a node
lab-add-node-short = Node
lab-add-node-says = A fresh redis-server beside the others; it belongs to no cluster yet.
lab-writes = Keep writing
lab-writes-short = Writes
lab-writes-says = An application writes four times a second. The timeline shows what became of each write.

## Keys
keys-spread = What to write
keys-one = One key
keys-even = Many keys
keys-hot = A hot key
keys-tag = One hash tag
keys-name = Key
keys-value = Value
keys-count = How many
keys-no-name = Give it a name.
keys-goes = Slot { $slot }, so it goes to { $who }.
keys-goes-silent = Slot { $slot }, so it goes to { $who }, which does not answer.
keys-goes-nowhere = Slot { $slot }, which nobody serves.
keys-send-one = Run { $line }
keys-send-many = Write { $count } times: { $line } …
keys-expires = { $type }, { $seconds } s left
keys-more = { $count } older keys are not listed.
keys-facts = { $kind } · { $parts } { $parts ->
    [one] part
   *[other] parts
} · { $bytes } bytes · slot { $slot }
keys-value-more = { $count } more
keys-move = Move its slot to
keys-delete = Delete
