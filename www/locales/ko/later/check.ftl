### The diagnosis of a pasted cluster or a project in `slotlab check`.

outage-state = 클러스터가 이미 중단된 상태입니다(원인: { $causes }).
    .partly = 슬롯 16384개 중 { $count }개가 중단되었습니다(원인: { $causes }).
    .requests = 일부 요청이 실패합니다(원인: { $causes }).
    .at-risk = 모든 슬롯이 응답하지만 클러스터에 문제가 있습니다({ $causes }).
    .listed = 붙여 넣은 내용에 장애가 나타납니다(원인: { $causes }).
    .no-verdict = 판정할 수 없습니다.
    .errors = 프로젝트에 오류가 { $count }개 있어 통과하지 못했습니다.
outage-possible = { $nodes } 노드는 종료되었거나, 멈췄거나, 네트워크가 끊겼거나, 다른 주소에서 실행 중일 수 있습니다.
    .noaddr = { $nodes }의 주소에서 다른 노드 ID가 응답했습니다(noaddr). 마스터의 주소가 바뀌었거나 파일 없이 재시작했을 수 있으며, 재시작했다면 레플리카도 비어 있을 수 있습니다.
outage-usual = 보통은 빠진 노드를 다시 시작하거나 연결하고, 또는 FORCE나 TAKEOVER로 레플리카를 승격해 복구하지만, 잘못 고르면 키를 잃습니다.
    .slots = 보통은 슬롯을 가졌던 노드를 되살리거나, TAKEOVER로 레플리카를 승격하거나, ADDSLOTS나 --cluster fix로 슬롯을 다시 할당해 복구하지만, 잘못 고르면 키를 잃습니다.
    .address = 보통은 네트워크를 고치거나, MEET으로 노드를 다시 연결하거나, FORCE나 TAKEOVER로 레플리카를 승격해 복구하지만, 잘못 고르면 키를 잃습니다.
    .open-slot = 보통은 --cluster fix로 이동을 마치거나 열린 슬롯을 닫아 복구하지만, 잘못 고르면 키를 잃습니다.
    .replicas = 보통은 레플리카를 다시 동기화하거나 min-replicas-to-write를 낮춰 복구합니다.
outage-next = 다음 단계: 이 문제를 해결하거나 끝나기를 기다린 뒤 새 출력으로 다시 확인하세요.
    .collect = 다음 단계: 어느 노드가 실행 중이고 어디에 데이터가 있는지 확인하세요{ $count ->
        [1] ({ $nodes }의 출력이 부족합니다)
       *[other] {""}
    }. 아래 명령은 조회만 합니다. 노드에 연결할 수 있는 곳에서 실행하고, 비밀번호는 REDISCLI_AUTH에 넣고, 바뀐 주소가 있으면 추가하세요.
    .silent = 다음 단계: 응답 없는 노드가 아직 실행 중인지 확인하세요. 조회만 하는 아래 명령을 그 노드의 호스트에서 실행하면 됩니다. 모두 꺼져 있다면 보통 TAKEOVER로 복구하지만, 네트워크 파티션 너머에서 서비스 중이라면 그쪽의 쓰기를 잃습니다.
    .files = 다음 단계: 중지된 마스터와 레플리카를 시작하기 전에 데이터 파일부터 비교하세요. 이 클러스터는 레플리카만 AOF를 쓰며, 마스터가 빈 상태로 시작하면 레플리카의 데이터도 지워집니다.
    .check = 그런 다음 “slotlab check cluster.txt” 명령을 실행하세요.
    .remedy = 다음 단계: { $title } ({ $result })
    .no-remedy = 복사본을 매번 복구한 방법이 없어 어느 것도 권하지 않습니다.
    .errors = 다음 단계: 첫 번째 오류를 고친 뒤 다시 확인하세요.
    .partition = 다음 단계: 클러스터 버스 포트를 포함해 노드 사이의 네트워크를 복구하세요. 그 전에 레플리카를 승격하면 한쪽의 쓰기를 잃습니다. 이 조치는 복사본에서 시험할 수 없습니다.
    .wrong-address = 다음 단계: cluster-announce 설정을 고친 뒤 새 출력으로 다시 확인하세요. 이 조치는 복사본에서 시험할 수 없습니다.
    .forgotten-master = 다음 단계: 어느 레플리카에 데이터가 있는지 DBSIZE로 확인하세요. 보통은 그 레플리카에서 TAKEOVER로 복구하며, 슬롯을 다른 노드에 할당하면 키를 잃습니다. 이 조치는 복사본에서 시험할 수 없습니다.
    .failed-save = 다음 단계: 그 서버의 로그에서 오류를 확인하세요. 대개 디스크가 가득 찼거나 권한이 없는 경우입니다. 저장에 성공하기 전에는 서버를 재시작하지 마세요.
    .memory-full = 다음 단계: 그 서버의 maxmemory를 늘리거나 메모리를 확보하세요. 이 조치는 복사본에서 시험할 수 없습니다.
    .writes-paused = 다음 단계: INFO의 paused_reason에서 쓰기가 멈춘 이유를 확인하세요. CLIENT PAUSE는 지정한 시간이 지나거나 CLIENT UNPAUSE를 보내면 끝납니다.
outage-more = { $count ->
        [0] 자세한 내용은
       *[other] 나머지 문제 { $count }건과 자세한 내용은
    } --verbose 옵션으로 볼 수 있습니다.
outage-remedies = 복사본에서 시험한 복구 방법(결과가 좋은 순):
    .incomplete = 복사본을 매번 복구한 방법은 없습니다. 시험한 방법:
    .none = 이 문제에 시험해 볼 복구 방법이 없습니다.
outage-assumptions = 가정:
    .listing = 붙여 넣은 내용(CONFIG GET)에도 --conf에도 없는 설정은 기본값입니다.
    .project = 복사본에는 프로젝트와 --setup이 쓴 키만 있습니다. 복사본에서 유실이 없어도 실제 데이터는 유실될 수 있습니다.
outage-not-saved = { $file } 파일은 만들지 않았습니다. 발견된 문제를 먼저 해결해야 합니다.
