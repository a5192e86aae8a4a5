### 붙여 넣은 클러스터: 인식한 내용, 실제와 다른 점, 노드마다 다르게 보는 점.

## The door

paste-lab = 붙여 넣은 클러스터
paste-title = 내 클러스터 붙여넣기
paste-note = CLUSTER NODES, CLUSTER SHARDS, CLUSTER SLOTS, redis-cli --cluster check의 출력이나 nodes.conf 파일을 붙여 넣으세요. 여러 노드의 출력을 함께 넣으면 서로 다르게 보는 부분을 알려 줍니다. INFO와 CONFIG GET 출력에서는 설정을 읽습니다. Kubernetes에서는 kubectl get pods -o wide 출력도 함께 넣으세요. 내용은 브라우저 밖으로 나가지 않습니다.
paste-field = 클러스터 출력
paste-file = 파일 선택
paste-boot = 실습으로 열기
paste-differs = 실제와 다른 점
paste-quarrels = 노드마다 다르게 보는 점

## What was recognised

paste-nothing = 아직 클러스터를 인식하지 못했습니다. 출력 전체를 붙여 넣으세요. 프롬프트나 타임스탬프가 섞여 있어도 됩니다.
paste-nodes = 노드 { $nodes }개, 마스터 { $masters }개.
paste-failed = 장애 노드: { $names }.
paste-alone = 이어받을 레플리카가 없는 마스터: { $names }.
paste-lost = 장애 마스터의 슬롯 { $count }개는 응답하지 않습니다.
paste-free = 마스터가 없는 슬롯 { $count }개.
paste-open = 이동 중인 슬롯 { $count }개({ $slots }).
paste-views = 노드 { $count }개가 본 상태입니다.

## What could not be read

paste-too-long = 텍스트가 { $most }MB를 넘어 { $line }번째 줄까지만 읽었습니다.
paste-line-broken = { $lines }번째 줄은 잘렸거나 읽을 수 없습니다. 빠진 값은 알 수 없는 것으로 처리합니다.
paste-skipped = { $lines }번째 줄은 노드 정보를 읽을 수 없어 건너뛰었습니다.
paste-request-failed = { $line }번째 줄의 요청이 실패했습니다: { $reply }
paste-short-ids = 노드 ID가 줄여져 있거나 가려져 있어, 빠진 자리는 임의로 채웠습니다.
paste-tls = TLS는 시뮬레이션하지 않습니다. 여기서는 TLS 포트가 일반 연결을 받습니다.
paste-too-many = 처음 { $most }개 노드만 읽었습니다.
paste-half-open = 이동 상태가 한 노드에만 있는 슬롯은 상대 노드를 알 수 없어, 여기서는 이동 중이 아닌 것으로 처리합니다: { $slot }.

## What is otherwise in the lab

