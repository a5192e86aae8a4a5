### The topic "What if", and the commands check, compare and search.

## Configuration files

what-if-other-version = 시뮬레이션 중인 { $version }에는 “{ $name }” 지시어가 없습니다. 이 지시어가 있는 버전은 { $known }입니다. 실제로 사용하는 버전을 선택하세요(명령줄에서는 --server).
what-if-needs-file = “{ $name }” 지시어가 가리키는 파일은 여기서 읽을 수 없습니다. 그 줄 대신 파일의 내용을 넣으세요.

## Errors

what-if-no-cluster = 아직 클러스터가 없습니다. 슬롯을 가진 노드가 없으니 클러스터를 먼저 만드세요.
what-if-down = 클러스터가 이미 중단된 상태입니다. 슬롯 16384개 중 { $count }개가 응답하지 않습니다. 클러스터를 먼저 복구하세요.
what-if-down-with-settings = 이 설정과 네트워크 규칙에서는 장애가 없어도 클러스터 복사본이 중단됩니다. 슬롯 16384개 중 { $count }개가 쓰기를 거부합니다.
what-if-step-timeout = { $node }의 변경이 끝나지 않았습니다. 시작, 클러스터 합류, 마스터와의 동기화 중 하나에 실패했습니다.
what-if-unknown-setting = “{ $name }” 설정은 없습니다. cluster-node-timeout 같은 redis.conf 지시어를 입력하세요.
what-if-invalid-directive = { $name } “{ $value }”: { $reason }
what-if-out-of-range = { $name }: “{ $value }” 대신 { $min }부터 { $max }까지의 수를 입력하세요.
what-if-unknown-choice = { $name }: “{ $value }” 대신 다음 중에서 고르세요: { $known }
what-if-invalid-seeds = seeds: “{ $value }” 대신 20 같은 개수나 20..40 같은 범위(끝 값 제외, 최대 100만 개)를 입력하세요.
what-if-value-count = 값을 쉼표로 구분해 1~{ $count }개 입력하세요.
what-if-invalid-check = 목표는 lost-write, two-masters 또는 올바른 검사식이어야 합니다: { $reason }
what-if-too-many-pairs = 노드 쌍 장애는 노드가 { $count }개 이하일 때만 시험할 수 있습니다.
what-if-fixed-address = new-address를 시험할 수 없습니다. 이 구성에서는 { $node }에 별도의 주소를 줄 수 없습니다.
what-if-no-verdict = 판정할 수 없습니다. { $reason }
what-if-incomplete = 판정 없음: 실행이 끝나지 않았습니다
what-if-too-many-writes = 판정할 수 없습니다. 쓰기가 너무 많아 추적할 수 없습니다. 초당 쓰기 수나 노드 타임아웃을 줄이세요.
what-if-too-many-steps = 스크립트가 클러스터를 바꾸는 단계가 { $count }개를 넘습니다. 나누어 리허설하세요.
what-if-differs-stopped = { $node } 노드는 실행 중이지만 클러스터 복사본에서는 시작되지 않습니다. 설정을 확인하세요.
what-if-differs-role = { $node }의 역할이나 슬롯이 곧 바뀌므로 복사본이 원본과 달라집니다. 클러스터가 안정될 때까지 기다리세요.
what-if-differs-open-slots = { $node }에서 이동 중인 슬롯을 복사할 수 없습니다. 슬롯 이동을 먼저 마치세요.
what-if-differs-syncing = 레플리카 { $node }의 동기화가 끝나지 않아 복사본이 실제보다 안전해 보입니다. 동기화가 끝날 때까지 기다리세요.
what-if-differs-no-sync = 레플리카 { $node }의 동기화는 유지되고 있지만 복사본에서는 전체 동기화에 실패합니다. 버전과 비밀번호를 확인하세요.
what-if-differs-reachability = { $node } 노드는 실행 중인 { $peer }에 연결할 수 없다고 보지만 복사본에서는 연결됩니다. 클러스터가 안정될 때까지 기다리거나 연결을 복구하세요.
what-if-no-writes = 장애가 없어도 { $node }에서 성공한 쓰기가 없습니다. 클라이언트가 제때 응답을 받지 못합니다.
what-if-no-writes-error = 장애가 없어도 { $node }에서 성공한 쓰기가 없습니다. 응답: { $error }
what-if-no-writes-wait = 장애가 없어도 { $node }에서 성공한 쓰기가 없습니다. 500 ms 안에 WAIT { $wait }에 응답하는 레플리카가 부족합니다.
what-if-slow-writes = 장애가 없어도 { $node }에서 초당 { $rate }건 중 { $count }건만 성공하므로 쓰기 유실이 실제보다 적게 집계됩니다.

