# The Learn page.

incident-on-call = On call
incident-offer = An alert, a console and no picture. Find the cause, repair it, and then see what happened.
incident-solved-count = You have solved { $count } of { $of } causes. Those that you missed come back sooner.
incident-first = Take your first incident
incident-next = Next incident
incident-continue = Continue the incident
incident-keywords = incident on-call oncall diagnos troubleshoot runbook pager
incident-unknown = An incident's link ends in a whole number, such as ?incident=4821.
incident-runbook = Runbook
incident-runbook-print = Print the runbook
incident-column = { $key ->
    [symptom] Symptom
    [command] Command
    [evidence] Evidence
    [repair] Repair
   *[cause] Cause
}
incident-cause = { $key ->
    [hot-hash-tag] A hot hash tag
    [full-master] A master filled by a big key
    [unassigned-slot] An unassigned slot
    [open-slot] An open, half-moved slot
    [lost-shard] A master lost with its replica
    [lost-majority] No majority of masters
    [frozen-master] A frozen master
    [blocked-bus-port] A blocked bus port
    [wrong-address] A wrong announced address
   *[stale-slot-map] A stale slot map in the client
}

# The alert and the investigation.

incident-alert-label = Alert
incident-alert = { $percent }% of checkouts fail
incident-alert-none = No checkout has failed
incident-first-failure = The first failed at { $at }. The latest errors from { $client }:
incident-no-reply = no reply
incident-error-rate = { $percent }% fail
incident-no-writes = No writes yet
incident-wait = Wait { $seconds } s
incident-copy-link = Copy link
incident-task-tab = Alert and diagnosis
incident-task-broken = A condition is broken
incident-task-cause = Now name the cause
incident-task-left = See what is left
incident-node = Node for the commands
incident-give-up = Give up

# The debrief.

incident-debrief = Debrief
incident-solved = Solved. The picture replays what happened.
incident-unsolved = Not solved. The picture replays what happened.
incident-nodes = The cause was at { $nodes }.
incident-outage = Checkouts began to fail { $before } before the alert, and last failed { $after } after it.
incident-cost = After the alert: failed writes { $failed }, keys lost, deleted or damaged { $keys }.
incident-evidence = The shortest diagnosis:
incident-repair = One repair:
incident-again = Try again

# Errors in a file.

wrong-evidence-line = expected "$ command => text to mark"
wrong-runbook = a runbook block has these four lines: symptom:, command:, evidence: and repair:
verify-no-evidence = no line that "{ $detail }" prints has the text to mark
