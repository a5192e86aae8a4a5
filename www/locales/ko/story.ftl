### 장애 이야기: 장, 숫자, 누가 이어받았는지 또는 왜 아무도 이어받지 못하는지.
### 장에는 제목이 있습니다. `.says`는 한두 줄의 설명이고, `.line`은 전체를 담은 한 문장입니다.

## 클라이언트가 보는 클러스터 상태

state-ok = 클러스터 정상
state-for-clients = 그림 속 클라이언트가 지금 보는 클러스터 상태
state-first-sync = 레플리카 동기화 전
state-all-served = 모든 슬롯 응답
state-cut-off = 노드 { $count }개 격리
state-nodes-away = 노드 { $count }개 꺼짐·격리
state-nodes-down = 노드 { $count }개 꺼짐
state-held = 쓰기 대기 중
state-down = 클러스터 중단
state-split = 네트워크 분리
state-stale-map = 오래된 맵
state-for-this-client = 이 클라이언트는 슬롯 { $count }개 접근 불가
state-none-served = 응답하는 슬롯 없음
state-silent = 슬롯 { $count }개 응답 없음
state-refused = 슬롯 { $count }개 요청 거부
state-read-only = 슬롯 { $count }개 쓰기 거부
state-not-served = 슬롯 { $count }개 사용 불가
state-unowned = 담당 마스터 없는 슬롯 { $count }개
state-of-one = 마스터 { $who }
state-of-many = 마스터 { $count }개
state-no-cluster = 아직 클러스터 없음
state-job-pending = { $who } 완료 대기 중
state-forming = 클러스터 만드는 중
state-servers = 서버 { $all }개
state-some-servers = 서버 { $all }개 중 { $up }개 실행

## 함께 쓰는 말

story-seconds = { $n }초
story-milliseconds = { $n }ms
story-slots = 슬롯 { $list }
story-many-slots = 슬롯 { $count }개
story-and = { $count ->
    [2] { JOSA($first, "과", "와") } { $last }
   *[other] { $first }, { $last }
}
story-masters = 마스터 { $count }개

## 전체 이야기

story-title-died = { $all } 강제 종료
story-title-stopped = { $all } 종료
story-title-paused = { $all } 정지
story-title-cut-off = { JOSA($all, "이", "가") } 마스터 과반과 격리됐습니다
story-title-unreached = 클라이언트가 { $all }에 연결할 수 없습니다
story-title-late = 다른 노드에 { $who }의 응답이 닿지 않습니다
story-title-unheard = { JOSA($who, "이", "가") } 응답하지 않습니다
story-title-handover = { JOSA($by, "이", "가") } { $who } 교체 요청을 받았습니다
story-title-took-over = { JOSA($by, "이", "가") } { $who } 대신 마스터로 승격됐습니다
story-title-came-back = { JOSA($who, "이", "가") } 돌아왔습니다
story-title-stuck = { $who } 대신 승격할 레플리카가 없습니다

story-died = { JOSA($all, "이", "가") } { $at }에 강제 종료됐습니다.
story-stopped = { JOSA($all, "이", "가") } { $at }에 종료됐습니다.
story-paused = { JOSA($all, "이", "가") } { $at }에 정지됐습니다.
story-cut-off = { JOSA($all, "이", "가") } { $at }에 격리됐습니다.
story-side-lost = 단절 후 { JOSA($of, "이", "가") } 받은 쓰기는 유실됐습니다.
story-side = 마스터 { $masters }개 중 { $needed }개가 있는 쪽만 새 마스터를 뽑아 계속 서비스할 수 있습니다.
story-unreached = { $at }부터 클라이언트가 { $all }에 연결할 수 없었습니다.
story-unheard = { JOSA($who, "이", "가") } { $at }부터 응답하지 않았습니다.
story-late = { $at }에 { JOSA($first, "은", "는") } { $who }의 응답을 제때 받지 못했습니다.
story-handover = { JOSA($by, "이", "가") } { $at }에 { $who }의 역할을 이어받으라는 요청을 받았습니다.

