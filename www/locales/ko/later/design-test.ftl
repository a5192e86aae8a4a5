# Designs, and the failures that are tried on them.

design-error-word = 마스터(7001), 레플리카(7004>7001), 설정(wait=1) 중 어느 것도 아닙니다: "{ $name }"
design-error-repeated = 같은 항목이 두 번 나옵니다: "{ $name }"
design-error-range = { $name } 값은 { $min }부터 { $max }까지의 정수여야 합니다.
design-error-no-master = 먼저 마스터를 추가하세요.
design-error-not-a-master = { $name } 노드는 마스터가 아니므로 복제할 수 없습니다.
design-error-nodes = 노드는 { $max }개까지 쓸 수 있습니다.
design-error-hosts = 호스트는 { $max }대까지 쓸 수 있습니다.
design-error-fixed = 노드는 고정되어 있습니다. 레플리카가 복제할 마스터만 바꿀 수 있습니다.
design-error-not-offered = 이 과제에서 허용하지 않는 { $name } 값입니다.
design-error-other-cluster = 실행 중인 클러스터가 설계로 만든 것이 아니거나, 만든 뒤에 바뀌었습니다.
design-error-not-built = 클러스터가 구성되지 않았습니다.

wrong-design-edit = edit 값은 nodes 또는 pairs여야 합니다(입력한 값: "{ $found }")
wrong-design-keys = keys 값은 user:1..300 같은 패턴이어야 하며, 키는 { $max }개까지 쓸 수 있습니다
wrong-failure = 알 수 없는 장애 또는 조건입니다: "{ $found }"
wrong-no-failure = 이 블록에는 "- each host loses power" 같은 장애가 하나 이상 필요합니다

failure-test-killed = { $name } 강제 종료
failure-test-power = { $name } 정전
failure-test-isolated = { $name } 고립
failure-test-successor = { $name }, 새 마스터 연속 장애
failure-test-any = { $scope ->
        [host] 호스트
        [zone] 존
       *[node] 노드
    }

failure-test-stays-up = 중단 없음
failure-test-recovers = 복구됨
failure-test-already-down = 이미 중단됨
failure-test-stays-down = 복구 안 됨
failure-test-no-target = 테스트 불가
    .why = 클러스터에 이 장애를 일으킬 대상이 없습니다.
failure-test-wait = WAIT 시간 초과
    .why = { $name }에 쓰기를 확인해 줄 레플리카가 부족해 WAIT가 매번 시간 초과됩니다.
failure-test-lost-keys = 키 { $count }개 유실
    .why = 마스터의 키를 다 받지 못한 레플리카가 승격되었습니다.
failure-test-lost-writes = 쓰기 { $count }건 유실
    .why = 이전 마스터가 성공으로 응답한 쓰기를 새 마스터는 받지 못했습니다.
failure-test-slow = { $outage }초 걸림
    .why = 이 샤드의 쓰기가 { $outage }초 동안 확인되지 않았습니다. 제한은 { $limit }초입니다.
failure-test-unconfirmed = 확인 안 됨
    .why = 슬롯은 다시 서비스되지만 클라이언트의 쓰기를 확인하지 못했습니다.
