### The first screen and its steps.

lead = What happens
steps-nth = Step { $nth } of { $of }
steps-intro =
    This is a Redis Cluster, simulated in your browser: { $masters ->
        [3] three
       *[other] { $masters }
    } [masters](master) share all keys, and each has a [replica](replica) ready to take over.
steps-welcome = A Redis Cluster, simulated in your browser.
steps-holds = { $master } holds { $number } { $count ->
    [one] key
   *[other] keys
  }. What if it fails?
steps-unavailable = { $count ->
    [0] No key is
    [one] 1 key is
   *[other] { $number } keys are
  } unavailable right now.
steps-rejected = { $count ->
    [one] 1 key is
   *[other] { $number } keys are
  } unavailable: running masters reject commands too.
steps-served = { $successor } replaced { $master }. { $count ->
    [one] Your key is
   *[other] All { $number } keys are
  } served.
steps-lost = { $successor } replaced { $master }. Keys served: { $number }, lost: { $lost }.
steps-finished = Tour complete
step-add = Add keys
step-add-button = Add { $count } keys
step-adding = Adding…
step-kill = Kill a master
step-see = See them served again
step-run = Run
step-kill-button = Kill { $master }
steps-close = Close these steps
steps-course = Continue with the course
hash-slot-number = slot { $slot }
