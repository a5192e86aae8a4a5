### What can be done to nodes, keys and the network.

## What was done, as the log says it
did-new-address = { $count ->
    [1] { JOSA($who, "을", "를") } 새 주소로 재시작했습니다
   *[other] 노드 { $count }개를 새 주소로 재시작했습니다
}
did-new-address-no-disk = { $count ->
    [1] { JOSA($who, "을", "를") } 디스크 없이 새 주소로 재시작했습니다
   *[other] 노드 { $count }개를 디스크 없이 새 주소로 재시작했습니다
}
did-lose-power = { JOSA($who, "이", "가") } 있는 호스트의 전원을 내렸습니다
did-clock-ahead = { $who }의 시계를 { $by }초 앞으로 돌렸습니다
did-clock-back = { $who }의 시계를 { $by }초 뒤로 돌렸습니다
did-clock-fast = 이제 { $who }의 시계가 { $by }% 빠르게 갑니다
did-clock-slow = 이제 { $who }의 시계가 { $by }% 느리게 갑니다
did-clock-right = { $who }의 시계를 맞췄습니다
did-add-server = 새 서버를 추가했습니다
did-lift-harm = { $who }의 네트워크가 원래대로 돌아왔습니다
did-lift = 네트워크 단절을 복구했습니다
did-start-application = 애플리케이션이 쓰기를 시작합니다
did-remove = 컨테이너 { JOSA($container, "을", "를") } 삭제했습니다 ({ $who })
life-removed = { $who }의 컨테이너가 삭제됐습니다
refused-no-rule = 이미 다시 연결된 구간입니다.
refused-no-room = 새 서버가 쓸 포트나 주소가 남아 있지 않습니다.

## The application's writes
write-fine = { $key }에 { $nth }번째 쓰기: 성공
write-redirected = { $key }에 { $nth }번째 쓰기: 리다이렉트를 거쳐 성공 (MOVED { $moved }회, ASK { $asked }회)
write-refused = { $key }에 { $nth }번째 쓰기: 거절 ({ $why })
write-no-answer = { $key }에 { $nth }번째 쓰기: 응답이 없어 반영 여부를 알 수 없음
write-lost = { $key }에 { $nth }번째 쓰기: 성공 응답을 받았지만 사라짐

