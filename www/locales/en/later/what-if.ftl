### The topic "What if", and the commands check, compare and search.

## Configuration files

what-if-other-version = The cluster is simulated as { $version }, which has no directive “{ $name }”. These versions have it: { $known }. Choose the version that you run (--server on the command line).
what-if-needs-file = “{ $name }” names a file that cannot be read here. Replace that line with the contents of the file.

## Errors

what-if-no-cluster = There is no cluster yet: no node has slots. Create one first.
what-if-down = The cluster is down already: { $count } of 16384 slots are not served. Restore the cluster first.
what-if-down-with-settings = With these settings and network rules a copy of the cluster goes down even without a fault: { $count } of 16384 slots refuse writes.
what-if-step-timeout = A change to { $node } did not finish: it did not start, join or sync with its master.
what-if-unknown-setting = “{ $name }” is not a setting. Use a directive of redis.conf, such as cluster-node-timeout.
what-if-invalid-directive = { $name } “{ $value }”: { $reason }
what-if-out-of-range = { $name }: “{ $value }” is not a number from { $min } to { $max }.
what-if-unknown-choice = { $name }: “{ $value }” is none of { $known }.
what-if-invalid-seeds = seeds: “{ $value }” is not a count such as 20, or a range such as 20..40 (without its end) of at most a million seeds.
what-if-value-count = Give 1 to { $count } values, with commas between them.
what-if-invalid-check = The goal is not lost-write, two-masters or a valid lesson check: { $reason }
what-if-too-many-pairs = Pairs can be tried for at most { $count } nodes.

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
what-if-all-survive = The cluster survives all { $total } failure cases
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

what-if-stays-up = Stays up
    .why = No master with slots is affected, so every slot is served throughout.
what-if-fails-over = Fails over
    .why = A majority of the masters remains and elects a replica.
what-if-mostly-timeout = Most of the downtime is the node timeout.
what-if-stays-down = Stays down
what-if-promoted-in-vain = A replica is promoted, but clients still cannot write to every slot.
what-if-mixed = Mixed
what-if-recovers = Writes are refused for a while, until a replica has migrated or reconnected.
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
what-if-stale-replica = replica too stale
    .why = The replicas of { $master } have been without their master for too long, or never synced, so they may not take over (cluster-replica-validity-factor).
what-if-failover-disabled = failover disabled
    .why = The replicas of { $master } have cluster-replica-no-failover yes.
what-if-too-few-replicas = too few replicas to write
    .why = The shard of { $master } has fewer replicas than min-replicas-to-write requires, so it refuses writes with NOREPLICAS.
what-if-no-election = no recovery in time
    .why = No replica won an election within 14 node timeouts.
    .why-promoted = A replica was promoted, but some slots were still not served after 14 node timeouts.

## Assumptions

what-if-assumptions = Assumptions
what-if-settings = Node timeout { $timeout }, latency { $latency } ms, { $rate } writes per second.
what-if-assumed = Changed for this analysis: { $settings }.
what-if-assume-pasted = A pasted listing carries no configuration, latency or load. Unless you set them, it gets Redis’s defaults and a fast network.
what-if-assume-copy = The copy has the nodes, roles, settings and network rules of the cluster, but no keys. Its replicas are in sync if they can be, and stopped nodes stay stopped.
what-if-assume-clients = One client writes to each failing master. An isolated master has a second client on its own side.
what-if-assume-faults = A node fails when its process is killed (Kill in its menu, or SLOTLAB KILL), and a host or zone when it loses power (poweroff -f). A container is killed (docker kill) in a case of its own if other nodes depend on it. Nothing is restarted. Nodes at one address share a host, unless hosts are declared.
what-if-assume-terms = Downtime lasts until all slots accept writes again. Lost writes were acknowledged but are missing after recovery.
what-if-assume-no-zones = No zones are declared, so none is tried.

## The fix

what-if-fix = Fix
what-if-fix-partial = Partial fix
what-if-fix-planning = Looking for a fix…
what-if-fix-none = No fix was found
what-if-fix-verifying = Not verified yet: every case is being run again with these steps.
what-if-fix-verified = Verified on a copy: stays up or fails over in all { $total } cases. Longest downtime: { $longest }.
what-if-fix-remains = { $count } of { $total } cases can still stay down: { $cases }.
what-if-fix-few-masters = A failover needs at least three masters, so that a majority remains.
what-if-fix-one-machine = These nodes know each other by one machine’s loopback address, so no second host can join them. Build the cluster on three hosts instead.
what-if-fix-pairs = Fixes are planned for single failures. To survive any two, a cluster needs five masters with two replicas each.
what-if-step-run = Run { $command } on { $node }
what-if-step-promotes = { $node } becomes a master, and { $master } its replica.
what-if-step-replicates = { $node } becomes a replica of { $master }.
what-if-step-add = Add the host { $host } with a new node
what-if-step-add-in-zone = Add the host { $host } in { $zone } with a new node
what-if-step-joins = { $node } joins with CLUSTER MEET, and becomes a replica of { $master } with CLUSTER REPLICATE.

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
what-if-event-wait = It counts a write only after WAIT { $count } has confirmed it.
what-if-finding-lost = The cluster has recovered, and { $count ->
        [one] 1 acknowledged write is
       *[other] { $count } acknowledged writes are
    } gone.
what-if-finding-two-masters = { $old } and { $new } both consider themselves the master of slot { $slot }.
what-if-finding-check = The check holds: { $check }

## The page

what-if-watch = Watch
what-if-about-seconds = about { $count } s
what-if-about-minutes = about { $count } minutes
what-if-about-hours = about { $count } hours
what-if-tools = Analysis
what-if-tool-report = Report
    .title = Will this cluster survive?
what-if-tool-compare = Compare
    .title = Which setting is right?
what-if-tool-search = Find a failure
    .title = Can it go wrong?
what-if-search-intro = Choose a goal and the faults that are allowed. Random schedules are played on a copy, and the first that reaches the goal is reduced to the steps it needs.
what-if-run = Run
what-if-run-again = Run again
what-if-run-with = Run with these
what-if-search = Search
what-if-cancel = Cancel
what-if-progress = { $done } of { $total } runs
what-if-running = Simulating…
what-if-cancelled = Cancelled after { $done } of { $total } runs. The results are incomplete.
what-if-outdated = Out of date: the cluster or the settings have changed.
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
what-if-field-pairs = Also lose every pair of nodes
what-if-field-node-timeout = Node timeout (ms)
what-if-field-latency = Latency, one way (ms)
what-if-field-rate = Writes per second
what-if-field-wait = WAIT for this many replicas
what-if-field-conf = Other directives, separated by ;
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
what-if-no-faults = Allow at least one fault.
