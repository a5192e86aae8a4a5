### A lesson's task: the challenge's heading, the score, mistakes, real commands and the clock.

play-challenge = 챌린지
play-position = 챌린지 { $nth }/{ $of }
play-kind = { $key ->
    [break] 고장 내기
    [repair] 고치기
   *[design] 설계
}
play-level = { $key ->
    [easy] 쉬움
    [medium] 보통
   *[hard] 어려움
}
play-mechanism = { $key ->
    [hashing] 해싱
    [allocation] 슬롯 할당
    [replicas] 레플리카
   *[failover] 페일오버
}
play-par = 목표 { $n }
play-budget = 최대 { $n }
play-par-explained = 낮을수록 좋습니다. 목표는 모범 답안의 점수입니다.
play-lower-wins = 적을수록 좋음
play-no-score = 아직 점수 없음
play-under-par = 목표보다 { $n } 적음
play-at-par = 목표 달성
play-over-par = 목표보다 { $n } 많음
play-retry = 처음부터 다시 도전
play-broken-rule = 유지 조건을 어겼습니다: { $rule }
play-over-budget = 한도를 넘었습니다.
play-skip = 건너뛰기
play-commands = 실제 명령
play-pid = <{ $who }의 PID>
play-node-id = <{ $who }의 ID>
play-source-id = <원본 노드의 ID>
play-new-address = <새 주소>
play-rule = 규칙
play-go-on = 재생
play-run-details = 클러스터에서 일어난 일
play-since-failure = 장애 이후
play-simulated = 가상 시간
play-goal-of = 목표 { $nth }/{ $of }
