### The Nodes control.

## Buttons

nodes-master = 마스터
nodes-replica = 레플리카
nodes-add-master = 마스터 추가
nodes-add-replica = 레플리카 추가
nodes-add-replica-to = { $who }에 레플리카 추가
nodes-rebalance = 리밸런싱
nodes-stop = 이동 중지
nodes-new = 새 구성…
nodes-move-slots = 슬롯 옮기기…
nodes-move-replica = 다른 마스터로 옮기기…
nodes-remove = 제거
nodes-remove-drained = { $who } 제거
nodes-join-master = 마스터로 추가
nodes-join-replica = 레플리카로 추가
nodes-move = 옮기기
nodes-cancel = 취소

## Why a change is not possible

nodes-no-cluster = 실행 중인 클러스터가 없습니다. ‘새 구성…’에서 만들 수 있습니다.
nodes-wait-moving = 슬롯 이동이 끝나야 다른 변경을 할 수 있습니다.
nodes-wait-busy = 앞선 변경이 끝나기를 기다리는 중입니다.
nodes-wait-open = 이 이동을 마치거나 중지해야 다른 변경을 할 수 있습니다.
nodes-wait-joining = { JOSA($who, "이", "가") } 모든 노드에 알려지고 준비되기를 기다리는 중입니다.
nodes-paused = 시간이 멈춰 있으니 재생을 누르세요.
nodes-unreachable = { $who }에 연결할 수 없습니다. 먼저 시작하거나 재개하거나 다시 연결하세요.
nodes-down = 모든 슬롯이 서비스 중일 때만 구성을 바꿀 수 있습니다.
nodes-balanced = 슬롯이 이미 고르게 나뉘어 있습니다. 먼저 마스터를 추가하세요.
nodes-no-room = 새 서버에 쓸 포트나 주소가 없습니다.
nodes-cannot-join = 연결할 수 있고 키가 없는 서버만 추가할 수 있습니다.
nodes-no-other-master = 연결할 수 있는 다른 마스터가 없습니다.
nodes-last-master = 슬롯이 있는 유일한 마스터입니다.
nodes-never-joined = 클러스터에 참여하지 않은 서버입니다.
nodes-queued = 변경 { $count }개가 대기 중입니다.
nodes-queue-cancelled = 장애가 생겼거나 명령이 실패해서 대기 중이던 변경을 취소했습니다.
nodes-you-removed = { $who } 노드를 제거했습니다
nodes-removed = { $who } 노드는 클러스터에서 빠졌고, 서버도 중지되었습니다.
nodes-failed = 마지막 변경을 끝내지 못했습니다. 관련 노드가 실행 중인지 확인하고 콘솔 출력을 살펴보세요.

## Move slots

nodes-form-title = 슬롯 옮기기
nodes-form-first = 첫 슬롯
nodes-form-last = 마지막 슬롯
nodes-key-by-key = 키를 하나씩 옮기기
nodes-form-summary = 슬롯 { $slots }개와 키 { $keys }개를 { $from }에서 { JOSA($to, "으로", "로") } 옮깁니다.
nodes-form-bad-first = 첫 슬롯은 0부터 16383까지의 숫자여야 합니다.
nodes-form-bad-last = 마지막 슬롯은 0부터 16383까지의 숫자여야 합니다.
nodes-form-reversed = 마지막 슬롯은 첫 슬롯보다 작을 수 없습니다.
nodes-form-owners = { $who }의 범위는 슬롯 { $last }에서 끝납니다. 한 번에 한 마스터의 슬롯만 옮기세요.
nodes-form-same = 이미 { $who }의 슬롯입니다. 다른 마스터를 고르세요.
nodes-form-no-target = 이 클러스터에서 실행 중인 마스터를 고르세요.
nodes-open-title =
    { $count ->
        [1] 슬롯 { $first }
       *[other] 슬롯 { $slots }개
    }: { $from }에서 { JOSA($to, "으로", "로") } 이동 중
nodes-open-keys = 키 { $total }개 중 { $moved }개가 { $to }에 있습니다. 다음 키는 { $key }입니다.
nodes-open-ask = 이미 옮긴 키를 { $from }에 요청하면 ASK로 응답합니다.
nodes-open-empty = 키 { $total }개 중 { $moved }개가 { $to }에 있습니다. ‘마치기’를 누르면 담당이 { JOSA($to, "으로", "로") } 바뀌고, 그 뒤 { $from }에 요청하면 MOVED로 응답합니다.
nodes-next-key = 다음 키 옮기기
nodes-no-key-left = 더 옮길 키가 없습니다.
nodes-finish = 마치기

## Move a replica

nodes-replica-drop = { $who }: 다른 마스터에 놓으세요
nodes-replica-choose = { $who }의 마스터를 고르세요
nodes-replica-copies = { $master }의 키를 버리고 새 마스터의 키를 복제합니다.
nodes-replica-only = { $master }에는 레플리카가 남지 않습니다. 그러면 레플리카 마이그레이션으로 여분의 레플리카가 옮겨 올 수 있고, { JOSA($who, "이", "가") } 되돌아올 수도 있습니다.

## Progress

nodes-share =
    { $part ->
        [0] 슬롯 { $slots }개
        [2] 슬롯의 절반
       *[other] 슬롯의 { $part }분의 1
    }
nodes-title-takes =
    { JOSA($who, "이", "가") } { JOSA($share, "을", "를") } { $state ->
        [active] 맡습니다
       *[ended] 맡았습니다
    }
nodes-title-gives =
    { JOSA($who, "이", "가") } { JOSA($share, "을", "를") } { $state ->
        [active] 넘깁니다
       *[ended] 넘겼습니다
    }
nodes-title-several =
    슬롯의 담당이 { $state ->
        [active] 바뀝니다
       *[ended] 바뀌었습니다
    }
nodes-title-removed = { JOSA($who, "을", "를") } 클러스터에서 제거했습니다
nodes-title-stopped = 이동이 중지됐습니다
nodes-progress = 슬롯 { $total }개 중 { $slots }개가 도착했고, 키 { $keys }개가 함께 옮겨졌습니다.
nodes-moved = 슬롯 { $slots }개와 키 { $keys }개를 옮겼습니다.
nodes-must-move = 옮겨야 하는 키
nodes-had-to-move = 옮겨야 했던 키
nodes-of-keys = 전체 { $keys }개
nodes-with-slots = 슬롯 방식
nodes-with-modulo = hash mod N 방식, { $before }대 → { $after }대
nodes-modulo-partial = hash mod N 방식은 새 마스터에도 항상 균등하게 나눕니다. 이번 이동은 그보다 적게 옮깁니다.
nodes-modulo-multiple = 마스터 수 { $before }개와 { $after }개가 배수 관계라서 hash mod N도 비슷하게 옮깁니다. 배수 관계가 아니면 대부분의 키를 옮깁니다.
nodes-modulo-fixed = hash mod N 방식으로는 이렇게 옮길 수 없습니다. 마스터가 { $before }대인 동안에는 키의 위치가 고정됩니다.

## Keys per master

nodes-keys-per-master = 마스터별 키
nodes-unequal-keys = 슬롯 수는 같아도 키 수는 다릅니다
nodes-when-it-ends = 이동 후
nodes-keys-unknown = 중단됨
nodes-column-slots = 슬롯
nodes-column-keys = 키
nodes-column-replicas = 레플리카