story-noticed = { $noticed } 뒤 { JOSA($first, "이", "가") } { $of }의 장애를 의심했습니다(PFAIL).
story-agreed = { $noticed } 뒤 { JOSA($first, "이", "가") } { $of }의 장애를 의심했고(PFAIL), 다시 { $agreed } 뒤 { JOSA($agreers, "이", "가") } 장애로 판정했습니다(FAIL).
story-elected = { $noticed } 뒤 { JOSA($first, "이", "가") } { $of }의 장애를 의심했고(PFAIL), 다시 { $agreed } 뒤 { JOSA($agreers, "이", "가") } 장애로 판정했습니다(FAIL). 그리고 { $elected } 뒤 { JOSA($by, "이", "가") } { $voters }의 표로 선출됐습니다.
story-agreed-at-once = { $agreed } 뒤 { JOSA($agreers, "이", "가") } 장애로 판정했습니다(FAIL).
story-elected-at-once = { $agreed } 뒤 { JOSA($agreers, "이", "가") } 장애로 판정했습니다(FAIL). 그리고 { $elected } 뒤 { JOSA($by, "이", "가") } { $voters }의 표로 선출됐습니다.
story-elected-alone = { $elected } 뒤 { JOSA($by, "이", "가") } { $voters }의 표로 선출됐습니다.
story-taken-over = { $elected } 뒤 { JOSA($by, "이", "가") } 이어받았습니다.

story-waits = { $slots }의 쓰기가 대기 중입니다.
story-waited = { $slots }의 쓰기가 { $span } 동안 대기했습니다.
story-outage = 슬롯 { $list }의 서비스가 { $span } 동안 중단됐습니다.
story-outage-many = 슬롯 { $count }개의 서비스가 { $span } 동안 중단됐습니다.
story-outage-lasts = 슬롯 { $list }의 서비스가 { $span }째 중단돼 있습니다.
story-outage-lasts-many = 슬롯 { $count }개의 서비스가 { $span }째 중단돼 있습니다.
story-outage-begins = 슬롯 { $list }의 서비스가 중단됐습니다.
story-outage-begins-many = 슬롯 { $count }개의 서비스가 중단됐습니다.
story-all-were-refused = { $span } 동안은 어떤 슬롯도 응답하지 않았습니다.
story-all-refused = 지금은 어떤 슬롯도 응답하지 않습니다.
story-others-refused = 나머지 슬롯의 명령도 아직 거부됩니다.
story-all-moved = 모든 노드의 주소가 바뀝니다.
story-request-timed-out = 수동 페일오버는 { $at }에 제한 시간을 넘겨, 역할을 바꾸지 못하고 끝났습니다.
story-still-down = { $at }부터 장애가 이어지고 있습니다. 슬롯 16384개 중 { $count }개에 쓸 수 없습니다.
story-down-from-start = 실행을 시작할 때부터 장애가 이어지고 있습니다. 슬롯 16384개 중 { $count }개에 쓸 수 없습니다.
story-returned = { JOSA($of, "이", "가") } { $span } 만에 돌아왔고, 그동안 이어받은 노드는 없었습니다.
story-returned-unnoticed = { JOSA($of, "이", "가") } { $span } 만에, 다른 노드가 알아채기 전에 돌아왔습니다.
story-returned-replica = { JOSA($of, "은", "는") } { $back }부터 { $by }의 레플리카입니다.
story-reached-again = { $span } 뒤 클라이언트가 { $of }에 다시 연결됐습니다.
story-returned-spare = { JOSA($of, "이", "가") } { $span } 만에 돌아왔습니다.
story-spare = { JOSA($of, "은", "는") } 맡은 슬롯이 없어서 이어받을 노드가 필요 없습니다.
story-stuck = { $of }의 페일오버를 진행할 수 없습니다: { $why }.
story-not-missed = { $of }의 페일오버는 일어나지 않습니다: { $why }.
story-given-up = 페일오버를 포기했습니다: { $why }.
story-writes = 쓰기 { $refused }건이 거부됐고, { $unanswered ->
        [0] {""}
       *[other] { $unanswered }건은 응답이 없었으며,{" "}
    }응답받은 쓰기 { $lost }건이 사라졌습니다.