## What can be done to a node: its name, and what comes of it
node-is = { $role ->
    [replica] { $of }의 레플리카
    [joining] 클러스터에 합류하는 중
    [alone] 다른 노드를 아직 모름
    [empty] 슬롯이 없는 마스터
   *[master] 마스터, 슬롯 { $slots }
}{ $state ->
    [up] {""}
    [loading] {" · 파일 읽는 중"}
    [paused] {" · 정지됨"}
    [cut-off] {" · 격리됨 (이 노드가 알고 있는 상태)"}
   *[off] {" · 꺼짐"}
}
deeds-back = 뒤로
deeds-details = 자세히
action-kill = 강제 종료
action-kill-says = 서버 프로세스만 종료되고 다시 시작되지 않습니다. 네트워크는 유지됩니다.
action-pause-says = 메모리 상태를 유지한 채 멈춥니다. TCP 연결은 커널이 계속 받습니다.
action-resume-says = 정지되기 전에 알던 정보로 이어서 동작합니다.
action-start-says = 저장된 데이터와 설정을 읽고 클러스터에 다시 합류합니다.
action-restart-says = 껐다가 바로 켭니다. 보통 다른 노드가 알아채기 전에 돌아옵니다.
action-isolate-says = 들어오고 나가는 패킷이 모두 막힌 채 혼자 동작합니다.
action-rejoin-says = 다른 노드와 다시 통신하게 합니다.
action-crash = 비정상 종료 (compose의 restart 설정대로)
action-crash-always = 파일에 “restart: always”가 있어 Docker가 바로 다시 시작합니다. 그래서 보통 페일오버가 일어나지 않습니다.
action-crash-unless-stopped = 파일에 “restart: unless-stopped”가 있어 Docker가 바로 다시 시작합니다. 그래서 보통 페일오버가 일어나지 않습니다.
action-crash-on-failure = 파일에 “restart: on-failure”가 있어 Docker가 바로 다시 시작합니다. 그래서 보통 페일오버가 일어나지 않습니다.
action-crash-stays = 파일에 재시작 정책이 없어 컨테이너와 함께 꺼진 채로 있습니다.
action-stop = 컨테이너 중지
action-stop-says = SIGTERM을 받고 저장한 뒤 정상 종료합니다. Docker는 다시 시작하지 않습니다.
action-stop-others = SIGTERM을 받고 정상 종료합니다. 네트워크를 함께 쓰는 { $others }도 네트워크를 잃습니다.
action-kill-container = 컨테이너 강제 종료
action-kill-container-says = 네트워크도 함께 사라져 연결이 타임아웃됩니다.
action-kill-container-others = 네트워크를 함께 쓰는 { $others }도 네트워크를 잃어, 클라이언트가 접속할 수 없게 됩니다.
action-power = 호스트 전원 차단
action-power-says = 연결을 끊는다는 신호도 없이 사라져, 다른 노드는 응답이 끊긴 것만 알 수 있습니다.
action-power-others = 같은 호스트에 있는 { $others }도 함께 꺼집니다.
action-disk = 디스크 유실
action-disk-says = 강제 종료한 뒤 파일을 지우고 다시 시작합니다. 새 ID로, 데이터 없이 돌아옵니다.
new-address = 새 주소로 재시작
new-address-says = 강제 종료한 뒤 파일은 그대로 두고 다른 IP 주소에서 시작합니다. 볼륨이 있는 Kubernetes 파드와 같습니다.
new-address-no-disk = 디스크 없이 새 주소로 재시작
new-address-no-disk-says = 새 ID와 새 IP 주소로, 데이터 없이 돌아옵니다. 볼륨이 없는 파드와 같습니다.
new-address-all = 모든 노드를 새 주소로 재시작
new-address-all-says = 실행 중인 모든 노드가 파일을 유지하지만, 그 파일에는 다른 노드의 이전 주소만 있습니다.
new-address-shared = { $who }의 주소는 호스트나 다른 노드와 함께 쓰고 있어 바꿀 수 없습니다.
new-address-unavailable = 서버 컨테이너가 없거나 네트워크가 내려가 있어 { $who }의 주소를 바꿀 수 없습니다.
action-clock-ahead = 시계를 1분 앞으로
action-clock-ahead-says = 다른 노드의 마지막 응답이 모두 1분 전 것으로 보입니다. (Docker에서는 모든 컨테이너가 호스트의 시계를 씁니다.)
action-clock-back = 시계를 1분 뒤로
action-clock-back-says = 마지막 응답 시각이 미래로 남아, 1분 동안 응답 없는 노드를 감지하지 못할 수 있습니다.
action-clock-right = 시계 맞추기
action-clock-right-says = 지금 시계가 틀려 있습니다.
action-add-master = 클러스터에 마스터로 추가
action-add-master-says = 다른 노드와 연결되지만 아직 슬롯은 없습니다.
action-add-replica = 클러스터에 레플리카로 추가
action-add-replica-says = 레플리카가 가장 적은 마스터를 복제합니다.
action-give-slots = 슬롯 리밸런싱
action-give-slots-says = 모든 마스터가 슬롯 일부와 그 안의 키를 넘겨줍니다.
action-fix = 옮기다 만 슬롯 정리
action-fix-says = 두 마스터 사이에 걸쳐 있는 슬롯의 키를 한쪽으로 모아 봅니다.
action-why-not-met = 아직 안 됩니다. 먼저 모든 노드가 이 노드를 알고, 클러스터 상태를 ok로 봐야 합니다. 몇 초 동안 재생하세요.
action-why-busy = redis-cli가 아직 작업 중입니다.
new-alone = { $who } 노드가 실행 중이지만 아직 클러스터에 속하지 않습니다. 어떤 역할로 추가할까요?
new-met = { $who } 노드가 다른 노드들과 연결하는 중입니다…
new-empty = { $who } 노드가 마스터로 추가됐지만 슬롯이 없어, 아직 키를 저장할 수 없습니다.
new-poor = { $who }의 슬롯은 { $slots }개입니다. 고르게 나누면 { $due }개입니다.

## What can be done to the lab
lab-add-node = 노드 추가
lab-writes = 쓰기 반복

## Keys
keys-value = 값
keys-expires = { $type }, { $seconds }초 남음
keys-more = 오래된 키 { $count }개는 생략했습니다.
keys-facts = { $kind } · 항목 { $parts }개 · { $bytes }바이트 · 슬롯 { $slot }
keys-value-more = { $count }개 더 있음
keys-move = 이 슬롯을 받을 마스터
keys-delete = 삭제

## Only the released components use these.

