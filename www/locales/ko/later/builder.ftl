### The topic "Build a cluster".

build-title = 클러스터 구성 정하기
build-intro = 슬롯과 레플리카는 redis-cli --cluster create와 같은 방식으로 배정됩니다.
build-masters = 마스터
    .note = 슬롯 16,384개를 나누어 맡음
build-replicas = 마스터당 레플리카
    .note = 마스터 장애 시 이어받음
build-hosts = 호스트
    .note = 노드가 실행되는 장비
build-zones = 가용 영역
    .note = 함께 멈출 수 있는 호스트 묶음
build-timeout = 노드 타임아웃(ms)
    .note = 장애를 의심하기까지의 시간
build-less = { $field } 줄이기
build-more = { $field } 늘리기
build-create = 클러스터 생성
build-steps = 생성 과정 보기
build-replaces = 생성하면 새 실습이 열립니다. 지금 실습은 목록에 그대로 남습니다.
build-of-lab = 실행 중인 클러스터의 생성 과정
build-paste = 내 create 출력 붙여 넣기
build-download = Compose 파일 내려받기
build-copy = 명령 복사
build-script = 노드를 옮겼으므로 create.sh에서 슬롯과 레플리카를 직접 배정합니다.
build-reset = 이동 모두 취소
build-size = 호스트 { $hosts }대에 노드 { $nodes }개
build-hint = 채워진 원은 마스터, 빈 원은 레플리카입니다. 노드를 선택하면 그 역할을 맡은 이유가 나옵니다.
build-hint-drag = 채워진 원은 마스터, 빈 원은 레플리카입니다. 노드를 선택하면 배정 이유를 보고 다른 호스트로 옮길 수 있습니다.
build-master-of = 슬롯 { $slots }의 마스터
build-replica-of = { $master }의 레플리카
build-no-role = 아직 역할 없음

build-reason-master = { JOSA($who, "은", "는") } 마스터입니다. create는 호스트마다 노드를 하나씩 번갈아 고르고, 먼저 고른 노드를 마스터로 삼습니다.
build-reason-draft = { JOSA($who, "은", "는") } { $master }의 레플리카입니다. 다른 호스트에 남아 있던 다음 노드여서, 호스트 하나가 멈춰도 둘이 함께 멈추지 않습니다.
build-reason-swapped = { JOSA($who, "은", "는") } { $master }의 레플리카입니다. 초안에서는 { $draft }의 레플리카였지만, 마스터와 같은 호스트를 피하려고 레플리카를 맞바꾸면서 바뀌었습니다.
build-reason-same-host = { JOSA($who, "은", "는") } 같은 호스트에 있는 { $master }의 레플리카입니다. 이를 피할 교환을 찾지 못했습니다. 이 호스트가 멈추면 둘 다 멈춥니다.
build-reason-moved = { $who } 또는 그 마스터를 직접 옮겼습니다. 역할은 create가 배정한 그대로입니다.

build-apart = 레플리카가 모두 다른 호스트에 있음
    .says = 마스터와 같은 호스트에 있는 레플리카가 없습니다.
build-shared-host = 마스터와 같은 호스트에 있는 레플리카 { $count }개
    .says = { JOSA($replica, "과", "와") } 그 마스터 { JOSA($master, "이", "가") } 모두 { $host }에 있습니다.
build-no-replicas = 레플리카 없음
    .says = 마스터에 장애가 나면 슬롯을 이어받을 노드가 없습니다.
build-any-host = 어느 호스트 하나가 멈춰도 복구됨
build-any-zone = 어느 가용 영역 하나가 멈춰도 복구됨
build-fatal-loss = { $place } 장애 시 클러스터가 멈춤
build-keeps-majority = 마스터 { $masters }개 중 { $left }개 이상이 남습니다. 페일오버에는 { $needed }개가 필요합니다.
build-loses-majority = 마스터 { $masters }개 중 { $left }개만 남는데, 페일오버에는 { $needed }개가 필요합니다.
build-loses-shard = { JOSA($master, "과", "와") } 그 레플리카가 모두 그곳에 있습니다.

build-too-few = Redis Cluster에는 마스터가 3개 이상 필요합니다.
build-too-many = 노드가 { $count }개가 됩니다. 최대 { $most }개까지 만들 수 있습니다.
build-out-of-range = { $field }: { $least }~{ $most } 사이의 정수를 입력하세요.
build-unknown-move = 주소의 “{ $entry }”에 해당하는 노드나 호스트가 이 구성에 없습니다.
build-no-create = 이 실습은 생성 과정을 보여 줄 수 없습니다. 서로 연결되는 클러스터 모드 서버가 3~{ $most }개 있어야 합니다.
build-file-hosts = host-N 컨테이너는 주소를 하나씩 가지며, 그 호스트의 노드들이 이 주소를 공유합니다.
build-file-script = 미리 보기와 같게 슬롯과 레플리카를 배정합니다.