story-writes-so-far = 쓰기 { $refused }건이 { $unanswered ->
        [0] 거부됐습니다
       *[other] 거부됐고, { $unanswered }건은 응답이 없었습니다
    }. 응답받은 쓰기가 유실됐는지는 아직 알 수 없습니다.
story-writes-together = { $all }의 합계입니다.
story-writes-partial = 최근 요청만 보관하므로 실제로는 더 많을 수 있습니다.
story-lost = 응답받은 쓰기 { $lost }건이 사라졌습니다.

## 왜 다른 레플리카가 아니라 이 레플리카인지. 순위, 오프셋, 지연은 Redis가 로그에 쓰는 값입니다.

won-only = { $of }의 레플리카는 { $by } 하나뿐이었습니다.
    .now = { JOSA($by, "은", "는") } { $of }의 유일한 레플리카입니다.
won-only-left = { $of }의 다른 레플리카는 모두 연결되지 않았습니다.
    .now = { $of }의 다른 레플리카는 모두 연결되지 않습니다.
won-by-data = { JOSA($by, "이", "가") } 더 많이 복제해서 먼저 투표를 요청했습니다: 오프셋 { $offset }(순위 { $rank }, 지연 { $delay }ms). { JOSA($other, "은", "는") } 오프셋 { $other-offset }(순위 { $other-rank }, 지연 { $other-delay }ms)이었습니다.
    .now = 더 많이 복제해서 먼저 요청합니다: 오프셋 { $offset }(순위 { $rank }, 지연 { $delay }ms). { JOSA($other, "은", "는") } 오프셋 { $other-offset }(순위 { $other-rank }, 지연 { $other-delay }ms)입니다.
won-by-luck = { JOSA($by, "과", "와") } { JOSA($other, "은", "는") } 순위가 같았습니다({ $rank }): 어느 쪽도 더 많이 복제하지 않았습니다. 무작위 지연이 더 짧은 { JOSA($by, "이", "가") } 먼저 투표를 요청했습니다: { $delay }ms 대 { $other-delay }ms.
    .now = { JOSA($other, "과", "와") } 순위가 같습니다({ $rank }): 어느 쪽도 더 많이 복제하지 않았습니다. 무작위 지연이 더 짧아서 먼저 요청합니다: { $delay }ms 대 { $other-delay }ms.
won-by-chance = { JOSA($by, "과", "와") } { JOSA($other, "은", "는") } 순위가 같았습니다({ $rank }): 어느 쪽도 더 많이 복제하지 않았습니다. 우연히 { JOSA($by, "이", "가") } 먼저 투표를 요청했습니다.
    .now = { JOSA($other, "과", "와") } 순위가 같습니다({ $rank }): 어느 쪽도 더 많이 복제하지 않았습니다. 이번에는 우연히 먼저 요청합니다.
won-by-id = { $by }, { $other } 두 노드가 복제한 양은 같습니다. Valkey는 이럴 때 노드 ID가 작은 쪽에 앞 순위를 주므로 { $by } 쪽이 먼저입니다.
won-without-delay = Valkey에서는 순위가 가장 높은 레플리카가 기다리지 않고 선거를 시작합니다. Redis라면 500~1,000ms를 기다립니다.
won-with-empty-stream = Valkey에서는 오프셋이 아직 0인 레플리카가 더 기다렸다가 선거를 시작합니다.
won-already = { JOSA($other, "이", "가") } 이미 당선됐지만 { JOSA($by, "은", "는") } 아직 모릅니다.
won-second = { JOSA($other, "이", "가") } 먼저 요청했지만 표가 모자랐습니다.
won-voted-before = { JOSA($who, "은", "는") } 에포크 { $epoch }에 이미 { $other }에 투표했습니다.
won-without = { JOSA($who, "은", "는") } 투표하지 않았습니다: { $why }.

