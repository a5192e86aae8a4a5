### 클러스터 화면: 링과 노드, 그 사이의 길.

ring-title = 슬롯 16,384개
ring-says = 모든 키는 그중 하나로 해시됩니다
arc-unassigned = { $first }–{ $last } 담당 없음
arc-says-served = 슬롯 { $first }–{ $last }: { JOSA($owner, "이", "가") } 담당합니다.
arc-says-silent = 슬롯 { $first }–{ $last }: 담당인 { JOSA($owner, "이", "가") } 응답하지 않아 사용할 수 없습니다.
arc-says-held = 슬롯 { $first }–{ $last }: { JOSA($owner, "은", "는") } 정상이고, 쓰기를 잠시 기다리게 합니다. 대기가 끝나면 응답합니다.
arc-says-no-port = 슬롯 { $first }–{ $last }: { JOSA($owner, "은", "는") } 실행 중이지만 알리는 주소로는 접속할 수 없습니다.
arc-says-cut = 슬롯 { $first }–{ $last }: { JOSA($owner, "은", "는") } 실행 중이지만 네트워크가 끊겨 닿지 않습니다.
arc-says-refused = 슬롯 { $first }–{ $last }: { JOSA($owner, "이", "가") } 거부합니다: { $error }.
arc-says-unowned = 슬롯 { $first }–{ $last }: 아직 담당 마스터가 없습니다.
key-says = 키 { JOSA($key, "은", "는") } 슬롯 { $slot }에 해시됩니다.
way-to = → { $to }
way-to-says = 슬롯 { $count ->
    [one] { JOSA($first, "을", "를") }
   *[other] { $first }–{ JOSA($last, "을", "를") }
} { $from }에서 { JOSA($to, "으로", "로") } 옮기는 중입니다. 이미 옮긴 키를 물으면 { JOSA($from, "은", "는") } ASK로 답합니다.

## 링에서 집어 든 슬롯

hand-grip = 끌어서 일부를 다른 마스터로 옮기거나 눌러 보세요.
hand-slots = { $count ->
    [one] 슬롯 { $first }
   *[other] 슬롯 { $first }–{ $last }
}
hand-part-of = { $owner }의 슬롯 { $first }–{ $last } 중 일부
hand-key-of = { $owner }의 슬롯 { $slot }에 있는 키
hand-count = { $count }개
boundary = { JOSA($before, "과", "와") } { $after } 사이의 슬롯 경계
    .keys = 화살표 키로 슬롯을 고르고 Enter로 옮기세요.
hand-to = 받을 마스터
hand-to-whom = { JOSA($name, "으로", "로") } 옮기기
hand-says = 슬롯의 키도 함께 옮깁니다. 그동안 이전 마스터에 요청하면 ASK, 다 옮기면 MOVED로 안내합니다.
hand-drop = { $what }: 다른 마스터에 놓으세요
hand-no-taker = 지금 이 슬롯을 받을 수 있는 마스터가 없습니다.
hand-no-owner = 이 슬롯을 담당하는 노드가 응답하지 않아 옮길 수 없습니다.

## 노드 옆에

master-holds = 쓰기 일시 중지
old-master = 교체됨
master-read-only = 쓰기를 거부함
no-replica = 레플리카 없음
new-master = 승격됨
timer-ping = 대기 { $elapsed }/{ $total }초
    .short = { $elapsed }/{ $total }초
timer-election = 순위 { $rank }: { $delay }초 대기
    .short = { $delay }초 대기
timer-unanswered = ping?
timer-spoken = { $who }에 보낸 ping에 응답 없음
replica-of = { $master }의 레플리카
replica-alone-says = 마스터와 연결되지 않음
copying = 동기화 중
candidate = 후보
candidate-votes = { $votes }표 획득({ $needed }표 필요)
cut-off = 격리됨
no-port = 닿지 않음
tag-fail = FAIL
tag-fail-one = FAIL: { $who }의 판단
tag-fail-some = FAIL: 노드 { $count }개의 판단
tag-pfail = { $count ->
        [0] PFAIL: 레플리카만 의심
       *[other] PFAIL: 마스터 { $count }개 의심, { $needed }개 필요
    }