## Cases and results

what-if-host = 호스트
what-if-zone = 가용 영역
what-if-node = 노드
what-if-container = 컨테이너
what-if-pair = 노드
what-if-masters = 마스터 { $count }개
    .role = 마스터
what-if-replicas = 레플리카 { $count }개
    .role = 레플리카
what-if-spares = 슬롯 없는 노드 { $count }개
    .role = 슬롯 없음
what-if-case-lose = { $target } 장애 시
what-if-case-container = { $target } 컨테이너 강제 종료 시
what-if-case-isolate = { $target } 고립 시
what-if-case-pause = { $target } { $time } 일시 정지 시
what-if-group-lose = 장애가 나면
what-if-group-isolate = 네트워크에서 고립되면
what-if-group-pairs = 둘 다 장애가 나면
what-if-result = 결과
what-if-downtime = 중단 시간
what-if-full-outage = 전체 슬롯 중단 시간
what-if-lost-writes = 쓰기 유실
what-if-needless = 불필요한 페일오버
what-if-until-repaired = 수동 복구까지
what-if-no-downtime = 없음
what-if-unknown = 알 수 없음
what-if-all-survive = 장애 { $total }가지를 모두 견딥니다{ $lossy ->
        [0] {""}
       *[other] . 단, { $lossy }가지에서는 쓰기가 유실될 수 있습니다
    }
what-if-some-stay-down = 장애 { $total }가지 중 { $count }가지는 자동 복구되지 않습니다
what-if-absent = 이미 중단된 노드 { $count }개({ $nodes })는 모든 경우에서 중단된 채로 둡니다. 클러스터 전체를 점검하려면 먼저 복구하세요.
what-if-report-intro = 이 클러스터의 복사본에서 장애마다 { $runs }번씩 시뮬레이션합니다. 중단 시간은 중앙값이고 괄호 안은 범위입니다.
what-if-split = { $verdict } { $count }/{ $runs }
what-if-case-crash = { $target } 비정상 종료 후 재시작 시
what-if-case-freeze = { $target } 무응답 지속 시
what-if-case-new-address = { $target } 새 주소로 재시작 시
what-if-case-new-address-no-disk = { $target } 디스크 없이 새 주소로 재시작 시
what-if-every-node = 모든 노드
what-if-group-crash = 비정상 종료 후 재시작하면
what-if-group-freeze = 멈춘 채 응답하지 않으면
what-if-group-new-address = 새 주소로 재시작하면
what-if-group-new-address-no-disk = 디스크 없이 새 주소로 재시작하면
what-if-slots-down = 중단 슬롯
what-if-which = 대상
what-if-why = 원인
what-if-and-more = { $names } 외 { $count }개
what-if-all-data = 샤드의 모든 데이터
what-if-existing-data = 기존 데이터
what-if-over-limit = 한도 초과
what-if-tried-recover = 시험한 장애 { $total }가지에서는 복구됩니다{ $lossy ->
        [0] {""}
       *[other] . 단, { $lossy }가지에서는 쓰기가 유실될 수 있습니다
    }
