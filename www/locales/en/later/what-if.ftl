### The topic "What if", and the commands check, compare and search.

## Configuration files

what-if-other-version = The cluster is simulated as { $version }, which has no directive “{ $name }”. These versions have it: { $known }. Choose the version that you run (--server on the command line).
what-if-needs-file = “{ $name }” names a file that cannot be read here. Replace that line with the contents of the file.

## Errors

what-if-no-cluster = There is no cluster yet: no node has slots. Create one first (on the command line, with --setup SCRIPT).
what-if-down = The cluster is down already: { $count } of 16384 slots are not served. Restore the cluster first.
what-if-down-with-settings = With these settings and network rules a copy of the cluster goes down even without a fault: { $count } of 16384 slots refuse writes.
what-if-step-timeout = A change to { $node } did not finish: it did not start, join or sync with its master.
what-if-unknown-setting = “{ $name }” is not a setting. Use a directive of redis.conf, such as cluster-node-timeout.
what-if-invalid-directive = { $name } “{ $value }”: { $reason }
what-if-out-of-range = { $name }: “{ $value }” is not a number from { $min } to { $max }.
what-if-unknown-choice = { $name }: “{ $value }” is none of { $known }.
what-if-invalid-seeds = seeds: “{ $value }” is not a count such as 20, or a range such as 20..40 (without its end) of at most a million seeds.
what-if-value-count = Give 1 to { $count } values, with commas between them.
what-if-invalid-check = The goal is not lost-write, duplicate-write, two-masters or a valid lesson check: { $reason }
what-if-too-many-pairs = Pairs can be tried for at most { $count } nodes.
what-if-fixed-address = new-address cannot be tried: { $node } cannot get an address of its own in this lab.
what-if-no-verdict = No verdict. { $reason }
what-if-incomplete = No verdict: the runs are not complete
what-if-too-many-writes = No verdict. A run has too many writes to track. Lower the write rate or the node timeout.
what-if-too-many-steps = The script changes the cluster in more than { $count } steps. Rehearse it in parts.
what-if-differs-stopped = { $node } runs, but does not start in a copy of the cluster. Check its settings.
what-if-differs-role = { $node } is about to change its role or its slots, so a copy would be another cluster. Wait until the cluster has settled.
what-if-differs-open-slots = The open slots of { $node } cannot be copied. Finish the migration first.
what-if-differs-syncing = The replica { $node } is not in sync with its master, so a copy would be healthier than this cluster. Wait until it has synced.
what-if-differs-no-sync = In a copy, the replica { $node } does not get its master’s data. Check its version, its password and its ACL permissions.
what-if-differs-renamed = rename-command is not simulated, and replicas or cluster clients need { $command }.
what-if-differs-no-cluster = A server with “{ $line }” cannot be a cluster node. If your servers override this line, leave it out.
what-if-differs-local-only = With “{ $line }”, nodes and clients at other addresses cannot use a server. If your servers override this line, leave it out.
what-if-differs-reachability = { $node } considers the running node { $peer } unreachable, which a copy does not. Wait until the cluster has settled, or restore the link.
what-if-no-writes = Even without a fault no write was acknowledged by { $node }: clients get no reply in time.
what-if-no-writes-error = Even without a fault no write was acknowledged by { $node }. It answers: { $error }
what-if-no-writes-wait = Even without a fault no write was acknowledged by { $node }: too few replicas confirm WAIT { $wait } within 500 ms.
what-if-slow-writes = Even without a fault { $node } acknowledges only { $count } of { $rate } writes per second, so lost writes would be undercounted.

## Cases and results

what-if-host = Host
what-if-zone = Zone
what-if-node = Node
what-if-container = Container
what-if-pair = Nodes
what-if-masters = { $count ->
        [one] 1 master
       *[other] { $count } masters
    }
    .role = master
what-if-replicas = { $count ->
        [one] 1 replica
       *[other] { $count } replicas
    }
    .role = replica
what-if-spares = { $count } without slots
    .role = no slots
