### The Nodes control.

## Buttons

nodes-master = Master
nodes-replica = Replica
nodes-add-master = Add a master
nodes-add-replica = Add a replica
nodes-add-replica-to = Add a replica to { $who }
nodes-rebalance = Rebalance
nodes-stop = Stop moving
nodes-new = New…
nodes-move-slots = Move slots…
nodes-move-replica = Move to another master…
nodes-remove = Remove
nodes-remove-drained = Remove { $who }
nodes-join-master = Join as a master
nodes-join-replica = Join as a replica
nodes-move = Move
nodes-cancel = Cancel

## Why a change is not possible

nodes-no-cluster = No cluster is running. New… builds one.
nodes-wait-moving = Other changes wait until the slots have moved.
nodes-wait-busy = Waiting for the last change to finish.
nodes-wait-open = Finish or stop this move before other changes.
nodes-wait-joining = Waiting until every node knows { $who } and it is ready.
nodes-paused = Time is paused: press Play.
nodes-unreachable = { $who } cannot be reached. Start, resume or reconnect it first.
nodes-down = The layout can change only while every slot is served.
nodes-balanced = The slots are already even. Add a master first.
nodes-no-room = No port or address is free for another server.
nodes-cannot-join = Only a reachable server without keys can join.
nodes-no-other-master = No other master can be reached.
nodes-last-master = It is the only master with slots.
nodes-never-joined = It has not joined the cluster.
nodes-queued = { $count ->
    [one] 1 more change is queued.
   *[other] { $count } more changes are queued.
}
nodes-queue-cancelled = A fault or a failed command has cancelled the queued changes.
nodes-you-removed = You removed { $who }
nodes-removed = { $who } has left the cluster, and its server is stopped.
nodes-failed = The last change did not finish. Check that its nodes are running, and read the console’s output.

## Move slots

nodes-form-title = Move slots
nodes-form-first = First slot
nodes-form-last = Last slot
nodes-key-by-key = Key by key
nodes-form-summary =
    Moves { $slots } { $count ->
        [one] slot
       *[other] slots
    } with { $keys } { $keyCount ->
        [one] key
       *[other] keys
    } from { $from } to { $to }.
nodes-form-bad-first = The first slot must be a number from 0 to 16383.
nodes-form-bad-last = The last slot must be a number from 0 to 16383.
nodes-form-reversed = The last slot must not be lower than the first.
nodes-form-owners = This range of { $who } ends at slot { $last }. Move the slots of one master at a time.
nodes-form-same = { $who } already owns these slots. Choose another master.
nodes-form-no-target = Choose a running master of this cluster.
nodes-open-title =
    { $count ->
        [one] Slot { $first } is
       *[other] { $slots } slots are
    } moving from { $from } to { $to }
nodes-open-keys = Keys on { $to }: { $moved } of { $total }. Next is { $key }.
nodes-open-ask = For a key that has left, { $from } replies ASK.
nodes-open-empty = Keys on { $to }: { $moved } of { $total }. Finish makes { $to } the owner, and { $from } then replies MOVED.
nodes-next-key = Move the next key
nodes-no-key-left = No key is left to move.
nodes-finish = Finish

## Move a replica

nodes-replica-drop = { $who }: drop on another master
nodes-replica-choose = Choose a master for { $who }
nodes-replica-copies = { $who } drops the keys of { $master } and copies those of its new master.
nodes-replica-only = { $master } will have no replica. Replica migration may then give it a spare one, even { $who }.

## Progress

nodes-share =
    { $part ->
        [2] half
        [3] a third
        [4] a quarter
        [5] a fifth
       *[other] { $slots } { $count ->
            [one] slot
           *[other] slots
        }
    }
nodes-title-takes =
    { $who } { $state ->
        [active] takes
       *[ended] took
    } { $share }
nodes-title-gives =
    { $who } { $state ->
        [active] gives
       *[ended] gave
    } away { $share }
nodes-title-several =
    Slots { $state ->
        [active] change
       *[ended] changed
    } owner
nodes-title-removed = { $who } has left the cluster
nodes-title-stopped = The move has stopped
nodes-progress =
    { $slots } of { $total } slots have arrived, and with them { $keys } { $keyCount ->
        [one] key
       *[other] keys
    }.
nodes-moved =
    { $slots } { $count ->
        [one] slot
       *[other] slots
    } moved, with { $keys } { $keyCount ->
        [one] key
       *[other] keys
    }.
nodes-must-move = Keys that must move
nodes-had-to-move = Keys that had to move
nodes-of-keys = of { $keys }
nodes-with-slots = With slots
nodes-with-modulo = With hash mod N, from { $before } to { $after }
nodes-modulo-partial = Hash mod N always gives a new master an even share. This move gives it less.
nodes-modulo-multiple = Hash mod N does as well here only because one of { $before } and { $after } is a multiple of the other. With other counts it moves most keys.
nodes-modulo-fixed = Hash mod N has no such move: while N stays { $before }, no key can change its master.

## Keys per master

nodes-keys-per-master = Keys per master
nodes-unequal-keys = Equal slots, unequal keys
nodes-when-it-ends = when it ends
nodes-keys-unknown = down
nodes-column-slots = Slots
nodes-column-keys = Keys
nodes-column-replicas = Replicas
