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
