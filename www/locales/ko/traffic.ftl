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
