### The panel Keys.

keys-field = 키 또는 패턴
add-keys-button = 추가
add-keys-count = { $number }개 추가
add-keys-cancel = 취소
add-keys-samples = 예제
add-keys-sessions = 세션
add-keys-carts = 장바구니
add-keys-tenant = 대형 고객사
add-keys-one-slot = 미리 보기: 슬롯 { $slot }({ $master }).
add-keys-range-hint = 범위는 { $range }처럼 입력하세요.
add-keys-shares = 미리 보기: { $shares }.
add-keys-share = { $master }에 { $number }개
add-keys-slots = 미리 보기: 슬롯 { $number }개에 나뉩니다.
add-keys-duplicates = 중복된 이름 { $number }개는 제외합니다.
key-list-like-json = JSON 형식으로 보이지만 각 줄을 키 하나로 읽었습니다. 한 줄에 키 이름 하나씩만 남겨 주세요.
key-list-like-csv = CSV 형식으로 보이지만 각 줄을 키 하나로 읽었습니다. 한 줄에 키 이름 하나씩만 남겨 주세요.
key-list-like-call = --cluster call의 출력으로 보이지만 각 줄을 키 하나로 읽었습니다. 한 줄에 키 이름 하나씩만 남겨 주세요.
add-keys-other-format = JSON, CSV 또는 명령 출력으로 보이지만 키 이름과 패턴으로 읽었습니다. 한 줄에 키 이름 하나씩만 남겨 주세요.
add-keys-skipped = 키가 아닌 redis-cli 출력 { $number }줄은 제외합니다.
add-keys-running = 키 { $number }개를 추가하는 중…
add-keys-written = { $count ->
    [0] 추가가 확인된 키가 없습니다.
   *[other] 키 { $number }개를 추가했습니다.
}
add-keys-cancelled = 취소했습니다. 그때까지 키 { $number }개를 추가했습니다.
add-keys-all-existing = 키 { $number }개가 이미 있습니다. 값은 그대로입니다.
add-keys-existing = 이미 있던 { $number }개는 값을 그대로 두었습니다.

find-key-pin = 고정
find-key-needs-name = 키 이름 하나를 입력하세요.
find-key-found = { $slot }({ $master })에 있습니다. 고정하면 값이 보입니다.
find-key-slot = 슬롯 { $slot }
find-key-sector = 슬롯 { $first }–{ $last }의 키 { $number }개
find-key-sector-part = 슬롯 { $first }–{ $last }의 키 { $number }개 중 처음 { $listed }개

traffic-is-off = 트래픽 꺼짐
traffic-is-even = 트래픽: 고르게
traffic-is-hot = 트래픽: 핫 키
traffic-is-writing = 트래픽: 쓰기
traffic-mode-off = 끄기
traffic-mode-even = 고르게
traffic-mode-hot = 핫 키 하나
traffic-needs-key = 먼저 키를 추가하세요.
traffic-make-hot = { $key } 키를 핫 키로 지정
traffic-replica-reads = 레플리카에서도 읽기
traffic-wait = 쓰기 후 레플리카 기다리기(WAIT)
traffic-is-waiting = 트래픽: WAIT
traffic-refresh = 토폴로지 갱신
traffic-is-refreshing = 트래픽: 갱신 켜짐
traffic-note-window = 최근 요청 { $number }건의 비율입니다.
traffic-note-failed = { $number }건은 실패했습니다.
traffic-note-speed = 서버의 처리 속도가 아닌 요청 수만 셉니다. 이 쓰기는 값을 바꾸지 않습니다.

address-bad-keys = “keys” 옵션의 키를 추가하지 못했습니다. { $reason }
address-bad-traffic = “traffic” 옵션은 off, even, hot 중 하나여야 합니다. 키와 트래픽을 추가하지 않았습니다.
address-bad-pin = “pin” 옵션에는 키 이름을 공백으로 구분해 세 개까지 쓸 수 있습니다. 키를 고정하지 않았습니다.
address-keys-in-run = “script”나 “at”과 함께 쓰는 “run”에는 키가 미리 들어 있어야 하므로 “keys”와 “traffic” 옵션을 적용하지 않았습니다.
address-keys-in-lesson = 학습은 자체 키를 쓰므로 “keys”와 “traffic” 옵션을 적용하지 않았습니다.
key-find = 키 찾기

## Pinned keys

pin-title = 고정한 키
pin-open-row = { $key }의 복사본 보기, 쓰기와 읽기
pin-master = 마스터
pin-replica = 레플리카
pin-unknown = 알 수 없음
pin-moved = 이동됨
pin-stale = 예전 값
pin-on-its-way = 복제 중
pin-missing = 누락
pin-not-owner = 담당 아님
pin-lost = 유실
pin-lost-value = “{ $value }” 유실됨
pin-only-on = { $who }에만 { $value }
    .place = { $who }에만 있음
pin-collection = { $type }, 항목 { $number }개
pin-binary = 바이너리 { $number } B
pin-write = 쓰기
pin-other-type = 타입: { $type }. 이 값은 명령어로 수정하세요.
pin-read = 읽기
pin-read-master = 마스터에서 읽기
pin-read-replica = 레플리카 { $who }에서 읽기
pin-move = 옮기기…
pin-unpin = 고정 해제
wrong-view-pin = pin에는 키 이름을 공백으로 구분해 세 개까지 쓸 수 있습니다
