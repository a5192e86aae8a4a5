### A cluster that somebody pasted: what was recognised, what is otherwise here, where several views disagree.

## The door

paste-lab = Pasted cluster
paste-title = Paste a cluster
paste-note = The output of CLUSTER NODES, CLUSTER SHARDS, CLUSTER SLOTS or redis-cli --cluster check, or a nodes.conf. Paste output from several nodes to see where they disagree. INFO and CONFIG GET give the settings. On Kubernetes, add kubectl get pods -o wide. It stays in your browser.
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
paste-request-failed = The request in line { $line } failed: { $reply }
paste-short-ids = Node IDs are shortened or masked; the missing digits are made up.
paste-tls = TLS is not simulated; the TLS ports accept plain connections here.
paste-too-many = Only the first { $most } nodes were read.
paste-half-open = Slots that are open on only one node are closed here, because the other node is unknown: { $slot }.

## What is otherwise in the lab

paste-moved = These addresses cannot be simulated and are replaced: { $names }.
paste-version = The text shows { $names }; the servers are simulated as { $version }.
paste-pods = Hosts from the pod table: { $names }.
paste-no-pod = The pod table has no unique match for { $names }, so the host is a guess.
paste-entry = { $names } is only the address that the client used, so that node may be on one of the other hosts. CLUSTER NODES from another node shows its real address.
paste-lost-address = These nodes have no address for each other (noaddr): { $names }. They cannot report each other’s failure.
paste-closed-port = Nodes that suspect each other start with a closed bus port (1) for each other here.
paste-empty-shard = The shard of { $names } shows no slots after its failover; it is assumed to own those that no other shard has.
paste-empty-shards = Several shards show no slots after their failovers, so the owners of the missing slots are unknown.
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
paste-compose = Every server starts without keys, and is Redis 7.0.15 unless the text shows a version. Settings that the text does not show have their defaults, such as a node timeout of 15 s; change them in redis.conf. Managed services use other defaults, such as cluster-require-full-coverage no, and may handle a failover themselves.
paste-known = These nodes share one nodes.conf, and Slotlab gives each a copy. Real servers need one each, with myself on their own line.
paste-conf = Applies to all nodes. If your cluster uses another node timeout, set it here.
paste-conf-no-migration = A master has no replica although another has a spare one, so replicas do not seem to migrate in your cluster.

## Why the simulation may differ from the listed cluster

listing-unread = Node entries are truncated or unreadable (lines: { $names }).
listing-incomplete = The listing lacks some of the cluster’s nodes or slots.
listing-partitioned = Some nodes answer, but other nodes cannot reach them: { $names }.
listing-suspected = A node that is suspected (fail?) or disconnected may be down, or only one link to it may be: { $names }.
listing-no-address = A node whose address is missing (noaddr) or used by another node may or may not be running: { $names }.
listing-too-long = The text is longer than the limit of { $names } MB, and the rest was not read.
listing-omitted = These nodes do not answer: { $names }. redis-cli leaves such nodes out of its list, so they are probably the masters that it calls unknown.
listing-no-master = The listing does not show the master of { $names }. Either lines are missing, or that master was forgotten (CLUSTER FORGET).
listing-handshake = The handshake with { $names } has not finished, so role and slots are unknown. Paste a new listing once it has.
listing-disagreement = The nodes disagree about members, roles or slots ({ $names }).
listing-half-open = The listing shows only one side of a slot migration ({ $names }).
listing-not-synced = A replica is not in sync ({ $names }) and may be unable to take over.
listing-down = The text shows cluster_state:fail, but every slot has a master that is listed as up.
listing-refuses = The text shows a server that refuses writes ({ $names }).
listing-pod-stopped = The listing shows { $names } as up, but the pod table does not say Running. Paste both again, taken at the same time.
listing-mixed-versions = The servers run different versions ({ $names }), but a pasted cluster is simulated with one. Describe it as a Compose project, or paste it again after the upgrade.
listing-settings = This lab lacks settings of its pasted text ({ $names }). Paste the text again.
listing-zones = The text has a table of zones that does not cover { $names }. Add the output of kubectl get pods -o wide, or remove the table and declare the zones (--zone, or Hosts in the page).
listing-copy-stopped = Listed as up, but not running in the simulation: { $names }. Check the settings, and paste the unedited output of CLUSTER NODES.
listing-copy-role = The role or master of { $names } changes in the simulation without any fault. Check the replica migration settings, or paste a new listing once the cluster is stable.
listing-copy-slots = The slots of { $names } change in the simulation without any fault. Paste a new listing once redis-cli --cluster check passes.
listing-copy-open = The open slots of { $names } are not as listed in the simulation. Paste CLUSTER NODES from every master.
listing-copy-unreachable = In the simulation, { $names } cannot reach every node that is listed as up. Paste CLUSTER NODES with the real addresses.
listing-copy-sync = In the simulation, { $names } cannot sync with the master. Check masterauth, and that the replica’s CLUSTER NODES shows its master’s address.

