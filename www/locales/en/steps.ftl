### The first screen and its steps.

lead = What happens
steps-title = First steps
steps-nth = Step { $nth } of { $of }
steps-intro =
    This is a Redis Cluster, simulated in your browser: { $masters ->
        [3] three
       *[other] { $masters }
    } [masters](master) share all keys, and each has a [replica](replica) ready to take over.
steps-at = { $key } is in { $master }{ $replicas ->
    [0] {""}
   *[other] , and its replica { $replica } has a copy
  }.
steps-gone = { $master } is down. { $key } was there.
steps-back = { $key } is in { $successor } now.
steps-over = { $key } outlived its master.
step-write = Write a key
step-write-says = Type it below, or press the button.
step-kill = Kill the master that has it
step-kill-says = { $replicas ->
    [0] { $master } has no replica. What happens to its keys?
   *[other] What if { $master } dies?
  }
step-see = See who takes over
step-see-waits = The others notice, agree and vote.
step-see-reads = { $successor } took over. Is the key still there?
step-run = Run
step-kill-button = Kill { $master }
step-done = done
steps-close = Close these steps
step-connect = First connect from where the servers’ names are known
step-log-in = First connect with the password
steps-more = What else to try
steps-lessons = Go on with a lesson
