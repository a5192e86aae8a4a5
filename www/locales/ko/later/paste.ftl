### 붙여 넣은 클러스터: 인식한 내용, 실제와 다른 점, 노드마다 다르게 보는 점.

## The door

paste-lab = 붙여 넣은 클러스터
paste-title = 내 클러스터 붙여넣기
paste-note = CLUSTER NODES, CLUSTER SHARDS, CLUSTER SLOTS, redis-cli --cluster check의 출력이나 nodes.conf 파일을 붙여 넣으세요. 여러 노드의 출력을 함께 넣으면 서로 다르게 보는 부분을 알려 줍니다. Kubernetes에서는 kubectl get pods -o wide 출력도 함께 넣으세요. 내용은 브라우저 밖으로 나가지 않습니다.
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
paste-short-ids = 노드 ID가 줄여져 있거나 가려져 있어, 빠진 자리는 임의로 채웠습니다.
paste-tls = TLS는 시뮬레이션하지 않습니다. 여기서는 TLS 포트가 일반 연결을 받습니다.
paste-too-many = 처음 { $most }개 노드만 읽었습니다.
paste-half-open = 슬롯 { $slot }의 이동 상태가 한 노드에만 있고 상대 노드를 알 수 없어, 여기서는 이동 중이 아닌 것으로 처리합니다.

## What is otherwise in the lab

paste-moved = 다음 주소는 시뮬레이션할 수 없어 다른 주소로 바꿨습니다: { $names }.
paste-version = 텍스트에서 확인한 버전 정보: { $names }. 서버는 { $version } 버전으로 시뮬레이션합니다.
paste-pods = 파드 목록에서 읽은 호스트: { $names }.
paste-no-pod = 파드 목록에서 파드를 특정할 수 없어 호스트를 추정한 노드: { $names }.
paste-entry = { $names } 주소는 클라이언트가 접속할 때 쓴 것이므로, 이 노드는 다른 호스트 중 하나에 있을 수도 있습니다. 실제 주소는 다른 노드의 CLUSTER NODES에 나옵니다.
paste-lost-address = 서로의 주소를 잃은(noaddr) 노드: { $names }. CLUSTER MEET으로 주소를 복구하기 전에는 서로의 장애를 보고하지 못합니다.
paste-assumed-running = 주소는 없지만(noaddr) 장애로 표시되지 않은 마스터는 실행 중인 것으로 봅니다: { $names }.
paste-closed-port = 서로 장애를 의심하는 노드는 여기서 상대의 버스 포트를 닫힌 포트(1)로 알고 시작합니다. CLUSTER MEET이나 가십으로 포트가 고쳐지면 다시 연결됩니다.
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
paste-orphans = { $names }의 마스터가 내려가 있습니다. 막 시작한 레플리카에는 데이터가 없어 스스로 승격하지 않습니다. CLUSTER FAILOVER FORCE(마스터 과반이 없으면 TAKEOVER)를 실행하면 마스터가 됩니다.
paste-suspected = { $names }의 마스터는 장애가 의심되는 상태(fail?)라서 시작하지 않습니다. 이 레플리카는 데이터 없이 시작해도 노드 타임아웃이 지나면 승격할 수 있도록 cluster-replica-validity-factor를 0으로 설정했습니다.
paste-compose = 키, 비밀번호, 설정은 출력에 없습니다. 텍스트에 버전이 없으면 모든 서버는 Redis 7.0.15이고, 재시작한 직후처럼 빈 상태로 시작합니다. 노드 타임아웃은 Redis 기본값인 15초이며 redis.conf에서 바꿀 수 있습니다. 관리형 서비스는 cluster-require-full-coverage no처럼 기본값이 다르고, 페일오버를 직접 처리하기도 합니다.
paste-known = 노드가 많아 nodes.conf 하나를 함께 쓰며, Slotlab이 노드마다 자기 파일로 넣어 줍니다. 실제 서버에는 자기 줄에 myself가 있는 파일이 하나씩 필요합니다.
paste-conf = 모든 노드에 적용됩니다. 실제 클러스터의 타임아웃이 다르면 여기에 적으세요.
paste-conf-no-migration = 여분의 레플리카가 있는데도 레플리카 없는 마스터가 있으므로, 이 클러스터에서는 레플리카 마이그레이션이 일어나지 않는 것으로 봅니다.