what-if-some-over-limit = 장애 { $total }가지 중 { $over }가지에서 한도를 넘습니다
what-if-some-lose-data = 장애 { $total }가지 중 { $data }가지에서 샤드의 데이터를 잃습니다
what-if-some-down-and-lose-data = 장애 { $total }가지 중 { $count }가지는 자동 복구되지 않고, { $data }가지에서는 샤드의 데이터를 잃습니다
what-if-title-guessed = { $title } (배치를 알 수 없어 호스트는 추정)
what-if-guess-entry-node = { $hosts }의 호스트를 알 수 없습니다. 다른 호스트 중 하나여서 함께 장애가 날 수 있습니다.
what-if-guess-own-address = 주소({ $hosts })마다 별도의 호스트로 가정했습니다. 한 장비를 공유하는 파드나 가상 머신은 함께 장애가 나지만, 이 경우는 시험하지 않았습니다.
what-if-guess-one-project = 컨테이너마다 별도의 호스트로 가정했습니다. Compose는 모두 한 장비에서 실행하므로 그 장비에 장애가 나면 클러스터가 중단됩니다.
what-if-guess-declare = 호스트를 지정하거나(--host 또는 페이지의 호스트 항목), 노드 목록과 함께 kubectl get pods -o wide 출력을 붙여 넣으세요.
what-if-guess-settings = 노드 목록에는 설정과 재시작 정책이 없습니다. { $server } 버전으로 실행했고, 지정하지 않은 설정은 기본값입니다. 서버가 자동으로 재시작된다면 비정상 종료(--also crash)도 시험하세요.
what-if-guess-jobs = 아직 실행 중이어서 결과에 반영되지 않은 작업: { $jobs }. 클러스터를 바꾸는 작업이라면 그 스크립트를 리허설하세요.
what-if-cost = 중단 최대 { $downtime }, 쓰기 유실 최대 { $count }건(클라이언트 하나의 { $time } 분량).
what-if-cost-no-loss = 중단 최대 { $downtime }, 유실된 쓰기 없음.
what-if-cost-unknown = 중단 최대 { $downtime }, 쓰기 유실은 알 수 없음.
what-if-cost-recovered = 복구되는 장애: { $cost }
what-if-cost-undisturbed = 장애가 없을 때: { $cost }
what-if-over-downtime = 중단 시간이 한도({ $time })를 넘습니다.
what-if-over-lost-writes = 쓰기 유실이 한도({ $count }건)를 넘습니다.
what-if-shared-runs = 역할, 슬롯 수, 설정이 같은 경우는 실행 결과를 공유합니다. { $total }가지 중 { $count }가지를 시뮬레이션했습니다.
what-if-preconditions = 장애를 넣기 전에 복사본을 입력과 비교하고, 모든 마스터가 초당 { $rate }건의 쓰기를 처리하는지 확인했습니다.

what-if-stays-up = 정상 유지
    .why = 슬롯을 가진 마스터가 영향을 받지 않으므로 모든 슬롯이 계속 응답합니다.
what-if-fails-over = 페일오버
    .why = 마스터의 과반이 남아 레플리카를 선출합니다.
what-if-mostly-timeout = 중단 시간의 대부분은 노드 타임아웃입니다.
what-if-stays-down = 중단 지속
what-if-promoted-in-vain = 레플리카가 승격되지만, 클라이언트가 쓸 수 없는 슬롯이 여전히 남습니다.
what-if-mixed = 실행마다 다름
what-if-recovers = 자동 복구
    .why = 레플리카가 옮겨 오거나 다시 연결될 때까지 한동안 쓰기가 거부됩니다.
    .why-restart = 페일오버 전에 노드가 돌아와 다시 쓸 수 있게 됩니다.
what-if-lost-in-minority = 고립된 마스터는 고립을 알아차릴 때까지 쓰기를 받습니다. 이 쓰기는 유실됩니다.
what-if-lost-in-flight = 승격된 레플리카에 전달되지 못한 쓰기는 유실됩니다.

