### A lesson's task: the challenge's heading, the score, mistakes, real commands and the clock.

play-challenge = Challenge
play-position = Challenge { $nth } of { $of }
play-kind = { $key ->
    [break] Break
    [repair] Repair
   *[design] Design
}
play-level = { $key ->
    [easy] Easy
    [medium] Medium
   *[hard] Hard
}
play-mechanism = { $key ->
    [hashing] Hashing
    [allocation] Allocation
    [replicas] Replicas
   *[failover] Failover
}
play-par = par { $n }
play-budget = budget { $n }
play-par-explained = Lower is better. Par is the score of the reference solution.
play-lower-wins = fewer is better
play-no-score = No score yet
play-under-par = { $n } under par
play-at-par = You matched par
play-over-par = { $n } over par
play-retry = Start over for a better score
play-broken-rule = That broke a condition that must stay true: { $rule }
play-over-budget = That is over the budget.
play-skip = Skip
play-commands = On a real cluster
play-pid = <pid of { $who }>
play-node-id = <id of { $who }>
play-source-id = <id of the source>
play-new-address = <new address>
play-rule = Rule
play-go-on = Play
play-run-details = What happened in the cluster
play-since-failure = since failure
play-simulated = simulated
play-goal-of = Goal { $nth }/{ $of }