what-if-case-lose = If { $target } fails
what-if-case-container = If the container { $target } is killed
what-if-case-isolate = If { $target } is cut off
what-if-case-pause = If { $target } pauses for { $time }
what-if-group-lose = If this fails
what-if-group-isolate = If this is cut off
what-if-group-pairs = If both fail
what-if-result = Result
what-if-downtime = Downtime
what-if-full-outage = All slots down
what-if-lost-writes = Lost writes
what-if-needless = Needless failovers
what-if-until-repaired = until repaired
what-if-no-downtime = none
what-if-unknown = unknown
what-if-some-stay-down = The cluster stays down in { $count } of { $total } failure cases
what-if-absent = { $count ->
        [one] { $nodes } is already down, and stays down in every case. Bring it back
       *[other] { $nodes } are already down, and stay down in every case. Bring them back
    } to check the whole cluster.
what-if-report-intro = { $runs ->
        [one] Each case is simulated once
       *[other] Each case is simulated { $runs } times
    } on a copy of this cluster. Downtime is the median, with the range in brackets.
what-if-split = { $verdict } { $count }/{ $runs }
what-if-case-crash = If { $target } crashes and restarts
what-if-case-freeze = If { $target } stays frozen
what-if-case-new-address = If { $target } returns at a new address
what-if-case-new-address-no-disk = If { $target } returns at a new address without its disk
what-if-every-node = every node
what-if-group-crash = If this crashes and restarts
what-if-group-freeze = If this stays frozen
what-if-group-new-address = If this returns at a new address
what-if-group-new-address-no-disk = If this returns at a new address without its disk
what-if-slots-down = Slots down
what-if-which = Which
what-if-why = Why
what-if-and-more = { $names } and { $count } more
what-if-all-data = all of the shard’s data
what-if-existing-data = existing data
what-if-over-limit = over the limit
what-if-tried-recover = The cluster recovers in { $total ->
        [one] the one case
       *[other] the { $total } cases
    } tried{ $lossy ->
        [0] {""}
       *[other] , but can lose writes in { $lossy }
    }
what-if-some-over-limit = The cluster exceeds a limit in { $over } of { $total } failure cases
what-if-some-lose-data = The cluster loses a shard’s data in { $data } of { $total } failure cases
what-if-some-down-and-lose-data = The cluster stays down in { $count } of { $total } failure cases, and loses a shard’s data in { $data }
what-if-title-guessed = placement unknown: hosts are guessed
what-if-title-skipped = pasted lines that were not read may change this: { $lines }
what-if-title-tls = TLS is not simulated
what-if-title-unchecked = not checked: { $names }
what-if-guess-entry-node = The host of { $hosts } is unknown: it may be any of the other hosts, and fail with it.
what-if-guess-own-address = Each address ({ $hosts }) was taken for a host. Pods or virtual machines that share a machine fail together, which was not tried.
what-if-guess-one-project = Each container was taken for a host. Compose runs them all on one machine, whose loss takes the cluster down.
what-if-guess-declare = Declare the hosts (--host, or Hosts in the page).
    .pasted = Declare the hosts (--host, or Hosts in the page), or also paste “kubectl get pods -o wide”.
what-if-guess-settings = A listing shows no settings, so defaults apply where you gave none.
what-if-guess-crash = If your servers restart by themselves, also try crashes (--also crash).
what-if-guess-jobs = Still running, and not part of this result: { $jobs }. If a job changes the cluster, rehearse its script.
what-if-unsaved-settings = A restart undoes these settings, because they were only changed with CONFIG SET: { $names }. Put them into the configuration file, or assume them.
what-if-cost = downtime up to { $downtime }; acknowledged writes lost: up to { $count } ({ $time } of one client’s writes).
    .count-only = downtime up to { $downtime }; acknowledged writes lost: up to { $count }.
what-if-cost-none = no downtime, and no acknowledged write was lost.
what-if-cost-no-loss = downtime up to { $downtime }; no acknowledged write was lost.
what-if-cost-unknown = downtime up to { $downtime }; the number of lost writes is unknown.
what-if-cost-recovered = After a failure: { $cost }
what-if-cost-undisturbed = Undisturbed: { $cost }
what-if-over-downtime = Downtime exceeds the limit of { $time }.
what-if-over-lost-writes = Lost writes exceed the limit of { $count }.
what-if-shared-runs = Equivalent cases (the same roles, slot counts and settings) share their runs: { $count } of the { $total } were simulated.
what-if-preconditions = Before any fault, each copy was compared with the input, and every master acknowledged { $rate } writes per second.
what-if-tried = Tried on a simulated copy, { $runs ->
        [one] once
       *[other] { $runs } times
    } each: { $faults }. A real cluster can fail in other ways.
    .lose = loss
    .isolate = isolation
    .pair = loss of two nodes
    .crash = crash and restart
    .pause = pause
    .new-address = new address