## Why the simulation may differ from the listed cluster

listing-unread = 노드 정보가 잘렸거나 읽을 수 없습니다({ $names }번째 줄). CLUSTER NODES 출력 전체를 고치지 말고 붙여 넣으세요.
listing-incomplete = 출력에 클러스터의 노드나 슬롯 일부가 빠져 있습니다. CLUSTER NODES 출력 전체를 붙여 넣으세요.
listing-partitioned = 응답은 하지만 다른 노드가 연결하지 못하는 노드가 있습니다: { $names }. 네트워크를 복구하거나, 주소가 바뀌었다면 CLUSTER MEET을 실행한 뒤 새 출력을 붙여 넣으세요.
listing-suspected = 장애가 의심되거나(fail?) 연결이 끊긴 노드는 내려간 것인지 링크 하나만 끊긴 것인지 알 수 없습니다: { $names }. 다시 연결되거나 fail로 표시된 뒤 새 출력을 붙여 넣으세요.
listing-no-address = 주소가 없거나(noaddr) 다른 노드와 겹치는 노드는 실행 중인지 알 수 없습니다: { $names }. 모든 노드의 CLUSTER NODES를 붙여 넣거나, 먼저 CLUSTER MEET 또는 CLUSTER FORGET으로 정리하세요.
listing-no-master = 출력에 { $names } 노드의 마스터가 없습니다. CLUSTER NODES 출력 전체를 붙여 넣으세요.
listing-handshake = { $names } 노드와의 핸드셰이크가 끝나지 않아 역할과 슬롯을 알 수 없습니다. 끝난 뒤 새 출력을 붙여 넣으세요.
listing-disagreement = 노드 구성, 역할 또는 슬롯 정보가 서로 맞지 않습니다({ $names }). redis-cli --cluster check를 통과한 뒤 한 클러스터의 출력만 새로 붙여 넣으세요.
listing-half-open = 출력에 슬롯 이동의 한쪽 노드만 나와 있습니다({ $names }). 모든 마스터의 CLUSTER NODES를 붙여 넣거나, 먼저 redis-cli --cluster fix를 실행하세요.
listing-not-synced = 동기화되지 않은 레플리카가 있습니다({ $names }). 실제로는 승격하지 못할 수 있지만 여기서는 동기화됩니다. 모든 레플리카가 online이고 복제 지연이 없으며 master_link_status:up이 된 뒤 새 출력을 붙여 넣으세요.
listing-down = 텍스트에는 cluster_state:fail이 있지만, 모든 슬롯에 fail로 표시되지 않은 마스터가 있습니다. 모든 노드가 cluster_state:ok가 된 뒤 새 출력을 붙여 넣으세요.
listing-refuses = 텍스트에 복사본에서는 재현되지 않는 오류({ $names })가 있습니다. 오류를 해결한 뒤 새 출력을 붙여 넣으세요.
listing-pod-stopped = { $names } 노드는 출력에서는 정상이지만 파드 목록에서는 Running이 아닙니다. 두 출력을 같은 시점에 다시 받아 붙여 넣으세요.
listing-mixed-versions = 서버마다 버전이 다르지만({ $names }) 붙여 넣은 클러스터는 한 버전으로만 시뮬레이션합니다. Compose 프로젝트로 작성하거나, 업그레이드를 마친 뒤 다시 붙여 넣으세요.
listing-settings = 텍스트에 있는 설정은 읽지 않습니다({ $names }). 텍스트에서 지운 뒤 --conf로 지정하거나 redis.conf에 적으세요.
listing-zones = 텍스트의 가용 영역 목록에서 찾을 수 없는 호스트가 있습니다: { $names }. kubectl get pods -o wide 출력을 추가하거나, 목록을 지우고 --zone 또는 호스트 화면에서 영역을 지정하세요.
listing-copy-stopped = 출력에서는 정상이지만 시뮬레이션에서는 실행되지 않는 노드: { $names }. 설정을 확인하고 CLUSTER NODES 출력을 고치지 말고 붙여 넣으세요.
listing-copy-role = 시뮬레이션에서는 장애가 없어도 { $names } 노드의 역할이나 마스터가 바뀝니다. 레플리카 마이그레이션 설정을 확인하거나, 클러스터가 안정된 뒤 새 출력을 붙여 넣으세요.
listing-copy-slots = 시뮬레이션에서는 장애가 없어도 { $names } 노드의 슬롯이 바뀝니다. redis-cli --cluster check를 통과한 뒤 새 출력을 붙여 넣으세요.
listing-copy-open = 시뮬레이션에서 { $names } 노드의 이동 중인 슬롯이 출력과 다릅니다. redis-cli --cluster fix로 이동을 끝낸 뒤 새 출력을 붙여 넣으세요.
listing-copy-unreachable = 시뮬레이션에서 { $names } 노드가 출력에 정상으로 나온 일부 노드에 연결하지 못합니다. 실제 주소가 담긴 CLUSTER NODES를 붙여 넣으세요.
listing-copy-sync = 시뮬레이션에서 { $names } 노드가 마스터와 동기화하지 못합니다. masterauth 설정과, 레플리카의 CLUSTER NODES에 마스터 주소가 나오는지 확인하세요.

