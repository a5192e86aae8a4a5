### The card in the column. It has a title and at most two sentences.

card-label-now = Happening now
card-label-result = Last result
card-back = Back
card-next-action = Next action: { $action }.
card-choose-node = Which node should fail?
card-new-server = A new server is not serving yet
card-set-up = The cluster is not ready yet

card-still-writes = { $of } is cut off, but still takes writes
    .says = It does not know yet, so it answers the clients on its side. Write one of its keys before you press Next.
    .others = It does not know yet, so it answers the clients on its side. If its replica takes over, those writes are lost.
    .written = It confirmed `{ $write }`, but cannot tell its replica. If { $replica } takes over, that write is lost.

card-starting = { $of } is starting
    .says = It does not answer clients or other nodes yet.
card-restarted = { $of } has started again
    .says = It has its node ID from nodes.conf, and is getting ready to serve.
card-restarted-empty = { $of } has restarted without its files
    .says = It has a new node ID, no keys and no slots. The other nodes keep waiting for the old one.

card-replaced = { $by } replaced { $of } in { $span }
card-slots-served = { $by } now serves { $slots }.
card-keys-served =
    { $count ->
        [one] Its slots are served again with 1 key, and no key was lost.
       *[other] Its slots are served again with { $number } keys, and no key was lost.
    }
card-keys-counted = Of the keys in its slots, { $served } are served, { $unavailable } unavailable and { $lost } lost.
card-no-replica = This shard now has no replica.
card-time-noticed = { $of } was suspected
card-time-voted = { $by } won the election

card-write-lost =
    { $count ->
        [one] A confirmed write was lost
       *[other] Confirmed writes were lost
    }
    .takeover = { $old } confirmed `{ $writes }`, but { $new } took over its slots without that data.
    .other = The cluster confirmed `{ $writes }`, but that data is gone.
    .dropped = { $old } is now a replica, and has dropped its own copy.

card-traffic-off = The traffic has stopped
card-all-down = No server is running
    .says = No node is left to serve, suspect or vote. Start the servers again.
card-all-back = All { $count } servers are running again
    .says = They were down together, so none could suspect another, and no role has changed.
card-remedy = Applied: { $remedy }
    .healthy = The cluster is healthy again.
    .pending = The cluster has not recovered yet.
card-replica-moved = { $who } is now a replica of { $master }
    .says = It replaces its data with a copy from { $master }.
card-replica-migrated = { $who } migrated to { $master }
    .says = { $master } had no replica, so a spare replica moved there by itself.
card-without-replica = { $others ->
    [0] { $who } now has no replica.
    [one] { $who } and one other master now have no replica.
   *[other] { $who } and { $others } other masters now have no replica.
}
mark-replica-moved = replica moved
card-trying = Trying remedies on a copy…
card-watch = Watch
card-other-remedies =
    { $count ->
        [one] 1 other
       *[other] { $count } others
    }
change-evicted = { $count ->
    [one] { $who } evicted 1 key to stay within its maxmemory.
   *[other] { $who } evicted { $number } keys to stay within its maxmemory.
}
change-deleted = { $count ->
    [one] 1 key was deleted.
   *[other] { $number } keys were deleted.
}
change-expired = { $count ->
    [one] 1 key has expired.
   *[other] { $number } keys have expired.
}
change-moved = { $count ->
    [one] 1 key of slot { $slot } has moved to { $who }.
   *[other] { $number } keys of slot { $slot } have moved to { $who }.
}
change-setting = { $count ->
    [one] { $who } now has the setting { $setting }.
   *[other] { $number } nodes now have the setting { $setting }.
}
card-refusal = Nothing has changed
card-full-coverage = The healthy masters now stop serving too, because [full coverage](full-coverage) requires a working master for the slots of { $of }.
# A figure in an article.
figure-again = Again
figure-play = Play
figure-pause = Pause
figure-position = Position in the replay
figure-start = This is the cluster at the start.
figure-waiting = { $who } has waited { $elapsed } of { $total } s for a reply from { $of }.
figure-no-open-slot = No slot is being moved.
figure-removed = That node has been removed already.
figure-failed = The cluster did not accept this change.
figure-unchanged = Nothing has changed.
figure-balanced = The masters are already balanced.
figure-fault-exists = The network already has this fault.
figure-no-fault = The network has no fault to heal.
script-no-node = There is no node { $name }. The nodes are { $all }.
figure-too-many-presses = A figure takes at most { $limit } presses. Start it again.
figure-view = A Redis Cluster in the { $view } view.
figure-node = { $name } is the master of slots { $detail }.
    .replica = { $name } is a replica of { $detail }.
    .empty = { $name } has no slots.
    .down = { $name } is down.
    .new = { $name } has not started yet.
figure-nodes = It has { $count } nodes, of which { $down } are down.
figure-network-fault = The network has a fault.
figure-pin = The key { $key } has the value { $value }.
    .lost = The last confirmed write to { $key }, “{ $value }”, was lost.
figure-keys = { $count ->
    [one] There is one key.
   *[other] There are { $count } keys.
}
card-setup = Compose
    .title = How this cluster was built
    .says = Docker Compose started { $servers } servers. Then the service `{ $service }` ran `redis-cli --cluster create`.
    .file = Compose file
    .log = Create log
    .steps = Create, step by step