what-if-next = Looking for a fix, and trying it on a copy (--no-fix skips this).
    .large = Next: add --fix to look for a fix. Above { $max } nodes or { $max } open slots, that can take minutes.
    .no-fix = Next: run this without --no-fix, to look for a fix and try it on a copy.
    .compare = Next: try other values of a setting with “slotlab compare --vary NAME”.
what-if-stage = Trying client options…
    .plan = Looking for a fix (1/3): planning…
    .rehearsal = Looking for a fix (2/3): rehearsing its script…
    .verification = Looking for a fix (3/3): running the cases again…
what-if-more = --verbose shows every row and the assumptions{ $count ->
        [0] .
        [one] , and 1 more note.
       *[other] , and { $count } more notes.
    }
    .rows = Further rows that fail: { $count }.
    .steps = Further steps (--verbose): { $count }.
    .remarks = Warnings about the input, shown with --verbose: { $count }.

what-if-stays-up = Stays up
    .why = No master with slots is affected, so every slot is served throughout.
what-if-fails-over = Fails over
    .why = A majority of the masters remains and elects a replica.
what-if-mostly-timeout = Most of the downtime is the node timeout.
what-if-stays-down = Stays down
what-if-promoted-in-vain = A replica is promoted, but clients still cannot write to every slot.
what-if-mixed = Mixed
what-if-recovers = Recovers
    .why = Writes are refused for a while, until a replica has migrated or reconnected.
    .why-restart = The node is back before a failover, and writes succeed again.
what-if-lost-in-minority = The isolated master accepts writes until it notices that it is cut off. Those writes are lost.
what-if-lost-in-flight = Writes that had not reached the promoted replica are lost.

what-if-shared-network = shared network namespace
    .why = { $count ->
        [one] Another node uses
       *[other] { $count } other nodes use
    } the network of a container that is lost here, and cannot be reached without it.
what-if-clients-cut-off = clients reach no master
    .why = The masters still reach each other, so none of them fails over.
what-if-no-majority = no majority of masters
    .why = { $left } of { $masters } masters { $left ->
        [one] remains
       *[other] remain
    }, and it takes { $needed } to mark a node FAIL and to elect a replica.
    .why-unreachable = Clients reach { $left } of { $masters } masters, and their side needs { $needed } to keep serving and to elect a replica.
what-if-no-replica = no replica left
    .why = { $master } has no replica left that could take over its slots.
    .why-unreachable = { $master } has no replica on the clients’ side that could take over its slots.
what-if-stale-replica = replica stale or not synced
    .why = The replicas of { $master } have not synced since they started, or have been without their master for too long, so they may not take over (cluster-replica-validity-factor). Usual reasons: a recent restart, an ACL user without +psync +replconf +ping, or too few votes after CLUSTER FORGET.
what-if-failover-disabled = failover disabled
    .why = The replicas of { $master } have cluster-replica-no-failover yes.
what-if-too-few-replicas = too few replicas to write
    .why = The shard of { $master } has fewer replicas than min-replicas-to-write requires, so it refuses writes with NOREPLICAS.
what-if-no-election = no recovery in time
    .why = No replica won an election within 14 node timeouts.
    .why-promoted = A replica was promoted, but some slots were still not served after 14 node timeouts.
what-if-loses-data = Loses data
what-if-lost-unsaved = Writes that were not on disk yet are lost.
what-if-does-not-rejoin = Without its nodes.conf the server is a new node, and stays outside the cluster until somebody adds it.
what-if-replica-password = replica has the wrong password
    .why = The replicas of { $master } cannot sync, because their masterauth is not its requirepass, or it lacks their masteruser.
what-if-snapshot-version = replica cannot load the snapshot
    .why = The replicas of { $master } run a version that refuses its RDB format, so they cannot sync.
what-if-wait-unsatisfied = too few replicas for WAIT
    .why = { $master } has fewer replicas than its clients WAIT for, so no write is acknowledged.
