### The panel Keys.

keys-field = Key or pattern
add-keys-button = Add
add-keys-count = Add { $number }
add-keys-cancel = Cancel
add-keys-samples = Samples
add-keys-sessions = Sessions
add-keys-carts = Carts
add-keys-tenant = One big tenant
add-keys-one-slot = Preview: slot { $slot } ({ $master }).
add-keys-range-hint = For a range, write { $range }.
add-keys-shares = Preview: { $shares }.
add-keys-share = { $number } to { $master }
add-keys-slots = Preview: spread over { $number } slots.
add-keys-duplicates = Repeated names, left out: { $number }.
key-list-like-json = This looks like JSON, but each line was taken as one key. Keep only the key names, one per line.
key-list-like-csv = This looks like CSV, but each line was taken as one key. Keep only the key names, one per line.
key-list-like-call = This looks like the output of --cluster call, but each line was taken as one key. Keep only the key names, one per line.
add-keys-other-format = This looks like JSON, CSV or command output, but it was read as key names and patterns. Keep only the key names, one per line.
add-keys-skipped = Lines of redis-cli that are not keys: { $number }.
add-keys-running = { $count ->
    [one] Adding 1 key…
   *[other] Adding { $number } keys…
}
add-keys-written = { $count ->
    [0] No new key was confirmed.
    [one] Added 1 key.
   *[other] Added { $number } keys.
}
add-keys-cancelled = Cancelled. Keys added until then: { $number }.
add-keys-all-existing = { $count ->
    [one] This key exists already. It keeps its value.
   *[other] All { $number } keys exist already. They keep their values.
}
add-keys-existing = { $count ->
    [one] 1 already existed and keeps its value.
   *[other] { $number } already existed and keep their values.
}

find-key-pin = Pin
find-key-needs-name = Type the name of one key.
find-key-found = Found in { $slot } ({ $master }). Pin it to see its value.
find-key-slot = slot { $slot }
find-key-sector = Keys in slots { $first }–{ $last }: { $number }
find-key-sector-part = The first { $listed } of { $number } keys in slots { $first }–{ $last }

traffic-is-off = Traffic off
traffic-is-even = Traffic: even
traffic-is-hot = Traffic: hot key
traffic-is-writing = Traffic: writes
traffic-mode-off = Off
traffic-mode-even = Even
traffic-mode-hot = One hot key
traffic-needs-key = Add a key first.
traffic-make-hot = Make { $key } the hot key
traffic-replica-reads = Read from replicas too
traffic-wait = Wait for a replica after Write (WAIT)
traffic-is-waiting = Traffic: WAIT
traffic-refresh = Topology refresh
traffic-is-refreshing = Traffic: refresh on
traffic-note-window = { $count ->
    [one] 1 request so far.
   *[other] Shares of the last { $number } requests.
}
traffic-note-failed = { $number } failed.
traffic-note-speed = Slotlab counts requests; it does not model how fast a server is. These writes change no value.

address-bad-keys = The option “keys” added nothing. { $reason }
address-bad-traffic = The option “traffic” must be off, even or hot. No keys or traffic were added.
address-bad-pin = The option “pin” takes up to three key names, separated by spaces. Nothing was pinned.
address-keys-in-run = A “run” with “script” or “at” must bring its own keys, so “keys” and “traffic” were not applied.
address-keys-in-lesson = A lesson has its own keys, so the options “keys” and “traffic” were not applied.
key-find = Find a key

## Pinned keys

pin-title = Pinned keys
pin-open-row = Copies of { $key }, with Write and Read
pin-master = master
pin-replica = replica
pin-unknown = unknown
pin-moved = moved
pin-stale = stale
pin-on-its-way = copy on its way
pin-missing = missing
pin-not-owner = not the owner
pin-lost = lost
pin-lost-value = “{ $value }” was lost
pin-only-on = { $value } on { $who } only
    .place = on { $who } only
pin-collection = { $type } of { $number }
pin-binary = binary, { $number } B
pin-write = Write
pin-other-type = Type: { $type }. Edit this value at the prompt.
pin-read = Read
pin-read-master = From the master
pin-read-replica = From replica { $who }
pin-move = Move…
pin-unpin = Unpin
wrong-view-pin = pin takes up to three key names, separated by spaces