what-if-shared-network = 네트워크 네임스페이스 공유
    .why = 다른 노드 { $count }개가 이때 사라지는 컨테이너의 네트워크를 사용하므로 함께 연결할 수 없게 됩니다.
what-if-clients-cut-off = 접속할 수 있는 마스터 없음
    .why = 마스터끼리는 계속 통신하므로 페일오버가 일어나지 않습니다.
what-if-no-majority = 마스터 과반 부족
    .why = 마스터 { $masters }개 중 { $left }개만 남습니다. 노드를 FAIL로 표시하고 레플리카를 선출하려면 { $needed }개가 필요합니다.
    .why-unreachable = 클라이언트는 마스터 { $masters }개 중 { $left }개에 접속할 수 있습니다. 클라이언트 쪽에서 서비스를 계속하고 레플리카를 선출하려면 { $needed }개가 필요합니다.
what-if-no-replica = 남은 레플리카 없음
    .why = { $master }의 슬롯을 이어받을 레플리카가 남지 않습니다.
    .why-unreachable = 클라이언트 쪽에는 { $master }의 슬롯을 이어받을 레플리카가 없습니다.
what-if-stale-replica = 레플리카가 동기화되지 않음
    .why = { $master }의 레플리카는 시작 후 아직 동기화하지 못했거나 마스터와 너무 오래 끊겨 있어 승격될 수 없습니다(cluster-replica-validity-factor).
what-if-failover-disabled = 페일오버 꺼짐
    .why = { $master }의 레플리카에 cluster-replica-no-failover yes가 설정되어 있습니다.
what-if-too-few-replicas = 쓰기에 필요한 레플리카 부족
    .why = { $master }의 샤드에 레플리카가 min-replicas-to-write보다 적어 NOREPLICAS로 쓰기를 거부합니다.
what-if-no-election = 제한 시간 안에 복구되지 않음
    .why = 노드 타임아웃의 14배가 지나도록 선출된 레플리카가 없습니다.
    .why-promoted = 레플리카가 승격됐지만, 노드 타임아웃의 14배가 지나도록 일부 슬롯이 복구되지 않았습니다.
what-if-loses-data = 데이터 유실
what-if-lost-unsaved = 아직 디스크에 기록되지 않은 쓰기는 유실됩니다.
what-if-does-not-rejoin = nodes.conf가 없는 서버는 새 노드이므로 직접 추가하기 전까지 클러스터 밖에 남습니다.
what-if-replica-password = 레플리카의 비밀번호가 맞지 않음
    .why = 레플리카의 masterauth가 { $master }의 requirepass와 달라 동기화할 수 없습니다.
what-if-snapshot-version = 레플리카가 스냅샷을 읽지 못함
    .why = 레플리카의 버전이 { $master }의 RDB 형식을 거부하므로 동기화할 수 없습니다.
what-if-wait-unsatisfied = WAIT에 필요한 레플리카 부족
    .why = { $master }의 레플리카가 WAIT로 기다리는 수보다 적어 어떤 쓰기도 확인되지 않습니다.
what-if-no-address = 노드가 다른 노드의 주소를 모름
    .why = { $node }에 { $peer }의 주소가 없어(noaddr) 장애 보고나 투표가 부족합니다. 미리 CLUSTER MEET을 실행하면 주소가 복구됩니다.
what-if-not-detected = 장애 합의 실패
    .why = 일부 노드가 서로를 모르거나 연결할 수 없어, 레플리카가 { $master }의 FAIL을 알지 못합니다.
what-if-open-slot = 이동 중인 슬롯
    .why = { $slot }번 슬롯이 이동 중인데 승격된 레플리카는 이동을 이어받지 않으므로, 이미 옮긴 키에 접근할 수 없습니다. 슬롯 이동을 마치세요(redis-cli --cluster fix).
what-if-addresses-changed = 이전 주소만 알고 있음
    .why = 노드들이 nodes.conf에 적힌 이전 주소로 서로를 찾습니다. 새 주소로 CLUSTER MEET을 보내세요.
