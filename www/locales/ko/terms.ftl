### 스스로를 설명하는 용어: 이름, 그리고 쉬운 말로 두 문장(.says).
### id는 crates/app/src/lessons/view/glossary에 있는 것과 같습니다. 다른 문장에서는 [낱말](id)로 표시합니다.
### 이 페이지가 실행하는 Redis 7.0.15 기준으로 맞는 설명입니다.

## 카드

term-here-timeout = 이 클러스터에서는 { $timeout }입니다.
term-here-covers = 이 클러스터에서는 yes입니다.
term-here-covers-not = 이 클러스터에서는 no입니다.
term-go = 일어난 순간 보기, { $at }초
term-go-boot = 클러스터 생성 시점 보기
term-run = { $line } 실행
term-kill = { $who } 강제 종료하고 지켜보기
term-crash = { $who } 비정상 종료시키고 지켜보기
term-cut = { $who } 네트워크 끊고 지켜보기
term-hand-over = { $who }에 넘기고 지켜보기
term-reshard-now = 슬롯 100개 옮기고 지켜보기
term-open-slot = 슬롯 { $slot } 옮기기 시작

## 키가 있는 곳

term-key = 키
    .says = 값을 저장할 때 붙이는 이름입니다. 이름만으로 슬롯이 정해지고, 따라서 어느 노드에 있을지도 정해집니다.
term-slot = 슬롯
    .says = Redis Cluster는 키의 CRC16을 16384로 나눈 나머지로 모든 키를 해시 슬롯 16,384개에 나눠 담습니다. 슬롯마다 담당 마스터가 하나 있고, 그 슬롯의 키는 모두 거기에 있습니다.
term-hash-tag = 해시 태그
    .says = 키 이름에 중괄호로 묶은 부분이 있으면 그 부분만으로 슬롯을 정합니다. 그래서 {"{user:1}:name"}과 {"{user:1}:city"}는 늘 같은 노드에 있습니다.
term-master = 마스터
    .says = 슬롯을 맡아 그 안의 키를 읽고 쓰는 요청에 응답하는 노드입니다. 쓰기는 항상 마스터로 먼저 갑니다.
term-replica = 레플리카
    .says = 마스터 하나의 데이터를 복제해 두는 노드입니다. 그 마스터에 장애가 나면 자리를 이어받을 수 있습니다.
term-shard = 샤드
    .says = 마스터와 그 레플리카를 묶어 부르는 말입니다. 모두 같은 슬롯의 데이터를 가지고 있습니다.
term-acknowledged-write = 응답받은 쓰기
    .says = 마스터가 OK라고 응답한 쓰기입니다. 복제는 비동기이므로, 레플리카가 받기 전에 마스터에 장애가 나면 유실됩니다.

## 장애를 알아차리는 과정

term-cluster-bus = 클러스터 버스
    .says = 노드끼리 대화하는 연결입니다. 보통 클라이언트 포트에 10000을 더한 별도 포트를 쓰며, 이 포트도 열려 있어야 합니다.
term-ping = PING과 PONG
    .says = 노드들은 서로 계속 PING을 보내고 PONG을 기다립니다. 두 메시지에는 다른 노드에 대한 가십도 담겨 있습니다.
term-meet = MEET
    .says = 노드를 클러스터에 초대하는 메시지입니다. 이렇게 소개받지 않은 노드의 메시지는 무시합니다.
term-gossip = 가십
    .says = 노드는 PING과 PONG을 보낼 때마다 자기가 아는 다른 노드 몇 개의 상태를 함께 전합니다. 그래서 중앙 서버 없이도 소식이 퍼집니다.
term-node-timeout = 노드 타임아웃
    .says = 노드가 이 시간 넘게 응답하지 않으면 다른 노드가 장애를 의심합니다. redis.conf의 cluster-node-timeout 값이며, 따로 정하지 않으면 15초입니다.
term-pfail = PFAIL
    .says = “장애일 수 있음”: 한 노드가 다른 노드에게서 노드 타임아웃이 지나도록 응답을 받지 못한 상태입니다. 아직 그 노드 혼자의 판단이라 아무 조치도 하지 않습니다.
term-failure-report = 장애 보고
    .says = “나도 그 노드와 연결되지 않는다”고 마스터가 가십으로 알리는 것입니다. 보고는 개수를 세며, 노드 타임아웃의 두 배가 지나면 무효가 됩니다.
term-majority = 과반
    .says = 슬롯을 맡은 마스터의 절반을 넘는 수입니다. 죽은 마스터도 전체 수에 들어가므로, 마스터가 3개면 살아 있는 2개가 동의해야 합니다.
term-quorum = 정족수
    .says = 결정을 내리려면 동의해야 하는 마스터 수로, 슬롯을 맡은 마스터의 과반입니다. 네트워크가 둘로 나뉘어도 양쪽이 동시에 정족수를 채울 수는 없습니다.
