### The views Hosts, Slots, Beliefs and Sequence.

view-not-created = Create the cluster first.
table-nodes = Nodes
table-host = Host
table-role = Role
table-state = State
table-time = Time (s)
table-message = Message
table-event = Event
table-master = Master
table-slot-count = Number of slots
table-keys = Keys
table-ranges = Slot ranges

hosts-hint = Filled circles are masters, and rings are replicas. Select a node to act on it or its host.
hosts-hint-drag = Filled circles are masters, and rings are replicas. Select a node to act on it, or drag it to correct its host.
hosts-roles = { $masters ->
        [one] 1 master
       *[other] { $masters } masters
    }, { $replicas ->
        [one] 1 replica
       *[other] { $replicas } replicas
    }
hosts-unavailable = { $count } unavailable
hosts-power-off = Power off { $host }
hosts-power-on = Power on { $host }
hosts-move = Move to host
hosts-new = a new host
hosts-zone = Zone
hosts-no-zone = none
hosts-no-slots = No slots
hosts-ranges = { $count } ranges

slots-title = 16,384 slots, 128 in each row
slots-title-list = 16,384 slots, with the keys of your list
slots-grid = Slots. Arrow keys select one.
slots-count = { $count } slots
slots-selected = Slot { $slot }: { $owner }, { $keys ->
        [one] 1 key
       *[other] { $keys } keys
    }.
slots-owner-down = { $who } (not serving)
slots-no-keys = no keys
slots-keys = { $range } { $count ->
        [one] key
       *[other] keys
    }
slots-not-served = not served
slots-open = migrating
slots-migrating = { $who } is migrating it to { $peer }.
slots-importing = { $who } is importing it from { $peer }.

beliefs-title = What each row’s node thinks of the others
beliefs-title-large = Suspected nodes, and how many others see them as failing
beliefs-quorum = PFAIL is one node’s suspicion. FAIL needs reports from { $needed } of the { $masters } masters, or a FAIL message from a node that has them.
beliefs-observer = Seen by
beliefs-ok = ok
beliefs-itself = itself
beliefs-unknown = unknown
beliefs-no-view = off
beliefs-reports = { $count ->
        [one] 1 report
       *[other] { $count } reports
    }
beliefs-of-quorum = reports { $count }/{ $needed }
beliefs-reports-needed = reports { $count }, quorum { $needed }
beliefs-healthy = No node suspects { $count ->
        [one] the remaining node
       *[other] these { $count } nodes
    }.
beliefs-spread = When each node flagged { $who }

sequence-title = Messages on the cluster bus
sequence-empty = Only routine PING and PONG so far. Select a node and kill it to see more.
sequence-hint = Each arrow is a message, and its text says what the receiver does. Select one to highlight its causes.
sequence-request = { $from } asks for a vote; { $event }
sequence-request-granted = { $from } asks { $to } for its vote, and { $to } agrees
sequence-hint-cut = The last { $count } events are shown; move back in time for earlier ones. Select one to highlight its causes.
sequence-selected = Highlighted: what led to “{ $event }”
sequence-seek = Go to this moment
sequence-more = { $event } (and { $count } more)
sequence-fold = { $seconds } s of PING and PONG
sequence-routine = routine PING and PONG
sequence-now = now
sequence-others = +{ $count }
sequence-cause = a cause of the selected event
sequence-in-flight = In transit: { $messages }
## Atomic slot migration. The states are the servers' own words.

slots-atomic = migrating atomically from { $who } to { $peer }
hint-other-version = That command needs { $version }. Choose the server version under More.
atomic-copies = { $target } is copying { $slots } from { $source }, which still serves all the keys. States: { $export } on the source, { $import } on the target.
atomic-paused = { $source } has paused all writes, to hand { $slots } over to { $target }. Reads go on.
atomic-claimed = { $target } has claimed { $slots }. { $source } pauses writes until it hears of that.
atomic-retries = { $target } could not import { $slots } from { $source }, and tries again every second: { $error }.
atomic-done = { $target } took over { $slots } from { $source } atomically, without ASK.
atomic-ended = { $target } did not get { $slots } from { $source }: { $error }.
atomic-message = Atomic migration
    .sync = { $target } requests the slots from { $source }
    .rdbchannel = { $target } opens a second connection for the snapshot
    .slotssnapshot = { $source } starts the snapshot, and still serves the slots
    .stream-eof = { $source } has paused writes and sent the last ones
    .establish = { $source } offers the slots to { $target }
    .snapshot-eof = { $target } has the snapshot; later writes follow
    .request-pause = { $target } asks { $source } to pause writes
    .paused = { $source } has paused writes and sent the last ones
    .request-failover = { $target } has every write and asks for the slots
    .failover-granted = { $source } agrees; { $target } claims the slots
    .error = The request is refused