what-if-disk-lost = 마스터가 새 노드로 돌아옴
    .why = 마스터가 노드 ID와 데이터를 잃었고, 슬롯을 이어받은 레플리카가 없습니다.
what-if-unassigned-slots = 할당되지 않은 슬롯
    .why = 어느 마스터에도 속하지 않은 슬롯이 있습니다.
what-if-writes-paused = 쓰기 일시 정지
    .why = CLIENT PAUSE 등으로 마스터가 계속 쓰기를 지연합니다.
what-if-restarted-empty = 마스터가 데이터 없이 재시작
    .why = 마스터가 페일오버 전에 돌아오지만 마지막 스냅샷 이후의 데이터(스냅샷이 없으면 전부)가 없고, 레플리카도 그 상태를 복제합니다. appendonly yes로 막을 수 있습니다.
what-if-unsynced-replica = 동기화되지 않은 레플리카 승격
    .why = 마스터의 데이터가 없는 레플리카가 선출됩니다.
what-if-keys-missing = 키가 사라짐
    .why = 원래 있던 키가 해당 슬롯의 마스터에 없습니다. 어디서 사라지는지는 실행을 재생해 확인하세요.

## Assumptions

what-if-assumptions = 가정
what-if-settings = { $server }. 노드 타임아웃 { $timeout }, 지연 { $latency } ms, 초당 쓰기 { $rate }건.
what-if-assumed = 이 분석에서 바꾼 설정: { $settings }.
what-if-assume-copy = 복사본은 노드, 역할, 설정, 네트워크 규칙이 같습니다. 데이터는 스냅샷에 없는 키 몇 개로 대신하므로 동기화와 재시작이 빠릅니다. 멈춘 노드는 계속 멈춰 있습니다.
what-if-assume-clients = 장애가 나는 마스터마다 클라이언트 하나가 씁니다. 고립되는 마스터 쪽에는 클라이언트가 하나 더 있습니다.
what-if-assume-faults = 노드 장애는 프로세스 강제 종료(메뉴의 강제 종료 또는 SLOTLAB KILL)이고, 호스트와 가용 영역 장애는 전원 차단(poweroff -f)입니다. 다른 노드가 의존하는 컨테이너는 강제 종료(docker kill)를 따로 시험합니다. 이들은 다시 시작하지 않고, 비정상 종료만 재시작 정책을 따릅니다. 호스트를 따로 선언하지 않으면 주소가 같은 노드를 한 호스트로 봅니다.
what-if-assume-terms = 중단 시간은 모든 슬롯이 다시 쓰기를 받을 때까지입니다. 쓰기 유실은 성공 응답을 받았지만 복구 후에 없는 쓰기입니다.
what-if-assume-no-zones = 선언된 가용 영역이 없어 가용 영역 장애는 시험하지 않습니다.
what-if-assume-no-migration = 레플리카가 없는 마스터와 여분이 있는 마스터가 함께 있습니다. 아직 옮겨 가지 않았으므로 복사본에서는 레플리카 마이그레이션을 끕니다.
what-if-assume-ignored = 노드마다 다르거나 시뮬레이션하지 않아 제외한 설정: { $names }.
what-if-assume-script = 모든 샤드에 클라이언트가 씁니다. 장애 후에도 스크립트는 계속되지만 잃은 노드를 다시 시작할 수는 없습니다. 첫 시드에서는 대기를 최소 { $time } 동안 따라갑니다. 느린 동기화를 시험하려면 repl-diskless-sync-delay를 늘리세요.

## Rehearsal

