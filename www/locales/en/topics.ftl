### Topics, views, the narration’s pace and the notes above it.

topic-build = Build a cluster
topic-what-if = What if
views = View
view-ring = Ring
view-hosts = Hosts
view-slots = Slots
view-beliefs = Beliefs
view-sequence = Sequence
view-requests = Requests
view-as-text = Show as a table
view-save = Save as SVG
side-tabs = Side panel
side-text = Guide
key-views = switch the view
address-bad-seed = “seed” must be a whole number from 0 to 18446744073709551615.
address-unknown = The address names “{ $name }”, which is not a topic or a view. Topics: hash, build, failover, what-if. Views: ring, hosts, slots, beliefs, sequence, requests.
state-preview = Preview
state-not-created = not created yet
state-create-steps = create, step by step
ask-why = Why?

pace-next = Next
pace-read = Play automatically
pace-quick = Faster
pace-step = Step by step

drain = Drain and remove

hint-lost-in-takeover = { $count ->
        [one] This write is
       *[other] These { $count } writes are
    } lost: `{ $writes }`. { $old } reported success, but { $new } took over its slots without that data.
hint-was-lost = { $count ->
        [one] An [acknowledged write](acknowledged-write) was
       *[other] { $count } [acknowledged writes](acknowledged-write) were
    } lost: `{ $writes }`.
hint-shared-network = { $other } uses the network of { $owner }, which was stopped, so { $count ->
        [one] it
       *[other] it and the others that share that network
    } cannot be reached. Starting { $owner } is not enough: restart { $count ->
        [one] { $other }
       *[other] them
    } too.
hint-data-removal = Removing or moving RDB and AOF files is not simulated. To delete a node’s data, use “Wipe the disk”.
hint-eviction-samples = Slotlab samples at most { $max } keys per eviction, although { $who } has a higher maxmemory-samples.
hint-removed = { $who } has left the cluster. Its process still runs, alone and without slots.
hint-side = The client is
hint-side-rest = with the other nodes
hint-side-behind = with { $who }
hint-write-now = Time is paused. The master does not know yet that it is cut off, and still accepts writes. Write a key, then press Play.
hint-write = Run { $command }
