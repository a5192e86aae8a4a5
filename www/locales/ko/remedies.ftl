### Remedies, and their results on a copy of the cluster.

remedy-title = { $first } 후 { $next }
    .wait = 대기
    .start = { $nodes } 시작
    .start-only = { $nodes }만 시작
    .start-masters = { $count ->
        [2] 두 마스터
       *[other] 중지된 마스터 { $count }개
    } 모두 시작
    .restart = { $nodes } 재시작
    .resume = { $nodes } 재개
    .heal = 네트워크 복구
    .takeover = 투표 없이 { $count ->
        [1] { $nodes }
        [2] 두 레플리카
       *[other] 레플리카 { $count }개
    } 승격
    .force = { $nodes }의 선거 강제 시작
    .force-or-wait = 선거 강제 시작 또는 대기
    .allow-failover = { $nodes }의 페일오버 허용
    .allow-stale = 데이터가 오래된 { $nodes }의 선출 허용
    .min-replicas = { $nodes }에서 레플리카 없이 쓰기 허용
    .partial-coverage = 남은 슬롯만 서비스
    .masterauth = { $nodes }의 masterauth 수정
    .unpause = { $nodes }의 클라이언트 일시 정지 해제
    .reset-address = { JOSA($nodes, "이", "가") } 알리는 주소 초기화
    .meet = CLUSTER MEET으로 { $nodes } 재연결
    .fix = redis-cli --cluster fix 실행
    .close-slots = 키를 옮기지 않고 슬롯 이동 취소
    .add-slots = 담당 마스터가 없는 슬롯 할당
    .forget = { $nodes } 제거 및 슬롯 재할당

remedy-label = 시험 중…
    .works = 복구 가능
    .works-on-copy = 복사본에서 복구됨
    .loses = 키 { $keys }개 유실
    .loses-about = 키 약 { $keys }개 유실
    .loses-data = 데이터 유실
    .may-lose-data = 데이터 유실 가능
    .not-fixed = 해결 안 됨
    .partial = 일부 중단
    .down = 복구 안 됨
    .uncertain = 불확실

remedy-summary = 클러스터 정상
    .keys = 클러스터 정상, 키 { $keys }개
    .partial = 슬롯 16384개 중 { $slots }개 쓰기 가능
    .down = 쓸 수 있는 슬롯 없음

remedy-service = 모든 슬롯이 서비스됩니다.
    .may-rejoin = 교체된 마스터는 새 마스터의 레플리카로 돌아오며, 동기화가 끝나면 쓰기에 필요한 레플리카 수에 포함됩니다. 출력에 이전 슬롯이 나와 있지 않아 복사본에서는 시험할 수 없습니다.
    .keys = { $time } 뒤에 키 { $keys }개가 모두 서비스됩니다.
    .slots = { $time } 뒤에 모든 슬롯이 서비스됩니다.
    .partial = 슬롯 16384개 중 { $slots }개에 쓸 수 있습니다.
    .uncertain = { $restored ->
        [0] { $runs }번 모두 서비스가 복구되지 않았지만, 타이밍이 다르면 복구될 수도 있습니다.
       *[other] { $runs }번 중 { $restored }번 서비스가 복구되었지만, 타이밍에 따라 결과가 달라질 수 있습니다.
    }

remedy-remains = 그대로 남는 원인: { $cause }.
remedy-needs-votes = FORCE에도 { $count }표가 필요합니다.

