### The words of the page. What Redis, redis-cli and Docker print is not here: it is never translated.

## Top bar

brand = Slotlab
page-title = Slotlab: a Redis Cluster in your browser
skip-to-stage = Skip to the cluster
skip-to-prompt = Skip to the prompt
baseline-says = Behaves the way Redis 7.0.15 does
state-nothing = Nothing is running
virtual-time = virtual time
transport = Transport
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
more-open = More: help, sharing, theme
more-title = More
help-open = Help and keyboard shortcuts (?)
rail-toggle = Lab panel ([)

## Lab

lab = Lab
files = Files
editor = Editor, { $file }
editor-keys = Tab indents, Shift Tab takes it back, Esc leaves the editor.
remarks = Remarks
file-remarks =
    { $count ->
        [one] 1 remark
       *[other] { $count } remarks
    }
remarks-none = No problems found.
boot = Boot
boot-changed = Apply and boot
boot-anew = Boot again
boot-says = Builds what the files say and starts it.
boot-keeps = Every server starts anew, without keys. What runs now is kept: Undo brings it back.
lab-tutorial-6 = Six nodes, one laptop
lab-three-hosts = Three machines, six nodes
lab-bus-port-forgotten = Docker network: the forgotten port
lab-by-hand = Six servers, no cluster yet
lab-three-masters = Three masters, no replica

## Stage

stage = Cluster
client = client
ring-whole = Ring: all slots are served
ring-held = Ring: all slots have a master that is well, and some writes wait
ring-holes = Ring: { $count } slots are not served
spoken-master =
    Master { $name }, { $slots ->
        [0] no slots
        [one] 1 slot
       *[other] { $slots } slots
    }
spoken-replica = Replica { $name } of { $of }
spoken-selected = selected
spoken-behind = behind the line
spoken-shard = { $is }. Press to see the { $count } nodes of this shard
spoken-shard-all = { $is }. Stands for all { $count } nodes of this shard
legend = Legend
caption-beginning = docker compose up: nothing runs yet

## Timeline

timeline = Timeline
runs = Runs
run-choose = { $name }: choose a run (B goes to the next one)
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
inspector-none = Select a node to see the cluster through its eyes.
inspector-all = All nodes
inspector-master = { $container }
inspector-sees = The cluster as { $who } sees it
inspector-sees-alone = The cluster as { $who } sees it: cut off, it does not hear what changes. The ring shows what clients get.
inspector-replica = { $container }, replica of { $of }
value-role = Role
value-current-epoch = Current [epoch](epoch)
value-config-epoch = [Config epoch](config-epoch)
value-state = Sees cluster as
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
log-raw = Raw log of redis-server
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

act-pause = Pause
act-resume = Resume
act-start = Start
act-restart = Restart
act-isolate = Isolate
act-rejoin = Reconnect
act-terminal = Open a terminal
act-hand-over = Hand over to { $others }
act-hand-over-says = CLUSTER FAILOVER is sent to the replica { $others }: the two change places without losing data
act-failover = CLUSTER FAILOVER
act-force = CLUSTER FAILOVER FORCE
act-force-says = Asks for votes without its master: what it has not copied is lost. If most masters are gone, only TAKEOVER helps.
act-failover-says = Ask this replica to take over from its master without losing data
act-why-not-running = It is not running
act-why-no-replica = Only a running replica can take over
refused-no-container = There is no such container.
refused-already-running = { $who } is already running.
refused-not-running = { $who } is not running.
refused-already-paused = { $who } is already paused.
refused-not-paused = { $who } is not paused.
refused-disk-in-use = { $who } is using its files. Stop it first.
refused-not-a-server = { $who } is not a redis-server.
refused-no-packet = That packet has already arrived, or is lost.
refused-no-client = That terminal is closed.
refused-empty-command = There is no command in this line.
refused-no-keys = A workload needs at least one list.
notice-nothing-to-run = There is nothing in these files that can run. The remarks say why.

## What was done

did-kill-container = You killed the container { $container } ({ $who })
did-kill-process = You killed { $who }
did-crash = { $who } crashed, together with its container
did-terminate = You told { $who } to shut down
did-stop = You stopped the container { $container } ({ $who })
did-start = You started { $who }
did-restart = You restarted { $who }
did-pause = You paused { $who }
did-resume = You resumed { $who }
did-lose-disk = You deleted the files of { $who }
did-cut-off = { $way ->
    [out] You stopped all that { $who } sends
    [in] You stopped all that is sent to { $who }
   *[both] You cut { $who } off from the network
  }
did-link = { $harm ->
    [slow] You slowed down the way { $link }
    [lossy] You made the way { $link } lose packets
   *[stop] You cut the way { $link }
  }
did-rule = You changed a rule of the network
did-heal = You healed the network
did-latency = You changed the latency of the network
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
life-created = The container of { $who } is created
life-starting = Docker starts { $who }
life-started = The process of { $who } is running
life-ready = { $who } accepts connections
life-killed = The process of { $who } was killed
life-exited = The process of { $who } ended with code { $count }
life-restart-planned = Docker will start { $who } again in { $count } ms
life-address-in-use = { $who } cannot start: another container has its address
life-port-allocated = { $who } cannot start: port { $count } of the host is already allocated
life-no-network = { $who } cannot start: the container whose network it shares is not running
life-lost-network = { $who } lost its network: the container it shares it with stopped
life-paused = { $who } is frozen
life-resumed = { $who } is running again
life-disk-lost = The files of { $who } are gone

## Console

console = Console
console-log = Log
follow = Follow redirections (-c)
ask-node = Node to connect to
ask-inside = Cut off: from inside the container
logs-of = Service whose log to show
logs-all = All services
command-line = Command line
cli-empty = Type a command. Tab completes it; the arrow keys bring back earlier ones.
log-empty = Nothing yet.

## Phone

panels = Panels
sheet-node = Node

## Help

help-note = Single letters work while no text field has the focus.
key-play = play, pause
key-step = chapter back, next chapter
key-event = one event back, one on
key-now = to the present
key-start = start
key-lane = to the next run, where the past was changed
key-speed = slower, faster
key-tab = into the stage: its slots, then its nodes
key-arrows = on the stage: from one thing to the next of its kind
key-select = open the card of the node that has the focus
key-menu = what can be done to the node that has the focus
key-kill = kill the process of the selected node
key-pause-node = pause or resume the selected node
key-restart = start or restart the selected node
key-isolate = isolate the selected node, or reconnect it
key-panels = Lab, inspector
key-console = to the console
key-command = any other letter begins a command
key-help = this help
key-close = close

## Ledger

ledger-open = How we know this matches Redis
ledger-title = How we know this matches Redis
ledger-note = Each line is something this page takes for true of Redis 7.0.15, with its source and the test that checks it.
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
share-note = The link holds the whole run up to now: your files and everything that was typed, passwords too. It comes after the # in the address, so nothing is sent to a server.
share-link = Link to this moment
share-copy = Copy the link
share-copied = The link is copied.
share-select = The browser does not let this page copy. The link is selected: press Ctrl+C or ⌘C.
share-save = Download as a file
share-length = { $count } characters
share-too-long = As a link, this run would be { $count } characters long, and the limit is { $most }. Download it as a file instead: whoever drops that on this page sees the same moment.
share-nothing = Nothing is running, so there is no moment to share. Boot a lab first.
share-article = In an article or a class
share-only-here = This page is only on your computer, so nobody else can open the link. Put the page on a web server first, or send a file.
share-code-copy = Copy
window-open = Open in a window of its own
notice-no-such-lab = There is no lab named “{ $name }”. There are: { $labs }.
record-title = Open a recording
record-note = A link, or a file that was downloaded here or written by slotlab serve --record. A file can also be dropped anywhere on the page. Your own files stay as they are.
record-link = Link or JSON
record-open = Open
record-file = Choose a file
opening-title = Playing the recording
opening-start = The servers start
opening-says = { $done } of { $of } virtual seconds
opening-cancel = Cancel
opening-failed = This recording cannot be opened
opening-progress = Progress
guest-greeting = You opened somebody’s lab. Your own labs are as you left them, under My labs.
guest-first = You opened somebody’s lab. It is a copy: try whatever you like.
guest-title = A shared run is open
guest-what = { $servers ->
    [one] 1 server
   *[other] { $servers } servers
  }, { $actions ->
    [one] 1 action
   *[other] { $actions } actions
  }, recorded at { $at } s.
guest-same = This is the recorded moment, bit for bit.
guest-differs = It was recorded with another version of Slotlab, and this one arrives at a different moment.
guest-student = What { $name } did, from 0 to { $at } s: { $way }
guest-to-desk = Back to the class
guest-back = Back to your own lab
flaw-not-a-run = There is no recorded run in this text.
    .mend = A link to a run has #run= in it, and a recording is JSON that begins with a brace. Copy the whole of it.
flaw-damaged = Part of this link is missing or was changed on its way.
    .mend = Copy it again, from # to its very last letter. If mail or a chat has cut it off, ask for the file instead.
flaw-other-form = This was made by a newer Slotlab (format { $form }).
    .mend = Reload or update Slotlab, or open it where it was made.
flaw-too-large = This recording is larger than { $most } MB.
    .mend = Play it with slotlab replay, or record a shorter run.
flaw-not-a-recording = This is no recording of a run: { $why }.
    .mend = Take a file that was downloaded here or written by slotlab serve --record, as it is.
flaw-no-servers = Nothing in this recording runs a redis-server.
    .mend = Record a lab that has one.
flaw-too-many-containers = This recording has { $count } containers; the page plays up to { $most }.
    .mend = Play it with slotlab replay.
flaw-too-many-actions = This recording has more than { $most } actions.
    .mend = Play it with slotlab replay, or record a shorter run.
flaw-too-long = This recording lasts longer than { $days } days.
    .mend = Play it with slotlab replay, or record a shorter run.
flaw-impossible = Something in this recording cannot be: { $part }.
    .mend = It was changed by hand, or damaged. Ask for the recording as it was made.
flaw-out-of-order = Action { $nth } of this recording comes before the one it follows, or after the end.
    .mend = It was changed by hand, or damaged. Ask for the recording as it was made.
flaw-refused = Action { $nth } of this recording is not possible. { $why }
    .mend = It was changed by hand, or another version of Slotlab made it: open it where it was made.
flaw-too-much = Playing this recording takes more memory than a page should have.
    .mend = Play it with slotlab replay, or record a shorter run.

## Doors to what is said in the files that come later

lesson-title = Lessons
lesson-door-says = One idea each: guess, watch, then do it yourself.
lesson-back = Back to my lab
desk-open = For teachers
author-back = Back to your exercise
folder-door = Open a project folder
folder-door-says = docker-compose.yml and the files beside it. They stay in your browser.
paste-door = Paste a cluster
paste-door-says = CLUSTER NODES of your own cluster becomes a lab: try the next step here first.

## Topics

topics = Topics
topic-hash = Hash a key
topic-failover = Fail over
topic-lesson = Back to the lesson
hash-this-key = Show how it is hashed