what-if-no-address = a node has no address for another
    .why = { $node } has no address for { $peer } (noaddr), so failure reports or votes are missing. CLUSTER MEET beforehand restores it.
what-if-not-detected = failure not agreed on
    .why = The replicas of { $master } never learn that it is FAIL, because some nodes do not know or reach each other.
what-if-open-slot = open slot
    .why = Slot { $slot } is being migrated, and a promoted replica does not continue that: the keys that have moved cannot be reached. If the source fails, the importing master misses the failover and by default refuses all of its own slots. Finish the migration (redis-cli --cluster fix).
what-if-addresses-changed = only old addresses are known
    .why = The nodes look for each other at the addresses in nodes.conf. Send CLUSTER MEET with the new ones.
what-if-disk-lost = master returns as a new node
    .why = A master has lost its identity and its data, and no replica took over its slots.
what-if-unassigned-slots = unassigned slots
    .why = Some slots belong to no master.
what-if-writes-paused = writes are paused
    .why = A master still delays writes, as after CLIENT PAUSE.
what-if-writes-rejected = clients are rejected
    .why = { $master } answers a new client: { $error }
what-if-restarted-empty = master restarts without its data
    .why = The master is back before a failover, without the data since its last snapshot (all of it, if there is none), and its replicas copy that. appendonly yes prevents it.
what-if-unsynced-replica = unsynced replica promoted
    .why = A replica that does not have its master’s data wins the election.
what-if-keys-missing = keys are missing
    .why = Keys that existed before are not on the master of their slot afterwards, or will expire. Usual causes are a restart without persistence and the promotion of an unsynced replica; the run shows which.

## Assumptions

what-if-assumptions = Assumptions
what-if-settings = { $server }. Node timeout { $timeout }, latency { $latency } ms, { $rate } writes per second.
what-if-assumed = Changed for this analysis: { $settings }.
what-if-assume-copy = The copy has the nodes, roles, settings and network rules of the cluster. A few unsaved keys stand for its data, so syncs and restarts are fast. Stopped nodes stay stopped.
what-if-assume-clients = One client writes to each failing master. An isolated master has a second client on its own side.
what-if-assume-faults = A node fails when its process is killed (Kill in its menu, or SLOTLAB KILL), and a host or zone when it loses power (poweroff -f). A container is killed (docker kill) in a case of its own if other nodes depend on it. These stay down; a crash follows the restart policy. Nodes at one address share a host, unless hosts are declared.
what-if-assume-terms = Downtime lasts until all slots accept writes again. Lost writes were acknowledged but are missing after recovery.
what-if-assume-no-zones = No zones are declared, so none is tried.
what-if-assume-no-migration = One master has no replica while another has a spare one. Since that has not migrated, replica migration is off in the copy.
what-if-assume-ignored = Left out, because they differ by node or are not simulated: { $names }.
what-if-assume-script = A client writes to every shard. The script goes on after a failure, but cannot start what is lost; a wait is followed for at least { $time } once for each failure. To try a slow sync, raise repl-diskless-sync-delay.

## The fix

what-if-fix = Fix
what-if-fix-partial = Partial fix
what-if-fix-planning = Looking for a fix…
what-if-fix-none = No fix was found
what-if-fix-verifying = Not verified yet: the script is being rehearsed, and then every case is run again.
what-if-fix-verified = Verified on a copy: after the fix the cluster stays up or recovers in all { $total } cases. Longest downtime: { $longest }.
what-if-fix-guessed = This holds only if the guessed hosts are separate machines.
what-if-fix-configured = That copy starts with the new settings in its configuration. The script changes only the running servers.
what-if-fix-rehearsed = The script was rehearsed under writing clients (seeds: { $runs }). Undisturbed it loses nothing; downtime: { $downtime }.
what-if-fix-not-exposed = Each of { $cases } failures was injected at each step: none keeps the cluster down or loses data unless it already did.
what-if-fix-remains = { $count } of { $total } cases can still stay down or lose data: { $cases }.
what-if-empty-masters = { $nodes } { $count ->
        [one] has
       *[other] have
    } no slots, and so no vote: “redis-cli --cluster rebalance --cluster-use-empty-masters” changes that.