paste-moved = 다음 주소는 시뮬레이션할 수 없어 다른 주소로 바꿨습니다: { $names }.
paste-version = 텍스트에서 확인한 버전 정보: { $names }. 서버는 { $version } 버전으로 시뮬레이션합니다.
paste-pods = 파드 목록에서 읽은 호스트: { $names }.
paste-no-pod = 파드 목록에서 파드를 특정할 수 없어 호스트를 추정한 노드: { $names }.
paste-entry = { $names } 주소는 클라이언트가 접속할 때 쓴 것이므로, 이 노드는 다른 호스트 중 하나에 있을 수도 있습니다. 실제 주소는 다른 노드의 CLUSTER NODES에 나옵니다.
paste-lost-address = 서로의 주소를 잃은(noaddr) 노드: { $names }. 서로의 장애를 보고하지 못합니다.
paste-closed-port = 서로 장애를 의심하는 노드는 여기서 상대의 버스 포트를 닫힌 포트(1)로 알고 시작합니다.
paste-empty-shard = { $names } 노드의 샤드는 페일오버 후 슬롯이 표시되지 않았습니다. 다른 샤드에 없는 슬롯을 이 샤드가 맡은 것으로 봅니다.
paste-empty-shards = 여러 샤드에 페일오버 후 슬롯이 표시되지 않아, 빠진 슬롯의 마스터를 알 수 없습니다.
paste-long-names = Redis 7.0은 45자가 넘는 이름을 주소로 쓸 수 없습니다. 여기서는 해당 노드에 IP 주소를 주고, 원래 이름은 호스트 이름으로 남겨 둡니다.
paste-bus-ports = 클러스터 버스 포트가 없거나 겹치는 노드에는 비어 있는 포트를 배정했습니다.
paste-too-large = 노드가 { $count }개입니다. 실습으로 열 수 있는 노드는 최대 { $most }개입니다.
paste-no-address = 주소가 있는 노드가 없어 시작할 서버가 없습니다.
paste-ghosts = 기록만 남은 노드가 { $count }개 있습니다({ $ids }). 주소가 없거나 다른 노드가 그 주소를 쓰고 있어 컨테이너를 만들지 않습니다.
paste-no-epochs = 이 출력에는 config epoch와 장애 상태인 레플리카가 없습니다. 마스터에는 순서대로 번호를 매깁니다. CLUSTER NODES에는 더 많은 정보가 있습니다.
paste-open-inferred = 이동 중인 슬롯의 상대 노드 출력이 없어, 상대 노드에서도 그 슬롯이 이동 중인 것으로 봅니다.
paste-down = 장애 상태라서 시작하지 않은 노드: { $names }.
paste-compose = 모든 서버는 키 없이 시작하며, 텍스트에 버전이 없으면 Redis 7.0.15입니다. 텍스트에 없는 설정은 기본값(노드 타임아웃은 15초)이며 redis.conf에서 바꿀 수 있습니다. 관리형 서비스는 cluster-require-full-coverage no처럼 기본값이 다르고, 페일오버를 직접 처리하기도 합니다.
paste-known = 노드가 많아 nodes.conf 하나를 함께 쓰며, Slotlab이 노드마다 자기 파일로 넣어 줍니다. 실제 서버에는 자기 줄에 myself가 있는 파일이 하나씩 필요합니다.
paste-conf = 모든 노드에 적용됩니다. 실제 클러스터의 타임아웃이 다르면 여기에 적으세요.
paste-conf-no-migration = 여분의 레플리카가 있는데도 레플리카 없는 마스터가 있으므로, 이 클러스터에서는 레플리카 마이그레이션이 일어나지 않는 것으로 봅니다.

## Why the simulation may differ from the listed cluster

