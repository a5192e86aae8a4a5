### What the console says beside the programs it runs.

shell-help = What there is here. At the prompt of redis-cli, type any Redis command.
shell-does-cli = talk to a node; with -c to the whole cluster
shell-does-create = make a cluster of servers
shell-does-check = see whether every slot has an owner
shell-does-reshard = move slots to another master
shell-does-ps = the containers that run
shell-does-exec = run something in a container
shell-does-kill = end a container at once
shell-does-pause = freeze a container
shell-does-compose-ps = the services, with their ports
shell-does-stop = stop services, or all
shell-does-up = start what does not run
shell-does-down = remove all containers; with -v their named volumes, too
shell-does-logs = what the containers have printed
shell-does-exit = leave redis-cli, or the shell of a container

shell-there-is = There are redis-cli, docker and docker compose. Type docker help to see what they do here.
shell-is-redis = That is a Redis command. Try: { $line }
shell-not-here = { $line }: does nothing in this lab.
shell-no-docker = These servers run without Docker: there are only redis-cli and the node's own commands.
shell-is-called = { $count ->
    [one] Its name in Docker
   *[other] Their names in Docker
  }: { $list }
shell-addresses = Servers: { $list }
shell-sent-on = Redirected to { $node }, which refuses the connection.
shell-closed = The connection was gone. Enter runs it again.
shell-bytes = “{ $text }” (as bytes without --raw)
shell-search = Search:
shell-is-down = { $node } has been down since { $at } s.
shell-is-frozen = { $node } has been frozen since { $at } s.
shell-is-loading = { $node } is still reading its files.
shell-is-out-of-reach = { $node } has been out of reach since { $at } s.
shell-inside = Ask from inside
shell-let-time-go = Let time run
shell-go-on = Connect to { $node }

shell-type = Type a command
shell-type-past = New run from this moment
shell-more = All lines
shell-to-step = To the next step
shell-open = Open or close the console
shell-close = Close the console
shell-height = Height of the console
shell-to-end = To the end
shell-watch-boot = Watch it boot
shell-key-runs = runs it
shell-key-ends = ends it
shell-key-leaves = leaves the prompt
shell-key-marks = marks a node
shell-key-takes = types it
shell-key-pauses = pauses
shell-key-plays = plays
shell-key-tab = Complete the line
shell-key-older = Line before
shell-key-newer = Next line
shell-key-interrupt = End what runs
shell-waits = Waiting for { $node }. Ctrl-C ends it.
shell-busy-paused = Time is paused. Play, or Ctrl-C.
shell-busy = Something runs here. Ctrl-C ends it.