## 왜 이어받지 못하는지

stuck-no-replica = 레플리카가 없습니다
stuck-replicas-gone = 레플리카 { $list }도 연결되지 않습니다
stuck-no-copy-yet = { $replica }에 아직 복사본이 없습니다
stuck-data-too-old = { $replica }의 데이터가 너무 오래됐습니다
stuck-forbidden = { JOSA($replica, "은", "는") } 이어받을 수 없게 설정돼 있습니다 (cluster-replica-no-failover)
stuck-few-masters =
    마스터 { $of }개 중 { $needed }개가 동의해야 하는데 { $left ->
        [0] 참여할 수 있는 마스터가 없습니다
       *[other] { $left }개만 참여할 수 있습니다
    }
stuck-not-missed = 다른 노드들은 여전히 응답을 받습니다
stuck-timed-out = 5초 안에 끝나지 않았습니다

## 장

chapter-died = { JOSA($all, "이", "가") } 강제 종료됐습니다
    .says = 프로세스가 사라졌습니다. 이제 { $slots }에 응답할 노드가 없지만, 다른 노드는 아직 모릅니다.
    .line = { JOSA($all, "이", "가") } 강제 종료돼서 { $slots }의 서비스가 중단됐습니다
chapter-stopped = { JOSA($all, "이", "가") } 종료됐습니다
    .says = 다른 노드에는 알리지 않습니다. 이제 { $slots }에 응답할 노드가 없고, 다른 노드가 스스로 알아내야 합니다.
    .line = { JOSA($all, "이", "가") } 종료돼서 { $slots }의 서비스가 중단됐습니다
chapter-paused = { JOSA($all, "이", "가") } 정지됐습니다
    .says = 프로세스는 있지만 응답도 PING도 보내지 않습니다. 정지되기 전에 알던 정보를 그대로 믿고 있습니다.
    .line = { JOSA($all, "이", "가") } 정지돼서 { $slots }의 서비스가 중단됐습니다
chapter-cut-off = { JOSA($all, "이", "가") } 마스터 과반과 격리됐습니다
    .says = 프로세스는 실행 중이지만 { JOSA($of, "과", "와") } 마스터 과반 사이의 통신이 끊겼습니다. 양쪽 다 상대가 왜 응답하지 않는지 아직 모릅니다.
    .line = { JOSA($all, "이", "가") } 마스터 과반과 격리됐습니다
chapter-unreached = 클라이언트가 { $all }에 연결할 수 없습니다
    .says = 다른 노드와는 그대로 통신하지만 호스트에서는 연결할 수 없습니다. 네트워크 규칙 때문이거나, 이 서버가 알리는 주소로는 접속할 수 없기 때문입니다.
    .line = 호스트의 클라이언트는 { $all }에 연결할 수 없고, 다른 노드는 연결됩니다
chapter-unheard = { JOSA($who, "이", "가") } 응답하지 않습니다
    .says = 프로세스는 실행 중이지만 아무것도 보내지 않습니다.
    .line = { JOSA($who, "이", "가") } 응답하지 않아서 { $slots }의 서비스가 중단됐습니다
chapter-late = 다른 노드에 { $who }의 응답이 닿지 않습니다
    .says = 실행 중이고 클라이언트에게도 응답하지만, 다른 노드는 노드 타임아웃 안에 응답을 받지 못했습니다.
    .line = 다른 노드가 { $who }의 응답을 제때 받지 못합니다