term-fail = FAIL
    .says = 마스터 과반이 노드가 응답하지 않는다고 동의하고 모든 노드에 알린 상태입니다. 이때부터 그 노드의 레플리카가 자리를 이어받겠다고 나설 수 있습니다.

## 새 마스터를 정하는 과정

term-failover = 페일오버
    .says = 레플리카가 마스터가 되어 이전 마스터의 슬롯을 이어받는 것입니다. 장애가 나면 마스터 과반의 동의를 얻어 자동으로 일어납니다.
term-election = 선출
    .says = 장애가 난 마스터의 레플리카가 모든 마스터에게 투표를 요청합니다. 과반의 표를 얻으면 새 마스터가 됩니다.
term-candidate = 후보
    .says = 마스터 자리를 이어받으려고 투표를 요청하는 레플리카입니다. 표가 모자라면 나중에 다시 시도할 수 있습니다.
term-rank = 순위
    .says = 장애가 난 마스터의 레플리카들이 투표를 요청하는 순서로, 가장 많이 복제한 쪽이 먼저입니다. 순위가 하나 밀릴 때마다 1초씩(Valkey는 최대 1초씩) 더 기다립니다.
term-vote = 투표
    .says = 자리를 이어받으려는 레플리카에게 마스터가 찬성하는 것입니다. 마스터는 에포크마다 한 표씩 있고, 레플리카에게는 투표권이 없습니다.
term-epoch = 에포크
    .says = 선출이 있을 때마다 커지는 번호입니다. 노드들은 시계를 맞추지 않아도 이 번호로 어느 정보가 최신인지 압니다.
term-config-epoch = 설정 에포크
    .says = 마스터가 슬롯을 맡게 된 시점의 에포크입니다. 두 노드가 같은 슬롯을 자기 것이라고 하면 설정 에포크가 큰 쪽이 이깁니다.
term-manual-failover = 수동 페일오버
    .says = CLUSTER FAILOVER는 멀쩡한 마스터의 자리를 레플리카가 이어받게 하는 명령입니다. 레플리카가 데이터를 모두 받을 때까지 마스터가 쓰기를 멈춰 두므로 잃는 데이터가 없습니다.

## 클라이언트가 받는 응답

term-moved = MOVED
    .says = “이 슬롯은 다른 노드가 담당한다”는 응답이며, 그 노드의 주소가 함께 옵니다. redis-cli -c와 클라이언트 라이브러리는 알아서 그리로 가고 주소를 기억합니다.
term-ask = ASK
    .says = “이 슬롯은 옮기는 중이고 그 키는 이제 여기 없으니, 이번만 새 노드에 물어보라”는 응답입니다. MOVED와 달리 기억해 두면 안 됩니다.
term-asking = ASKING
    .says = ASK를 받은 클라이언트가 새 노드에서 명령보다 먼저 보내는 말입니다. 이 말이 없으면 새 노드는 클라이언트를 원래 노드로 돌려보냅니다.
term-tryagain = TRYAGAIN
    .says = 옮기는 중인 슬롯의 키 여러 개를 한 명령이 요청했는데, 일부만 옮겨 간 상태입니다. 잠시 뒤 모두 옮겨지면 다시 됩니다.
term-crossslot = CROSSSLOT
    .says = 한 명령에 슬롯이 다른 키가 섞여 있어서, 서로 다른 노드에 있을 수 있다는 오류입니다. 해시 태그가 같은 키는 늘 같은 슬롯에 있습니다.
term-clusterdown = CLUSTERDOWN
    .says = 담당 마스터가 없는 슬롯이 있거나 연결되는 마스터가 너무 적어서 노드가 요청을 거절한 것입니다. 그 상태가 끝나면 다시 응답합니다.
term-full-coverage = 전체 슬롯 보장
    .says = 기본 설정에서는 담당 마스터가 없는 슬롯이 하나라도 있으면 노드가 모든 키의 요청을 거절합니다. cluster-require-full-coverage를 no로 두면 나머지 슬롯은 계속 쓸 수 있습니다.
term-partition = 네트워크 분할
    .says = 네트워크가 나뉘어 한쪽 노드가 다른 쪽 노드와 연결되지 않는 상태입니다. 마스터 과반이 있는 쪽은 계속 동작하고, 다른 쪽 마스터는 노드 타임아웃이 지나면 명령을 거절합니다.

## Client libraries

term-slot-map = 슬롯 맵
    .says = 어느 마스터가 어느 슬롯을 담당하는지 클라이언트가 캐시해 둔 정보입니다. 페일오버 뒤에도 MOVED를 받거나 갱신하기 전까지는 이전 마스터를 가리킵니다.
term-topology-refresh = 토폴로지 갱신
    .says = 클라이언트가 노드에서 최신 슬롯 맵을 받아 오는 것입니다. 라이브러리와 설정에 따라 주기적으로 하거나, 오류가 난 뒤에 하거나, 아예 하지 않습니다.
