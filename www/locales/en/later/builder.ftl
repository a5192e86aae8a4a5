### The topic "Build a cluster".

build-title = Choose a layout
build-intro = Slots and replicas are assigned as redis-cli --cluster create assigns them.
build-masters = Masters
    .note = share the 16,384 slots
build-replicas = Replicas per master
    .note = can replace a failed master
build-hosts = Hosts
    .note = machines that run the nodes
build-zones = Zones
    .note = hosts that can fail together
build-timeout = Node timeout (ms)
    .note = until a node is suspected
build-less = Decrease: { $field }
build-more = Increase: { $field }
build-create = Create cluster
build-steps = Create step by step
build-replaces = Create opens a new lab. Your current lab stays in the list of labs.
build-of-lab = How the running cluster was created
build-paste = Explain my own create output
build-download = Download Compose files
build-copy = Copy command
build-script = You edited the layout, so the project assigns slots and replicas itself, in create.sh.
build-reset = Undo all edits
build-size = { $nodes } nodes on { $hosts ->
        [one] 1 host
       *[other] { $hosts } hosts
    }
build-hint = Filled circles are masters, and rings are replicas. Select a node to see why it has its role.
build-master-of = master of slots { $slots }
build-replica-of = replica of { $master }
build-no-role = no role yet

build-reason-edited = You edited the roles. The masters share the slots equally, in the order of their ports.
build-reason-master = { $who } is a master: create takes one node from each host in turn, and the first ones become masters.
build-reason-draft = { $who } replicates { $master }: it was the next free node on a different host, so one host cannot take both down.
build-reason-swapped = { $who } replicates { $master }. The draft gave it to { $draft }, on its own host, so create swapped it.
build-reason-sibling = { $who } replicates { $master }. The draft gave it and { $sibling }, on the same host, to { $draft }. Create swaps replicas to spread each master’s over the hosts.
build-reason-partner = { $who } replicates { $master }. Its draft place with { $draft } was fine, but create picked it at random to swap with a badly placed replica.
build-reason-same-host = { $who } replicates { $master } on the same host: create found no swap that avoids it. If that host fails, both fail.
build-reason-moved = You moved { $who } or its master. Its role stays as create assigned it.

build-apart = Replicas are on other hosts
    .says = No replica shares a host with its master.
build-shared-host = { $count ->
        [one] A replica shares a host with its master
       *[other] { $count } replicas share a host with their masters
    }
    .says = { $replica } and its master { $master } both run on { $host }.
build-no-replicas = No replicas
    .says = If a master fails, no node can take over its slots.
build-any-host = Any one host can fail
build-any-zone = Any one zone can fail
build-fatal-loss = Losing { $place } stops the cluster
build-keeps-majority = At least { $left } of { $masters } masters remain; { $needed } are a majority.
build-loses-master = { $master } runs there and has no replica.
build-loses-majority = { $left } of { $masters } masters would remain, but a failover needs { $needed }.
build-loses-shard = { $master } and all its replicas run there.

build-too-few = Redis Cluster requires at least 3 master nodes.
build-too-many = That makes { $count } nodes; the builder allows { $most }.
build-out-of-range = { $field }: enter a whole number from { $least } to { $most }.
build-unknown-role = The address gives the role “{ $entry }”, but this layout has no such node or master.
build-unknown-move = “{ $entry }” in the address names no node and host of this layout.
build-no-create = Create cannot be shown for this lab. It needs 3 to { $most } servers in cluster mode that can reach each other.
build-file-hosts = Each host-N container holds one address, which the nodes of that host share.
build-file-script = Assigns slots and replicas as in the preview.