tag-pfail-only = PFAIL: { JOSA($who, "이", "가") } 의심, 마스터 { $needed }개 필요
tag-pfail-enough = PFAIL: 마스터 { $count }개 의심, 서로 확인하면 FAIL
tag-off = 꺼짐
tag-paused = 정지됨
tag-loading = 읽는 중
rail-says = { JOSA($replica, "이", "가") } { JOSA($master, "을", "를") } 복제합니다. 쓰기가 모두 전달됩니다.
rail-copying = { JOSA($replica, "이", "가") } { $master }에 전체 동기화를 요청합니다.
rail-cut = { $master }에서 { $replica }까지의 복제가 차단됐습니다.

## 패킷

say-vote-for-me = “저에게 투표해 주시겠어요?”
say-yes = “찬성”
say-fail = “{ $about } 장애입니다”
say-update = “그 슬롯의 마스터가 바뀌었어요”
say-pause = “쓰기를 일시 중지하세요”
to-everybody = { JOSA($from, "이", "가") } 모두에게
on-its-way = { $to }에게 가는 중
has-heard = { JOSA($to, "이", "가") } 받음
not-counted = { $from }의 표, 아직 집계 전
counted = { $from }의 표 반영됨
packet-drop = 버리기 (TCP가 다시 보냄)
packet-delay = 1초 늦추기
packet-deliver = 지금 도착시키기
was-lost = { $to }에게 가다가 사라짐

## 멈춘 패킷의 메뉴에서 그 뜻을 설명

means-ping = 하트비트입니다. 다른 노드 몇 개의 상태도 가십으로 함께 전합니다.
means-pong = PING에 대한 대답입니다. 다른 노드 몇 개의 소식도 가십으로 함께 전합니다.
means-meet = 클러스터에 들어오라는 초대입니다.
means-fail = 마스터 과반이 { JOSA($about, "을", "를") } 장애로 판정했다고 모든 노드에 알립니다.
means-auth-request = 레플리카가 마스터 자리를 이어받으려고 마스터들에게 투표를 요청합니다.
means-auth-ack = 투표를 요청한 레플리카에게 마스터가 보내는 찬성표입니다.
means-update = 예전 정보를 가진 노드에게 이 슬롯의 현재 마스터를 알려 줍니다.
means-mfstart = 레플리카가 수동 페일오버를 시작하며 마스터에 쓰기 일시 중지를 요청합니다.
means-publish = 클라이언트가 발행한 메시지를 다른 노드의 구독자에게 전달합니다.
means-stream = 마스터가 쓰기를 레플리카에 전달하거나, 레플리카가 어디까지 받았는지 알립니다.
means-request = 클라이언트가 보낸 명령입니다.
means-reply = 클라이언트가 받는 응답입니다.
means-knock = 연결을 열거나 닫는 중입니다.

## 명령이 나오는 곳

client-unconnected-says = redis-cli: 명령을 보내는 클라이언트입니다.
client-says = redis-cli: 명령을 보내는 클라이언트입니다. 아래 프롬프트는 { $who }에 연결돼 있습니다.
way-no-port = redis-cli가 { $who }에 연결할 수 없습니다. 이 서버가 알리는 주소로는 접속할 수 없습니다.
way-cut = redis-cli가 { $who }에 연결할 수 없습니다. 네트워크 규칙이 차단합니다.
client-asked = redis-cli: 마지막 명령: { $line } → { $reply }
client-application = 앱
    .says = { $name }: 애플리케이션의 클라이언트입니다.
    .mapped = { $name }: 애플리케이션의 클라이언트입니다. 작은 링은 캐시된 슬롯 맵입니다.
client-stale-map = 맵에는 아직
    .rest = { $who }
    .says = 담당이 바뀐 슬롯이 맵에는 아직 { JOSA($who, "으로", "로") } 적혀 있습니다.
stream-fails = { $share }% 실패
    .long = 전체 요청의 { $share }% 실패
    .says = 요청의 { $share }%가 { $who }에서 실패합니다.
hop-label-waiting = { $command }: 응답 대기 중
    .short = 대기 중…
hop-label-wait = WAIT: 응답 대기 중
    .short = WAIT…
hop-label-stale = 예전 값: { $response }
    .short = 예전 값
