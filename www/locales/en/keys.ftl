### The panel Keys.

keys-hashing-steps = Hashing steps
add-keys-title = Add keys
add-keys-hint = a name, a pattern or a pasted list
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
add-keys-existing = { $count ->
    [one] 1 already existed and keeps its value.
   *[other] { $number } already existed and keep their values.
}

find-key-title = Find a key
find-key-hint = or press a dot
find-key-slot = slot { $slot }
find-key-master = master
find-key-missing = This key does not exist.
find-key-lost = Lost: no copy is left in memory or on disk.
find-key-unavailable = Unavailable, but not lost: there is a copy on { $nodes }.
find-key-holder = { $nodes } serves this key.
find-key-type = Type: { $type }. Edit this value at the prompt.
find-key-add = Add it
find-key-save = Save
find-key-sector = Keys in slots { $first }–{ $last }: { $number }
find-key-sector-part = The first { $listed } of { $number } keys in slots { $first }–{ $last }

traffic-title = Traffic
traffic-hint = 4 reads to 1 write
traffic-mode-off = Off
traffic-mode-even = Even
traffic-mode-hot = One hot key
traffic-needs-key = Add a key first.
traffic-make-hot = Make { $key } the hot key
traffic-replica-reads = Read from replicas too
traffic-note-window = { $count ->
    [one] 1 request so far.
   *[other] Shares of the last { $number } requests.
}
traffic-note-failed = { $number } failed.
traffic-note-speed = Slotlab counts requests; it does not model how fast a server is. These writes change no value.

address-bad-keys = The option “keys” added nothing. { $reason }
address-bad-traffic = The option “traffic” must be off, even or hot. No keys or traffic were added.
address-keys-in-run = A “run” with “script” or “at” must bring its own keys, so “keys” and “traffic” were not applied.
address-keys-in-lesson = A lesson has its own keys, so the options “keys” and “traffic” were not applied.
key-find = Find a key

