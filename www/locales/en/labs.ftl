### My labs, undo and redo, what is kept.

undo = Undo
redo = Redo
undo-nothing = Nothing to undo
redo-nothing = Nothing to redo
key-present = When presenting: next step, previous step
key-undo = Undo, redo

## What was done; a sentence without its full stop.

action-before = You changed the previous run
action-application-stopped = You stopped the application
action-slots = { $count ->
    [one] You started moving slot { $first }
   *[other] You started moving slots { $first }–{ $last }
} to { $who }
did-slow-line = You added latency to { $who }
did-lossy-line = You added packet loss to { $who }
action-booted = You booted the files
action-server = You started again on { $version }, with no keys
action-opened = You opened another lab
action-navigated = You opened “{ $name }”
action-changed-topic = You made a change in “{ $name }”
action-switched = You switched to run { $number }
action-edited = You edited { $name }
action-made = You created { $name }
action-moved = You renamed { $from } to { $to }
action-removed = You deleted { $name }
action-joined = { $count ->
        [one] You added a file
       *[other] You added { $count } files
    }
action-spread = You made the same change in { $count } files
action-named = You named the lab “{ $name }”
action-deleted = You deleted the lab “{ $name }”
action-copied = You copied the lab “{ $name }”
action-restored = You restored the lab “{ $name }”
toast-undone = Undone: { $deed }
toast-undone-stays = Undone: { $deed }. The clock is back at that moment
toast-started-nodes = You started { $count } nodes
toast-commands = You ran { $count } commands
action-piped = You sent { $count ->
    [one] 1 command
   *[other] { $count } commands
  } to the cluster
action-parted = { $deed }. The later events are saved as run { $number }
action-kept = { $deed }. What you undid is saved as run { $number }
toast-parted = Your command started a new branch. The later events are saved as run { $number }
toast-to-run = Go to run { $number }
toast-still = { $deed }. Time is paused.
toast-asked-still = No reply yet: time is paused.
toast-play = Play
toast-arrived =
    { $count ->
        [one] Slot { $first } is
       *[other] Slots { $first }–{ $last } are
    } now on { $to }, with { $keys ->
        [0] no keys
        [one] 1 key
       *[other] { $keys } keys
    }. { $from } redirects clients with MOVED.
toast-redone = Redone: { $deed }

## My labs.

lab-mine = My lab
lab-empty = Empty lab
lab-copy-of = Copy of { $name }
lab-open = Labs. Open now: { $name }
lab-list = Labs
labs-ready = Built-in labs
labs-mine = My labs
labs-none = Your work is saved automatically.
lab-rename = Rename { $name }
lab-name = Lab name
lab-copy = Copy { $name }
lab-delete = Delete { $name }
labs-gone = Deleted labs
lab-restore = Restore { $name }
lab-earlier = Earlier runs
# $ago: 5 minutes ago. $at: the clock in seconds. $count: how many things were done.
lab-run = { $ago } · { $at } s · { $count ->
        [0] no actions
        [one] 1 action
       *[other] { $count } actions
    }
lab-run-stopped = { $ago } · the page crashed here
ago-now = just now
ago-minutes = { $count ->
        [one] 1 minute ago
       *[other] { $count } minutes ago
    }
ago-hours = { $count ->
        [one] 1 hour ago
       *[other] { $count } hours ago
    }
ago-days = { $count ->
        [one] yesterday
       *[other] { $count } days ago
    }
learn-tutorial-6 = Kill a master and watch its replica take over.
learn-three-hosts = Each host runs two nodes. Does the cluster survive a host failure?
learn-bus-port-forgotten = The cluster never forms: find the unpublished port.
learn-three-masters = Without replicas, a failed master’s slots are unavailable.
learn-three-zones = It survives any host. Does it survive any zone? Ask “What if”.
learn-by-hand = Create the cluster yourself with redis-cli --cluster create.
learn-empty = Follow any tutorial: add its files and type its commands.
learn-other = A cluster to experiment with.

## Files.

file-new = New file
file-path = File path
file-add = Add files
file-rename = Rename { $name }
file-delete = Delete { $name }
file-make = Create { $name }
file-read-by-all = { $count ->
        [one] The server reads this file when it starts.
       *[other] All { $count } servers read this file when they start.
    }
file-read-by = { $readers ->
        [one] Only { $names } reads this file. The others keep their own settings: { $others }.
       *[other] Only { $names } read this file. The others keep their own settings: { $others }.
    }
file-spread-all = Same change in all { $count } files
file-spread = { $count ->
        [one] Same change in 1 more file
       *[other] Same change in { $count } more files
    }

## What is kept.

notice-full = This browser's storage is full, so new work is not saved. Delete labs that you do not need, or use Export everything under Labs.
notice-forbidden = This browser blocks storage for this page. Your work lasts until you close it; Export everything under Labs saves it to a file.
storage-unsaved = Not saved
storage-title = Saved data
storage-export = Export everything
storage-export-says = Labs, lesson progress, exercises and your work on them, as one file
storage-import = Import
storage-import-says = Adds the contents of an exported file. Nothing here is replaced
storage-imported = { $count ->
        [0] Nothing was imported: everything in that file is already here.
        [one] Imported 1 item.
       *[other] Imported { $count } items.
    }
storage-import-newer = That file was exported by a newer Slotlab (format { $version }). Import it there.
storage-import-damaged = That export is damaged, and nothing was imported: { $reason }
storage-evictable = The browser may delete saved data, Safari after seven days without a visit. Export what you want to keep.
storage-download = Cannot be opened: download { $key }
storage-newer = A newer Slotlab saved it (format { $version }). It is left as it is.
storage-unknown = This Slotlab does not recognize this data. It is left as it is.
storage-damaged = It is damaged ({ $reason }). It is left as it is.
exercise-continue = Continue
notice-flood = A command exceeded the output limit and was stopped with Ctrl-C.
notice-too-long = This run has reached its length limit, so time stops here. Rewind and branch from an earlier moment, or restart the lab.
notice-stopped = The page crashed during the last run. The run is saved in your labs and was not reopened.

## A run that came from elsewhere.

shared-run-came-with-files = It includes its files. Your own labs are unchanged.
shared-run-no-files = It has no Compose files. Your own labs are unchanged.

## What is there at the beginning.

begins-whole = The cluster is ready: { $masters ->
        [one] one master
       *[other] { $masters } masters
    }, { $replicas ->
        [0] no replicas
        [one] one replica
       *[other] { $replicas } replicas
    }, all slots served
begins-apart = { $masters ->
        [one] One server is running. It is
       *[other] { $masters } servers are running. They are
    } not a cluster yet
begins-empty = Nothing is running yet