hop-label-confirmed = 레플리카 { $count }개 확인
    .short = { $count }개 확인
hop-label-connect = 연결 시도
hop-label-unsent = 전송 전
hop-label-not-connected = 연결 실패
hop-label-no-reply = 응답 없음
hop-label-large-reply = 큰 응답
hop-label-give-up = 호출 실패
hop-label-late-write = 뒤늦게 적용
hop-label-copy = 복제
hop-label-no-copy = 사본 없음
hop-label-lost = 쓰기 유실
out-of-reach = 연결 안 됨

## 네트워크 규칙

wall-stops = { $way ->
    [out] { $who }에서 나머지 노드로 가는 통신이 차단됩니다.
    [in] 나머지 노드에서 { $who }까지 가는 통신이 차단됩니다.
   *[both] { JOSA($who, "과", "와") } 나머지 노드 사이의 통신이 차단됩니다.
  }
wall-slows = { $way ->
    [out] { $who }에서 나머지 노드로 가는 데 { $much }ms 더 걸립니다.
    [in] 나머지 노드에서 { $who }까지 가는 데 { $much }ms 더 걸립니다.
   *[both] { JOSA($who, "과", "와") } 나머지 노드 사이는 { $much }ms 더 걸립니다.
  }
wall-loses = { $way ->
    [out] { $who }에서 나머지 노드로 가는 패킷의 { $much }%가 손실됩니다.
    [in] 나머지 노드에서 { $who }까지 가는 패킷의 { $much }%가 손실됩니다.
   *[both] { JOSA($who, "과", "와") } 나머지 노드 사이에서 패킷의 { $much }%가 손실됩니다.
  }
link-stops = { $way ->
    [both] { JOSA($one, "과", "와") } { JOSA($other, "은", "는") } 서로 연결되지 않습니다.
   *[out] { $one }에서 { $other }까지 가는 통신이 차단됩니다.
  }
link-slows = { $way ->
    [both] { JOSA($one, "과", "와") } { $other } 사이는 { $much }ms 더 걸립니다.
   *[out] { $one }에서 { $other }까지 가는 데 { $much }ms 더 걸립니다.
  }
link-loses = { $way ->
    [both] { JOSA($one, "과", "와") } { $other } 사이에서 패킷의 { $much }%가 손실됩니다.
   *[out] { $one }에서 { $other }까지 가는 패킷의 { $much }%가 손실됩니다.
  }
wall-slow = { $much }ms 지연
wall-lossy = { $much }% 손실
wall-out-open = 송신 허용
wall-out-closed = 송신 차단
wall-into-open = 수신 허용
wall-into-closed = 수신 차단

## 노드 사이의 선

line-name = 네트워크 단절
line-title = 어느 노드의 연결을 끊을까요?
line-past = 지난 시점을 보고 있습니다. 여기서부터 끊기며, 이후 기록은 따로 보관됩니다.
line-how = 링 위에 선을 긋거나 원을 그리세요. 노드를 하나씩 눌러도 됩니다.
line-how-shards = 원 하나가 샤드 하나이며, 그 샤드의 노드가 모두 함께 끊깁니다. 링 위에 선을 긋거나, 둘러 그리거나, 원을 하나씩 누르세요.
line-keys = 키보드: 화살표로 이동, Space로 선택, Enter로 끊기
line-keys-shards = 키보드: 화살표로 이동, Enter로 샤드 선택, 한 번 더 Enter로 끊기
line-behind = 끊을 노드: { $who }
line-behind-none = 끊을 노드: 아직 없음
line-shard = { JOSA($name, "과", "와") } 레플리카 { $count }개
line-does = 장애 종류와 방향
line-since = { $at }초부터{ $others ->
    [0] {""}
   *[other] , 다른 선 { $others }개 더 있음
  }
