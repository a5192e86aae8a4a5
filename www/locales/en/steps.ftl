### The first screen and its steps.

lead = What happens
steps-title = First steps
steps-nth = Step { $nth } of { $of }
steps-intro =
    This is a Redis Cluster, simulated in your browser: { $masters ->
        [3] three
       *[other] { $masters }
    } [masters](master) share all keys, and each has a [replica](replica) ready to take over.
steps-at = { $key } hashes to a slot on node { $master }{ $replicas ->
    [0] {""}
   *[other] , and its replica { $replica } has a copy
  }.
steps-gone = { $master }, which stored { $key }, is down.
steps-replaced = { $master }, which stored { $key }, has been replaced.
steps-back = { $key } is now on { $successor }.
steps-over = { $key } survived the failover.
step-write = Write a key
step-write-says = Type it below, or press the button.
step-kill = Kill the master that has it
step-kill-says = { $replicas ->
    [0] { $master } has no replica in sync. What happens to its keys?
   *[other] What if { $master } fails?
  }
step-see = See who takes over
step-see-waits = The other nodes detect the failure, agree and vote.
step-see-reads = { $successor } took over. Did your key survive?
step-run = Run
step-kill-button = Kill { $master }
step-done = done
steps-close = Close these steps
step-connect = First connect from a container that resolves the hostnames
step-log-in = First connect with the password
steps-more = What else to try
steps-lessons = Continue with a lesson
steps-course = Continue with the course
steps-next = Next step
steps-welcome =
    A Redis Cluster,
    simulated in your browser
steps-cluster =
    { $masters ->
        [3] Three
       *[other] { $masters }
    } [masters](master) share all keys, and each has a [replica](replica) ready to take over.
application-to-options = Options
