### The topic "Hashing steps".

hash-title = Which master serves this key?
hash-key = Key { $nth }
hash-remove = Remove key { $nth }
hash-add = Compare with another key
hash-try = Try
hash-examples = {"{user42}:name user42:cart {}:cart 사용자:1"}
hash-step-tag = Hash tag
hash-tag-found = Only the text in braces is hashed.
hash-tag-first = Only the first pair of braces counts.
hash-tag-nested = The tag runs from the first opening brace to the next closing one. Braces do not nest.
hash-tag-none = No hash tag. The whole key is hashed.
hash-tag-empty = The first braces are empty, so there is no hash tag. The whole key is hashed.
hash-tag-unclosed = The brace is not closed, so there is no hash tag. The whole key is hashed.
hash-key-empty = The empty key maps to slot 0.
hash-step-bytes = Bytes
hash-step-bytes-note = UTF-8, in hexadecimal
hash-multibyte = Redis hashes bytes, not characters: “{ $letter }” is { $count } bytes.
hash-spaces = Spaces at the start and end are hashed too.
hash-more-bytes = The first { $shown } of { $count } bytes are shown.
hash-so-far = CRC16 up to byte { $count }: { $checksum }
hash-step-checksum = CRC16
hash-step-checksum-note = a 16-bit checksum of the bytes
hash-step-modulo = mod 16384
hash-step-modulo-note = keeps the lowest 14 bits
hash-step-slot = Slot
hash-step-slot-note = depends only on the key
hash-step-master = Master
hash-step-master-note = changes on resharding or failover
hash-serves = serves slots { $first }–{ $last }
hash-owns-down = owns slots { $first }–{ $last }, but is not serving them now
hash-no-master = No master serves this slot.
hash-unassigned = unassigned
hash-together = All keys are in slot { $slot }, so one command or transaction can use them together.
hash-apart = The keys are in different slots. A command that uses them together fails with CROSSSLOT. Give them the same hash tag.
hash-apart-one-master = The keys are on one master but in different slots. A command that uses them together still fails with CROSSSLOT. Give them the same hash tag.

## The key list

key-list-paste = Paste keys
key-list-show = Key list ({ $count })
key-list-title = Key list
key-list-text = Keys, one per line
key-list-empty = Paste one key per line, or the output of KEYS or --scan.
key-list-file = Choose a file
key-list-sample = Use sample keys
key-list-clear = Clear the list
key-list-count = { $count ->
    [one] 1 key
   *[other] { $number } keys
}
key-list-duplicates = { $count ->
    [one] 1 duplicate was skipped.
   *[other] { $number } duplicates were skipped.
}
key-list-not-keys = { $count ->
    [one] 1 prompt or status line was skipped.
   *[other] { $number } prompt or status lines were skipped.
}
key-list-beyond-limit = { $count ->
    [one] A list holds up to { $max } keys. The last line was skipped.
   *[other] A list holds up to { $max } keys. The last { $number } lines were skipped.
}
key-list-not-saved = This list is too large to edit here or to save. It is gone when you close the tab.
key-list-masters = Keys per master
key-list-equal = dashed line: an equal share
key-list-fullest = Slots with the most keys
key-list-no-tag = no shared tag
key-list-all-apart = Every key is in a different slot.
key-list-tag-share = One hash tag accounts for { $tagged } of the { $all } keys on { $master }.
key-list-growth = How many keys move if a master joins?
key-list-before = Before
key-list-after = After
key-list-new-master = new
key-list-new-slots = Rebalancing assigns { $number } slots to the new master.
key-list-with-slots = Hash slots (Redis Cluster)
key-list-with-modulo = Hash mod N ({ $before } → { $after })
key-list-moved = { $count ->
    [one] 1 key moves
   *[other] { $number } keys move
}
key-list-to-new = to the new master
key-list-between = between existing masters
key-list-even = With evenly distributed keys: { $slots } and { $modulo }.
key-list-write = { $count ->
    [one] Write 1 key to the cluster
   *[other] Write { $number } keys to the cluster
}
key-list-write-first = Write the first { $number } keys to the cluster
key-list-write-note = Existing keys keep their values. The list is not part of shared links, but written keys are.
hash-key-too-long = The key exceeds Slotlab’s limit of { $chars } characters here. Use the key list or CLUSTER KEYSLOT for it.
hash-keys-option = The address’s “keys” option needs 1 to { $max } keys of up to { $chars } characters, separated by spaces, with every quote closed.