what-if-script = 스크립트
what-if-undisturbed = 장애가 없을 때
what-if-crashes = 비정상 종료
what-if-is-lost = 장애
what-if-in-runs = ({ $runs }번 중 { $count }번)
what-if-moment-before = 스크립트 실행 전부터
what-if-moment-after = 스크립트가 끝난 뒤
what-if-moment-other = 실행 중의 그 밖의 장애
what-if-moment-line = { $line }번째 줄: { $text }
what-if-moment-function = { $line }번째 줄({ $caller }번째 줄에서 호출): { $text }
what-if-script-loses-data = 장애가 없어도 스크립트 때문에 데이터를 잃습니다
what-if-script-stays-down = 장애가 없어도 스크립트 때문에 클러스터가 중단된 채로 남습니다
what-if-script-fails = 장애가 없어도 스크립트가 오류로 끝납니다
what-if-script-loses-writes = 장애가 없어도 스크립트 때문에 쓰기가 유실될 수 있습니다
what-if-script-exposes = { $lines }번째 줄이 위험합니다. 이때 장애가 하나만 나도 자동 복구되지 않습니다
what-if-script-exposes-data = { $lines }번째 줄이 위험합니다. 장애가 하나만 나도 데이터를 잃을 수 있습니다
what-if-script-weak-after = 스크립트가 끝난 뒤 장애가 하나만 나도 중단이 지속되거나 데이터를 잃을 수 있습니다
what-if-script-over-limit = 스크립트 실행 중 한도를 넘습니다
what-if-script-no-change = 스크립트가 클러스터를 바꾸지 않습니다
what-if-script-ignores-errors = 위험은 찾지 못했지만 스크립트가 오류를 무시하고 진행합니다
what-if-script-passes-undisturbed = 스크립트가 끝나고 클러스터는 정상입니다. 장애는 시험하지 않았습니다
what-if-script-passes = 스크립트가 정상 종료되며, 단일 장애에 취약해지는 줄은 없습니다
what-if-script-no-effect = 스크립트가 아무것도 바꾸지 못했고 { $line }번째 줄이 실패했습니다: { $error }
what-if-script-warning = { $line }번째 줄이 실패했지만 스크립트는 계속 진행했습니다: { $error }
what-if-script-loss-line = { $lines }번째 줄 이후 처음으로 데이터가 사라집니다.
what-if-script-outage-lines = { $lines }번째 줄 이후 슬롯이 중단됩니다.
what-if-script-before-after = 중단이 지속되거나 데이터를 잃는 단일 장애: 실행 전 { $before }가지, 실행 후 { $after }가지.
what-if-script-intro = 스크립트는 { $time } 걸리고 { $steps }단계에서 클러스터를 바꿉니다. 시드는 { $runs }개입니다.
what-if-script-failures = 장애 { $cases }가지를 실행 전, 각 단계, 실행 후에 넣습니다.
what-if-script-no-failures = 장애는 넣지 않았습니다.
what-if-script-shared = 스크립트가 바꾸지 않는 샤드의 나머지 { $count }가지는 이 중 하나와 같습니다.

## The fix

what-if-fix = 해결 방법
what-if-fix-partial = 일부만 해결하는 방법
what-if-fix-planning = 해결 방법을 찾는 중…
what-if-fix-none = 해결 방법을 찾지 못했습니다
what-if-fix-verifying = 아직 검증 전입니다. 이 단계를 적용하고 모든 장애를 다시 실행하는 중입니다.
what-if-fix-verified = 복사본에서 검증: { $total }가지 모두 정상 유지 또는 페일오버. 가장 긴 중단 시간은 { $longest }입니다.
what-if-fix-remains = { $total }가지 중 { $count }가지는 여전히 중단이 지속될 수 있습니다: { $cases }.
what-if-fix-few-masters = 과반이 남아 페일오버하려면 마스터가 3개 이상이어야 합니다.
what-if-fix-one-machine = 이 노드들은 한 장비의 루프백 주소로 서로를 알고 있어 다른 호스트가 합류할 수 없습니다. 호스트 3대에 클러스터를 새로 구성하세요.
what-if-fix-pairs = 해결 방법은 단일 장애만 다룹니다. 어느 두 노드의 장애든 견디려면 마스터 5개와 마스터당 레플리카 2개가 필요합니다.
what-if-step-run = { $node }에서 { $command } 실행
what-if-step-promotes = { JOSA($node, "이", "가") } 마스터가 되고 { JOSA($master, "은", "는") } 그 레플리카가 됩니다.
what-if-step-replicates = { JOSA($node, "이", "가") } { $master }의 레플리카가 됩니다.
what-if-step-add = 새 노드를 실행할 호스트 { $host } 추가
what-if-step-add-in-zone = { $zone }에 새 노드를 실행할 호스트 { $host } 추가
what-if-step-joins = { JOSA($node, "이", "가") } CLUSTER MEET으로 합류하고 CLUSTER REPLICATE로 { $master }의 레플리카가 됩니다.