what-if-fix-few-masters = A failover needs at least three masters, so that a majority remains.
what-if-fix-one-machine = These nodes know each other by one machine’s loopback address, so no second host can join them. Build the cluster on three hosts instead.
what-if-fix-pairs = Fixes are planned for single failures. To survive any two, a cluster needs five masters with two replicas each.
what-if-fix-new-addresses = No layout helps if all nodes change their addresses at once: keep the addresses stable, or send CLUSTER MEET with the new ones afterwards.
what-if-fix-no-disks = No layout helps if all nodes lose their disks at once: use persistent volumes and keep backups.
what-if-fix-versions = A fix changes no versions: give each replica a version that can load its master’s snapshots.
what-if-fix-rejected = A planned change was rejected. { $reason }
what-if-fix-failed = It could not be completed on a copy.
what-if-fix-unsafe = Even without a failure, it can lose writes or leave the cluster down.
what-if-fix-no-gain = It does not reduce the number of cases that stay down or lose data.
what-if-fix-no-port = There is no network or free port for a new node.
what-if-fix-read-first = Before you run it
what-if-fix-how-to-run = Save this script (--save-fix FILE), and run it with bash:
what-if-find-fix = Look for a fix
what-if-fix-large = Above { $max } nodes or { $max } open slots, looking for a fix can take minutes, so it starts only on request.
what-if-fix-on-request = Next: --save-fix FILE saves the script{ $count ->
        [0] .
       *[other] , and lists its risks and prerequisites ({ $count }). Read them before you take any step.
    }
what-if-fix-sole-replica = Risk: the script moves the only replica of { $nodes }. Until another has synced, that shard has one copy of its data. Take a backup first.
what-if-fix-exposed = Risk: the cluster is exposed during line { $line } ({ $text }). { $risks }
what-if-fix-exposed-after = Risk: right after the script, failures matter that did not before. { $risks }
what-if-fix-risk-down = { $case }, the cluster can stay down ({ $cause }).
what-if-fix-risk-data = { $case }, data can be lost ({ $cause }).
what-if-fix-exposure-unknown = Risk unknown: at this size the script was rehearsed only undisturbed. A failure while it runs was not tried.
what-if-fix-start-at = First start an empty server at { $address }, with the version and configuration of { $model } and a new directory. For another address on { $host }, set { $variable }.
what-if-fix-start-on = First start an empty server (or pod) on { $host }, with the version and configuration of { $model } and a new directory. Set { $variable } to its host:port.
what-if-fix-starts-process = The script starts redis-server at { $address } (or at { $variable }) in the new directory node-{ $port }, with the main settings of { $model }. Nothing restarts it: add it to your services afterwards.
what-if-fix-starts-container = The script starts the container { $node } with the main settings of { $model }, and counts it as running on { $host }. Add it to your Compose file afterwards, with its ports and a volume.
what-if-fix-give-address = The input has no usable address for { $node }. Set { $variable } to its host:port.
what-if-fix-persist = CONFIG SET lasts only until a restart. After the script, also put { $setting } into the configuration file or command line of those nodes.
what-if-fix-persist-aof = Until the servers start with appendonly yes, a crash still loses the data. Run the script first: with that setting and no append-only file, a server starts empty.
what-if-fix-stopped-sync = If the script stops during a sync, that replica keeps cluster-replica-no-failover yes. Set it to no only when it shows master_link_status:up.
what-if-fix-stopped-migration = If the script stops early, cluster-allow-replica-migration stays off on { $nodes }.
what-if-step-set = Set { $setting } on { $node }
what-if-step-may-take-over = Replicas can then take over from a failed master.
what-if-step-can-sync = Replicas can then log in to their masters and sync.
what-if-step-keeps-data = A server that restarts with this setting loads its data from the append-only file.
what-if-step-close-slots = Finish the slot migration of { $node }
what-if-step-closes-slots = redis-cli --cluster fix moves the keys of each open slot to one master. Stop any running reshard first.
what-if-step-meet = Reconnect { $node } to { $peer }
what-if-step-meets = CLUSTER MEET restores the missing address.
what-if-step-promote = Promote { $node } with CLUSTER FAILOVER
what-if-step-move = Move { $node } with CLUSTER REPLICATE
what-if-step-add-node = Add a node on { $host }
what-if-step-promotes = { $node } becomes a master, and { $master } its replica.
what-if-step-replicates = { $node } becomes a replica of { $master }.
what-if-step-add = Add the host { $host } with a new node
what-if-step-add-in-zone = Add the host { $host } in { $zone } with a new node

