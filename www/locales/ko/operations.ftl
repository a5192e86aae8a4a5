### Setting up a cluster, adding a node and moving slots.

## Short names of chapters

phase-handshake = 핸드셰이크
phase-gossip = 가십
phase-joined = 추가 완료
phase-migrating = 이동 시작
phase-new-owner = 담당 변경
phase-moved = 이동 완료
phase-unconfirmed = 완료 미확인
phase-stopped = 중단

## A node joins

join-handshake = { JOSA($who, "이", "가") } 클러스터에 연결합니다
join-handshake-says = CLUSTER MEET 명령으로 { JOSA($who, "과", "와") } 노드 하나가 핸드셰이크를 시작합니다. 나머지 노드는 그 노드를 통해 새 노드를 알게 됩니다.
join-known = 가십으로 { JOSA($who, "이", "가") } 알려졌습니다
join-known-says = PING에는 보내는 노드가 아는 다른 노드의 정보가 실립니다. 이렇게 해서 { JOSA($who, "과", "와") } 실행 중인 다른 노드가 서로를 알게 됐습니다.
join-master = { JOSA($who, "이", "가") } 마스터로 추가됐습니다
join-master-says = 노드를 추가해도 데이터는 옮겨지지 않습니다. 새 마스터는 reshard나 rebalance를 실행해야 슬롯을 받습니다.
join-replica = { JOSA($who, "이", "가") } { $other }의 레플리카로 추가됐습니다
join-replica-says = { $other }의 키를 복제합니다. 복제가 끝나면 { $other }에 장애가 났을 때 이어받을 수 있습니다.
join-failed = { $who } 노드 추가가 끝나지 않았습니다
join-failed-says = 노드가 종료됐거나 핸드셰이크에 응답이 없었습니다. 노드가 실행 중인지, 다른 노드의 클러스터 버스 포트에 연결할 수 있는지 확인하세요.
join-known-by = 이 노드를 아는 노드
join-no-slots = { $who }에는 슬롯도 레플리카도 없습니다.

## Slots move

move-begins = { $other }에서 { JOSA($who, "으로", "로") } 슬롯을 옮기기 시작합니다
move-begins-says = 받는 쪽은 슬롯을 IMPORTING, 보내는 쪽은 MIGRATING으로 표시한 뒤 MIGRATE로 키를 옮깁니다. 이미 옮긴 키를 요청하면 보내는 쪽이 ASK로 응답합니다.
move-begins-atomic = { JOSA($other, "이", "가") } 슬롯의 스냅샷과 그 뒤의 쓰기를 보냅니다. 그동안에도 요청을 직접 처리하므로 클라이언트는 ASK를 받지 않습니다.
move-owner = { JOSA($who, "이", "가") } 슬롯을 넘겨받습니다
move-owner-says = CLUSTER SETSLOT NODE로 슬롯 하나의 이동이 끝납니다. 새 담당이 모든 노드에 알리고, 이전 담당은 그때부터 MOVED로 응답합니다. 슬롯마다 같은 과정을 거칩니다.
move-owner-atomic = { JOSA($who, "이", "가") } 데이터를 따라잡는 동안 쓰기가 잠시 대기합니다. 그런 다음 옮기던 슬롯을 한꺼번에 넘겨받고 모든 노드에 알립니다.
move-done = 슬롯 { $slots }개를 옮겼습니다
move-done-says = 키가 속한 슬롯은 그대로이고 슬롯의 담당만 바뀌었습니다. 예전 슬롯 맵을 쓰는 클라이언트는 MOVED로 새 담당을 안내받습니다.
move-unconfirmed = 슬롯 { $slots }개를 옮겼지만 완료 여부는 알 수 없습니다
move-unconfirmed-says = redis-cli의 종료 코드를 확인하지 못했습니다. 스크립트나 파이프라인 안에서 실행한 경우 등이 그렇습니다. 계획한 슬롯을 모두 옮겼는지 출력에서 확인하세요.
move-owners = 이동 후 마스터별 슬롯 수: { $counts }
move-fix-unreachable = 슬롯을 정리하려면 redis-cli가 모든 마스터에 연결해야 하는데 { $who }에 연결할 수 없습니다. 먼저 해당 노드를 시작 또는 재개하거나 네트워크를 복구하세요. 복구할 수 없는 노드라면 모든 노드에서 CLUSTER FORGET으로 제거하세요.
move-stopped = 슬롯 이동이 끝나지 않았습니다
move-stopped-says =
    도중에 중단됐거나 실패했습니다. { $count ->
        [0] 담당이 바뀐 슬롯은 없습니다.
       *[other] 이미 옮긴 슬롯 { $slots }개는 되돌아가지 않습니다.
    }
move-slots = 옮긴 슬롯
move-others = 그 밖의 마스터 사이
move-keys = 옮긴 슬롯에 든 키
move-left-open = 옮기다 만 슬롯
move-still-open = { $slot }번 슬롯이 아직 이동 중 상태여서, 키가 두 마스터에 나뉘어 있을 수 있습니다.
move-no-replica = { $who }에는 레플리카가 없습니다. 장애가 나면 슬롯을 이어받을 노드가 없습니다.

## The next step in a lab without a cluster

next-compose = 먼저 Compose 파일을 만들고 튜토리얼의 내용을 붙여 넣으세요. docker run이나 redis-server를 쓰는 튜토리얼이라면 명령을 콘솔에 입력하세요.
next-fill = { $name } 파일이 비어 있습니다. 편집기에 내용을 붙여 넣으세요.
next-open = { $name } 열기
next-conf-missing = 설정 파일 { $count }개가 없습니다: { $names }.
next-conf-effect = 설정 파일이 없으면 Redis가 클러스터 모드 없이 6379 포트로 시작하므로 클러스터가 만들어지지 않습니다.
next-copy = { $name } 복사 (포트 { $ports })
next-copy-says = 포트 번호만 바꿔서 빠진 파일을 만듭니다.
next-up = 파일이 준비됐습니다. 컨테이너를 시작하세요.
next-up-button = 컨테이너 시작
next-boot = 컨테이너를 시작한 뒤에 파일이 바뀌었습니다. 다시 부팅해서 적용하세요.
next-starting = 컨테이너가 시작되고 명령이 끝나기를 기다리는 중입니다. 아직 클러스터는 없습니다.
next-exited = 클러스터가 만들어지지 않았고, { $name } 컨테이너가 오류로 종료됐습니다. 로그에서 이유를 확인하세요.
next-logs = 로그 보기
next-standalone = { $name } 서버의 클러스터 모드가 꺼져 있습니다. cluster-enabled yes로 시작하세요.
next-too-few = 클러스터 모드로 실행 중인 노드가 { $count }개입니다. 클러스터를 만들려면 3개 이상 필요하니 노드를 더 시작하세요.
next-unassigned = 슬롯 16384개 중 담당이 알려진 것은 { $slots }개입니다. CLUSTER MEET 명령으로 노드를 연결하고, 남은 슬롯을 CLUSTER ADDSLOTS로 할당하세요.
next-create = 노드 { $count }개가 실행 중이지만 아직 클러스터가 아닙니다. 서로를 모르고 슬롯도 없습니다.
next-create-button = 클러스터 만들기
