## Adding keys and traffic, in the log and on the timeline

did-add-keys = { $keys } 키 추가를 시작했습니다
did-cancel-add-keys = 키 추가를 취소했습니다
did-traffic-off = 트래픽을 껐습니다
did-traffic-even = 균등 트래픽을 켰습니다
did-traffic-hot = { $key } 키를 핫 키로 만들었습니다
did-traffic-replicas = { $action }(레플리카에서도 읽기)
mark-keys-added = { $count ->
    [0] 추가된 키 없음
   *[other] 키 { $number }개 추가
}
mark-even-traffic = 균등 트래픽
mark-hot-key = 핫 키
mark-traffic-off = 트래픽 끔

## Errors in a key set

key-set-at-line = { $place }번째 줄: { $cause }
key-set-at-column = { $place }번째 글자: { $cause }
key-set-empty = 이름이나 user:1..300 같은 패턴을 입력하세요.
key-set-quote = 따옴표로 시작한 이름은 닫는 따옴표로 끝나야 합니다.
key-set-incomplete = 범위는 user:1..300처럼 두 숫자 사이에 점 두 개로 씁니다. 점 두 개가 들어간 이름은 따옴표로 감싸세요.
key-set-reversed = user:1..300처럼 작은 수를 먼저 쓰세요.
key-set-several-ranges = 패턴 하나에는 범위를 하나만 쓸 수 있습니다. 패턴은 공백으로 구분하세요.
key-set-large-number = 범위의 숫자가 너무 큽니다.
key-set-long-name = 이름은 최대 { $limit }바이트입니다.
key-set-too-many = 키는 최대 { $limit }개까지 추가할 수 있습니다.
key-set-too-large = 이름은 모두 합쳐 최대 { $limit } MB입니다.

## Failed writes

add-failed-keys = { $count ->
    [1] 키 1개
   *[other] 키 { $number }개
}
add-failed-cluster-down = { $keys }가 거부되었습니다. 클러스터가 다운되었거나 슬롯에 마스터가 없습니다(CLUSTERDOWN).
add-failed-no-connection = { $keys }를 보내지 못했습니다. 마스터에 연결할 수 없습니다.
add-failed-no-reply = { $keys }는 보냈지만 응답이 없습니다. 저장되었을 수도 있습니다.
add-failed-memory = { $keys }가 거부되었습니다. 마스터가 maxmemory에 도달했습니다(OOM).
add-failed-no-replicas = { $keys }가 거부되었습니다. 마스터의 레플리카가 min-replicas-to-write보다 적습니다(NOREPLICAS).
add-failed-auth = { $keys }가 거부되었습니다. 비밀번호, ACL 규칙, 보호 모드를 확인하세요.
add-failed-read-only = { $keys }가 거부되었습니다. 서버가 읽기 전용 레플리카입니다(READONLY).
add-failed-loading = { $keys }가 거부되었습니다. 서버가 아직 데이터를 불러오지 못했습니다.
add-failed-redirects = { $keys }가 너무 여러 번 리다이렉트되었습니다. 노드마다 슬롯의 소유자를 다르게 알고 있습니다.
add-failed-limit = { $keys }를 보내지 않았습니다. 키는 모두 합쳐 { $limit }개, { $size } MB까지 채울 수 있습니다.
add-failed-other = { $keys }가 다른 오류로 거부되었습니다. SET 명령을 직접 입력하면 오류를 볼 수 있습니다.

## The application that keeps writing

