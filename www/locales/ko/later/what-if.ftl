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
what-if-all-survive = 장애 { $total }가지를 모두 견딥니다
what-if-some-stay-down = 장애 { $total }가지 중 { $count }가지는 자동 복구되지 않습니다
what-if-absent = 이미 중단된 노드 { $count }개({ $nodes })는 모든 경우에서 중단된 채로 둡니다. 클러스터 전체를 점검하려면 먼저 복구하세요.
what-if-report-intro = 이 클러스터의 복사본에서 장애마다 { $runs }번씩 시뮬레이션합니다. 중단 시간은 중앙값이고 괄호 안은 범위입니다.
what-if-split = { $verdict } { $count }/{ $runs }

what-if-stays-up = 정상 유지
    .why = 슬롯을 가진 마스터가 영향을 받지 않으므로 모든 슬롯이 계속 응답합니다.
what-if-fails-over = 페일오버
    .why = 마스터의 과반이 남아 레플리카를 선출합니다.
what-if-mostly-timeout = 중단 시간의 대부분은 노드 타임아웃입니다.
what-if-stays-down = 중단 지속
what-if-promoted-in-vain = 레플리카가 승격되지만, 클라이언트가 쓸 수 없는 슬롯이 여전히 남습니다.
what-if-mixed = 실행마다 다름
what-if-recovers = 레플리카가 옮겨 오거나 다시 연결될 때까지 한동안 쓰기가 거부됩니다.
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
what-if-stale-replica = 레플리카 데이터가 오래됨
    .why = { $master }의 레플리카는 마스터와 너무 오래 끊겨 있었거나 동기화한 적이 없어 승격될 수 없습니다(cluster-replica-validity-factor).
what-if-failover-disabled = 페일오버 꺼짐
    .why = { $master }의 레플리카에 cluster-replica-no-failover yes가 설정되어 있습니다.
what-if-too-few-replicas = 쓰기에 필요한 레플리카 부족
    .why = { $master }의 샤드에 레플리카가 min-replicas-to-write보다 적어 NOREPLICAS로 쓰기를 거부합니다.
what-if-no-election = 제한 시간 안에 복구되지 않음
    .why = 노드 타임아웃의 14배가 지나도록 선출된 레플리카가 없습니다.
    .why-promoted = 레플리카가 승격됐지만, 노드 타임아웃의 14배가 지나도록 일부 슬롯이 복구되지 않았습니다.

## Assumptions

what-if-assumptions = 가정
what-if-settings = 노드 타임아웃 { $timeout }, 지연 { $latency } ms, 초당 쓰기 { $rate }건.
what-if-assumed = 이 분석에서 바꾼 설정: { $settings }.
what-if-assume-pasted = 붙여 넣은 노드 목록에는 설정, 지연, 부하 정보가 없습니다. 따로 지정하지 않으면 Redis 기본값과 빠른 네트워크를 가정합니다.
what-if-assume-copy = 복사본은 노드, 역할, 설정, 네트워크 규칙이 같고 키는 없습니다. 동기화할 수 있는 레플리카는 동기화를 마친 상태이고, 멈춘 노드는 계속 멈춰 있습니다.
what-if-assume-clients = 장애가 나는 마스터마다 클라이언트 하나가 씁니다. 고립되는 마스터 쪽에는 클라이언트가 하나 더 있습니다.
what-if-assume-faults = 노드 장애는 프로세스 강제 종료(메뉴의 강제 종료 또는 SLOTLAB KILL)이고, 호스트와 가용 영역 장애는 전원 차단(poweroff -f)입니다. 다른 노드가 의존하는 컨테이너는 강제 종료(docker kill)를 따로 시험합니다. 다시 시작하지 않습니다. 호스트를 따로 선언하지 않으면 주소가 같은 노드를 한 호스트로 봅니다.
what-if-assume-terms = 중단 시간은 모든 슬롯이 다시 쓰기를 받을 때까지입니다. 쓰기 유실은 성공 응답을 받았지만 복구 후에 없는 쓰기입니다.
what-if-assume-no-zones = 선언된 가용 영역이 없어 가용 영역 장애는 시험하지 않습니다.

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
