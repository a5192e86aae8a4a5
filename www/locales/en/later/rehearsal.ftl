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
    .as-before = With or without the script, one failure can keep the cluster down or lose data
what-if-script-over-limit = The script exceeds a limit
what-if-script-no-change = The script changes nothing in the simulated cluster
what-if-script-needs-keys = The script finishes, but what it does to your own keys and functions is unknown: the copy does not have them
    .why = Line { $lines } depends on them, so the script cannot pass.
what-if-script-ignores-errors = The script finishes, but goes past errors
what-if-script-passes-undisturbed = The script finishes and the simulated cluster is up; no failure was tried
what-if-script-passes = The script finishes, and no line exposes the cluster to the failures that were tried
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
what-if-script-containers = The pasted nodes run in these simulated containers: { $names }.
what-if-script-advice-replica = With one replica, a shard is exposed whenever either node is down or syncing, however careful the script. A second replica avoids that.
what-if-script-advice-majority = To keep a majority, fail over before stopping a master, and to a replica on a host without other masters.
what-if-script-period = Since that is many runs, each failure is tried with one seed in { $period }.
what-if-script-no-failures = No failure was injected.
what-if-script-shared = Another { $count }, in shards that the script does not change, are equivalent to one of these.
what-if-script-crlf = The script has CRLF or CR line endings, which bash rejects. It was rehearsed with LF: convert it before you run it.
what-if-script-next = Next: change the script or the cluster, and rehearse again.
    .save = Next: make the script change both, with CONFIG SET and then CONFIG REWRITE or an edit of the file, and rehearse again.
what-if-script-tried = Tried in simulation: { $cases } single failures at each step, then a restart of { $count } of the { $nodes } nodes from their files. Your own data, load and file permissions were not.
    .undisturbed = Tried in simulation: the script, then a restart of { $count } of the { $nodes } nodes from their files. Your own data, load and file permissions were not.
    .password = Clients are assumed to use the new password from line { $lines } on.
    .read = Line { $lines } reads keys or sizes, which differ on your servers. What the script does with other answers was not tried.
    .rewrite = CONFIG REWRITE is assumed to have permission to replace the file.
what-if-script-instead = To rehearse it, write this in its place:
    .guess = The input does not show which node is meant, so check the name. Write this in its place:
    .pod = A real pod may also get a new address or lose its disk, which a report tries with --also new-address. To rehearse the restart, write this in its place:
    .copy = A copy out of a container changes nothing in it. Write this in its place:
    .unknown = Remove it if it does not affect Redis. Otherwise use redis-cli, or docker stop, start or restart, as in:
    .no-docker = To rehearse a restart, use a pasted listing or a Compose project.

what-if-restart = After the script, restarting a node breaks the cluster
    .label = until a node restarts
    .node = { $node } was restarted from its files.
    .start = It does not start. { $what }
    .login = Clients of the user “{ $what }” can no longer log in as before.
    .down = Some slots stay down.
    .rejected = New clients get “{ $what }”.
    .data = Data is lost.
    .sync = The replica { $what } cannot sync.
    .setting = { $name } (line { $line })
    .unsaved = The running servers and their files differ in { $names }.
    .earlier = Restarting a node loses data or service in this cluster, also without the script.

what-if-untried = Check that change on a test server, and rehearse the script without it.
    .setting = Line { $line } changes { $name } on { $node }, and the effect of that is not simulated.
    .memory = Line { $line } changes { $name } on { $node }. The effect depends on real memory use, which is not simulated.
    .excess = The pasted INFO shows { $used } MB in use, above the new limit of { $limit } MB: Redis would evict keys or refuse writes.
    .user = Line { $line } removes or restricts the user “{ $name }” on { $node }. Which commands and keys your applications need is unknown.
    .unlisted-user = Line { $line } removes or restricts the user “{ $name }”. A listing shows no users, so the effect is unknown.
    .default = Line { $line } sets { $name } to the default, which the copy already has, so no change was tried. If your servers have another value, paste their CONFIG GET. Otherwise rehearse without that line.
    .file = Line { $line } changes { $name }, which may affect a real server but does not reach a simulated one.
    .service = Line { $line } applies a change of { $name } in the Compose file, and the effect of that is not simulated.
    .definition = Line { $line } changes the Compose service of { $node }, which takes effect only when its container is recreated. To rehearse that, add: docker compose up -d { $name }
    .address = At line { $line }, Docker may give { $node } the address that { $name } had. That order was not tried, and nodes that swap addresses can lose each other.
    .fix-addresses = Give each node a fixed ipv4_address, or stop and start one container at a time.
    .rewritten = Line { $line } edits the configuration file of { $node } after CONFIG REWRITE, whose text is not simulated.
    .option = Line { $line } saves { $name } on { $node }, but the option --{ $name } in the project may override the file at the next start.
    .shared = Line { $line } saves { $name } in a file that { $node } shares with nodes that have another value. That is not simulated.