## Compare

what-if-compare-title = Comparing { $setting }
what-if-compare-intro = Each value is simulated with the same { $runs } seeds and the same fault.
what-if-compare-caption = Result, downtime and lost writes: { $fault }. Needless failovers: { $pause }.
what-if-current = { $value } (current)
what-if-share = { $count } of { $runs }
what-if-not-tried = cannot be tried
what-if-no-effect = All values gave the same runs: this setting does not affect this failure, or its effect is not simulated.
what-if-dot = { $value }, seed { $seed }: { $result }
what-if-dot-lost = { $count } lost
what-if-dot-failover = failover
what-if-dot-no-failover = no failover

## Search

what-if-found = Found in run { $runs }
    .note = No step can be removed: without any one of them, the goal is not reached.
what-if-found-without-fault = The goal is reached without any fault
what-if-not-found = Not found in { $runs } runs
    .note = This does not show that it cannot happen. More runs or other faults may find it.
what-if-replica-of = { $node } (replica of { $master })
what-if-event =
    .write = A client starts writing to the shard of { $nodes }.
    .write-beside = A client on the machine of { $nodes } starts writing to its shard.
    .kill = { $nodes } is killed.
    .restart = { $nodes } is killed, and started again { $time } later.
    .pause = { $nodes } is paused for { $time }.
    .partition = A partition cuts off { $nodes } for { $time }.
    .failover = { $nodes } gets CLUSTER FAILOVER FORCE.
    .disconnect = { $nodes } stalls briefly, executes its clients’ commands, and closes their connections before it replies (CLIENT KILL).
what-if-event-wait = It counts a write only after WAIT { $count } has confirmed it.
what-if-finding-lost = The cluster has recovered, and { $count ->
        [one] 1 acknowledged write is
       *[other] { $count } acknowledged writes are
    } gone.
what-if-finding-two-masters = { $old } and { $new } both consider themselves the master of slot { $slot }.
what-if-finding-check = The check holds: { $check }
what-if-finding-data = So is all of the data that the shard had before.

## Client libraries

what-if-option-without-client = A client option needs a client library. Choose one first (--client on the command line).
what-if-option-deadline = This result is for maxTotalRetriesDuration={ $simulated }. If your code does not set it, Jedis uses the timeout times the attempts: add the option maxTotalRetriesDuration={ $derived } here.
what-if-client-no-writes = Even without a fault { $client } cannot write to { $node }: its calls get no reply. Check that clients can reach the addresses that the nodes announce.
    .error = Even without a fault { $client } cannot write to { $node }. The caller gets: { $error }
    .redirected = A client without cluster support cannot use this cluster, even without a fault: it does not follow redirections, so every write to { $node } fails with “{ $error }”. Choose a cluster client.
what-if-client-downtime = Client downtime
what-if-client-stuck = no recovery
    .sometimes = no recovery in { $count } of { $runs } runs
what-if-client-stays-down = { $client } does not recover in { $stuck } of { $total } failure cases, although the cluster does
    .also = { $client } does not recover in { $stuck } of those in which the cluster does
what-if-cluster-slow = The cluster needs more than { $time } to recover in { $slow } of { $total } failure cases
what-if-client-slow = { $client } cannot write for up to { $time }
what-if-client-over-limit = With { $client }, { $over } of { $total } failure cases exceed a limit
what-if-script-client-stuck = The client does not recover from the script, even without a failure
    .after-failure = The script finishes, but after some failures the client does not recover with the cluster
what-if-client-cause =
    .cluster-down = cluster down too long
    .no-timeout = call waits for a reply
    .queued = call stays queued
    .connecting = call waits to connect
    .stale-map = stale slot map
    .errors = calls keep failing
    .too-late = too late
    .unknown = not measured
