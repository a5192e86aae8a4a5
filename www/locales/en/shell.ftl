### What the console says beside the programs it runs.

shell-does-cli = connect to a node; -c follows redirections
shell-does-create = create a cluster
shell-does-check = check that all slots are covered
shell-does-reshard = move slots to another master
shell-does-ps = list running containers
shell-does-exec = run a command in a container
shell-does-kill = kill a container
shell-does-pause = pause a container
shell-does-compose-ps = list services and their ports
shell-does-stop = stop some or all services
shell-does-down = remove all containers; -v also removes named volumes
shell-does-logs = show container logs
shell-does-exit = exit redis-cli or a container’s shell
shell-help = Commands work with pipes, loops, variables and your project’s scripts. At the redis-cli prompt, type any Redis command.
shell-does-up = start services as the files are now
shell-there-is = Type docker help to see what you can run.
shell-not-here = { $line }: not simulated.

shell-is-redis = That is a Redis command. Try: { $line }
shell-no-docker = These servers run without Docker: only redis-cli and Redis commands are available.
shell-is-called = { $count ->
    [one] Docker name
   *[other] Docker names
  }: { $list }
shell-addresses = Servers: { $list }
shell-sent-on = Redirected to { $node }, which refused the connection.
shell-closed = The connection was closed. Press Enter to retry.
shell-bytes = “{ $text }” (as bytes without --raw)
shell-search = Search:
shell-is-down = { $node } has been down since { $at } s.
shell-is-frozen = { $node } has been frozen since { $at } s.
shell-is-loading = { $node } is still loading its data.
shell-is-out-of-reach = { $node } has been unreachable since { $at } s.
shell-inside = Connect from its side
shell-let-time-go = Keep playing
shell-go-on = Connect to { $node }

shell-type = Type a command
shell-type-past = New run from this moment
shell-more = All lines
shell-to-step = Go to the next step
shell-open = Open or close the console
shell-close = Close the console
shell-height = Console height
shell-to-end = To the end
shell-watch-boot = Watch it boot
shell-key-runs = runs it
shell-key-ends = interrupts it
shell-key-leaves = leaves the prompt
shell-key-marks = selects a node
shell-key-takes = types it
shell-key-pauses = pauses
shell-key-plays = plays
shell-key-tab = Complete the line
shell-key-older = Previous line
shell-key-newer = Next line
shell-key-interrupt = Interrupt the command
shell-waits = Waiting for { $node }. Ctrl-C cancels.
shell-busy-paused = Time is paused. Press Play or Ctrl-C.
shell-busy = A command is running. Ctrl-C interrupts it.
