# How far a check is from holding. $a and $b are its arguments, and $count is "2" or "2 of 3".

progress-of-state = { $value ->
    [ok] 모든 슬롯이 요청을 처리합니다
    [partly] 일부 슬롯만 요청을 처리합니다
   *[down] 요청을 처리하는 슬롯이 없습니다
}
progress-of-serves = { $value ->
    [yes] { $a }에 쓸 수 있습니다
   *[no] { $a }에 쓸 수 없습니다
}
progress-of-slots-served = 요청을 처리하는 슬롯: { $count }
progress-of-master-of = { $a } 담당 마스터: { $value }
progress-of-slots = { $a } 담당 슬롯: { $count }
progress-of-slot = { $a }의 슬롯: { $value }
progress-of-masters = 슬롯을 맡은 마스터: { $count }
progress-of-moved-slots = 옮긴 슬롯: { $count }
progress-of-role = { $value ->
    [master] { JOSA($a, "은", "는") } 마스터입니다
    [replica] { JOSA($a, "은", "는") } 레플리카입니다
    [replaced] { JOSA($a, "은", "는") } 교체되었지만 아직 모릅니다
   *[gone] { JOSA($a, "은", "는") } 꺼져 있습니다
}
progress-of-follows = { JOSA($a, "이", "가") } 복제하는 마스터: { $value }
progress-of-replicas = { $a }의 레플리카: { $count }
progress-of-masters-with-replica = 레플리카가 있는 마스터: { $count }
progress-of-masters-with-remote-replica = 다른 호스트에 동기화된 레플리카가 있는 마스터: { $count }
progress-of-members = 클러스터의 노드: { $count }
progress-of-known-by = { JOSA($a, "을", "를") } 아는 노드: { $count }
progress-of-address = { JOSA($a, "이", "가") } 알리는 주소: { $value }
progress-of-has = { $value ->
    [yes] { $a }에 { $b } 키가 있습니다
   *[no] { $a }에 { $b } 키가 없습니다
}
progress-of-reply = { $b }에 대한 { $a }의 응답: { $value }
progress-of-value = 담당 마스터에 있는 { $a }의 값: { $value }
progress-of-keys = { $a }의 키: { $count }
progress-of-keys-together = 한 슬롯에 모인 키: { $count }
progress-of-share-slot = { $value ->
    [yes] ‘{ $a }’ 키와 ‘{ $b }’ 키가 같은 슬롯에 있습니다
   *[no] 같은 슬롯에 있는 ‘{ $a }’ 키와 ‘{ $b }’ 키가 없습니다
}
progress-of-keys-together-on = { $a }의 한 슬롯에 모인 키: { $count }
progress-of-total-keys = 전체 키: { $count }
progress-of-open-slots = 옮기는 중인 슬롯: { $count }
progress-of-imported-atomically = { $value ->
    [yes] { JOSA($a, "을", "를") } 원자적으로 옮겼습니다
   *[no] { JOSA($a, "을", "를") } 원자적으로 옮기지 않았습니다
}
progress-of-node-timeout = 노드 타임아웃: { $value }
progress-of-masters-together = 한 호스트에 모인 마스터: { $count }
progress-of-survives-any-node = { $value ->
    [yes] 어느 노드를 잃어도 복구됩니다
   *[no] 잃으면 클러스터가 복구되지 않는 노드가 있습니다
}
progress-of-survives-any-host = { $value ->
    [yes] 어느 호스트를 잃어도 복구됩니다
   *[no] 잃으면 클러스터가 복구되지 않는 호스트가 있습니다
}
progress-of-survives-any-zone = { $value ->
    [yes] 어느 영역을 잃어도 복구됩니다
   *[no] 잃으면 클러스터가 복구되지 않는 영역이 있습니다
}
progress-of-elements = { $a }의 원소: { $count }
progress-of-application-client = 사용 중인 클라이언트 라이브러리: { $value }
progress-of-mapped-master = 클라이언트 슬롯 맵에 적힌 { $a } 담당 마스터: { $value }
progress-of-application-waiting = 애플리케이션이 기다린 시간: { $value }
progress-of-suspected = { $value ->
    [yes] { JOSA($a, "이", "가") } PFAIL로 표시되었습니다
   *[no] { JOSA($a, "을", "를") } 의심한 노드가 없습니다
}
progress-of-failed = { $value ->
    [yes] { JOSA($a, "이", "가") } FAIL로 표시되었습니다
   *[no] { JOSA($a, "은", "는") } FAIL로 표시되지 않았습니다
}
progress-of-started = { $value ->
    [yes] { JOSA($a, "을", "를") } 다시 시작했습니다
   *[no] { JOSA($a, "을", "를") } 다시 시작하지 않았습니다
}
progress-of-elections = 지금까지 열린 선거: { $value }번
progress-of-promoted = { $value ->
    [yes] { JOSA($a, "이", "가") } 승격되었습니다
   *[no] { JOSA($a, "은", "는") } 승격되지 않았습니다
}
progress-of-promotions = 승격된 레플리카: { $count }
progress-of-outage = 지금까지 { JOSA($a, "을", "를") } 쓸 수 없었던 시간: { $value }
progress-of-acknowledged-writes = OK를 받은 쓰기: { $count }
progress-of-refused-writes = 거부되거나 응답이 없는 쓰기: { $count }
progress-of-lost-writes = 유실된 쓰기: { $count }
progress-of-deleted = { $value ->
    [yes] { JOSA($a, "을", "를") } 삭제했습니다
   *[no] { JOSA($a, "을", "를") } 삭제하지 않았습니다
}
progress-of-rejected = { $value ->
    [yes] { JOSA($a, "이", "가") } { $b } 오류로 명령을 거부했습니다
   *[no] { JOSA($a, "이", "가") } { $b } 오류로 거부한 명령이 없습니다
}
progress-of-redirected = { $value ->
    [yes] { $a } 요청이 { $b } 주소로 리다이렉트되었습니다
   *[no] { $b } 주소로 리다이렉트된 { $a } 요청이 없습니다
}
progress-of-read = { $value ->
    [yes] { $a }에서 ‘{ $b }’ 값을 읽었습니다
   *[no] { $a }에서 ‘{ $b }’ 값을 읽은 적이 없습니다
}
progress-of-read-from-replica = { $value ->
    [yes] 레플리카에서 { $a }의 ‘{ $b }’ 값을 읽었습니다
   *[no] 레플리카에서 { $a }의 ‘{ $b }’ 값을 읽은 적이 없습니다
}
progress-of-shard-messages = 구독자가 받은 메시지: { $count }
progress-of-application-downtime = 지금까지 애플리케이션이 쓰지 못한 시간: { $value }
progress-of-application-recovered = { $value ->
    [yes] 애플리케이션이 다시 쓰고 있습니다
   *[no] 애플리케이션이 아직 장애를 겪고 복구된 적이 없습니다
}
progress-of-application-restarted = { $value ->
    [yes] 장애 후에 애플리케이션을 재시작했습니다
   *[no] 애플리케이션을 재시작하지 않았습니다
}
progress-of-application-error = 애플리케이션의 마지막 오류: { $value }
progress-of-duplicated-writes = 두 번 이상 적용된 쓰기: { $count }
progress-of-failed-but-applied-writes = 호출은 실패했지만 적용된 쓰기: { $count }
progress-of-repeated-write = { $value ->
    [yes] { $a }에 같은 쓰기를 두 번 보냈습니다
   *[no] { $a }에 같은 쓰기를 다시 보내지 않았습니다
}
progress-of-printed = { $value ->
    [yes] 출력에 ‘{ $a }’ 문구가 있습니다
   *[no] 출력에 ‘{ $a }’ 문구가 없습니다
}
progress-answered = { $value ->
    [yes] { $a } 응답을 받은 명령이 있습니다
   *[no] { $a } 응답을 받은 명령이 없습니다
}
progress-used = { $value ->
    [yes] { JOSA($a, "을", "를") } 사용했습니다
   *[no] { JOSA($a, "을", "를") } 사용하지 않았습니다
}
progress-late = { $value } 안에 이루어지지 않았습니다. ‘이 단계 다시 하기’로 다시 시도하세요.
progress-slot = 슬롯 { $n }
progress-count = { $n }개
progress-count-of = { $of }개 중 { $n }개
progress-method = { $a ->
    [FAILOVER] 수동 페일오버
    [FORCE] FORCE 옵션
    [TAKEOVER] TAKEOVER 옵션
    [START] 노드 시작
    [KILL] 노드 강제 종료
   *[HEAL] 네트워크 복구
}
progress-of-replica-of = { $a }의 레플리카: { $value }
progress-of-host = { $a }의 호스트: { $value }
progress-of-zone = { $a }의 가용 영역: { $value }
progress-of-hashed-part = { $a }에서 해시되는 부분: { $value }
progress-of-keys-in-slot = 같은 슬롯에 있는 키({ $a }): { $count }
progress-of-keys-served = 읽을 수 있는 키: { $count }
progress-of-keys-unavailable = 접근할 수 없는 키: { $count }
progress-of-keys-lost = 유실된 키: { $count }
progress-of-keys-kept = 처음 그대로 남은 키: { $count }
progress-of-keys-moved = 옮긴 키: { $count }
progress-of-max-keys = 키가 가장 많은 마스터의 키: { $count }
progress-of-min-keys = 키가 가장 적은 마스터의 키: { $count }
progress-of-fullest-master = 키가 가장 많은 마스터: { $value }
progress-of-emptiest-master = 키가 가장 적은 마스터: { $value }
progress-of-slot-spread = 마스터 간 슬롯 수의 최대 차이: { $value }개
progress-of-nodes = 사용한 노드: { $count }
progress-of-setting = 모든 노드에 공통인 { $a } 값: { $value }
progress-of-lag = { JOSA($a, "이", "가") } 아직 복제하지 못한 양: { $value }바이트
progress-of-election-rank = 선출에서 { $a }의 순위: { $value }
progress-of-slot-moves = 지금까지 옮긴 슬롯: { $count }
progress-of-network-rules = 적용 중인 네트워크 규칙: { $count }
progress-of-faults = 일으킨 장애: { $count }
progress-of-unrepaired-faults = 아직 복구하지 않은 장애: { $count }
progress-of-admin-commands = 실행한 관리 명령: { $count }
progress-of-actions = 노드나 네트워크를 바꾼 횟수: { $value }
progress-of-stops = 노드가 종료된 횟수: { $value }
progress-of-reassignments = 레플리카를 재배정한 횟수: { $value }
progress-of-replica-migrations = 스스로 옮겨 간 레플리카: { $count }
progress-of-writes = 성공 응답을 받은 쓰기: { $count }
progress-of-last-error = 마지막 요청의 오류: { $value }
progress-of-keys-per-tag = 해시 태그 하나에 묶인 키: { $count }
progress-of-redirections = 마지막 명령이 받은 리다이렉션({ $a }): { $count }
progress-of-failed-waits = WAIT에서 레플리카 확인이 모자란 쓰기: { $count }
progress-of-stale-reads = 예전 값을 돌려준 읽기: { $count }
progress-of-staleness = 덮어쓴 뒤 읽기까지 지난 시간: { $value }
progress-of-stays-down = { $value ->
    [yes] 클러스터가 스스로 복구되지 않습니다
   *[no] 클러스터가 정상이거나 아직 복구될 수 있습니다
}
progress-of-application-wait = 쓰기마다 기다리는 레플리카: { $count }
progress-fatal-losses = 잃으면 복구되지 않는 곳: { $a }
progress-no-value = { $a }에서 아직 측정할 값이 없습니다
progress-no-node = { $a } 노드가 없습니다