## Errors in --host and --zone

declare-form = { $name } 형식이어야 합니다
declare-no-node = "{ $name }" 노드나 호스트가 없습니다. 노드 목록: { $names }
declare-no-host = "{ $name }" 호스트가 없습니다. 호스트 목록: { $names }
declare-ambiguous = { $name } 포트를 쓰는 노드가 여럿입니다. 다음 중에서 지정하세요: { $names }
declare-two-hosts = 한 노드가 두 호스트에 있을 수는 없습니다. { $name } 노드는 이미 { $names } 호스트에 있습니다
declare-two-zones = { $name } 호스트가 두 영역에 속해 있습니다: { $names }

## Where views disagree: who says it → what they say

quarrel-role = { $node }의 역할: { $sides }.
quarrel-state = { $node }의 동작 여부: { $sides }.
quarrel-epoch = { $node }의 config epoch: { $sides }.
quarrel-unknown = { JOSA($node, "을", "를") } 모르는 노드: { $sides }.
quarrel-slots = 슬롯 { $slots }의 마스터: { $sides }.

## Out again: a lab as a folder

export-open = 프로젝트 내려받기(zip)
export-title = Slotlab에서 내보낸 Redis 서버 { $count }대
export-says = 시뮬레이터에서 실행한 클러스터를 실제 컨테이너로 실행합니다. Docker와 compose 플러그인만 있으면 됩니다. 프로세스를 강제 종료하거나 네트워크를 끊는 단계에는 Linux의 root 권한이 필요합니다.
export-compose = 서버 구성. 설정 파일이 함께 들어 있습니다.
export-script = 실행 중에 한 작업을 같은 시점에 그대로 실행합니다.
export-log = 시뮬레이터에서 일어난 일. 실제 결과와 비교해 보세요.
export-transcript = 입력한 명령과 응답, 그 결과로 일어난 일. 읽거나 이슈에 붙여 넣을 수 있습니다.
export-copy = 텍스트로 복사
export-copied = 복사했습니다. 이슈나 메일에 붙여 넣으세요. 브라우저가 복사를 허용하지 않으면 파일로 내려받습니다.

# Begins a run as text.
transcript-none = 아직 입력하거나 실행한 것이 없습니다.
transcript-title = 시뮬레이션한 { $version } 서버 { $count }대, 시간 단위는 초입니다.

## At the beginning

begins-down = 서버 { $all }대 중 { $masters }대가 키 없이 실행 중입니다. 나머지는 이미 장애 상태였습니다
repair-master = 마스터 { $who }의 장애로 그 슬롯을 쓸 수 없습니다. 여기서는 레플리카({ $replica })가 데이터 없이 시작했으므로 스스로 승격하지 않습니다.
repair-no-heir = 마스터 { $who }의 장애로 그 슬롯을 쓸 수 없습니다. 실행 중인 레플리카도 없습니다.
repair-down = { $who } 노드는 이미 장애 상태였고 아직 꺼져 있습니다. 맡은 슬롯은 없습니다.
repair-start = { $who } 시작
repair-open = { $slot }번 슬롯이 열려 있습니다. 이동을 시작했지만 끝내지 않은 상태입니다.
