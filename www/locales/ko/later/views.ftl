### The views Hosts, Slots, Beliefs and Sequence.

view-not-created = 먼저 클러스터를 생성하세요.
table-nodes = 노드
table-host = 호스트
table-role = 역할
table-state = 상태
table-time = 시각(초)
table-message = 메시지
table-event = 이벤트
table-master = 마스터
table-slot-count = 슬롯 수
table-keys = 키 수
table-ranges = 슬롯 범위

hosts-hint = 채워진 원은 마스터, 빈 원은 레플리카입니다. 노드를 선택하면 노드나 호스트를 조작할 수 있습니다.
hosts-hint-drag = 채워진 원은 마스터, 빈 원은 레플리카입니다. 노드를 선택해 조작하거나, 끌어서 소속 호스트를 바꾸세요.
hosts-roles = 마스터 { $masters }개, 레플리카 { $replicas }개
hosts-unavailable = { $count }개 응답 없음
hosts-power-off = { $host } 전원 차단
hosts-power-on = { $host } 전원 켜기
hosts-move = 호스트 이동
hosts-new = 새 호스트
hosts-zone = 가용 영역
hosts-no-zone = 없음
hosts-no-slots = 슬롯 없음
hosts-ranges = 범위 { $count }개

slots-title = 슬롯 16,384개(한 줄에 128개)
slots-title-list = 슬롯 16,384개와 목록의 키
slots-grid = 슬롯. 방향키로 선택합니다.
slots-count = 슬롯 { $count }개
slots-selected = 슬롯 { $slot }: { $owner }, 키 { $keys }개.
slots-owner-down = { $who }(처리 불가)
slots-no-keys = 키 없음
slots-keys = 키 { $range }개
slots-not-served = 처리 불가
slots-open = 이동 중
slots-migrating = { $who }에서 { $peer } 쪽으로 내보내는 중입니다(MIGRATING).
slots-importing = { JOSA($who, "이", "가") } { $peer }에서 가져오는 중입니다(IMPORTING).

beliefs-title = 각 노드(행)가 본 다른 노드(열)의 상태
beliefs-title-large = 장애가 의심되는 노드와 그렇게 보는 노드 수
beliefs-quorum = PFAIL은 한 노드의 의심입니다. 마스터 { $masters }개 중 { $needed }개의 보고를 모으거나, 다른 노드의 FAIL 알림을 받으면 FAIL이 됩니다.
beliefs-observer = 보는 노드
beliefs-ok = 정상
beliefs-itself = 자신
beliefs-unknown = 모름
beliefs-no-view = 꺼짐
beliefs-reports = 보고 { $count }건
beliefs-of-quorum = 보고 { $count }/{ $needed }
beliefs-reports-needed = 장애 보고 { $count }건, 정족수 { $needed }
beliefs-healthy = 아무도 의심하지 않는 노드: { $count }개
beliefs-spread = 각 노드가 { $who }의 장애를 표시한 시각

sequence-title = 클러스터 버스의 메시지
sequence-empty = 지금까지는 평소의 PING과 PONG뿐입니다. 노드를 선택해 강제 종료해 보세요.
sequence-hint = 이벤트를 선택하면 그 원인이 강조됩니다.
sequence-hint-cut = 최근 이벤트 { $count }개입니다. 더 앞의 것은 시간을 되돌려 보세요. 이벤트를 선택하면 그 원인이 강조됩니다.
sequence-selected = 선택한 이벤트의 원인이 위쪽에 강조되어 있습니다: “{ $event }”
sequence-seek = 이 시점으로 이동
sequence-more = { $event } (외 { $count }건)
sequence-fold = PING·PONG { $seconds }초
sequence-routine = 평소의 PING·PONG
sequence-now = 현재
sequence-others = 외 { $count }개
sequence-cause = 선택한 이벤트의 원인
sequence-in-flight = 전송 중: { $messages }
