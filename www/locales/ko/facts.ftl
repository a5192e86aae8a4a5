### 노드에 대해 참이 된 일, 한 문장씩. $who는 그 일을 알리는 노드입니다.
### JOSA(낱말, 받침 뒤, 모음 뒤)는 알맞은 조사를 붙입니다.

## 프로세스

fact-started = { JOSA($who, "이", "가") } { JOSA($role, "으로", "로") } 시작합니다
fact-refused = { JOSA($who, "이", "가") } 시작하지 못합니다: { $text }
fact-data-file-unreadable = { JOSA($who, "이", "가") } 시작하지 못합니다: { $text } (다른 버전의 서버가 쓴 데이터 파일입니다)
fact-own-address = { JOSA($who, "이", "가") } 자기 주소를 확인했습니다: { $ip }

## 구성원

fact-handshake-started = { JOSA($who, "이", "가") } { $ip }:{ JOSA($port, "과", "와") } 핸드셰이크를 시작합니다
fact-node-joined = { JOSA($who, "이", "가") } { $peer }의 실제 id를 확인했습니다
fact-handshake-expired = { JOSA($who, "이", "가") } { $ip }:{ JOSA($port, "과", "와") }의 핸드셰이크를 포기합니다: 제시간에 응답이 없습니다
fact-address-changed = { JOSA($who, "이", "가") } { $peer }의 주소가 { $ip }:{ JOSA($port, "으로", "로") } 바뀐 것을 확인했습니다
fact-address-lost = { $peer }의 주소에서 다른 노드가 응답해, { JOSA($who, "은", "는") } { JOSA($peer, "이", "가") } 어디 있는지 모릅니다
fact-forgotten = { JOSA($who, "이", "가") } { JOSA($peer, "을", "를") } 노드 목록에서 지웁니다
fact-link-over-limit =
    { JOSA($who, "이", "가") } { $outbound ->
        [true] { $peer }에 건 링크
       *[false] { $peer }에게서 온 링크
    }를 해제합니다: 송신 버퍼 { $bytes }바이트가 한도를 넘었습니다

fact-client-over-limit =
    { JOSA($who, "이", "가") } { $class } { $address }의 연결을 닫습니다: 출력 버퍼 { $bytes }바이트가 한도를 넘었습니다
class-normal = 클라이언트
class-replica = 레플리카
class-pubsub = 구독자

## 장애 감지

fact-pfail = { JOSA($who, "이", "가") } { JOSA($peer, "을", "를") } PFAIL로 표시합니다: 노드 타임아웃 동안 응답이 없었습니다
fact-pfail-cleared = { $peer }의 응답이 다시 와서 { JOSA($who, "이", "가") } PFAIL 표시를 지웁니다
fact-failure-reported = { JOSA($by, "이", "가") } { $who }에게 { JOSA($peer, "이", "가") } 응답하지 않는다고 알립니다
fact-fail = { JOSA($who, "이", "가") } { JOSA($peer, "을", "를") } FAIL로 표시합니다: 마스터 { $reports }개가 보고했고, { $needed }개가 필요합니다
fact-fail-received = { JOSA($from, "이", "가") } { $who }에게 { JOSA($peer, "이", "가") } FAIL이라고 알립니다
fact-fail-cleared = { JOSA($who, "이", "가") } { $peer }의 FAIL 표시를 지웁니다: { $why }
why-replica-reachable = 다시 응답하며, 레플리카입니다
why-master-without-slots = 다시 응답하며, 맡은 슬롯이 없습니다
why-nobody-serves-its-slots = 다시 응답하며, 그 슬롯을 이어받은 노드가 없습니다

## 클러스터 상태

fact-state-ok = { JOSA($who, "이", "가") } 클러스터를 정상으로 봅니다
fact-state-fail = { JOSA($who, "이", "가") } 클러스터를 중단 상태로 봅니다: { $why }
why-slot-unassigned = 슬롯 { $slot }에 담당 마스터가 없습니다
why-slot-owner-failed = 슬롯 { $slot }의 담당 마스터 { JOSA($owner, "이", "가") } FAIL입니다
why-minority = 과반인 마스터 { $needed }개가 필요한데 { $reachable }개와만 연결됩니다

## 에포크와 소유

fact-epoch-bumped = { $who }의 설정 에포크가 { JOSA($epoch, "이", "가") } 됩니다
fact-epoch-collision = { $who }의 설정 에포크가 { JOSA($peer, "과", "와") } 겹쳐서 { JOSA($epoch, "으로", "로") } 올립니다
fact-slots-moved = { JOSA($who, "이", "가") } 보기에 슬롯 { $first }부터 { $count }개가 { JOSA($to, "으로", "로") } 넘어갔습니다 (에포크 { $epoch })
fact-stale-claim = { JOSA($who, "이", "가") } { $peer }에게 정보가 오래되었다고 알립니다: 그 슬롯의 담당은 { $owner }입니다
fact-dirty-keys-deleted = { JOSA($who, "이", "가") } 넘겨준 슬롯의 키 { $count }개를 지웁니다
fact-slot-adopted = { JOSA($who, "이", "가") } 담당이 없는 슬롯 { $slot }의 키를 가지고 있어 그 슬롯을 맡습니다
fact-slot-held-for-other = { JOSA($who, "이", "가") } { JOSA($owner, "이", "가") } 담당하는 슬롯 { $slot }의 키를 가지고 있어, 그 슬롯을 importing으로 표시합니다
fact-role-seen = { JOSA($who, "이", "가") } 이제 { JOSA($peer, "을", "를") } { JOSA($role, "으로", "로") } 봅니다
fact-became-replica = { JOSA($who, "이", "가") } { $master }의 레플리카가 됩니다: { $why }
why-command = 명령을 받았습니다
why-lost-its-slots = 자기 슬롯이 그 노드로 넘어갔습니다
why-master-lost-its-slots = 자기 마스터의 슬롯이 그 노드로 넘어갔습니다
why-master-is-replica = 자기 마스터가 레플리카입니다
why-migrated = 그 마스터에 레플리카가 없었습니다