chapter-spare = { JOSA($all, "이", "가") } 사라졌습니다
    .says = { JOSA($of, "은", "는") } 레플리카여서 이어받을 것은 없지만, 복사본이 하나 줄었습니다.
    .line = 레플리카 { JOSA($of, "이", "가") } 사라져서 복사본이 하나 줄었습니다
chapter-handover = { JOSA($who, "이", "가") } { $of }의 역할을 이어받으라는 요청을 받았습니다
    .says = { JOSA($of, "은", "는") } 살아 있습니다. { JOSA($who, "이", "가") } 데이터를 모두 따라잡을 때까지 클라이언트를 잠시 기다리게 하므로 데이터가 유실되지 않습니다.
    .line = { JOSA($who, "이", "가") } 자기 마스터 { $of }의 역할을 이어받으라는 요청을 받았습니다
chapter-handover-waits = { JOSA($who, "이", "가") } { $of }의 역할을 이어받으라는 요청을 받았습니다
    .says = FORCE가 없으면 { $of }의 응답이 필요합니다. 5초 안에 응답이 없으면 요청을 포기합니다.
    .line = { JOSA($who, "이", "가") } 자기 마스터 { $of }의 역할을 이어받으라는 요청을 받았습니다
chapter-forced = { JOSA($who, "이", "가") } { $of }의 역할을 이어받으라는 요청을 받았습니다
    .says = { $of }의 응답을 기다리지 않습니다. 복제하지 못한 쓰기가 있다면 승격될 때 유실됩니다.
    .line = { JOSA($who, "이", "가") } 자기 마스터 { $of }의 역할을 이어받으라는 요청을 받았습니다
chapter-suspected = { JOSA($who, "이", "가") } { $of }의 장애를 의심합니다
    .says = 노드 타임아웃({ $timeout }) 안에 응답이 없어서 { JOSA($who, "이", "가") } { JOSA($of, "을", "를") } PFAIL로 표시합니다. 아직 한 노드의 판단이며, FAIL이 되려면 마스터 { $masters }개 중 { $needed }개가 동의해야 합니다(레플리카는 제외).
    .line = { JOSA($who, "이", "가") } 가장 먼저 { $of }의 장애를 의심합니다: PFAIL
chapter-agreed = 과반이 { JOSA($of, "을", "를") } 장애로 판정했습니다
    .says = { JOSA($agreers, "이", "가") } 응답을 받지 못했습니다. 마스터 { $masters }개 중 { $needed }개면 과반입니다. 과반의 판단을 가장 먼저 확인한 { JOSA($who, "이", "가") } { JOSA($of, "을", "를") } FAIL로 표시하고 모든 노드에 알립니다.
    .line = { JOSA($agreers, "이", "가") } { JOSA($of, "을", "를") } 장애로 판정했습니다: FAIL (마스터 { $masters }개 중 { $needed }개 필요)
chapter-may-ask = 이 소식을 받은 레플리카는 투표를 요청할 수 있습니다.
chapter-empty-reporter = 이 중에는 슬롯이 없는 마스터도 있습니다. 이 버전에서는 그 보고도 FAIL 판정에 포함되지만, 투표권은 없습니다.
chapter-refusal-spreads = 각 마스터는 FAIL을 알게 되는 순간부터 클라이언트의 명령을 거부합니다. 아직 모르는 마스터도 있습니다.
chapter-all-refused-until = 레플리카가 이어받을 때까지 클러스터 전체가 명령을 거부합니다.
chapter-all-refused = 클러스터 전체가 명령을 거부합니다.
chapter-agreed-spare = 과반이 { JOSA($of, "을", "를") } 장애로 판정했습니다
    .says = 레플리카였으므로 이어받을 것이 없습니다.
    .line = { JOSA($agreers, "이", "가") } 레플리카 { JOSA($of, "을", "를") } 장애로 판정했습니다: FAIL (마스터 { $masters }개 중 { $needed }개 필요)
