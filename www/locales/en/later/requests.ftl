### The view Requests.

requests-empty = Send a command to follow it.
    .says = Try SET user:1 ada at the prompt.
requests-hops = Hops
requests-hop = Hop
requests-again = Again
requests-play = Play hops
requests-pause = Pause hops
requests-present = Present
requests-history = History
requests-rewound = (Cluster at { $time })
requests-attempt-limit = This request has reached Slotlab’s limit of { $count } recorded attempts. Later failed connections are not shown.
requests-omitted = The table has { $count } more { $count ->
        [one] attempt
       *[other] attempts
    }.

## The client

requests-client = Client
requests-application = Application
requests-hashes = hashes to slot { $slot }
requests-map = Slot map
requests-column-slots = Slots
requests-cached = Cached map
requests-true = True map
requests-stale = stale
requests-current = up to date
requests-stale-says = The cached map still says { $cached }, but { $owner } owns the slot.
requests-more-ranges = +{ $count } { $count ->
        [one] range
       *[other] ranges
    }, { $stale } stale
requests-no-map = No slot map
    .says = It asks the node that it is connected to.
requests-unknown-map = Slot map unknown
    .says = Only its requests are recorded.
requests-stopped = Stopped
    .says = Select a hop to see its slot map at that time.
requests-not-loaded = Slot map not loaded yet
requests-loaded-once = Loaded at startup
requests-loaded = Loaded at { $time }
requests-reload-in = Next reload in { $count } s
requests-next-reload = Next reload: { $time }
requests-no-reload = No periodic reload

## Outcomes

requests-result = Result
requests-succeeded = done
requests-failed = failed
requests-cancelled = cancelled
requests-lost = lost
requests-duplicated = applied { $count ->
        [2] twice
       *[other] { $count } times
    }
requests-failed-applied = failed but applied
requests-waiting = { $count ->
        [0] waiting
       *[other] waiting for { $count } s
    }
requests-queued = { $count ->
        [0] queued
       *[other] queued for { $count } s
    }
requests-no-reply = no reply
requests-large-reply = a reply over 16 KiB
requests-duplicate-caption = { $command } was applied { $count ->
        [2] twice
       *[other] { $count } times
    }.
    .says = The client sent it again, but an earlier attempt was executed too.
requests-applied-caption = The call failed, but { $command } was applied.
    .says = An error does not prove that nothing was written.
requests-dropped-caption = { $command } was dropped.
    .says = The client never sends it, and the caller waits for its timeout.
requests-queued-caption = { $command } is queued.
    .says = The client keeps reconnecting to the same node.
requests-connecting-caption = { $command } waits for a connection.
    .says = The node has not answered yet.
requests-backoff-caption = { $command } waits for a retry.
    .says = The client pauses between attempts.
requests-refresh-caption = { $command } waits for the slot map.
    .says = The client is loading it.
requests-waiting-caption = { $command } waits for a reply.
    .says = The caller has no result yet.

## Nodes

requests-shard = Shard
requests-slots = Slots { $ranges }
requests-slot = slot { $slot }
requests-no-slots = No slots
requests-more-shards = +{ $count } { $count ->
        [one] shard
       *[other] shards
    }
requests-unavailable = { $count } { $count ->
        [one] node
       *[other] nodes
    } unavailable
requests-replica = replica
requests-with-replicas = { $count ->
        [one] replica
       *[other] replicas
    } { $names }
requests-old-master = old master
requests-new-master = promoted
requests-since = since { $time }
requests-no-process = No process, so no MOVED
requests-no-node = Unknown node
requests-migrating = still owns { $slot }
requests-importing = importing { $slot }
requests-migration = Slot { $slot } is migrating
requests-keys-moved = keys moved: { $count } of { $total }
requests-network = Network
requests-reaches = Partition: the client reaches only { $names }
requests-misses = Partition: the client cannot reach { $names }

## Keys

requests-keys = Keys and values
requests-key-count = { $count } { $count ->
        [one] key
       *[other] keys
    }
requests-more-keys = +{ $count } { $count ->
        [one] key
       *[other] keys
    }
requests-items = { $type }, { $count } { $count ->
        [one] item
       *[other] items
    }
requests-expired = expired
requests-moved-out = migrated
requests-not-moved = not yet
requests-no-such-key = not set
requests-differs = differs from the master

## Tables and lists

requests-subject = Item
requests-attempts = Attempts
requests-started = Started
requests-applied-at = Applied
requests-list = Choose a request to follow
    .search = Search by command, reply or time
requests-key-list = Keys on { $node }
    .search = Search keys
requests-value = { $key } on { $node }
    .search = Search the value
requests-all-keys = All keys
requests-filter-all = All
requests-filter-typed = Typed
requests-filter-problems = Problems
requests-rows = { $first }–{ $last } of { $total }, as of { $time }.
requests-none-found = Nothing found.
requests-dropped = The oldest requests are no longer kept.
requests-previous = Previous
requests-next = Next
requests-last = Last