what-if-client-why =
    .cluster-down = The cluster itself needs more than { $time } to recover.
    .no-timeout = After { $time } a call still waits for a node that does not answer: the connection stays open, and no timeout ends the call.
    .queued = After { $time } a call is still queued for the failed node: the client keeps reconnecting instead of sending it to the new master.
    .connecting = After { $time } a call still waits for a connection or a new slot map, which the client cannot get from the nodes it asks.
    .stale-map = After { $time } the client’s slot map still has the old master’s address. A failed node sends no MOVED, and nothing else has updated the map.
    .errors = After { $time } the client’s calls still fail, although the cluster accepts writes.
    .too-late = The client recovers only after more than { $time }.
    .unknown = The client’s downtime is unknown: it ran in a container that was stopped, or made too many calls to track.
what-if-client-error = The caller’s last error: “{ $error }”
what-if-client-cost = Where { $client } recovers, it cannot write for up to { $time }.
what-if-cost-cluster = The cluster itself: { $cost }
what-if-over-client-downtime = The client’s downtime exceeds the limit of { $time }.
what-if-duplicated = { $count } applied twice
    .summary = Writes that were resent and applied twice: up to { $count } per run.
what-if-failed-but-applied = { $count } failed but applied
    .summary = Writes that were applied although the caller got an error: up to { $count } per run.
what-if-advice = Client options that help: { $options }. Simulated with them, the client recovers within { $time } in { $count } of { $total } cases in which it was stuck or slow.
    .caveat = A write that times out may still be applied.
    .over-limit = That still exceeds the limit of { $time }.
    .duplicates = This library resends a command after that timeout, so a short pause of a master can apply an INCR or RPUSH twice.
what-if-advice-none = Shorter timeouts and more frequent refreshes, as far as this library has them, did not help enough in simulation. Compare other versions and libraries.
what-if-advice-running = The search for client options that help has not finished.
what-if-use-advice = Use these client options
what-if-fix-client-remains = The fix does not change the client. Cases in which it does not recover afterwards: { $count }.
what-if-settings-client = Client: { $client }.
what-if-assume-library = Each client is a model of its library. It has the masters as seeds, makes one call at a time, { $interval } ms apart, and loads its slot map about { $age } before the fault. Client downtime lasts until its next acknowledged write; after { $limit } it has not recovered. A client that is cut off with its master counts only for the writes. The real libraries were measured with killed and frozen masters, but not with partitions or lost hosts.
what-if-goal-duplicate-write = Apply a write twice
what-if-finding-duplicates = { $count ->
        [one] 1 write was
       *[other] { $count } writes were
    } applied twice: the client got no reply, and resent a command that the node had already received.
what-if-no-resend = With these options this client never resends a command that a node may have received, so it cannot apply one twice. The caller gets an error or keeps waiting, and a retry in your own code can still duplicate the write.
    .default = No client library is chosen, and the built-in client never resends a command, so it cannot apply one twice. Choose a library (--client on the command line).
    .unmeasured = The model does not resend commands with these options, but that was not measured for this release and configuration. Test the real library before you rule out duplicates.
what-if-field-client = Client library
    .none = None (cluster only)
what-if-field-client-options = Client options

## The page

what-if-watch = Watch
what-if-about-seconds = about { $count } s
what-if-about-minutes = about { $count } minutes
what-if-about-hours = about { $count } hours
what-if-tools = Question
what-if-tool-report = Will this cluster survive?
what-if-tool-compare = Which setting is right?
what-if-tool-search = Can it go wrong?
what-if-search-intro = Choose a goal and the faults that are allowed. Random schedules are played on a copy, and the first that reaches the goal is reduced to the steps it needs.
what-if-run = Run
what-if-run-again = Run again
what-if-run-with = Run with these
what-if-search = Search
what-if-cancel = Cancel
what-if-progress = { $done } of { $total } runs
what-if-running = Simulating…
what-if-cancelled = Cancelled after { $done } of { $total } runs. The results are incomplete.
what-if-outdated = Out of date: the cluster or your input has changed.
what-if-large = { $total } runs take { $time } on one core.
what-if-more-cases = { $count } more cases are in the CSV file. The worst are shown.
what-if-watch-case = Watch: { $case }
what-if-preview = Preview. The running cluster is not changed.
what-if-apply = Apply fix
what-if-watch-fix = Watch with the fix
what-if-applied = The fix was applied to your cluster.
what-if-undo = Undo the fix
what-if-build = Build a cluster
what-if-copy-report = Copy report
what-if-copy-link = Copy link
what-if-share-results = Share these results
what-if-copied = Copied.
what-if-show-fix = Show the fix
what-if-save-csv = Download CSV
what-if-save-svg = Download SVG
what-if-plot = Dot plots. Each dot is one run; select it to watch that run.
what-if-watching = You are watching a copy: { $title }
what-if-with-fix = { $case }, with the fix
what-if-back = Back to What if
what-if-open = Open “What if”
what-if-zones-hint = To declare a zone, select a node in the Hosts view and choose the zone of its host.
what-if-field-seeds = Runs per case
what-if-field-runs = Runs at most
what-if-field-pairs = Node pairs
what-if-field-node-timeout = Node timeout (ms)
what-if-field-latency = Latency, one way (ms)
what-if-field-rate = Writes per second
what-if-field-wait = WAIT for this many replicas
what-if-field-conf = Other directives, or a whole redis.conf
    .example = # For example: appendonly yes
