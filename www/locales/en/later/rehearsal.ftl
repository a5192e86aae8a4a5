### The rehearsal of a script.

what-if-script = Script
what-if-undisturbed = Undisturbed
what-if-crashes = crashes
what-if-is-lost = fails
what-if-in-runs = ({ $count } of { $runs } runs)
what-if-moment-before = Already before the script
what-if-moment-after = After the script
what-if-moment-other = Other failures during the script
what-if-moment-line = At line { $line }: { $text }
what-if-moment-function = At line { $line }, called from line { $caller }: { $text }
what-if-script-loses-data = The script loses data, even without a failure
what-if-script-stays-down = The script leaves the cluster down, even without a failure
what-if-script-fails = The script exits with an error, even without a failure
what-if-script-splits-passwords = After the script the nodes have different passwords, so clients cannot log in to all of them
what-if-script-changes-address = The script changes { $name } on { $node }, and the effect of that is not simulated.
what-if-script-breaks-start = After the script a server no longer starts
    .why = { $node } refuses its configuration: { $error }
what-if-script-breaks-sync = The script breaks replication, at the latest when a replica reconnects
    .why = { $node } cannot sync on a new connection. Usual causes are masterauth, ACL permissions, versions and maxclients.
what-if-script-loses-writes = The script can lose acknowledged writes, even without a failure
what-if-script-exposes = The cluster is exposed at { $count ->
        [one] line
       *[other] lines
    } { $lines }: one failure there keeps it down
what-if-script-exposes-data = The cluster is exposed at { $count ->
        [one] line
       *[other] lines
    } { $lines }: one failure can lose data
what-if-script-weak-after = After the script, one failure can keep the cluster down or lose data
what-if-script-over-limit = The script exceeds a limit
what-if-script-no-change = The script changes nothing in the cluster
what-if-script-needs-keys = The script finishes, but what it does to your own keys and functions is unknown: the copy does not have them
what-if-script-ignores-errors = No risk was found, but the script goes past errors
what-if-script-passes-undisturbed = The script finishes and the cluster is up; no failure was tried
what-if-script-passes = The script finishes, and no line exposes the cluster to a single failure
what-if-script-no-effect = The script changed nothing, and line { $line } failed: { $error }
what-if-script-warning = Line { $line } failed, and the script went on: { $error }
what-if-script-loss-line = Data is first missing after line { $lines }.
what-if-script-outage-lines = An outage begins at { $count ->
        [one] line
       *[other] lines
    } { $lines }.
what-if-script-before-after = Single failures that keep the cluster down or lose data: { $before } before the script, { $after } after it.
what-if-script-intro = The script takes { $time }. Steps (commands, and the role changes and syncs that follow): { $steps }. Seeds: { $runs }.
what-if-script-failures = Each of { $cases } failures is injected before it, at each step, and after it.
what-if-script-downtime = The script itself causes up to { $time } of downtime. { $title }
what-if-script-containers = (Pasted nodes run in simulated containers. For ssh, systemctl or kubectl, write docker restart, stop or start with one of: { $names }.)
what-if-script-advice-replica = With one replica, a shard is exposed whenever either node is down or syncing, however careful the script. A second replica avoids that.
what-if-script-advice-majority = To keep a majority, fail over before stopping a master, and to a replica on a host without other masters.
what-if-script-period = Since that is many runs, each failure is tried with one seed in { $period }.
what-if-script-no-failures = No failure was injected.
what-if-script-shared = Another { $count }, in shards that the script does not change, are equivalent to one of these.