## Compare

what-if-compare-title = { $setting } 비교
what-if-compare-intro = 값마다 같은 시드 { $runs }개와 같은 장애로 시뮬레이션합니다.
what-if-compare-caption = 결과, 중단 시간, 쓰기 유실: { $fault }. 불필요한 페일오버: { $pause }.
what-if-current = { $value } (현재)
what-if-share = { $runs }번 중 { $count }번
what-if-not-tried = 시험할 수 없음
what-if-no-effect = 모든 값의 결과가 같습니다. 이 장애에 영향을 주지 않거나 효과를 시뮬레이션하지 않는 설정입니다.
what-if-dot = { $value }, 시드 { $seed }: { $result }
what-if-dot-lost = { $count }건 유실
what-if-dot-failover = 페일오버 발생
what-if-dot-no-failover = 페일오버 없음

## Search

what-if-found = { $runs }번째 실행에서 찾았습니다
    .note = 더 줄일 수 없는 순서입니다. 한 단계라도 빼면 목표에 도달하지 않습니다.
what-if-found-without-fault = 장애가 없어도 목표에 도달합니다
what-if-not-found = { $runs }번 실행했지만 찾지 못했습니다
    .note = 일어나지 않는다는 뜻은 아닙니다. 더 많이 실행하거나 다른 장애를 허용하면 찾을 수도 있습니다.
what-if-replica-of = { $node }({ $master }의 레플리카)
what-if-event =
    .write = 클라이언트가 { $nodes }의 샤드에 쓰기 시작합니다.
    .write-beside = { JOSA($nodes, "과", "와") } 같은 장비에 있는 클라이언트가 그 샤드에 쓰기 시작합니다.
    .kill = { JOSA($nodes, "이", "가") } 강제 종료됩니다.
    .restart = { JOSA($nodes, "이", "가") } 강제 종료되고 { $time } 뒤에 다시 시작됩니다.
    .pause = { JOSA($nodes, "이", "가") } { $time } 동안 일시 정지됩니다.
    .partition = 네트워크 단절로 { JOSA($nodes, "이", "가") } { $time } 동안 고립됩니다.
    .failover = { $nodes }에서 CLUSTER FAILOVER FORCE를 실행합니다.
what-if-event-wait = WAIT { $count }의 확인을 받은 쓰기만 성공으로 셉니다.
what-if-finding-lost = 클러스터는 복구됐지만 성공 응답을 받은 쓰기 { $count }건이 사라졌습니다.
what-if-finding-two-masters = { JOSA($old, "과", "와") } { JOSA($new, "이", "가") } 모두 자신을 슬롯 { $slot }의 마스터로 여깁니다.
what-if-finding-check = 검사식이 참이 됩니다: { $check }
what-if-finding-data = 샤드에 원래 있던 데이터도 모두 사라졌습니다.

## The page

what-if-watch = 재생
what-if-about-seconds = 약 { $count }초
what-if-about-minutes = 약 { $count }분
what-if-about-hours = 약 { $count }시간
what-if-tools = 분석 종류
what-if-tool-report = 보고서
    .title = 이 클러스터는 장애를 견딜까요?