application-built-in = Slotlab 기본 클라이언트
application-standalone = 클러스터 미지원 클라이언트
application-close = 애플리케이션 패널 닫기
application-library = 클라이언트 라이브러리
application-pick = 라이브러리 선택…
application-option = 옵션
application-on = 켬
application-off = 끔
application-settings = 설정
application-copy = 복사
application-copied = 복사됨
application-was-run = 이 형태의 코드는 실제 서버에서 실행해 확인했습니다.
application-not-run = 이 코드는 실제 서버에서 실행해 보지 않았습니다.
application-errors = 호출한 코드가 받은 오류
application-other-errors = 그 밖의 오류
application-kill = { $node } 강제 종료
application-freeze = { $node } 정지
application-freeze-briefly = { $node } { $span } 동안 정지
application-started = 애플리케이션이 쓰기를 시작합니다 ({ $client })
application-none = 애플리케이션에서는 어떻게 보일까요?
application-stopped = 애플리케이션이 종료되었습니다.
application-writing = 애플리케이션이 데이터를 쓰고 있습니다.
application-failing = 애플리케이션의 일부 쓰기가 성공하지 못하고 있습니다.
application-cluster-down = 클러스터가 아직 복구되지 않았습니다.
application-stuck = 클러스터는 복구됐지만
    애플리케이션은 아직 복구되지 않았습니다.
application-recovered = 애플리케이션이 쓰기를 재개했습니다.
application-unaffected = 실패하거나 지연된 호출이 없습니다.
application-choose = 클라이언트 라이브러리를 고르면 애플리케이션이 쓰기를 반복합니다.
application-choose-after = 클라이언트 라이브러리를 고르면 같은 장애를 그 라이브러리로 다시 실행합니다.
application-try = 호출은 한 번에 하나씩 보냅니다. 마스터를 강제 종료하거나 정지하고, 쓰기가 재개되기까지 얼마나 걸리는지 확인해 보세요.
application-no-map = 이 클라이언트에는 슬롯 맵이 없습니다. 노드 하나에만 접속하며 `MOVED`를 오류로 그대로 전달합니다.
application-no-master = { $old }의 슬롯을 사용할 수 없습니다. 이 구간은 클라이언트 설정으로 줄일 수 없습니다.
application-downtimes = 중단 시간은 클러스터가 { $cluster }, 애플리케이션이 { $application }입니다.
application-map-current = 클라이언트의 슬롯 맵은 이제 { JOSA($new, "을", "를") } 가리킵니다.
application-map-stale = 클라이언트의 슬롯 맵이 아직 { $new } 대신 { JOSA($old, "을", "를") } 가리킵니다.
application-dead = 종료된 마스터는 `MOVED`를 보내지 않습니다.
application-frozen = 정지된 마스터는 `MOVED`를 보내지도, 연결을 끊지도 않습니다.
application-cut-off = { JOSA($old, "은", "는") } 격리되어 있어 새 마스터를 알려 주지 못합니다.
application-reload-due = 다음 갱신은 { $span } 뒤입니다.
application-no-reload = 예정된 주기적 갱신도 없습니다.
application-waits-reply = 호출 하나가 { $span }째 { $node }의 응답을 기다립니다.
application-waits-queued = 호출 하나가 { $span }째 { $node }의 대기열에 있습니다.
application-waits-dropped = 호출 하나가 클라이언트가 버린 명령을 { $span }째 기다립니다.
application-waits-refresh = { $span } 전에 시작한 호출이 슬롯 맵을 기다립니다.
application-waits-retry = { $span } 전에 시작한 호출이 아직 시도 중입니다.
application-downtime = 애플리케이션 중단
application-over = { $span } 이상
application-unknown = 알 수 없음
application-was-down = 애플리케이션은 { $span } 동안 중단되었습니다.
application-is-down = 애플리케이션은 아직 복구되지 않았습니다.
application-not-measured = 애플리케이션의 중단 시간은 알 수 없습니다.
application-log-waiting = 애플리케이션이 1초째 기다리고 있습니다: { $command }
application-log-twice = 재시도한 쓰기가 중복 적용되었습니다: { $command }
application-log-applied = 실패로 보고된 쓰기가 실제로는 적용되었습니다: { $command }
application-flag-count = { $flag ->
    [twice] 중복 적용
    [applied] 실패했지만 적용
   *[waiting] 대기 중
    } { $count }
application-flag-row = { $flag ->
    [twice] 중복 적용된
    [applied] 실패했지만 적용된
   *[waiting] 아직 대기 중인
    } 쓰기
application-flag-note = 쓰기 { $count }건이 { $flag ->
    [twice] 중복 적용되었습니다.
    [applied] 실패로 보고되었지만 적용되었습니다.
   *[waiting] 아직 대기 중입니다.
    }