chapter-migrated = { JOSA($who, "이", "가") } { JOSA($orphan, "으로", "로") } 옮겨 갑니다
    .says = { $orphan }에 정상 레플리카가 없는 상태로 5초가 지났고, { $who }의 마스터에는 여분이 있습니다. 그 레플리카 중 노드 ID가 가장 작은 { JOSA($who, "이", "가") } 이제부터 { JOSA($orphan, "을", "를") } 복제합니다.
    .line = { JOSA($who, "이", "가") } 원래 마스터를 떠나, 레플리카가 없던 { $orphan }의 레플리카가 됩니다
chapter-asks = { JOSA($who, "이", "가") } 투표를 요청합니다
    .says = 마스터 { JOSA($of, "이", "가") } FAIL 상태입니다. 이어받으려면 마스터 { $masters }개 중 { $needed }개의 표가 필요합니다.
    .line = { JOSA($who, "이", "가") } 투표를 요청합니다: 마스터 { $masters }개 중 { $needed }개가 찬성해야 합니다
chapter-asks-forced = { JOSA($who, "이", "가") } 투표를 요청합니다
    .says = 강제 요청이므로 마스터들은 { $of }의 FAIL 여부와 상관없이 투표합니다. { $masters }표 중 { $needed }표가 필요합니다.
    .line = { JOSA($who, "이", "가") } 투표를 요청합니다: 마스터 { $masters }개 중 { $needed }개가 찬성해야 합니다
chapter-asks-handover = { JOSA($who, "이", "가") } 투표를 요청합니다
    .says = { $of }의 데이터를 모두 받았습니다. 마스터 { $masters }개 중 { $needed }개가 찬성하면 둘이 자리를 바꿉니다.
    .line = { JOSA($who, "이", "가") } 투표를 요청합니다: 마스터 { $masters }개 중 { $needed }개가 찬성해야 합니다
chapter-vote = { JOSA($who, "이", "가") } { $candidate }에 투표합니다
    .says = 마스터는 에포크마다 한 번, 가장 먼저 온 유효한 요청에 투표합니다. { JOSA($candidate, "은", "는") } { $needed }표를 얻어야 합니다.
    .line = { JOSA($who, "이", "가") } { $candidate }에 투표합니다
chapter-refusal = { JOSA($who, "이", "가") } { $candidate }에 투표하지 않습니다
    .says = 이유: { $why }. 거절은 따로 보내지 않으므로, { JOSA($candidate, "은", "는") } 표가 모자란 것만 압니다.
    .line = { JOSA($who, "이", "가") } { $candidate }에 투표하지 않습니다: { $why }
chapter-promoted = { JOSA($who, "이", "가") } 마스터로 승격됩니다
    .says = 필요한 표를 얻어 { $of }의 { JOSA($slots, "을", "를") } 이어받고 모든 노드에 알립니다.
    .line = { JOSA($who, "이", "가") } { $voters }의 표로 선출돼 { $of }의 역할을 이어받습니다
chapter-promoted-alone = { JOSA($who, "이", "가") } 마스터로 승격됩니다
    .says = 투표 없이 { $of }의 { JOSA($slots, "을", "를") } 이어받고 모든 노드에 알립니다.
    .line = { JOSA($who, "이", "가") } 투표 없이 { $of }의 역할을 이어받습니다
chapter-served = 서비스가 복구됐습니다
    .says = { JOSA($who, "이", "가") } { $slots }에 응답합니다. 서비스가 { $span } 동안 중단됐습니다.
    .line = { $span } 만에 { JOSA($who, "이", "가") } { $slots }에 다시 응답합니다
chapter-waited = 쓰기가 재개됐습니다
    .says = { JOSA($who, "이", "가") } { $slots }에 응답합니다. 쓰기는 { $span } 동안 기다렸습니다.
    .line = { $span } 대기 후 { JOSA($who, "이", "가") } { $slots }에 응답합니다