line-cut = 네트워크 단절
line-cancel = 취소
line-heal = 연결 복구
line-move = 선 옮기기
line-another = 선 하나 더 긋기
way-both = 양방향
way-out = 송신만
way-in = 수신만
scope-others = 나머지 모두와
scope-pair = 두 노드 사이만
way-both-says = 양방향 통신이 차단됩니다.
way-one-says = 한 방향만 막아도 충분합니다. TCP에는 확인 응답이 필요하므로 곧 양방향 통신이 멈춥니다.
harm-stop = 차단
harm-slow = 지연
harm-lose = 패킷 손실
harm-slow-says = 모두 도착하지만 300ms 늦습니다.
harm-lose-says = 패킷의 30%가 손실됩니다. TCP가 재전송하므로 늦게 도착합니다.
part-outvoted = { JOSA($all, "은", "는") } 살아 있지만 소수 쪽입니다
part-alone = { JOSA($who, "은", "는") } 단절을 아직 모릅니다
part-unaware = { JOSA($all, "은", "는") } 단절을 아직 모릅니다
part-majority = 격리된 쪽이 마스터 과반입니다
part-replicas = { JOSA($who, "이", "가") } 격리됐습니다
part-slow = { $who } 쪽 통신이 지연됩니다
part-lossy = { $who } 쪽 패킷이 손실됩니다
part-reaches = { JOSA($who, "은", "는") } 마스터 { $masters }개 중 { $reached }개와만 연결됩니다{ $reached ->
    [1] {" "}(자기 자신)
   *[other] {""}
  }.
part-together = 격리된 쪽의 { JOSA($all, "은", "는") } 서로 계속 연결됩니다.
part-refuses = 그래서 읽기와 쓰기를 모두 거부합니다.
part-serves-yet = 노드 타임아웃이 지날 때까지는 쓰기를 계속 받습니다.
part-replaced = 반대쪽은 { JOSA($new, "을", "를") } 새 마스터로 선출했습니다.
part-others-few = 반대쪽의 { JOSA($who, "은", "는") } 마스터 { $masters }개 중 { $reached }개와만 연결되므로, 그쪽은 읽기와 쓰기를 모두 거부합니다.
part-others-wait = { $who }의 슬롯을 이어받는 노드가 나올 때까지 반대쪽도 명령을 거부합니다.
part-pair = { JOSA($all, "은", "는") } 서로 연결되지 않습니다
part-pair-slow = { $all } 사이의 통신이 지연됩니다
part-pair-lossy = { $all } 사이에서 패킷이 손실됩니다
part-pair-why = 나머지 노드는 둘 다와 연결됩니다. 노드 타임아웃이 지나면 둘은 서로를 의심하지만, 장애로 확정하려면 마스터 과반수가 동의해야 하므로 페일오버는 일어나지 않습니다.
part-pair-more = 이 단절만으로는 페일오버가 일어나지 않지만, 둘 중 적어도 하나는 다른 노드와도 연결이 끊겼습니다.
part-pair-copy = { JOSA($replica, "은", "는") } { $master }의 쓰기를 받지 못해 데이터가 점점 뒤처집니다.
part-majority-why = { JOSA($who, "은", "는") } 마스터 { $masters }개 중 { $reached }개와 연결되므로 이쪽이 과반입니다.
part-replicas-why = 격리된 마스터가 없어 모든 슬롯이 응답합니다.
part-replicas-useless = 격리된 레플리카는 승격될 수 없습니다.
part-stale = 격리된 쪽의 데이터는 점점 뒤처집니다.
part-slow-why = 노드 타임아웃 안에 응답이 오면 아무도 장애로 의심받지 않습니다.
part-lossy-why = 손실된 패킷은 재전송됩니다. 그 시간이 노드 타임아웃보다 길어질 때만 장애로 의심합니다.
beside-title = { $who } 쪽 클라이언트가 받는 응답
beside-silent = 응답 없음
beside-silent-why = { JOSA($who, "이", "가") } 클라이언트를 기다리게 합니다.
beside-refused = 마스터 과반이 없는 쪽은 서비스도 페일오버도 할 수 없습니다.
beside-lost = 반대쪽에 이미 새 마스터가 있습니다. 이 쓰기는 사라집니다.
beside-served = 아직은 받습니다. 단절이 계속되면 이 쓰기는 사라질 수 있습니다.
here-title = 같은 슬롯에 대해 호스트의 클라이언트가 받는 응답
here-cut = 네트워크 단절로 { $who }에 연결할 수 없습니다.
here-new = 이제 { JOSA($new, "이", "가") } 응답합니다.
key-heal = 네트워크 복구
key-line = 선을 그어 네트워크 단절
