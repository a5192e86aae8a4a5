# Why a cluster is down. $node is the node that a cause is about, and $nodes are $count others.

diagnosis-not-created = 서버들이 아직 클러스터를 이루지 않았습니다.
    .title = 클러스터 생성 전
diagnosis-no-majority = 마스터를 교체하려면 마스터 { $masters }개 중 과반수인 { $needed }개가 필요합니다. { JOSA($nodes, "을", "를") } 빼면 { $left ->
        [0] 하나도 남지 않고
       *[other] { $left }개만 남고
    }, 레플리카는 투표하지 않습니다.
    .title = 과반수 부족
diagnosis-failover-in-progress = { JOSA($node, "을", "를") } 사용할 수 없습니다. 레플리카 { $count ->
        [1] { JOSA($nodes, "이", "가") }
       *[other] { $nodes } 중 하나가
    } 대신 선출될 수 있습니다.
    .title = 페일오버 진행 중
diagnosis-same-host = { JOSA($nodes, "은", "는") } 같은 호스트({ $host })에 있습니다.
diagnosis-no-replica = { JOSA($node, "을", "를") } 사용할 수 없고, { $count ->
        [0] 대신할 레플리카가 없습니다.
       *[other] 레플리카 { $nodes }도 사용할 수 없습니다.
    }
    .title = 레플리카 없음
diagnosis-replica-too-stale = { JOSA($nodes, "은", "는") } 데이터가 너무 오래되어 { JOSA($node, "을", "를") } 대신할 수 없습니다(cluster-replica-validity-factor).
    .title = 오래된 레플리카
diagnosis-unsynced-replica = { JOSA($nodes, "은", "는") } 시작한 뒤 동기화한 적이 없어 { JOSA($node, "을", "를") } 대신할 수 없습니다.
    .title = 동기화되지 않은 레플리카
diagnosis-failover-disabled = { JOSA($nodes, "은", "는") } 페일오버가 꺼져 있어 { JOSA($node, "을", "를") } 대신하지 않습니다(cluster-replica-no-failover).
    .title = 페일오버 꺼짐
diagnosis-not-detected = { $node }에 PING을 보내는 마스터가 부족해 FAIL로 표시되지 않으므로, { JOSA($nodes, "이", "가") } 대신할 수 없습니다.
    .title = 장애 미감지
diagnosis-not-replaced = { JOSA($nodes, "이", "가") } { JOSA($node, "을", "를") } 대신하지 않았습니다. 목록만으로는 이유를 알 수 없습니다. 데이터가 오래되었거나, 동기화한 적이 없거나, 선거를 기다리는 중일 수 있습니다.
    .title = 레플리카가 승격되지 않음
diagnosis-replica-password = { JOSA($node, "이", "가") } 인증 정보를 거부해 { JOSA($nodes, "이", "가") } 복제하지 못합니다(masterauth, masteruser).
    .title = 잘못된 인증 정보
diagnosis-snapshot-version = { JOSA($nodes, "은", "는") } 버전이 다른 { $node }의 스냅샷을 읽지 못합니다.
    .title = 호환되지 않는 버전
diagnosis-too-few-replicas = { JOSA($node, "은", "는") } 마스터일 때 동기화된 레플리카가 { $needed }개 미만이면 쓰기를 { $count ->
        [0] 거부합니다(min-replicas-to-write).
       *[other] 거부하는데(min-replicas-to-write), { JOSA($nodes, "을", "를") } 사용할 수 없습니다.
    }
    .title = 쓰기에 필요한 레플리카 부족
diagnosis-unassigned-slots = 슬롯 { JOSA($ranges, "을", "를") } 맡은 것으로 알려진 마스터가 없습니다.
    .title = 할당되지 않은 슬롯
diagnosis-open-slot = 슬롯 { JOSA($slot, "이", "가") } 열려 있습니다. { $node }에서 { JOSA($nodes, "으로", "로") } 옮기는 작업이 끝나지 않았습니다.
    .title = 열린 슬롯
    .stops-target = { JOSA($nodes, "은", "는") } 슬롯 { JOSA($slot, "을", "를") } 가져오는 중이어서 이 슬롯의 새 마스터가 보낸 알림을 무시합니다. 여전히 장애가 난 { $node }의 슬롯으로 보기 때문에 자신의 모든 슬롯에 대한 요청을 거부합니다.
diagnosis-disk-lost = { JOSA($node, "이", "가") } nodes.conf 없이 시작해 노드 ID가 바뀌었습니다. 슬롯은 여전히 이전 ID에 할당되어 있습니다.
    .title = 노드 ID 유실
diagnosis-partition = { $ways ->
        [1] { JOSA($nodes, "과", "와") } 다른 노드 사이의 패킷이 한 방향으로만 전달되어 연결할 수 없습니다.
       *[other] 네트워크 단절로 { JOSA($nodes, "이", "가") } 다른 노드와 통신하지 못합니다.
    }
    .title = 네트워크 단절