term-command-timeout = 명령 타임아웃
    .says = 클라이언트가 응답을 기다리는 최대 시간이며, 소켓 타임아웃은 연결까지 닫습니다. 타임아웃이 나도 서버는 그 명령을 실행할 수 있습니다.
term-idempotent = 멱등성
    .says = 명령을 두 번 실행해도 데이터가 한 번 실행했을 때와 같은 성질입니다. SET과 SADD는 멱등하지만 INCR와 RPUSH는 그렇지 않습니다.

## 슬롯 옮기기

term-reshard = 리샤딩
    .says = 슬롯을 키와 함께 다른 마스터로 옮기는 작업입니다. 그동안에도 클라이언트는 계속 쓸 수 있습니다.
term-migrating = migrating
    .says = 이 마스터에서 나가는 중인 슬롯입니다. 아직 남아 있는 키에는 응답하고, 없는 키는 ASK로 새 노드를 알려 줍니다.
term-importing = importing
    .says = 이 마스터로 들어오는 중인 슬롯입니다. 다 옮겨질 때까지는 ASKING을 보낸 클라이언트에게만 응답합니다.

## 데이터 복제

term-replication = 복제
    .says = 마스터는 모든 변경을 레플리카에 이어서 보냅니다. 비동기 방식이라 레플리카가 받을 때까지 기다리지 않고 클라이언트에게 먼저 응답합니다.
term-offset = 오프셋
    .says = 변경 내용을 어디까지 처리했는지 바이트로 나타낸 값입니다. 마스터와 레플리카의 차이가 복제 지연입니다.
term-full-resync = 전체 동기화
    .says = 레플리카가 멈춘 곳부터 이어받을 수 없어 데이터 전체를 다시 받는 것입니다. 다 받기 전에는 마스터 자리를 이어받을 수 없습니다.
term-backlog = 백로그
    .says = 마스터가 메모리에 남겨 두는 최근 변경 내용입니다. 잠깐 끊겼던 레플리카는 놓친 부분만 받으면 됩니다.
term-replica-migration = 레플리카 이동
    .says = 레플리카를 모두 잃은 마스터에게, 레플리카가 둘 이상인 마스터 쪽에서 하나를 보내는 기능입니다. 레플리카가 알아서 옮겨 갑니다.

## 서버 실행

term-node-id = 노드 id
    .says = 노드가 처음 시작할 때 스스로 정하는 16진수 40자리입니다. 주소가 바뀌어도 다른 노드들은 이 id로 알아봅니다.
term-nodes-conf = nodes.conf
    .says = 노드가 자기 id를 포함해 클러스터에 대해 아는 것을 적어 두는 파일입니다. 노드가 직접 쓰는 파일이니 손으로 고치지 않습니다.
term-published-port = 공개 포트
    .says = Docker가 호스트에 열어 주는 컨테이너 포트입니다. 열려 있지 않으면 Docker 네트워크 밖에서는 서버에 연결할 수 없습니다.
term-restart-policy = 재시작 정책
    .says = 프로세스가 끝난 컨테이너를 Docker가 다시 시작할지 정하는 compose 파일의 restart: 값입니다. 노드 타임아웃 전에 돌아오면 페일오버는 일어나지 않습니다.

## 도움말

manual-link = 설명서
manual-format = 설명서에서 파일 형식 보기(영문)
manual-new-tab = 새 탭에서 열립니다
help-title = 도움말
help-shapes = 기호의 뜻
help-words = 용어집
help-search = 검색 예: 투표
help-found =
    { $count ->
        [0] 찾는 용어가 없습니다. 더 짧은 말로 찾아보세요.
       *[other] 용어 { $count }개를 찾았습니다
    }
help-keys = 단축키
ledger-see = 목록 보기

## 화면의 기호

legend-master = 마스터
legend-replica = 레플리카
legend-candidate = 투표 요청 중, 실선은 받은 표
legend-suspect = PFAIL: 장애 의심
legend-fail = FAIL: 과반 동의
legend-off = 꺼짐, 아직 감지되지 않음
legend-paused = 정지됨
legend-cut-off = 격리됨
legend-served = 정상 응답하는 슬롯
legend-silent = 아무도 응답하지 않는 슬롯
legend-refused = 마스터가 거절하는 슬롯
legend-key = 키의 정확한 슬롯
legend-copies = 레플리카로 변경 내용 전달 중
legend-copies-not = 아무것도 전달되지 않음
legend-wall = 끊어진 네트워크
legend-gossip = PING과 PONG
legend-meet = MEET: 새 노드
legend-says-fail = “장애입니다”
legend-request = “저에게 투표해 주시겠어요?”
legend-vote = “찬성”
legend-update = “그 슬롯의 마스터가 바뀌었어요”
legend-command = 명령
legend-reply = 응답
legend-stream = 레플리카로 보내는 변경 내용