remedy-loss = 키 { $keys }개가 유실됩니다.
    .keys = { $nodes }의 키 { $keys }개가 유실됩니다.
    .at-most = 가장 나쁜 경우에는 키 { $keys }개가 유실되었습니다.
    .earlier = 키 { $keys }개는 이미 유실된 상태입니다.
    .race = 마스터가 교체되기 전에 돌아오면 저장하지 않은 키가 유실됩니다.
    .empty-copied = { JOSA($nodes, "이", "가") } 빈 상태로 돌아오고, 레플리카도 그 상태를 복제합니다.
    .empty = { $nodes }의 데이터는 디스크에 저장되지 않았습니다.
    .old-file = { $nodes }의 파일에는 최근의 키가 없습니다.
    .replica = { $nodes }의 키 중 승격된 레플리카에 없는 것이 유실됩니다.
    .doubtful = { $nodes }의 데이터가 오래되었거나 없을 수 있습니다. 레플리카에 없는 데이터는 유실되므로 DBSIZE를 먼저 확인하세요.
    .unsaved = { JOSA($nodes, "이", "가") } 디스크에 저장하지 않은 데이터는 유실되며, 레플리카에서도 사라집니다.
    .data = { $nodes }의 데이터가 유실됩니다.

remedy-cost = CONFIG SET은 재시작 전까지만 유지됩니다.
    .forget = 제거한 마스터의 디스크에 남은 키는 계속 접근할 수 없으므로 여기서는 유실로 셉니다.
    .takeover = TAKEOVER는 기존 마스터가 정말 종료된 경우에만 안전합니다.
    .allow-stale = 이후로는 빈 레플리카도 선출될 수 있습니다.
    .min-replicas = 이후의 쓰기는 노드 하나에만 남을 수 있습니다.

remedy-assumes = 저절로 돌아오는 노드는 없다고 가정합니다.
    .takeover = { JOSA($nodes, "이", "가") } 정말 종료되었다고 가정합니다. 네트워크만 끊긴 것이라면 TAKEOVER로 같은 슬롯의 마스터가 둘이 되고, 네트워크가 복구될 때 한쪽의 쓰기가 유실됩니다. 기존 마스터를 먼저 중지하세요.
    .force = { JOSA($nodes, "이", "가") } 정말 종료되었다고 가정합니다. 네트워크만 끊긴 것이라면 그동안 받은 쓰기가 유실됩니다.
    .start = { JOSA($nodes, "을", "를") } 같은 주소와 같은 nodes.conf로 시작할 수 있다고 가정합니다. AOF나 RDB 파일이 없으면 마스터는 빈 상태로 돌아옵니다.
    .masterauth = 마스터에 비밀번호가 있다면 REDISCLI_AUTH의 값과 같다고 가정합니다.
    .meet = 주소가 올바르고, 방화벽이 클러스터 버스 포트를 막지 않는다고 가정합니다. 실행한 뒤 각 레플리카의 master_link_status를 확인하세요.
    .fix = 진행 중인 리샤딩이 없다고 가정합니다. 실제 키를 옮기는 데는 시간이 더 걸립니다.
    .close-slots = 아직 옮겨진 키가 없다고 가정합니다. 이미 옮겨진 키에는 접근할 수 없게 됩니다.
    .add-slots = 다른 노드에는 이 슬롯의 키가 없다고 가정합니다. 있다면 그 키에는 접근할 수 없습니다.
    .forget = { JOSA($nodes, "이", "가") } 다시 돌아오지 않는다고 가정합니다.
    .in-sync = { JOSA($nodes, "이", "가") } 동기화되어 있었다고 가정합니다. 레플리카에 없는 데이터는 유실되므로 DBSIZE를 먼저 확인하세요.
    .eligible = { $nodes }의 데이터가 아직 자동 페일오버가 가능할 만큼 최신이라고 가정합니다.

## Comments among command lines
remedy-comment = 먼저 비밀번호를 REDISCLI_AUTH 환경 변수로 설정하세요.
    .meet = 빠진 주소를 확인한 뒤 CLUSTER MEET을 보내세요: { $node }.
    .start = { $node } 서버를 시작하세요.
    .restart = { $node } 서버를 재시작하세요.
    .unpause = { $node }의 프로세스를 재개하세요(kill -CONT).
    .heal = 네트워크를 복구하세요.
