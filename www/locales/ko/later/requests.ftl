### The view Requests.

requests-empty = 명령을 보내면 그 경로를 보여 줍니다.
    .says = 프롬프트에 SET user:1 ada를 입력해 보세요.
requests-hops = 요청 단계
requests-hop = 단계
requests-again = 다시 보기
requests-play = 단계 재생
requests-pause = 단계 정지
requests-present = 현재로
requests-history = 요청 기록
requests-rewound = ({ $time } 시점)
requests-attempt-limit = 이 요청은 Slotlab의 시도 기록 한도인 { $count }번에 도달했습니다. 이후의 연결 실패는 표시하지 않습니다.
requests-omitted = 나머지 시도 { $count }번은 표에 있습니다.

## The client

requests-client = 클라이언트
requests-application = 애플리케이션
requests-hashes = → 슬롯 { $slot }
requests-map = 슬롯 맵
requests-column-slots = 슬롯
requests-cached = 캐시된 맵
requests-true = 실제 맵
requests-stale = 실제와 다름
requests-current = 최신
requests-stale-says = 캐시된 맵은 아직 { JOSA($cached, "을", "를") } 가리키지만, 슬롯은 { JOSA($owner, "이", "가") } 맡고 있습니다.
requests-more-ranges = +범위 { $count }개(불일치 { $stale }개)
requests-no-map = 슬롯 맵 없음
    .says = 연결되어 있는 노드에 요청합니다.
requests-unknown-map = 슬롯 맵을 알 수 없음
    .says = 이 클라이언트는 요청만 기록됩니다.
requests-stopped = 중지됨
    .says = 단계를 선택하면 당시의 슬롯 맵이 보입니다.
requests-not-loaded = 슬롯 맵을 아직 읽지 않음
requests-loaded-once = 시작할 때 읽음
requests-loaded = { $time }에 읽음
requests-reload-in = { $count }초 뒤 갱신
requests-next-reload = 다음 갱신: { $time }
requests-no-reload = 주기적 갱신 없음

## Outcomes

requests-result = 결과
requests-succeeded = 성공
requests-failed = 실패
requests-cancelled = 취소됨
requests-lost = 유실
requests-duplicated = { $count }번 적용됨
requests-failed-applied = 실패했지만 적용됨
requests-waiting = { $count ->
        [0] 대기 중
       *[other] { $count }초째 대기 중
    }
requests-queued = { $count ->
        [0] 큐에서 대기
       *[other] 큐에서 { $count }초째
    }
requests-no-reply = 응답 없음
requests-large-reply = 16 KiB가 넘는 응답
requests-duplicate-caption = { $command } 명령이 { $count }번 적용됐습니다.
    .says = 클라이언트가 명령을 다시 보냈는데, 앞서 보낸 명령도 실행됐습니다.
requests-applied-caption = 호출은 실패했지만 { $command } 명령은 적용됐습니다.
    .says = 오류가 났다고 해서 쓰기가 없었던 것은 아닙니다.
requests-dropped-caption = { $command } 명령이 버려졌습니다.
    .says = 클라이언트는 이 명령을 보내지 않고, 호출한 쪽은 타임아웃까지 기다립니다.
requests-queued-caption = { $command } 명령이 큐에서 기다립니다.
    .says = 클라이언트는 같은 노드에 재연결을 계속 시도합니다.
requests-connecting-caption = { $command } 명령이 연결을 기다립니다.
    .says = 노드가 아직 응답하지 않았습니다.
requests-backoff-caption = { $command } 명령이 재시도를 기다립니다.
    .says = 클라이언트는 시도 사이에 간격을 둡니다.
requests-refresh-caption = { $command } 명령이 슬롯 맵을 기다립니다.
    .says = 클라이언트가 맵을 읽는 중입니다.
requests-waiting-caption = { $command } 명령이 응답을 기다립니다.
    .says = 호출한 코드는 아직 결과를 받지 못했습니다.

## Hops: the heading, the button’s name, the remark below the arrow, and the explanation

hop-send = 클라이언트가 { $node }에 { $command } 명령을 보냅니다.
    .name = { $node }에 { $command }
    .note = { $time }
    .says = { $key } 키의 슬롯은 { $slot }입니다.
hop-mapped = 클라이언트가 { $node }에 { $command } 명령을 보냅니다.
    .name = { $node }에 { $command }
    .note = 맵에 따르면 { $node }
    .says = { $key } 키의 슬롯은 { $slot }이고, 맵에는 담당 노드가 { JOSA($node, "으로", "로") } 적혀 있습니다.
hop-keyless = 클라이언트가 { $node }에 { $command } 명령을 보냅니다.
    .name = { $node }에 { $command }
    .note = { $time }
    .says = 키가 없는 명령이라 해시할 것이 없습니다.
hop-redirected = 클라이언트가 { $node }에 { $command } 명령을 다시 보냅니다.
    .name = { $node }에 { $command }
    .note = MOVED를 받은 뒤
    .says = 노드는 명령을 대신 전달해 주지 않습니다.
hop-asking = 클라이언트가 { $node }에 ASKING과 { $command } 명령을 보냅니다.
    .name = ASKING + { $command }
    .note = ASK를 받은 뒤
    .says = ASKING이 없으면 슬롯을 가져오는 중인 노드는 요청을 돌려보냅니다.
hop-retry = 클라이언트가 { $node }에 { $command } 명령을 재시도합니다.
    .name = { $node }에 재시도
    .note = { $time }에 재시도
    .says = 호출한 코드에는 이 재시도가 보이지 않습니다.
