# The console's shell: waiting commands, and what the simulator itself says in a terminal.

shell-does-inspect = show a container’s state and address
shell-does-run = start a container without Compose
shell-does-network = manage networks; disconnect cuts a container off
shell-continue = Continue the command, or press Ctrl-C
shell-queued = { $count ->
        [one] 1 command is waiting for the one before it.
       *[other] { $count } commands are waiting for the one before them.
    } Ctrl-C cancels.
shell-skipped-output = { $count ->
        [one] 1 pasted line had no prompt, so it was taken as output and not run.
       *[other] { $count } pasted lines had no prompt, so they were taken as output and not run.
    }
shell-paste-too-long = Nothing was run: at most { $lines } lines and { $bytes } bytes can wait. Paste the text in parts.

shell-instead-benchmark = To write many keys, use a for loop or the Keys tab.
shell-instead-editor = Add and edit files in the Files panel, or write one with cat > FILE <<EOF.
shell-instead-partition = Only iptables -F works, alone on a line: it removes all network faults. To add one, use Cut off in a node’s menu, or docker network disconnect.
shell-instead-watch = Use a loop: while true; do COMMAND; sleep 1; done
shell-instead-jq = Use docker inspect -f, grep or awk.
shell-instead-make = Type the commands of the Makefile’s target.

shell-note-syntax = The shell cannot read this: it has a syntax error, or uses select or coproc, which are not simulated.
shell-note-limit = This exceeds Slotlab’s limit of { $max } { $unit ->
        [work] steps in one text program or pattern
        [bytes] bytes in one text
        [words] words in a range or an array
        [columns] columns in a formatted value
        [levels] levels of nesting
        [yes] lines from yes
        [networks] networks
       *[steps] steps in a script
    }.
shell-note-hidden-files = With more than { $max } servers, Slotlab shows a running server’s nodes.conf only inside its container.
shell-note-ls = ls -l: owners, sizes and dates are not simulated.
shell-note-skipped = { $line }: not simulated, and not needed here. Skipped.
shell-note-built = The image is ready. The build’s output is not simulated.
shell-note-background = The server runs in the background, because there is only one terminal here.
shell-note-attached = The containers keep running in the background, because there is only one terminal here. To follow their logs, run docker compose logs -f.
shell-note-editor = Editors are not simulated. { $path } has the text that the article gives it.
shell-note-data-file = { $path }: this change is not simulated. Stop the server before editing or deleting the file, or use CLUSTER RESET.
shell-note-follow = logs -f: following is not simulated here. These are the lines so far.
shell-note-log-limit = Only the last 2,000 or so lines of this log were kept.
shell-note-waiting = { $name } is still waiting for its dependencies after five minutes.
shell-note-containers = A lab can have at most { $limit } servers.
shell-note-port = Another container of this lab has that port. To start from nothing, run docker compose down, or choose Empty lab in the list of labs.
shell-note-create-again = The cluster already exists, so the container that creates it will report “is not empty”, as with real Docker. To start over, run docker compose down -v first.

procedure-empty = The script has no commands.
procedure-too-large = The script is larger than { $max } KiB.
procedure-syntax = Line { $line } of the script has a syntax error, or syntax that is not simulated.
procedure-not-simulated = Line { $line } of the script uses “{ $what }”, which is not simulated.
procedure-input = Line { $line } of the script waits for input. Pass the answer as an option, such as --cluster-yes, or through a pipe.
procedure-never-ends = The script does not end: it was stopped at line { $line }. It may run for { $minutes } simulated minutes and start { $calls } programs, and its loops must wait for something.
procedure-failed = The script exited with code { $code } at line { $line }.
procedure-failed-with = The script exited with code { $code } at line { $line }: { $output }
procedure-gap-deletes = { $place }: The start-up command of { $node } deletes or replaces its data or cluster state ({ $what }). A restart would lose them, which is not simulated. Remove that step.
procedure-gap-starts-once = { $place }: The start-up command of { $node } works only the first time, so a restart would fail. Make it repeatable, for example with mkdir -p.
procedure-gap-tmpfs = { $place }: { $node } keeps its files in memory ({ $what }). A restart would lose them, which is not simulated. Use a volume.
procedure-gap-storage = { $place }: The data and the nodes.conf of { $node } are not on the same volume ({ $what }). Losing only one of them is not simulated. Put both on one volume.
procedure-gap-shared = { $place }: { $node } shares its data files with another server ({ $what }). After a restart it can load the data of another shard, which is not simulated. Give each node its own directory.
procedure-gap-setting = { $place }: { $node } uses “{ $what }”, which is not simulated and can change the result.
procedure-gap-versions = { $place }: The snapshot compatibility of these releases is not simulated ({ $what }), and it decides whether a replica can sync. Use one release for all nodes.

block-skipped-install = Not run, as it installs Redis.
block-wait-comment = { $count ->
    [one] Wait 1 second
   *[other] Wait { $count } seconds
}
block-skipped-login = Not run, as the shell has only one user.
block-skipped-network = Not run, as nothing uses this network.
block-skipped-placeholder = Not run, as it has a placeholder.
block-skipped-repeated = Not run, as the next command repeats it with its output.
shell-note-create-cluster = Redis’s script create-cluster is not part of this lab. Instead of “start”, run: for p in {"{"}30001..30006{"}"}; do redis-server --port $p --cluster-enabled yes --cluster-config-file nodes-$p.conf --daemonize yes; done
    Instead of “create”, run: redis-cli --cluster create 127.0.0.1:{"{"}30001..30006{"}"} --cluster-replicas 1