## Errors in a check

wrong-operands = 이 값에는 { $sign } 연산을 쓸 수 없습니다. masters - 1이나 2 * node_timeout + 1 s처럼 숫자나 시간으로 계산하세요
wrong-not-drawn = 알 수 없는 검사 항목입니다: "{ $found }". 학생마다 다른 값을 주려면 values 블록에 n = random(1, 9)처럼 쓰고 { "${n}" } 형태로 사용하세요

## Testing an exercise file

verify-summary = 이름 { $n }개로 실행했습니다
verify-summary-individual = { verify-summary }. 다른 학생의 답으로 풀린 경우는 문제당 최대 { $copies }건입니다
verify-finding = { $why }(해당하는 이름 { $n }개, 예: "{ $name }")
verify-no-start = 연습 문제의 랩을 시작할 수 없습니다
verify-line = 실행할 수 없는 줄이 있습니다: { $detail }
verify-shell-random = $RANDOM은 모든 학생에게 같은 값입니다. values 블록에 n = random(1, 9)처럼 쓰고 { "${n}" } 형태로 사용하세요
verify-unknown-name = { $kind ->
    [host] "{ $name }" 호스트가 없습니다. 호스트 목록: { $known }
    [zone] "{ $name }" 영역이 없습니다. 영역 목록: { $known }
   *[node] "{ $name }" 노드가 없습니다. 노드 목록: { $known }
}
verify-failed-command = 실패하는 명령이 있습니다: { $detail }. 의도한 실패라면 셸 명령으로 쓰고 끝에 || true를 붙이세요
verify-unknown-slot = { $detail }번 슬롯은 없습니다. 슬롯은 0번부터 16383번까지입니다
verify-unknown-term = 용어집에 "{ $detail }" 항목이 없어 링크가 일반 텍스트로 표시됩니다
verify-no-outcome = 실제 결과와 맞는 선택지가 없습니다
verify-broken-rule = 시작할 때부터 어긋난 규칙이 있습니다: { $detail }
verify-solved-at-start = 시작할 때부터 조건이 모두 충족됩니다
verify-solved-by-waiting = 기다리기만 해도 조건이 모두 충족됩니다
verify-solved-by-wrong = wrong 블록으로도 조건이 모두 충족됩니다
verify-repeated-block = 이 블록이 앞의 { $detail } 블록을 덮어씁니다. 하나만 남기세요
verify-block-as-text = 이 블록은 일반 텍스트로 표시됩니다. 들여쓰기 없이 ``` 기호로 열고 닫으세요
verify-no-answer = 정답이 비어 있거나 선택지에 없습니다
verify-no-solution = solution 블록이 없어 풀 수 있는 문제인지 확인할 수 없습니다
verify-ungradable = 풀이가 채점 한도를 넘습니다
verify-unsolved = 풀이가 끝나도 충족되지 않는 조건: { $detail }
progress-of-application-healthy = 쓰기 실패 없이 지난 시간: { $value }
progress-of-application-refreshes = { $value ->
    [yes] 애플리케이션이 슬롯 맵을 주기적으로 다시 읽습니다
   *[no] 애플리케이션이 슬롯 맵을 주기적으로 다시 읽지 않습니다
}
progress-of-masters-with-eligible-replica = 넘겨받을 수 있는 레플리카가 있는 마스터: { $count }
progress-of-masters-with-eligible-remote-replica = 넘겨받을 수 있는 레플리카가 다른 호스트에 있는 마스터: { $count }
progress-of-wrong-addresses = 잘못된 주소를 알리는 서버: { $count }
progress-of-servers-short-of-memory = 메모리가 부족한 서버: { $count }
progress-of-keys-damaged = 삭제되거나 손상된 키: { $count }