hop-connect = 클라이언트가 { $node }에 연결을 시도합니다.
    .name = { $node }에 연결
    .note = { $command } 전송을 위해
    .says = { $command } 명령을 보내려면 연결이 필요합니다.
hop-unsent = { $command } 명령이 아직 클라이언트에 있습니다.
    .name = 전송 전
    .note = 보내지 못함
    .says = 명령을 보낼 연결이 준비되지 않았습니다.
hop-moved = { JOSA($node, "이", "가") } MOVED로 응답합니다.
    .name = MOVED
    .note = “그 노드가 담당합니다”
    .says = 슬롯 { $slot }의 담당이 아니므로, 자신이 아는 담당 노드를 알려 줍니다.
hop-ask = { JOSA($node, "이", "가") } ASK로 응답합니다.
    .name = ASK
    .note = “이번만 그쪽으로”
    .says = 슬롯 { JOSA($slot, "을", "를") } 옮기는 중이고, 이 노드에는 키가 없습니다.
hop-reply = { JOSA($node, "이", "가") } 응답합니다.
    .name = 응답
    .note = { $time }
    .says = 이 명령은 데이터를 바꾸지 않았습니다.
hop-asked-reply = { JOSA($node, "이", "가") } 응답합니다.
    .name = 응답
    .note = { $time }
    .says = ASK는 이번 명령에만 적용됩니다. 이동이 끝날 때까지 슬롯의 담당 노드는 그대로입니다.
hop-written = { JOSA($node, "이", "가") } 쓰기를 적용하고 응답합니다.
    .name = 응답
    .note = { $time }
    .says = 레플리카를 기다리지 않습니다.
hop-error = { JOSA($node, "이", "가") } 오류로 응답합니다.
    .name = 오류
    .note = { $time }
    .says = “{ $response }”
hop-not-connected = { $node }에 연결하지 못합니다.
    .name = 연결 실패
    .note = { $time }
    .says = 연결되지 않는 노드는 MOVED도 보내지 못합니다.
hop-no-reply = { $node }에서 응답이 오지 않습니다.
    .name = 응답 없음
    .note = { $time }에 중단
    .says = 클라이언트는 명령이 실행됐는지 알 수 없습니다.
hop-give-up = 호출한 코드가 오류를 받습니다.
    .name = 호출 실패
    .says = “{ $response }”
hop-late-write = { JOSA($node, "이", "가") } { $command } 명령을 뒤늦게 실행합니다.
    .name = 뒤늦게 적용
    .says = 클라이언트는 이미 이 시도의 응답을 포기했습니다.
hop-replicate = 쓰기가 { $replicas }에 복제됩니다.
    .name = 복제
    .says = 복제는 비동기라서 { JOSA($node, "은", "는") } 복제를 기다리지 않았습니다.
hop-not-replicated = { $replicas }에는 이 쓰기가 없습니다.
    .name = 복제본 없음
    .says = 이 쓰기가 없는 노드가 슬롯을 이어받으면 유실됩니다.
hop-lost = 쓰기가 유실됐습니다.
    .name = 유실
    .says = { $time }에 슬롯 { JOSA($slot, "을", "를") } 맡은 { $node }에는 이 쓰기가 없었습니다.

## Nodes

requests-shard = 샤드
requests-slots = 슬롯 { $ranges }
requests-slot = 슬롯 { $slot }
requests-no-slots = 슬롯 없음
requests-more-shards = +샤드 { $count }개
requests-unavailable = 노드 { $count }개 응답 없음
requests-replica = 레플리카
requests-with-replicas = 레플리카 { $names }
requests-old-master = 이전 마스터
requests-new-master = 승격됨
requests-since = { $time }부터
requests-no-process = 프로세스가 없어 MOVED도 못 보냄
requests-unknown-node = 알 수 없는 노드
requests-no-node = 알 수 없는 노드
requests-migrating = { $slot } 보내는 중
requests-importing = { $slot } 받는 중
requests-migration = 슬롯 { $slot } 이동 중
requests-keys-moved = 키 { $total }개 중 { $count }개 이동
requests-network = 네트워크
requests-reaches = 네트워크 단절: { $names }에만 연결 가능
requests-misses = 네트워크 단절: { $names }에 연결 불가

## Keys

requests-keys = 키와 값
requests-key-count = 키 { $count }개
requests-more-keys = +키 { $count }개
requests-items = { $type }, { $count }개
requests-expired = 만료됨
requests-moved-out = 이동 완료
requests-not-moved = 이동 전
requests-no-such-key = 없음
requests-differs = 마스터와 다름

## Tables and lists

requests-subject = 항목
requests-attempts = 시도
requests-started = 시작 시각
requests-applied-at = 적용 시각
requests-list = 따라갈 요청을 선택하세요
    .search = 명령, 응답, 시각으로 검색
requests-key-list = { $node }의 키
    .search = 키 검색
requests-value = { $node }의 { $key }
    .search = 값에서 검색
requests-all-keys = 모든 키
requests-filter-all = 전체
requests-filter-typed = 직접 입력
requests-filter-problems = 문제 있음
requests-rows = { $total }개 중 { $first }–{ $last }({ $time } 기준).
requests-none-found = 찾은 항목이 없습니다.
requests-dropped = 가장 오래된 요청은 더 이상 보관하지 않습니다.
requests-previous = 이전
requests-next = 다음
requests-last = 마지막
