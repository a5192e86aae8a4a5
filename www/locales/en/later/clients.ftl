# Client libraries and their options.

## Errors

client-error-library = Unknown client library "{ $name }". Known clients: { $known }.
client-error-version = No model is close to the version "{ $name }". Known versions: { $known }.
client-error-option = Unknown option "{ $name }" for { $client }. Known options: { $known }.
client-error-assignment = The client option "{ $name }" has no value. Write NAME=VALUE.
client-error-switch = { $name } must be on or off, not "{ $value }".
client-error-count = { $name } must be a whole number from { $min } to { $max }, not "{ $value }".
client-error-duration = { $name } must be a duration from { $min } to { $max }, not "{ $value }". Examples: { $choices }.

## Options

client-help-command-timeout = Give up on a command after
client-help-queue-timeout = Give up on an unsent command after
client-help-reject-in-flight = Time out sent commands too
client-help-socket-timeout = Close an unresponsive connection after
client-help-connect-timeout = Give up connecting after
client-help-refresh-period = Reload the map every
client-help-max-map-age = Reload a map that is older than
client-help-adaptive-refresh = Reload on redirects and reconnects
client-help-refresh-after-reconnecting = Reload the map after reconnecting for
client-help-max-redirects = Redirects to follow
client-help-max-retries = Retries per command
client-help-max-attempts = Attempts per command, including the first
client-help-retry-deadline = Stop retrying after
client-help-retry-delay = Wait before resending a command
client-help-disable-replay = Drop new commands while disconnected
client-help-reject-while-disconnected = REJECT_COMMANDS: fail instead of resending
client-help-disable-offline-queue = Fail at once while disconnected

## Default behaviour

client-about-default = Slotlab's own client gives up after 500 ms, reloads its slot map after each failure and never resends. Many real libraries take much longer to recover.
client-about-standalone = A client without cluster support talks to one node and has no slot map. Other masters' keys fail with MOVED, and it cannot follow a failover. No setting changes that: use your library's cluster client.
client-about-lettuce = By default, { $client } never reloads its slot map. A dead master sends no MOVED, so each command waits 60 s for it and fails. Set both a short timeout and a periodic refresh.
client-about-lettuce-adaptive = By default, { $client } reloads its slot map after five reconnect attempts, but a command that is already queued still waits 60 s. A frozen master keeps its connection open and triggers no reload. Set both a short timeout and a periodic refresh.
client-about-jedis = By default, { $client } waits 2 s for a reply, tries up to five times within 10 s, and reloads its slot map after two connection errors in a row. It recovers without changes, but a resent write can be applied twice.
client-about-redis-py = By default, { $client } reloads its slot map and resends after a connection error, so it recovers when a master is killed. It has no timeout, so a frozen master blocks the call indefinitely. Set socket_timeout.
client-about-redis-py-timeout = By default, { $client } waits 5 s for a reply. After a timeout or a connection error it reloads its slot map and resends, up to ten times. It recovers without changes, but a resent write can be applied twice.
client-about-ioredis = By default, { $client } reloads its slot map and resends when a connection closes, but waits indefinitely for a frozen master. Set socketTimeout or slotsRefreshInterval. commandTimeout only fails the call, and the write may still be applied later.
client-about-node-redis = { $client } reloads its slot map only after a redirect, and a dead or frozen master sends none. No setting makes it recover while that master is down. Upgrade to 6.4, or create a new client when calls keep failing.
client-about-node-redis-refresh = By default, { $client } reloads its slot map after 5 s of reconnecting, but waits indefinitely for a frozen master. Set socketTimeout with a reconnectStrategy and a pingInterval, as the snippet does. Each command that is sent restarts that timeout, so it may never expire in a busy application.
client-about-go-redis = By default, { $client } reloads its slot map after a redirect, or once the map is { $seconds } s old. Connection errors trigger no reload, so calls fail until then. Shorten ClusterStateReloadInterval, and ReadTimeout for a frozen master.

## What was compared

client-evidence = This is a model of { $client }. Its recovery from a killed or frozen master and its duplicate writes were compared with release { $version } on real servers, with default options.
client-evidence-limits = Partitions and resharding were not compared. Concurrent calls and pipelines are not simulated.
client-evidence-none = This is a generic model of a client. It was not compared with a real library.

## Notes on a result

client-in-place-of = { $client } in place of { $name }
client-note-version = { $name } is simulated with the model of { $client }, which was measured with release { $version }. Your release may have other defaults and options.
client-note-unmeasured = The real library was not measured with { $options }. The result follows its source code and is no guarantee.
    .recovery = The real library's recovery was not measured with { $options }, so the downtime is no guarantee.
    .duplicates = Duplicate writes were not measured with { $options }, so the real library may apply a write twice where the model does not.
client-note-replay-filter = replayFilter does not prevent duplicate writes: Lettuce still resends unanswered commands. The option for that is disconnectedBehavior=REJECT_COMMANDS.
client-note-go-ignored = In a go-redis cluster client, “{ $name }: -1” keeps the default of { $default }. Use -2 to turn the timeout off.
client-note-go-zero = This result is for “{ $name }: { $value }” in Go. In go-redis 0 selects the default; if your code has 0, leave the option out here.