what-if-field-vary = Setting
what-if-field-directive = Directive
what-if-field-values = Values
what-if-field-values-ms = Values (ms)
what-if-field-case = Fault
what-if-field-pause = Pause (ms)
what-if-field-goal = Goal
what-if-field-check = Check
what-if-field-faults = Allowed faults
what-if-vary-timeout = Node timeout
what-if-vary-replicas = Replicas per master
what-if-vary-coverage = Full coverage
what-if-vary-latency = Latency
what-if-vary-other = Another directive
what-if-goal-lost-write = Lose an acknowledged write
what-if-goal-two-masters = Two masters for one slot
what-if-goal-check = A lesson check
what-if-fault =
    .kill = Kill
    .restart = Kill and restart
    .pause = Pause
    .partition = Partition
    .failover = Forced failover
    .disconnect = Closed connection
what-if-no-faults = Allow at least one fault.
what-if-tool-rehearse = What can go wrong in this procedure?
what-if-rehearse-intro = Runs a script on copies of this cluster: undisturbed, then with each failure at each step.
what-if-title-no-verdict = No verdict
what-if-wait = Let 10 seconds pass
what-if-changed-since-pasted = You changed this cluster after pasting it, so the results are about this lab and not about the listing.
what-if-share-of-slots = up to { $share } of slots
what-if-same-result = This row stands for { $names }.
what-if-cannot-watch = This run cannot be watched: it could not be recorded with the same result. Recordings replace passwords, which can change what a script does.
what-if-tag-restarts = restarts
what-if-tag-new-address = new IP
what-if-field-also = Also try
    .crash = Crashes
    .pause = Pauses
    .new-address = New addresses
what-if-field-max-downtime = Max downtime (ms)
what-if-field-max-lost-writes = Max lost writes
what-if-no-limit = no limit
what-if-field-hosts = Hosts, one per line
    .example = NAME=NODE,NODE
what-if-field-zones = Zones, one per line
    .example = NAME=HOST,HOST
what-if-declare-hosts = Declare hosts
what-if-hosts-declared = Hosts and zones as declared here.
what-if-field-procedure = Procedure
what-if-field-script = Shell script
    .example = # Paste a bash script that uses redis-cli or docker.
what-if-field-no-failures = Without failures
what-if-own-script = My script
what-if-lab-file = File: { $path }
what-if-example =
    .rolling-restart-careless = Example: careless restart
    .rolling-restart = Example: rolling restart
    .scale-in = Example: scale-in
    .upgrade = Example: version upgrade
what-if-example-project = Example procedures
what-if-open-example = Open the example project
what-if-restore-example = Discard my edits
what-if-hint-saved = What you type is saved in this browser.
what-if-hint-example = This example may not fit the open lab.
what-if-hint-file = To edit this script, open Files.
what-if-hint-no-file = The open lab has no such file.
what-if-fix-script-label = The fix as a script
what-if-copy-script = Copy script
what-if-save-script = Download script
what-if-link-no-script = Links do not contain the script that you typed. Send it separately.
what-if-link-omits = Left out of links, because it is too long or a password: { $names }. It still applies here.
what-if-link-lacked = The link that you opened left out options of its sender ({ $names }), so these results may differ from theirs.