## What is assumed where the text does not say

paste-no-majority = Masters that are up: { $count } of { $all }, which is no majority.
listing-ambiguous = The text does not show which value of { $names } each node has. Paste CONFIG GET with each node’s prompt, or set it with --conf or under Assumptions.
listing-left-over = A stale entry without address or slots (noaddr) is assumed to be dead: { $names }.
listing-chain = A replica follows another replica: { $names }. Redis Cluster does not support such chains.
listing-managed = This looks like a managed service ({ $names }). The provider’s own failover and default settings are not simulated, so yours may recover where this does not.
listing-title-managed = as if self-run, without { $provider }
listing-settings-used = Settings from the text, taken as saved and as applying to nodes not shown, unless overridden: { $names }. Where nodes differ, the rest have defaults.
listing-settings-unused = Settings in the text that are not simulated: { $names }.
listing-assumed-password = Where the text does not show { $names }, the passwords are assumed to match.
listing-supervisor = The text shows a supervisor ({ $names }), so the failure cases include crashes with a restart.
listing-assumed-stopped = Assumed to be stopped: { $names }. A listing cannot tell a dead master from one that is cut off.
listing-assumed-running = Masters without an address (noaddr) that are not marked as failed are assumed to be running: { $names }.
listing-assumed-in-sync = Assumed to have been in sync until the master stopped answering: { $names }. INFO replication shows whether that is so.
listing-unexplained = The text does not show why { $names } did not take over. It is simulated as never synced, but it may be stale or about to be elected. Add its INFO replication.
listing-cut-off = These nodes answer but cannot all reach each other: { $names }.

## Errors in --host and --zone

declare-form = expected { $name }
declare-no-node = there is no node or host "{ $name }"; the nodes are { $names }
declare-no-host = there is no host "{ $name }"; there are { $names }
declare-ambiguous = several nodes have port { $name }; name one of { $names }
declare-two-hosts = a node cannot be on two hosts, and { $name } is already on { $names }
declare-two-zones = host { $name } is in two zones: { $names }

## Where views disagree: who says it → what they say

conflict-role = The role of { $node }: { $sides }.
conflict-state = Whether { $node } is up: { $sides }.
conflict-epoch = The config epoch of { $node }: { $sides }.
conflict-unknown = { $node } is unknown to { $sides }.
conflict-slots = { $count ->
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
export-taken = Nothing was started, because this is in use already:
export-again = If it is left from an earlier run of this script, and only then, remove it:
export-shared = Nothing was started, because the containers could change something that is not part of this export:
export-old-compose = This script needs Docker Compose 2.4 or later.
export-log = The simulator’s event log, for comparison.
export-transcript = Commands, replies and events, to read or to paste into an issue.
export-copy = Copy as text
export-copied = Copied, to paste into an issue or an email.

# Begins a run as text.
transcript-none = Nothing was typed or done yet.
transcript-title = { $count ->
    [one] A simulated { $version } server; times are in seconds.
   *[other] { $count } simulated { $version } servers; times are in seconds.
}

## At the beginning

begins-down = { $masters } of { $all } servers are running, without keys; the others had already failed
