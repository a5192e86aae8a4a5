### My labs, undo and redo, what is kept.

undo = Undo
redo = Redo
undo-nothing = Nothing to undo
redo-nothing = Nothing to redo
key-present = In front of a class: show the next thing, take it back
key-undo = Undo, redo

## What was done; a sentence without its full stop.

deed-before = You acted on the run that was open before
deed-application-stopped = You stopped the application
deed-slots = { $count ->
    [one] You move slot { $first }
   *[other] You move slots { $first }–{ $last }
} to { $who }
did-slow-line = You slowed down the network of { $who }
did-lossy-line = You made the network of { $who } lose packets
deed-booted = You booted the files
deed-opened = You opened another lab
deed-switched = You went to run { $number }
deed-edited = You edited { $name }
deed-made = You made { $name }
deed-moved = You renamed { $from } to { $to }
deed-removed = You deleted { $name }
deed-joined = { $count ->
        [one] You added a file
       *[other] You added { $count } files
    }
deed-spread = You made the same change in { $count } files
deed-named = You named the lab “{ $name }”
deed-deleted = You deleted the lab “{ $name }”
deed-copied = You copied the lab “{ $name }”
deed-restored = The lab “{ $name }” is back
toast-undone = Undone: { $deed }
toast-undone-stays = Undone: { $deed }. The clock is back at that moment
deed-piped = You sent { $count ->
    [one] 1 command
   *[other] { $count } commands
  } to the cluster
deed-parted = { $deed }. What had come after is kept as run { $number }
deed-kept = { $deed }. What you had undone is kept as run { $number }
toast-parted = You asked in the past. What had come after is kept as run { $number }
toast-to-run = To run { $number }
toast-still = { $deed }. Time stands still.
toast-asked-still = No answer yet: time stands still.
toast-play = Play
toast-arrived =
    { $count ->
        [one] Slot { $first } is
       *[other] Slots { $first }–{ $last } are
    } in { $to } now, with { $keys ->
        [0] no keys
        [one] 1 key
       *[other] { $keys } keys
    }. { $from } answers MOVED to whoever still asks there.
toast-redone = Done again: { $deed }

## My labs.

lab-mine = My lab
lab-copy-of = Copy of { $name }
lab-open = Labs. Open now: { $name }
lab-list = Labs
labs-ready = Ready labs
labs-mine = My labs
labs-none = What you do is kept here by itself.
lab-rename = Rename { $name }
lab-name = Name of the lab
lab-copy = Copy { $name }
lab-delete = Delete { $name }
labs-gone = Deleted labs
lab-restore = Bring back { $name }
lab-earlier = Earlier runs
# $ago: 5 minutes ago. $at: the clock in seconds. $count: how many things were done.
lab-run = { $ago } · { $at } s · { $count ->
        [0] nothing done
        [one] 1 action
       *[other] { $count } actions
    }
lab-run-stopped = { $ago } · the page stopped here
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
learn-tutorial-6 = Kill a master, and see its replica take over.
learn-three-hosts = One machine holds two nodes. Lose it, and see what is left.
learn-bus-port-forgotten = The cluster never forms: find the port that nobody published.
learn-three-masters = Without replicas a dead master takes its slots with it.
learn-by-hand = Make the cluster yourself, with redis-cli --cluster create.
learn-other = A cluster to try things with.

## Files.

file-new = New file
file-path = Path of the file
file-add = Add files
file-rename = Rename { $name }
file-delete = Delete { $name }
file-make = Make { $name }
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
notice-forbidden = This browser saves nothing for this page. Everything works until you close it; Export everything under Labs gives you a file.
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
storage-unknown = This Slotlab does not know this kind of data. It is left as it is.
storage-damaged = It is damaged ({ $reason }). It is left as it is.
exercise-continue = Continue
notice-flood = A command printed more than the page can keep, and was stopped with Ctrl-C.
notice-too-long = This run is as long as the page can keep, so time stops here. You can go back in it and do something else there, or start the lab again.
notice-stopped = The page stopped in the run that was open. It is in your labs, and was not opened again.

## A run that came from elsewhere.

guest-came-with-files = Its files came with it. Your own labs are as you left them.
guest-no-files = It came without compose files. Your own labs are as you left them.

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
        [one] One server runs. It is
       *[other] { $masters } servers run. They are
    } not a cluster yet
begins-empty = Nothing runs yet
