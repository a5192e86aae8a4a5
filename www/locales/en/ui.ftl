### The words of the page. What Redis, redis-cli and Docker print is not here: it is never translated.

## Top bar

brand = Slotlab
server-version = Server version
    .hint = Another version starts this lab again. The present run is kept.
server-mixed = Several versions
server-by-tag = By image tag
server-unknown = “{ $name }” is not a simulated server. Choose one of { $all }.
page-title = Slotlab: a Redis Cluster in your browser
skip-to-stage = Skip to the cluster
skip-to-prompt = Skip to the prompt
state-nothing = Nothing is running
virtual-time = virtual time
transport = Playback
go-start = Back to the start (Home)
go-play = Play (Space)
go-pause = Pause (Space)
go-next = Next chapter (.)
go-now = Back to now
speed = Speed
speed-spoken = Speed { $speed }
# Each in its own words, in every file: to name a language, a page shall not have to fetch it.
language-en = English
language-ko = 한국어
share = Share
theme-light = Light theme
theme-dark = Dark theme
more-title = More
rail-toggle = Lab panel ([)

## Lab

lab = Lab
files = Files
editor = Editor, { $file }
editor-keys = Tab indents, Shift+Tab outdents, Esc leaves the editor.
remarks = Warnings
file-remarks =
    { $count ->
        [one] 1 warning
       *[other] { $count } warnings
    }
remarks-none = No problems found.
boot = Boot
boot-changed = Apply and boot
boot-anew = Boot again
boot-says = Starts the containers that the files define.
boot-keeps = Every server restarts empty. The current run is saved: Undo restores it.
lab-tutorial-6 = Six nodes, one laptop
lab-three-hosts = Three hosts, six nodes
lab-bus-port-forgotten = Docker network: the missing port
lab-by-hand = Six servers, no cluster yet
lab-three-masters = Three masters, no replicas
lab-three-zones = Three zones, six hosts

## Stage

stage = Cluster
client = client
ring-whole = Ring: all slots are served
ring-held = Ring: all slots have a working master, and some writes are paused
ring-split = Ring: all slots have a working master, but some connections are blocked
ring-holes = Ring: { $count } slots are not served
spoken-master =
    Master { $name }, { $slots ->
        [0] no slots
        [one] 1 slot
       *[other] { $slots } slots
    }
spoken-replica = Replica { $name } of { $of }
spoken-replica-without-master = Replica { $name }
spoken-selected = selected
spoken-behind = selected for the partition
spoken-shard = { $is }. Press to see the { $count } nodes of this shard
spoken-shard-all = { $is }. Represents all { $count } nodes of this shard
legend = Legend
caption-beginning = docker compose up: nothing is running yet

## Timeline

timeline = Timeline
runs = Runs
run-choose = { $name }: choose a run (Alt+B goes to the next one)
run-until = until { $at } s
run-number = Run { $number }
run-began = Run { $number }: { $text }
run-began-at = Run { $number } ({ $at } s): { $text }
run-spoken = { $name }. It branches off at { $at } s. Press to switch to it.
packet-request = Command
packet-reply = Reply
packet-stream = Replication
packet-knock = Connection
packet-lost = { $packet }: lost
scrubber = Position in time

## Inspector

inspector = Inspector
inspector-none = Select a node to see its view of the cluster.
inspector-all = All nodes
inspector-master = { $container }
inspector-sees = The cluster as { $who } sees it
inspector-sees-alone = The cluster as { $who } sees it: it is cut off, so this view may be stale. The ring shows what clients get.
inspector-replica = { $container }, replica of { $of }
value-role = Role
value-current-epoch = Current [epoch](epoch)
value-config-epoch = [Config epoch](config-epoch)
value-state = Cluster state
value-offset = [Offset](offset)
value-link = [Replication](replication)
link-up = up
link-down = down
link-replicas =
    { $count ->
        [one] 1 replica
       *[other] { $count } replicas
    }
tab-nodes = CLUSTER NODES
tab-keys = Keys
tab-log = Log
nodes-raw = Raw output
log-raw = Raw redis-server log
column-node = node
column-flags = flags
column-of = of
column-epoch = ep.
column-slots = slots
nodes-none = This node is down, so it has no view of the cluster.
keys-none = No keys.
log-none = Nothing yet.
close = Close

## What can be done to a node

act-pause = Freeze
act-resume = Resume
act-start = Start
act-restart = Restart
act-isolate = Cut off
act-rejoin = Reconnect
act-terminal = Open a terminal
act-hand-over = Fail over to { $others }
act-hand-over-says = Sends CLUSTER FAILOVER to replica { $others }: the two swap roles without losing data
act-replicate = Replicate { $others }
act-replicate-says = CLUSTER REPLICATE: { $who } leaves its master and copies the data of { $others }
act-why-not-running = It is not running
refused-no-container = There is no such container.
refused-already-running = { $who } is already running.
refused-not-running = { $who } is not running.
refused-already-paused = { $who } is already frozen.
refused-not-paused = { $who } is not frozen.
refused-disk-in-use = { $who } is using its files. Stop it first.
refused-not-a-server = { $who } is not a redis-server.
refused-no-packet = That packet has already arrived or been lost.
refused-no-client = That terminal is closed.
refused-empty-command = This line has no command.
refused-no-keys = A workload needs at least one list.
notice-nothing-to-run = Nothing in these files can run. The warnings explain why.

## What was done

did-kill-container = You killed the container { $container } ({ $who })
did-kill-process = You killed { $who }
did-crash = { $who } crashed, together with its container
did-terminate = You told { $who } to shut down
did-stop = You stopped the container { $container } ({ $who })
did-start = You started { $who }
did-restart = You restarted { $who }
did-pause = You froze { $who }
did-resume = You resumed { $who }
did-lose-disk = You deleted the files of { $who }
did-cut-off = { $way ->
    [out] You blocked outbound traffic from { $who }
    [in] You blocked inbound traffic to { $who }
   *[both] You cut off { $who } from the network
  }
did-link = { $harm ->
    [slow] You added latency to the link { $link }
    [lossy] You added packet loss to the link { $link }
   *[stop] You blocked the link { $link }
  }
did-rule = You changed a network rule
did-heal = You healed the network
did-latency = You changed the network latency
did-drop-packet = You dropped a packet
did-delay-packet = You delayed a packet
did-deliver-now = You delivered a packet early
did-type = You typed { $line }
did-command = You sent { $line } to { $who }
did-run-job = You ran redis-cli { $line }
did-start-load = A client starts pushing { $writes } values to { $keys } lists
load-written = all values pushed: { $acknowledged } acknowledged, { $unsure } without an answer, { $refused } refused; on the way { $moved } MOVED, { $asked } ASK, { $waited } times told to wait, { $cut } connections lost
load-checked = { $lists ->
    [one] { $lists } list
   *[other] { $lists } lists
  } read: of the acknowledged values { $kept } are there and { $lost } lost{ $lost ->
    [0] {""}
   *[other] {" "}({ $first }{ $lost ->
      [one] {""}
     *[other] , ...
    })
  }; { $unsure } without an answer are there too; { $strange } twice, in another order or from nobody; { $unreadable } lists could not be read
life-created = The container of { $who } was created
life-starting = Docker starts { $who }
life-started = The process of { $who } is running
life-ready = { $who } accepts connections
life-killed = The process of { $who } was killed
life-exited = The process of { $who } exited with code { $count }
life-restart-planned = Docker will restart { $who } in { $count } ms
life-address-in-use = { $who } cannot start: another container has its address
life-port-allocated = { $who } cannot start: host port { $count } is already allocated
life-no-network = { $who } cannot start: the container whose network it shares is not running
life-lost-network = { $who } lost its network: the container that owns it stopped
life-paused = { $who } is frozen
life-resumed = { $who } is running again
life-disk-lost = The files of { $who } were deleted
life-power-lost = { $who } lost power
life-new-address-assigned = { $who } will start at { $ip } in { $count } ms
log-keys-added = Keys added: { $written } of { $total }

## Console

console = Console
console-log = Log
follow = Follow redirections (-c)
ask-node = Node to connect to
ask-inside = Cut off: from inside the container
logs-of = Service whose log to show
logs-all = All services
command-line = Command line
cli-empty = Type a command. Tab completes it; the arrow keys browse the history.
log-empty = Nothing yet.

## Phone

panels = Panels
sheet-node = Node

## Help

help-note = Single-letter shortcuts work when no text field has focus.
key-play = play, pause
key-step = previous chapter, next chapter
key-event = previous event, next event
key-now = go to the present
key-start = start
key-lane = switch to the next run (branch)
key-speed = slower, faster
key-tab = focus the cluster: its slots, then its nodes
key-arrows = in the cluster: move between slots or nodes
key-select = open the focused node’s card
key-menu = open the focused node’s actions
key-kill = kill the process of the focused node
key-pause-node = freeze or resume the focused node
key-restart = start or restart the focused node
key-isolate = cut off the focused node, or reconnect it
key-panels = Lab, inspector
key-console = go to the console
key-command = a letter starts a command
key-help = this help
key-close = close

## Ledger

ledger-open = How we know this matches Redis
ledger-title = How we know this matches Redis
ledger-note = Each line is a claim about Redis 7.0.15, with its source and the test that checks it.
ledger-search = Search, for example: vote, cluster.c, gossip
ledger-states = Result
ledger-shown = { $count ->
    [one] { $count } claim
   *[other] { $count } claims
}
ledger-all = All
ledger-matches = matches
ledger-differs = differs on purpose
ledger-open-yet = does not match yet
ledger-absent = not simulated

## Sharing

share-open = Share this moment, or open a recording
share-title = Share this moment
share-omits-later = The link ends at this moment: your later actions are left out.
share-note = The link holds the run so far, with the commands that you typed. Passwords get placeholders, and whatever the run does not read in your files is left out. Nothing after the # is sent to a server.
share-link = Link to this moment
share-copy = Copy the link
share-copied = Link copied.
copy-refused = Not copied: downloaded as a file instead
share-select = The browser blocked copying. The link is selected: press Ctrl+C or ⌘C.
share-save = Download as a file
share-length = { $count } characters
share-too-long = As a link, this run would be { $count } characters long, and the limit is { $most }. Download it as a file instead: anyone who drops it on this page sees the same moment.
share-nothing = Nothing is running, so there is no moment to share. Boot a lab first.
share-article = In an article or a class
share-only-here = This page is only on your computer, so nobody else can open the link. Put the page on a web server first, or work in slotlab.html.
link-paste = Open slotlab.html and paste this into it
link-needs-file = This page is a file, so its links cannot be clicked. Send slotlab.html too: the copied text says what to open and paste.
share-code-copy = Copy
window-open = Open in a new window
notice-no-such-lab = There is no lab named “{ $name }”. Available labs: { $labs }.
record-title = Open a recording
record-note = A link, or a file that was downloaded here or written by slotlab serve --record. A file can also be dropped anywhere on the page. Your own files are not changed.
record-link = Link or JSON
record-open = Open
record-file = Choose a file
opening-title = Replaying the recording
opening-start = Starting the servers
opening-says = { $done } of { $of } virtual seconds
opening-cancel = Cancel
opening-failed = This recording cannot be opened
opening-progress = Progress
shared-run-greeting = You opened a shared lab. Your own labs are unchanged, under My labs.
shared-run-first = You opened a shared lab. It is a copy: try whatever you like.
shared-run-title = A shared run is open
shared-run-what = { $servers ->
    [one] 1 server
   *[other] { $servers } servers
  }, { $actions ->
    [one] 1 action
   *[other] { $actions } actions
  }, recorded at { $at } s.
shared-run-same = This is the recorded moment, bit for bit.
shared-run-differs = It was recorded with another version of Slotlab, and this version reaches a different state.
shared-run-student = What { $name } did, from 0 to { $at } s: { $way }
shared-run-to-classroom = Back to the class
shared-run-back = Back to your own lab
error-not-a-run = There is no recorded run in this text.
    .fix = A link to a run contains #run=, and a recording is JSON that starts with a brace. Copy all of it.
error-damaged = This link is incomplete or was altered.
    .fix = Copy it again, from # to the last character. If email or chat truncated it, ask for the file instead.
error-other-form = This was made by a newer Slotlab (format { $form }).
    .fix = Reload or update Slotlab, or open it where it was made.
error-too-large = This recording is larger than { $most } MB.
    .fix = Play it with slotlab replay, or record a shorter run.
error-not-a-recording = This is not a valid recording: { $why }.
    .fix = Use an unedited file that was downloaded here or written by slotlab serve --record.
error-no-servers = Nothing in this recording runs a redis-server.
    .fix = Record a lab that has one.
error-too-many-containers = This recording has { $count } containers; the page plays up to { $most }.
    .fix = Play it with slotlab replay.
error-too-many-actions = This recording has more than { $most } actions.
    .fix = Play it with slotlab replay, or record a shorter run.
error-too-long = This recording lasts longer than { $days } days.
    .fix = Play it with slotlab replay, or record a shorter run.
error-impossible = This recording has an invalid value: { $part }.
    .fix = It was edited or damaged. Ask for the original recording.
error-out-of-order = Action { $nth } of this recording is out of order or after the end.
    .fix = It was edited or damaged. Ask for the original recording.
error-refused = Action { $nth } of this recording is not possible. { $why }
    .fix = It was edited, or another version of Slotlab made it: open it where it was made.
error-too-much = Replaying this recording exceeds the page’s memory limit.
    .fix = Play it with slotlab replay, or record a shorter run.

## Doors to what is said in the files that come later

lesson-title = Learn
lesson-entry-says = One idea each: predict, watch, then do it yourself.
lesson-back = Back to my lab
classroom-open = For teachers
disabled-first-step = This is the first step.
disabled-last-step = This is the last step.
disabled-no-page = There are no more pages in this direction.
author-back = Back to your exercise
folder-entry = Open a project folder
folder-entry-says = docker-compose.yml and the files beside it. They stay in your browser.
paste-door = Paste a cluster
paste-entry-says = Turn your own CLUSTER NODES output into a lab, and try your next step here first.

## Topics

topic-hash = Hashing steps
topic-failover = Fail over
topic-lesson = Back to the lesson
hash-this-key = Show how it is hashed
