### A cluster that somebody pasted: what was recognised, what is otherwise here, where several views disagree.

## The door

paste-lab = Pasted cluster
paste-title = Paste a cluster
paste-note = The output of CLUSTER NODES, CLUSTER SHARDS, CLUSTER SLOTS or redis-cli --cluster check, or a nodes.conf. Paste output from several nodes to see where they disagree. It stays in your browser.
paste-field = Output from your cluster
paste-file = Choose files
paste-boot = Open as a lab
paste-differs = What is different here
paste-quarrels = Where the nodes disagree

## What was recognised

paste-nothing = No cluster recognized yet. Paste the whole output; prompts and timestamps are fine.
paste-nodes = { $nodes ->
    [one] 1 node
   *[other] { $nodes } nodes
}, { $masters ->
    [one] 1 master
   *[other] { $masters } masters
}.
paste-failed = Failed: { $names }.
paste-alone = { $count ->
    [one] Master { $names } is up but has no replica to fail over to.
   *[other] { $count } masters are up but have no replica to fail over to: { $names }.
}
paste-lost = { $count ->
    [one] 1 slot is unavailable because its master failed.
   *[other] { $count } slots are unavailable because their master failed.
}
paste-free = { $count ->
    [one] 1 slot has no master.
   *[other] { $count } slots have no master.
}
paste-open = { $count ->
    [one] Slot { $slots } is being migrated.
   *[other] { $count } slots are being migrated: { $slots }.
}
paste-views = As seen by { $count } nodes.

## What could not be read

paste-too-long = The text is longer than { $most } MB; it was read up to line { $line }.
paste-line-broken = { $count ->
    [one] Line { $lines } is truncated or invalid; its missing fields are treated as unknown.
   *[other] Lines { $lines } are truncated or invalid; their missing fields are treated as unknown.
}
paste-skipped = { $count ->
    [one] Line { $lines } was skipped: no node could be read from it.
   *[other] Lines { $lines } were skipped: no node could be read from them.
}
paste-short-ids = Node IDs are shortened or masked; the missing digits are made up.
paste-tls = TLS is not simulated; the TLS ports accept plain connections here.
paste-too-many = Only the first { $most } nodes were read.
paste-half-open = Slot { $slot } is open on only one node, and the other node is unknown; it is closed here.

## What is otherwise in the lab

paste-moved = The address { $address } is { $here } here.
paste-long-names = Redis 7.0 cannot use a name longer than 45 characters as an address. These nodes get IP addresses here and keep their names as hostnames.
paste-bus-ports = Some cluster bus ports are missing or used twice; those nodes get free ones here.
paste-too-large = It has { $count } nodes; up to { $most } can be opened as a lab.
paste-no-address = None of its nodes has an address, so there is nothing to start.
paste-ghosts = { $count ->
    [one] One node entry is stale ({ $ids }): it has no address, or another node has it now. It gets no container.
   *[other] { $count } node entries are stale ({ $ids }): they have no address, or another node has it now. They get no containers.
}
paste-no-epochs = This output has no config epochs or failed replicas; masters are numbered in order. CLUSTER NODES has more detail.
paste-open-inferred = There is no output from the other node of an open slot; the slot is assumed to be open there too.
paste-down = Failed, so not started: { $names }.
paste-orphans = The master of { $names } is down. A replica that has just started has no data, so it is not promoted automatically; use CLUSTER FAILOVER FORCE, or TAKEOVER if a majority of masters are down.
paste-suspected = The master of { $names } is suspected to be down (fail?), so it is not started. Such a replica gets cluster-replica-validity-factor 0 here, so that it takes over after the node timeout although it starts without data.
paste-compose = The output has no keys, passwords or settings: every server is Redis 7.0.15 and starts empty, as after a restart. The node timeout is Redis’s default of 15 s; change it in redis.conf. Managed services use other defaults, such as cluster-require-full-coverage no, and may handle a failover themselves.
paste-known = These nodes share one nodes.conf, and Slotlab gives each a copy. Real servers need one each, with myself on their own line.
paste-conf = Applies to all nodes. If your cluster uses another node timeout, set it here.
paste-conf-no-migration = A master has no replica although another has a spare one, so replicas do not seem to migrate in your cluster.

## Where views disagree: who says it → what they say

quarrel-role = The role of { $node }: { $sides }.
quarrel-state = Whether { $node } is up: { $sides }.
quarrel-epoch = The config epoch of { $node }: { $sides }.
quarrel-unknown = { $node } is unknown to { $sides }.
quarrel-slots = { $count ->
    [one] The master of slot { $slots }: { $sides }.
   *[other] The master of slots { $slots }: { $sides }.
}

## Out again: a lab as a folder

export-open = Download the project (zip)
export-title = { $count ->
    [one] A Redis server from Slotlab
   *[other] { $count } Redis servers from Slotlab
}
export-says = The simulated project, for real containers. It needs only Docker and its Compose plugin; to crash a process or partition the network, lab.sh uses sudo and needs Linux.
export-compose = The servers; their configuration files are next to it.
export-script = Repeats the run’s actions with the same timing.
export-log = The simulator’s event log, for comparison.
export-transcript = Commands, replies and events, to read or to paste into an issue.
export-copy = Copy as text
export-copied = Copied, to paste into an issue or an email. If the browser blocks copying, it is downloaded as a file.

# Begins a run as text.
transcript-none = Nothing was typed or done yet.
transcript-title = { $count ->
    [one] A simulated { $version } server; times are in seconds.
   *[other] { $count } simulated { $version } servers; times are in seconds.
}

## At the beginning

begins-down = { $masters } of { $all } servers are running, without keys; the others had already failed
repair-master = Master { $who } has failed, so its slots are not served. Here its replica { $replica } started without data, so it is not promoted automatically.
repair-no-heir = Master { $who } has failed, so its slots are not served. It has no running replica.
repair-down = { $who } had already failed and is still down. It serves no slots.
repair-start = Start { $who }
repair-open = Slot { $slot } is open: its migration was started but not finished.
