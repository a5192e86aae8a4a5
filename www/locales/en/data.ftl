### The keys on the ring and in the other views.

data-keys = { $number } { $count ->
    [one] key
   *[other] keys
}
data-keys-unknown = keys unknown
data-had = had { $number } { $count ->
    [one] key
   *[other] keys
}
data-served = { $number } { $count ->
    [one] key
   *[other] keys
} served
data-unavailable = { $number } unavailable
data-lost = { $number } lost
data-keys-lost = { $number } { $count ->
    [one] key
   *[other] keys
} lost
data-keys-unavailable = { $number } { $count ->
        [one] key
       *[other] keys
    } unavailable
    .own = { $number } { $count ->
        [one] key
       *[other] keys
    } unavailable to this client
data-add = Add { $number } keys
data-spoken = On the ring: { $states }. Press to list them.
data-scale = full bar: { $number }
data-next = next
data-hot-key = hot: half of all requests
data-spike = all in slot { $slot }
    .note = A slot cannot be split

## Beside nodes

data-share = { $count }% of requests
    .unit = of requests
data-slots = { $number } { $count ->
    [one] slot
   *[other] slots
}
data-not-serving = not serving
data-only-copy = only copy
data-no-slots = no slots
data-no-member = not a member
data-fullest = fullest

## Legend and table

data-legend-key = one key, at its slot
    .short = one key
data-legend-served = served
    .short = served
data-legend-unavailable = unavailable: a copy exists
    .short = unavailable
data-legend-lost = lost: no copy is left
    .short = lost
data-legend-out-of-reach = unavailable to this client
    .short = unavailable
data-legend-counted = { $number } { $state }
data-legend-stayed = key that stayed
    .short = stayed
data-legend-moved = key that moved with its slot
    .short = moved
data-legend-preview = preview, not added yet
    .short = preview
data-table = Keys by state
    .slots = Slots
    .served = Served
    .unavailable = Unavailable
    .lost = Lost

## Above the ring

data-headline-pasted = A listing shows no keys.
    .rest = This copy starts empty.
data-headline-empty = There are no keys.
    .rest = Each key you add appears at its slot.
data-headline-slots = Every key hashes to one slot.
    .rest = The slot decides which master stores it.
data-headline-spread = Hashing spreads the keys.
    .rest = { $masters } masters hold { $least } to { $most } keys each.
data-headline-spike = One slot holds { $number } keys.
    .rest = More masters cannot spread them out.
data-headline-moved = The keys keep their slots.
    .rest = The slots change owner, and take their keys along.
data-headline-traffic = Requests go where their keys are.
    .rest = The busiest node serves { $share }% of them.
data-headline-hot = One key keeps one shard busy.
    .rest = { $node } { $replicas ->
        [0] serves
        [one] and its replica serve
       *[other] and its replicas serve
    } { $share }% of requests.
data-headline-served = Every key is served.
    .rest = { $node } does not answer, but other nodes have the keys.
data-headline-unavailable = Unavailable is not lost.
    .rest = Every key still has a copy, in memory or on disk.
data-headline-unavailable-and-lost = { $number } { $count ->
        [one] key is
       *[other] keys are
    } unavailable.
    .rest = Another { $lostCount ->
        [one] key is
       *[other] { $lost } are
    } lost.
data-headline-flagged = { $node } is back, but still flagged FAIL.
    .rest = A master with slots stays flagged for 2 × node timeout.
data-headline-failed = Requests failed recently.
    .rest = Those { $share }% count toward no node’s share.
data-headline-missing = { $number } { $count ->
        [one] key is missing from its master.
       *[other] keys are missing from their master.
    }
    .rest = Clients cannot read the copy on another node.
data-headline-lost = { $number } { $count ->
        [one] key is
       *[other] keys are
    } lost.
    .rest = No copy is left, in memory or on disk.
