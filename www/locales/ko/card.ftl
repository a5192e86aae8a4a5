### The card in the column. It has a title and at most two sentences.

card-label-now = 지금 상황
card-label-result = 최근 결과
card-back = 돌아가기
card-next-action = 다음 동작: { $action }.
card-choose-node = 어느 노드에 장애를 낼까요?
card-new-server = 새 서버가 아직 요청을 처리하지 않습니다
card-set-up = 클러스터가 아직 준비되지 않았습니다

card-still-writes = { JOSA($of, "이", "가") } 격리됐지만 아직 쓰기를 받습니다
    .says = 단절을 아직 모르므로 같은 쪽 클라이언트에게 응답합니다. ‘다음’을 누르기 전에 이 노드의 키를 써 보세요.
    .others = 단절을 아직 모르므로 같은 쪽 클라이언트에게 응답합니다. 레플리카가 이어받으면 그 쓰기는 유실됩니다.
    .written = `{ $write }`에 성공으로 응답했지만 레플리카에는 전달하지 못합니다. { JOSA($replica, "이", "가") } 이어받으면 이 쓰기는 유실됩니다.

card-starting = { JOSA($of, "이", "가") } 시작하는 중입니다
    .says = 아직 클라이언트와 다른 노드에 응답하지 않습니다.
card-restarted = { JOSA($of, "이", "가") } 다시 시작됐습니다
    .says = nodes.conf의 노드 ID를 그대로 쓰며, 요청을 처리할 준비를 하고 있습니다.
card-restarted-empty = { JOSA($of, "이", "가") } 파일 없이 다시 시작됐습니다
    .says = 노드 ID가 새로 생겼고 키와 슬롯은 없습니다. 다른 노드는 예전 노드의 응답을 계속 기다립니다.

card-replaced = { JOSA($by, "이", "가") } { $span } 만에 { JOSA($of, "을", "를") } 대체했습니다
card-slots-served = 이제 { JOSA($by, "이", "가") } { JOSA($slots, "을", "를") } 처리합니다.
card-keys-served = 키 { $number }개를 다시 서비스하며, 유실된 키는 없습니다.
card-keys-counted = 이 슬롯의 키 중 { $served }개는 정상, { $unavailable }개는 접근 불가, { $lost }개는 유실입니다.
card-no-replica = 이 샤드에는 이제 레플리카가 없습니다.
card-time-noticed = { $of } 장애 의심
card-time-voted = { $by } 선출

card-write-lost = 성공 응답을 받은 쓰기가 유실됐습니다
    .takeover = { JOSA($old, "은", "는") } `{ $writes }`에 성공으로 응답했지만, { JOSA($new, "이", "가") } 그 데이터 없이 슬롯을 이어받았습니다.
    .other = 클러스터가 `{ $writes }`에 성공으로 응답했지만, 그 데이터는 사라졌습니다.
    .dropped = { JOSA($old, "은", "는") } 레플리카가 되면서 자기 사본도 버렸습니다.

card-traffic-off = 트래픽을 멈췄습니다
card-all-down = 실행 중인 서버가 없습니다
    .says = 요청을 처리하거나 장애를 의심하거나 투표할 노드가 하나도 없습니다. 서버를 다시 시작하세요.
card-all-back = 서버 { $count }개가 모두 다시 실행 중입니다
    .says = 함께 멈췄기 때문에 서로를 의심할 수 없었고, 역할도 바뀌지 않았습니다.
card-remedy = 적용함: { $remedy }
    .healthy = 클러스터가 다시 정상입니다.
    .pending = 클러스터가 아직 복구되지 않았습니다.
card-replica-moved = { JOSA($who, "은", "는") } 이제 { $master }의 레플리카입니다
    .says = 가지고 있던 데이터를 { $master }의 사본으로 바꿉니다.
card-replica-migrated = { JOSA($who, "이", "가") } { JOSA($master, "으로", "로") } 옮겨 갔습니다
    .says = { $master }에 레플리카가 없어서, 남는 레플리카가 스스로 옮겨 갔습니다.
card-without-replica = { $others ->
    [0] 이제 { $who }에는 레플리카가 없습니다.
   *[other] 이제 { $who } 외 마스터 { $others }개에는 레플리카가 없습니다.
}
mark-replica-moved = 레플리카 이동
card-trying = 복사본에서 해결 방법을 시험하는 중…
card-watch = 보기
card-other-remedies = 다른 방법 { $count }개
change-evicted = { JOSA($who, "이", "가") } maxmemory를 넘지 않으려고 키 { $number }개를 축출했습니다.
change-deleted = 키 { $number }개를 삭제했습니다.
change-expired = 키 { $number }개가 만료되었습니다.
change-moved = 슬롯 { $slot }의 키 { $number }개가 { JOSA($who, "으로", "로") } 옮겨졌습니다.
change-setting = { $count ->
    [1] { $who }의 설정이 바뀌었습니다: { $setting }.
   *[other] 노드 { $number }개의 설정이 바뀌었습니다: { $setting }.
}
card-refusal = 바뀐 것이 없습니다
card-full-coverage = [전체 커버리지](full-coverage) 설정 때문에, { $of }의 슬롯을 맡을 마스터가 생길 때까지 정상인 마스터도 요청을 거부합니다.
figure-again = 처음부터
figure-play = 재생
figure-pause = 일시 정지
figure-position = 재생 위치
figure-start = 시작할 때의 클러스터입니다.
figure-waiting = { JOSA($who, "이", "가") } { $of }의 응답을 { $total }초 중 { $elapsed }초째 기다리고 있습니다.
figure-no-open-slot = 옮기는 중인 슬롯이 없습니다.
figure-removed = 이미 제거된 노드입니다.
figure-failed = 클러스터가 이 변경을 받아들이지 않았습니다.
figure-unchanged = 달라진 것이 없습니다.
figure-balanced = 슬롯이 이미 고르게 나뉘어 있습니다.
figure-fault-exists = 네트워크에 이미 같은 장애가 있습니다.
figure-no-fault = 복구할 네트워크 장애가 없습니다.
script-no-node = { $name } 노드가 없습니다. 있는 노드는 { $all }입니다.
figure-too-many-presses = 버튼은 { $limit }번까지 누를 수 있습니다. 처음부터 다시 시작하세요.
figure-view = Redis Cluster의 { $view } 보기.
figure-node = { $name }: 슬롯 { $detail }의 마스터.
    .replica = { $name }: { $detail }의 레플리카.
    .empty = { $name }: 슬롯 없음.
    .down = { $name }: 응답 없음.
    .new = { $name }: 아직 시작하지 않음.
figure-nodes = 노드 { $count }개 중 { $down }개가 응답하지 않습니다.
figure-network-fault = 네트워크에 장애가 있습니다.
figure-pin = 키 { $key }의 값: { $value }.
    .lost = 키 { $key }에 대해 마지막으로 성공 응답을 받은 쓰기(“{ $value }”)는 유실됐습니다.
figure-keys = 키 { $count }개.
card-setup = Compose
    .title = 이 클러스터를 만든 과정
    .says = Docker Compose가 서버 { $servers }개를 시작한 뒤, `{ $service }` 서비스가 `redis-cli --cluster create`를 실행했습니다.
    .file = Compose 파일
    .log = 생성 로그
    .steps = 생성 단계별로 보기
