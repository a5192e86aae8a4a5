# The pictures of lessons, and errors in a `view` block.

wrong-view-value = "{ $found }" is not a value of { $name } ({ $known })
wrong-view-slot = expected a number from 0 to 16383 after slot, but found "{ $found }"

picture-highlighted = highlighted
picture-server = server
picture-key = Key
picture-method = Details
picture-tag-note = only this is hashed
picture-checksum-note = a checksum
picture-hash = { $key } is in slot { $slot }
picture-hash-open = Where does { $key } go?
picture-hash-empty = From a key to its slot
picture-hosts = The nodes on their hosts
picture-hosts-pairs = Each line joins a replica to its master
picture-create-masters = No slot is assigned yet
picture-create-slots = create gives each master one range
picture-create-draft = The pairs that create proposes
picture-create-final = The final pairs of create
picture-create-swapped = create swaps replicas after its draft
picture-vote = vote
picture-voted = { $voter } voted for { $candidate }
picture-requests = The client, and the keys on each server
picture-partition = Network partition
picture-keys-unavailable = Its keys are unavailable
picture-rejects = rejects all
picture-published = published
picture-received = received
picture-bus-port = bus port { $value }
picture-epoch = epoch { $value }
picture-peers = { $value ->
    [one] knows 1 peer
   *[other] knows { $value } peers
}
picture-subscribers = { $value ->
    [one] 1 subscriber
   *[other] { $value } subscribers
}
picture-election-delay = waits { $value } ms
picture-outage = outage { $value }
picture-sends-snapshot = sends snapshot
picture-gets-snapshot = receives snapshot
picture-readded = re-added
picture-report-dots = Each dot is one run.
picture-memory = Memory for keys
picture-memory-refused = { $count ->
    [one] Out of memory: 1 key did not fit
   *[other] Out of memory: { $number } keys did not fit
}
picture-memory-keys = { $count ->
    [one] 1 key
   *[other] { $number } keys
}
picture-memory-full = full
picture-memory-unused = unused
picture-memory-unlimited = no limit
picture-refuses = refuses