diagnosis-clients-cut-off = 네트워크가 막혀 클라이언트가 { $nodes }에 연결하지 못합니다. 이것만으로는 페일오버가 일어나지 않습니다.
    .title = 클라이언트 연결 차단
diagnosis-wrong-address = { JOSA($node, "이", "가") } 연결할 수 없는 주소 { JOSA($address, "을", "를") } 알립니다(cluster-announce-ip, -port, -bus-port).
    .title = 잘못 알린 주소
diagnosis-no-address = { JOSA($node, "이", "가") } { $nodes }의 주소를 잃어 클라이언트를 그쪽으로 보내지 못합니다.
    .title = 주소 없음
diagnosis-addresses-changed = { JOSA($nodes, "은", "는") } 다른 노드가 아는 주소에 더 이상 없습니다.
    .title = 주소 변경
diagnosis-unreachable = { JOSA($nodes, "은", "는") } 실행 중이지만 서로 통신하지 못하는 노드가 있습니다. 네트워크가 끊겼는지 주소가 바뀌었는지는 목록만으로 알 수 없습니다.
    .title = 연결할 수 없는 노드
diagnosis-shared-network-namespace = { JOSA($nodes, "은", "는") } { $node }의 네트워크 네임스페이스를 공유하다가 그 컨테이너가 멈추면서 네트워크를 잃었습니다. 다시 시작한 컨테이너는 새 네임스페이스를 받습니다.
    .title = 공유 네트워크 끊김
diagnosis-frozen = { JOSA($nodes, "은", "는") } 정지되어 있으며, 데이터는 메모리에 남아 있습니다.
    .title = 정지된 마스터
diagnosis-restarting = { JOSA($nodes, "이", "가") } 시작하는 중입니다.
    .title = 시작 중
diagnosis-writes-paused = { $nodes }에 보낸 쓰기는 CLIENT PAUSE나 DEBUG SLEEP이 끝날 때까지 대기합니다.
    .title = 쓰기 일시 중지
diagnosis-recovering = 모든 슬롯에 실행 중인 마스터가 있지만, { JOSA($nodes, "은", "는") } 아직 요청을 처리하지 않습니다.
    .title = 복구 중
diagnosis-failed-save = { $nodes } 노드가 스냅샷이나 AOF 파일을 쓰지 못했습니다. 기본 설정에서는 이때 마스터가 쓰기를 거부합니다(MISCONF).
    .title = 저장 실패
diagnosis-memory-full = { $nodes } 노드가 maxmemory에 도달했고 키를 축출하지 않습니다. 이때 마스터는 쓰기를 거부합니다(OOM).
    .title = 메모리 부족
diagnosis-not-member = 다른 노드의 목록에 { $nodes } 노드가 없습니다. nodes.conf 없이 재시작했거나, 제거되었거나, 합류한 적이 없는 서버입니다.
    .title = 클러스터에 속하지 않은 서버
diagnosis-forgotten-master = { $nodes } 노드가 승격하기 전에 다른 마스터들이 { $node } 노드를 목록에서 지웠습니다(CLUSTER FORGET).
    .title = 목록에서 지운 마스터
diagnosis-no-pod = { $nodes }의 주소를 가진 파드는 없고, 목록에 없는 주소에서 파드가 실행 중입니다. 노드가 그 주소로 옮겨졌을 수 있습니다.
    .title = 파드와 맞지 않는 주소
diagnosis-no-verdict = 이 내용으로는 판정할 수 없습니다.
    .title = 판정 불가
diagnosis-unknown = 일부 슬롯을 사용할 수 없지만, Slotlab은 그 원인을 알지 못합니다.
    .title = 알 수 없는 원인

diagnosis-waiting = { $helps ->
        [yes] 기다리면 클러스터가 스스로 복구됩니다.
        [no] 기다려도 해결되지 않습니다.
       *[other] 지금 상태만으로는 기다리면 복구될지 알 수 없습니다.
    }
diagnosis-more-findings = 원인이 { $count }개 더 있습니다.
diagnosis-and-more = { $first } 외 { $count }개
diagnosis-former-node = 사라진 노드
evidence-suspects = { JOSA($node, "이", "가") } { $nodes }의 장애를 의심합니다(fail?).
evidence-marks-failed = { JOSA($node, "이", "가") } { JOSA($nodes, "을", "를") } 장애로 표시합니다(fail).
evidence-no-address = { $node }에 { $nodes }의 주소가 없습니다(noaddr).
evidence-lists-at = { JOSA($node, "이", "가") } 아는 { $nodes }의 주소는 { $value }입니다.
evidence-no-replica = { $node }의 노드 목록에 { $nodes }의 레플리카가 없습니다.
evidence-no-failover = { $node }에 nofailover 플래그가 있습니다.
evidence-migrating = { $node }에서 슬롯 { JOSA($value, "이", "가") } migrating 상태입니다.
evidence-importing = { $node }에서 슬롯 { JOSA($value, "이", "가") } importing 상태입니다.
evidence-lists-slots = { $node }의 목록에는 슬롯 16384개 중 { $value }개에만 담당 노드가 있습니다.
evidence-reports = { $node }의 응답은 { $value }입니다.