chapter-steps-down = { JOSA($who, "이", "가") } 레플리카가 됐습니다
    .says = { JOSA($by, "이", "가") } 더 높은 에포크로 슬롯을 넘겨받은 것을 확인했습니다. 이제 { JOSA($by, "을", "를") } 복제하고, 클라이언트도 그쪽으로 보냅니다.
    .line = { JOSA($who, "이", "가") } { $by }의 레플리카가 됐습니다
chapter-back = { JOSA($who, "이", "가") } 돌아왔습니다
    .says = 그동안 이어받은 노드가 없습니다. 마스터는 시작 후 2초가 지나야 요청을 받습니다.
    .line = { JOSA($who, "이", "가") } 돌아왔고, 이어받은 노드가 없습니다
chapter-back-awake = { JOSA($who, "이", "가") } 다시 응답합니다
    .says = 그동안 이어받은 노드가 없어서 슬롯을 그대로 담당합니다.
    .line = { JOSA($who, "이", "가") } 다시 응답하고, 이어받은 노드가 없습니다
chapter-back-heard = { JOSA($who, "이", "가") } 다시 연결됐습니다
    .says = 마스터 과반과 다시 통신합니다. 그동안 이어받은 노드가 없어서 슬롯을 그대로 담당합니다.
    .line = { JOSA($who, "이", "가") } 마스터 과반과 다시 통신하고, 이어받은 노드가 없습니다
chapter-back-late = { JOSA($who, "이", "가") } 다시 응답합니다
    .says = 아직 이어받은 노드는 없습니다. 하지만 다른 노드들이 이미 장애로 판정했으므로, 레플리카가 대신 선출될 수도 있습니다.
    .line = { JOSA($who, "이", "가") } 다시 응답하고, 아직 이어받은 노드는 없습니다
chapter-waits = 소수 쪽에 있던 마스터는 이미 페일오버가 일어났을 수도 있으므로 몇 초 더 명령을 거부합니다.
chapter-still-writes = { JOSA($of, "은", "는") } 단절을 알아챌 때까지 같은 쪽 클라이언트의 쓰기를 계속 받습니다. 다른 노드가 이어받으면 그 쓰기는 유실됩니다.
chapter-still-fail = 다른 노드는 { $of }의 응답을 받을 때까지 { JOSA($of, "을", "를") } 계속 FAIL로 표시합니다.
chapter-back-replica = { JOSA($who, "이", "가") } 레플리카로 돌아왔습니다
    .says = 그사이 { JOSA($by, "이", "가") } { $who }의 슬롯을 넘겨받으면서 에포크가 더 높아졌고, 에포크가 높은 쪽이 우선합니다. 그래서 { JOSA($who, "은", "는") } { JOSA($by, "을", "를") } 복제하고, { $by }에 없는 데이터는 버립니다.
    .line = { JOSA($who, "이", "가") } { $by }의 레플리카로 돌아왔습니다
chapter-back-spare = { JOSA($who, "이", "가") } 돌아왔습니다
    .says = 마스터 정보가 남아 있고 연결할 수 있으면 다시 동기화합니다.
    .line = 레플리카 { JOSA($who, "이", "가") } 돌아왔습니다

## 마스터가 후보에게 하는 말

ballot-asked = 요청 전달 중
ballot-says-yes = 찬성, 전달 중
ballot-counted = 찬성
ballot-refuses = 투표하지 않음: { $why }
ballot-down = 연결할 수 없어 투표 불가

## The directive `story` keeps its released wording, which users’ transcripts contain.

script-story-paused = { JOSA($all, "이", "가") } { $at }에 멈췄습니다.
script-story-cut-off = { JOSA($all, "이", "가") } { $at }에 고립됐습니다.
script-chapter-paused = { JOSA($all, "이", "가") } 멈춰서 { $slots }의 서비스가 중단됐습니다
script-chapter-cut-off = { JOSA($all, "과", "와") } 마스터 과반의 연결이 끊겼습니다