what-if-tool-compare = 설정 비교
    .title = 어떤 설정이 알맞을까요?
what-if-tool-search = 문제 찾기
    .title = 문제가 생길 수 있을까요?
what-if-search-intro = 목표와 허용할 장애를 고르세요. 복사본에서 무작위 장애 순서를 실행하고, 처음 목표에 도달한 순서에서 꼭 필요한 단계만 남깁니다.
what-if-run = 실행
what-if-run-again = 다시 실행
what-if-run-with = 이 가정으로 실행
what-if-search = 찾기
what-if-cancel = 취소
what-if-progress = { $total }번 중 { $done }번 실행
what-if-running = 시뮬레이션 중…
what-if-cancelled = { $total }번 중 { $done }번 실행하고 취소했습니다. 결과가 완전하지 않습니다.
what-if-outdated = 클러스터나 설정이 바뀌어 지금 상태와 맞지 않는 결과입니다.
what-if-large = { $total }번 실행하는 데 코어 하나로 { $time } 걸립니다.
what-if-more-cases = 결과가 나쁜 것만 표시했습니다. 나머지 { $count }가지는 CSV 파일에 있습니다.
what-if-watch-case = 재생: { $case }
what-if-preview = 미리 보기입니다. 실행 중인 클러스터는 바뀌지 않습니다.
what-if-apply = 해결 방법 적용
what-if-watch-fix = 적용 결과 재생
what-if-applied = 해결 방법을 내 클러스터에 적용했습니다.
what-if-undo = 적용 취소
what-if-build = 클러스터 구성
what-if-copy-report = 보고서 복사
what-if-copy-link = 링크 복사
what-if-share-results = 이 결과 공유
what-if-copied = 복사했습니다.
what-if-show-fix = 해결 방법 보기
what-if-save-csv = CSV 내려받기
what-if-save-svg = SVG 내려받기
what-if-plot = 점 그래프입니다. 점 하나가 실행 한 번이며, 점을 선택하면 그 실행을 재생합니다.
what-if-watching = 복사본을 재생하고 있습니다: { $title }
what-if-with-fix = { $case }(해결 방법 적용 후)
what-if-back = 장애 분석으로 돌아가기
what-if-open = “장애 분석” 열기
what-if-zones-hint = 가용 영역을 선언하려면 호스트 보기에서 노드를 선택하고 그 호스트의 가용 영역을 고르세요.
what-if-field-seeds = 장애별 실행 횟수
what-if-field-runs = 최대 실행 횟수
what-if-field-pairs = 노드 두 개의 동시 장애도 시험
what-if-field-node-timeout = 노드 타임아웃(ms)
what-if-field-latency = 단방향 지연(ms)
what-if-field-rate = 초당 쓰기 수
what-if-field-wait = WAIT로 기다릴 레플리카 수
what-if-field-conf = 그 밖의 지시어(;로 구분)
what-if-field-vary = 설정
what-if-field-directive = 지시어
what-if-field-values = 값
what-if-field-values-ms = 값(ms)
what-if-field-case = 장애
what-if-field-pause = 일시 정지 시간(ms)
what-if-field-goal = 목표
what-if-field-check = 검사식
what-if-field-faults = 허용할 장애
what-if-vary-timeout = 노드 타임아웃
what-if-vary-replicas = 마스터당 레플리카 수
what-if-vary-coverage = 전체 슬롯 필수 여부
what-if-vary-latency = 네트워크 지연
what-if-vary-other = 다른 설정 항목
what-if-goal-lost-write = 응답받은 쓰기의 유실
what-if-goal-two-masters = 한 슬롯에 마스터 둘
what-if-goal-check = 학습용 검사식
what-if-fault =
    .kill = 강제 종료
    .restart = 강제 종료 후 재시작
    .pause = 일시 정지
    .partition = 네트워크 분할
    .failover = 강제 페일오버
what-if-no-faults = 장애를 하나 이상 허용하세요.
