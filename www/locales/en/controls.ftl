### What can be done to nodes, keys and the network.

## What was done, as the log says it
did-new-address = { $count ->
    [1] You restarted { $who } at a new address
   *[other] You restarted { $count } nodes at new addresses
}
did-new-address-no-disk = { $count ->
    [1] You restarted { $who } at a new address, without its disk
   *[other] You restarted { $count } nodes at new addresses, without their disks
}
did-lose-power = You powered off the host of { $who }
did-clock-ahead = You set the clock of { $who } { $by } s ahead
did-clock-back = You set the clock of { $who } { $by } s back
did-clock-fast = The clock of { $who } now runs { $by }% fast
did-clock-slow = The clock of { $who } now runs { $by }% slow
did-clock-right = You corrected the clock of { $who }
did-add-server = You added a new server
did-lift-harm = The network of { $who } is back to normal
did-lift = You healed a partition
did-start-application = An application starts writing
did-remove = You removed the container { $container } ({ $who })
life-removed = The container of { $who } was removed
refused-no-rule = That partition is already healed.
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
    [joining] joining a cluster
    [alone] not in a cluster
    [empty] master without slots
   *[master] master, slots { $slots }
}{ $state ->
    [up] {""}
    [loading] {" · loading"}
    [paused] {" · frozen"}
    [cut-off] {" · cut off, local view"}
   *[off] {" · down"}
}
deeds-back = Back
deeds-details = Details
action-kill = Kill
action-kill-says = Only the server process ends, and it stays down. Its network stays up.
action-pause-says = The process freezes and keeps its memory; its kernel still accepts connections.
action-resume-says = It continues with the state it had when it was frozen.
action-start-says = It loads its files and rejoins the cluster.
action-restart-says = Stops and starts it, usually before other nodes notice.
action-isolate-says = Blocks all its traffic; the process keeps running.
action-rejoin-says = Restores its connection to the other nodes.
action-crash = Crash (restart policy applies)
action-crash-always = Your file says “restart: always”: Docker restarts it at once, so there is usually no failover.
action-crash-unless-stopped = Your file says “restart: unless-stopped”: Docker restarts it at once, so there is usually no failover.
action-crash-on-failure = Your file says “restart: on-failure”: Docker restarts it at once, so there is usually no failover.
action-crash-stays = Your file has no restart policy: the container stays down.
action-stop = Stop the container
action-stop-says = SIGTERM: it saves and shuts down cleanly. Docker leaves it down.
action-stop-others = SIGTERM: it shuts down cleanly. These nodes lose the shared network: { $others }.
action-kill-container = Kill the container
action-kill-container-says = Its network goes down too, so connections time out.
action-kill-container-others = These nodes lose the shared network: { $others }. Clients cannot reach them.
action-power = Power off the host
action-power-says = Connections are not closed: other nodes just stop getting replies.
action-power-others = Also powers off the other nodes on this host: { $others }.
action-disk = Wipe the disk
action-disk-says = Kills it, deletes its files and restarts it: it comes back empty, with a new node ID.
new-address = Restart at a new address
new-address-says = Kills it and starts it with its files at another IP address, like a Kubernetes pod with a volume.
new-address-no-disk = Restart at a new address, without the disk
new-address-no-disk-says = It comes back empty, with a new node ID and IP address, like a pod without a volume.
new-address-all = Restart all nodes at new addresses
new-address-all-says = Every running node keeps its files, which list only the old addresses of the others.
new-address-shared = { $who } cannot change its address, which also belongs to the host or to other nodes.
new-address-unavailable = { $who } cannot change its address: it has no server container, or its network is down.
action-clock-ahead = Clock one minute ahead
action-clock-ahead-says = Every last reply now looks a minute old to it. (In Docker all containers share the host’s clock.)
action-clock-back = Clock one minute back
action-clock-back-says = Its timestamps are now in the future: for a minute it may not detect failures.
action-clock-right = Correct the clock
action-clock-right-says = Its clock is currently wrong.
action-add-master = Add to the cluster as a master
action-add-master-says = It joins with no slots.
action-add-replica = Add to the cluster as a replica
action-add-replica-says = It replicates the master that has the fewest replicas.
action-give-slots = Rebalance slots
action-give-slots-says = Each master migrates some of its slots, with their keys, to this node.
action-fix = Fix the open slot
action-fix-says = A slot migration was interrupted. This tries to move its keys to one master.
action-why-not-met = Not yet: every node must know it and report the cluster as ok. Play for a few seconds.
action-why-busy = redis-cli is still running.
new-alone = { $who } is running but not in a cluster yet. Add it as a master or a replica?
new-met = { $who } is joining the cluster…
new-empty = { $who } has joined as a master, but it has no slots, so it cannot store keys yet.
new-poor = { $who } has { $slots } slots. An even share is { $due }.

## What can be done to the lab
lab-add-node = Add a node
lab-writes = Keep writing

## Keys
keys-value = Value
keys-expires = { $type }, { $seconds } s left
keys-more = { $count } older keys are not listed.
keys-facts = { $kind } · { $parts } { $parts ->
    [one] element
   *[other] elements
} · { $bytes } bytes · slot { $slot }
keys-value-more = { $count } more
keys-move = Move its slot to
keys-delete = Delete

## Only the released components use these.