## 선거

fact-election-scheduled = { JOSA($who, "이", "가") } { $delay }ms 뒤에 투표를 요청합니다 (순위 { $rank }, 오프셋 { $offset })
fact-rank-updated = { JOSA($who, "이", "가") } { $added }ms 더 기다립니다: 더 많이 복제한 레플리카가 { $rank }개 있습니다
fact-election-started = { JOSA($who, "이", "가") } 투표를 요청합니다 (에포크 { $epoch }): { $needed }표가 필요합니다
fact-voted = { JOSA($who, "이", "가") } { $candidate }에 투표합니다 (에포크 { $epoch })
fact-vote-denied = { JOSA($who, "이", "가") } { $candidate }에 투표하지 않습니다: { $why }
why-voter-is-replica = { JOSA($who, "은", "는") } 레플리카입니다
why-no-slots = { JOSA($who, "은", "는") } 맡은 슬롯이 없습니다
why-stale-epoch = 요청은 에포크 { $asked }인데, 이미 에포크 { $current }입니다
why-already-voted = { JOSA($who, "은", "는") } 에포크 { $epoch }에 이미 투표했습니다
why-candidate-is-master = 요청한 노드가 마스터입니다
why-master-unknown = 요청한 노드의 마스터를 모릅니다
why-master-is-up = 요청한 노드의 마스터를 FAIL로 보지 않습니다
why-voted-recently = { JOSA($who, "은", "는") } 조금 전에 이 마스터의 레플리카에 투표했습니다 ({ $wait } ms 남음)
why-newer-claim = 슬롯 { $slot }의 담당 마스터는 에포크 { $have }이고, 요청의 에포크는 { $asked }입니다
fact-vote-received = { JOSA($who, "이", "가") } { $needed }표 중 { $votes }표를 얻었습니다: { JOSA($from, "이", "가") } 찬성했습니다
fact-election-won = { JOSA($who, "이", "가") } 새 마스터로 선출되었습니다 (에포크 { $epoch })
fact-promoted = { JOSA($who, "이", "가") } 이제 마스터이며, 슬롯 { $slots }개를 맡습니다 (에포크 { $epoch })
fact-cannot-fail-over = { JOSA($who, "이", "가") } 페일오버를 하지 않습니다: { $why }
why-data-too-old = 데이터가 너무 오래되었습니다
why-waiting-delay = 대기 시간이 남았습니다
why-expired = 시도가 만료되었습니다
why-waiting-votes = 표를 기다리고 있습니다

## 수동 페일오버

fact-manual-requested = { JOSA($who, "이", "가") } 마스터 자리를 이어받으라는 명령을 받았습니다 ({ $mode })
mode-default = CLUSTER FAILOVER
mode-force = CLUSTER FAILOVER FORCE
mode-takeover = CLUSTER FAILOVER TAKEOVER
fact-manual-paused = { $replica }에 자리를 넘기려고 { JOSA($who, "이", "가") } 클라이언트의 쓰기를 멈춰 둡니다
fact-manual-offset = { JOSA($who, "이", "가") } 마스터가 멈춘 오프셋을 확인했습니다: { $offset }
fact-manual-caught-up = { JOSA($who, "이", "가") } 마스터의 변경 내용을 모두 받았습니다
fact-manual-timed-out = { JOSA($who, "이", "가") } 수동 페일오버를 포기합니다: 5초가 지났습니다

## 레플리카 이동

fact-migrating = { JOSA($who, "이", "가") } 레플리카가 없는 { JOSA($to, "으로", "로") } 옮겨 갑니다

## 복제

fact-sync-started = { JOSA($who, "이", "가") } 마스터 { $master }에 연결합니다
fact-partial-resync = { JOSA($who, "이", "가") } { $replica }에 놓친 변경 내용 { $bytes }바이트를 보냅니다
fact-full-resync = { JOSA($who, "이", "가") } { $replica }에 데이터 전체를 보냅니다: { $why }
why-first-sync = 첫 동기화입니다
why-other-history = 서로 다른 복제 이력의 데이터입니다
why-offset-ahead = 레플리카가 이 복제 이력보다 앞서 있습니다
why-not-in-backlog = 놓친 내용이 이제 백로그에 없습니다
fact-sync-delayed = { JOSA($who, "이", "가") } 데이터를 보내기 전에 다른 레플리카를 { $seconds }초 기다립니다
fact-sync-done = { JOSA($who, "이", "가") } { JOSA($master, "을", "를") } 복제하기 시작합니다 (오프셋 { $offset })
fact-master-link-down = { JOSA($who, "이", "가") } 마스터와 연결이 끊겼습니다 (오프셋 { $offset })
fact-replica-lost = { JOSA($who, "이", "가") } 레플리카 { JOSA($replica, "과", "와") } 연결이 끊겼습니다
fact-write-lost = { $who }에서 응답까지 받은 쓰기가 사라졌습니다: { $key }

## 지속성

fact-loaded = { JOSA($who, "이", "가") } { $from }에서 키 { $keys }개를 읽었습니다
from-aof = AOF 파일
from-rdb = RDB 스냅샷
fact-started-empty = { JOSA($who, "이", "가") } 디스크에서 데이터를 찾지 못했습니다: 메모리에 있던 데이터는 사라졌습니다
role-master = 마스터
role-replica = 레플리카