listing-unread = 노드 정보가 잘렸거나 읽을 수 없습니다({ $names }번째 줄).
listing-incomplete = 출력에 클러스터의 노드나 슬롯 일부가 빠져 있습니다.
listing-partitioned = 응답은 하지만 다른 노드가 연결하지 못하는 노드가 있습니다: { $names }.
listing-suspected = 장애가 의심되거나(fail?) 연결이 끊긴 노드는 내려간 것인지 링크 하나만 끊긴 것인지 알 수 없습니다: { $names }.
listing-no-address = 주소가 없거나(noaddr) 다른 노드와 겹치는 노드는 실행 중인지 알 수 없습니다: { $names }.
listing-too-long = 텍스트가 한도인 { $names }MB를 넘어 나머지는 읽지 않았습니다.
listing-omitted = 응답하지 않는 노드가 있습니다: { $names }. redis-cli는 이런 노드를 목록에서 빼므로, 알 수 없다고 표시된 마스터가 이 노드들일 가능성이 높습니다.
listing-no-master = 출력에 { $names } 노드의 마스터가 없습니다. 줄이 빠졌거나, CLUSTER FORGET으로 마스터를 지운 경우입니다.
listing-handshake = { $names } 노드와의 핸드셰이크가 끝나지 않아 역할과 슬롯을 알 수 없습니다. 끝난 뒤 새 출력을 붙여 넣으세요.
listing-disagreement = 노드 구성, 역할 또는 슬롯 정보가 서로 맞지 않습니다({ $names }).
listing-half-open = 출력에 슬롯 이동의 한쪽 노드만 나와 있습니다({ $names }).
listing-not-synced = 동기화되지 않아 승격하지 못할 수 있는 레플리카가 있습니다({ $names }).
listing-down = 텍스트에는 cluster_state:fail이 있지만, 모든 슬롯의 마스터가 정상으로 나와 있습니다.
listing-refuses = 텍스트에 쓰기를 거부하는 서버가 있습니다({ $names }).
listing-pod-stopped = { $names } 노드는 출력에서는 정상이지만 파드 목록에서는 Running이 아닙니다. 두 출력을 같은 시점에 다시 받아 붙여 넣으세요.
listing-mixed-versions = 서버마다 버전이 다르지만({ $names }) 붙여 넣은 클러스터는 한 버전으로만 시뮬레이션합니다. Compose 프로젝트로 작성하거나, 업그레이드를 마친 뒤 다시 붙여 넣으세요.
listing-settings = 붙여 넣은 텍스트의 설정({ $names })이 이 실습에 반영되어 있지 않습니다. 텍스트를 다시 붙여 넣으세요.
listing-zones = 텍스트의 가용 영역 목록에서 찾을 수 없는 호스트가 있습니다: { $names }. kubectl get pods -o wide 출력을 추가하거나, 목록을 지우고 --zone 또는 호스트 화면에서 영역을 지정하세요.
listing-copy-stopped = 출력에서는 정상이지만 시뮬레이션에서는 실행되지 않는 노드: { $names }. 설정을 확인하고 CLUSTER NODES 출력을 고치지 말고 붙여 넣으세요.
listing-copy-role = 시뮬레이션에서는 장애가 없어도 { $names } 노드의 역할이나 마스터가 바뀝니다. 레플리카 마이그레이션 설정을 확인하거나, 클러스터가 안정된 뒤 새 출력을 붙여 넣으세요.
listing-copy-slots = 시뮬레이션에서는 장애가 없어도 { $names } 노드의 슬롯이 바뀝니다. redis-cli --cluster check를 통과한 뒤 새 출력을 붙여 넣으세요.
listing-copy-open = 시뮬레이션에서 { $names } 노드의 이동 중인 슬롯이 출력과 다릅니다. 모든 마스터의 CLUSTER NODES를 붙여 넣으세요.
listing-copy-unreachable = 시뮬레이션에서 { $names } 노드가 출력에 정상으로 나온 일부 노드에 연결하지 못합니다. 실제 주소가 담긴 CLUSTER NODES를 붙여 넣으세요.
listing-copy-sync = 시뮬레이션에서 { $names } 노드가 마스터와 동기화하지 못합니다. masterauth 설정과, 레플리카의 CLUSTER NODES에 마스터 주소가 나오는지 확인하세요.

## What is assumed where the text does not say

paste-no-majority = 마스터 { $all }대 중 { $count }대만 동작 중이어서 과반이 되지 않습니다.
listing-ambiguous = 텍스트만으로는 각 노드의 { $names } 값을 알 수 없습니다. CONFIG GET 출력을 노드별 프롬프트와 함께 붙여 넣거나, --conf 또는 가정에서 값을 지정하세요.
listing-left-over = 주소도 슬롯도 없이 기록만 남은 노드(noaddr)는 종료된 것으로 봅니다: { $names }.
listing-chain = 다른 레플리카를 복제하는 레플리카가 있습니다: { $names }. Redis Cluster는 이런 연쇄 복제를 지원하지 않습니다.
listing-managed = 관리형 서비스({ $names })로 보입니다. 제공업체의 자체 페일오버와 기본 설정은 시뮬레이션하지 않으므로, 여기서 복구되지 않는 장애도 실제로는 복구될 수 있습니다.
listing-title-managed = { $provider } 없이 직접 운영한다고 가정
listing-settings-used = 텍스트에서 읽은 설정: { $names }. 따로 지정하지 않으면 파일에도 저장되어 있고, 조회하지 않은 노드도 같은 값인 것으로 봅니다. 노드마다 값이 다르면 나머지 노드는 기본값을 씁니다.
listing-settings-unused = 텍스트에 있지만 시뮬레이션하지 않는 설정: { $names }.
listing-assumed-password = 텍스트에 { $names } 값이 없는 노드는 비밀번호가 맞는 것으로 봅니다.
listing-supervisor = 텍스트에 서버를 자동으로 재시작하는 환경({ $names })이 나와 있어, 비정상 종료 후 재시작도 장애 시나리오에 포함합니다.
listing-assumed-stopped = 종료된 것으로 가정한 마스터: { $names }. 출력만으로는 종료된 것인지 네트워크만 끊긴 것인지 알 수 없습니다.
listing-assumed-running = 주소는 없지만(noaddr) 장애로 표시되지 않은 마스터는 실행 중인 것으로 봅니다: { $names }.
listing-assumed-in-sync = 마스터의 응답이 끊길 때까지 동기화되어 있었다고 가정한 레플리카: { $names }. INFO replication으로 확인할 수 있습니다.
listing-unexplained = 텍스트만으로는 { $names } 노드가 승격하지 않은 이유를 알 수 없습니다. 동기화된 적이 없는 것으로 시뮬레이션하지만, 데이터가 오래되었거나 선출 직전일 수도 있습니다. 이 노드의 INFO replication을 추가하세요.
listing-cut-off = 응답은 하지만 서로 연결하지 못하는 노드: { $names }.

## Errors in --host and --zone

declare-form = { $name } 형식이어야 합니다
declare-no-node = "{ $name }" 노드나 호스트가 없습니다. 노드 목록: { $names }
declare-no-host = "{ $name }" 호스트가 없습니다. 호스트 목록: { $names }
declare-ambiguous = { $name } 포트를 쓰는 노드가 여럿입니다. 다음 중에서 지정하세요: { $names }
declare-two-hosts = 한 노드가 두 호스트에 있을 수는 없습니다. { $name } 노드는 이미 { $names } 호스트에 있습니다
declare-two-zones = { $name } 호스트가 두 영역에 속해 있습니다: { $names }

## Where views disagree: who says it → what they say

conflict-role = { $node }의 역할: { $sides }.
conflict-state = { $node }의 동작 여부: { $sides }.
conflict-epoch = { $node }의 config epoch: { $sides }.
conflict-unknown = { JOSA($node, "을", "를") } 모르는 노드: { $sides }.
conflict-slots = 슬롯 { $slots }의 마스터: { $sides }.

## Out again: a lab as a folder

export-open = 프로젝트 내려받기(zip)
export-title = Slotlab에서 내보낸 Redis 서버 { $count }대
export-says = 시뮬레이터에서 실행한 클러스터를 실제 컨테이너로 실행합니다. Docker와 compose 플러그인만 있으면 됩니다. 프로세스를 강제 종료하거나 네트워크를 끊는 단계에는 Linux의 root 권한이 필요합니다.
export-compose = 서버 구성. 설정 파일이 함께 들어 있습니다.
export-script = 실행 중에 한 작업을 같은 시점에 그대로 실행합니다.
export-taken = 이미 사용 중이어서 아무것도 시작하지 않았습니다:
export-again = 이 스크립트를 전에 실행하고 남은 것이 확실할 때만 다음 명령으로 지우세요:
export-shared = 내보낸 파일이 아닌 것을 컨테이너가 바꿀 수 있어서 아무것도 시작하지 않았습니다:
export-old-compose = 이 스크립트에는 Docker Compose 2.4 이상이 필요합니다.
export-log = 시뮬레이터에서 일어난 일. 실제 결과와 비교해 보세요.
export-transcript = 입력한 명령과 응답, 그 결과로 일어난 일. 읽거나 이슈에 붙여 넣을 수 있습니다.
export-copy = 텍스트로 복사
export-copied = 복사했습니다. 이슈나 이메일에 붙여 넣으세요.

# Begins a run as text.
transcript-none = 아직 입력하거나 실행한 것이 없습니다.
transcript-title = 시뮬레이션한 { $version } 서버 { $count }대, 시간 단위는 초입니다.

## At the beginning

begins-down = 서버 { $all }대 중 { $masters }대가 키 없이 실행 중입니다. 나머지는 이미 장애 상태였습니다
