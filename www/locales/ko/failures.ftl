## The Failures panel

failures-fail-node = 노드 장애…
failures-cut-network = 네트워크 단절…
failures-what-if = 장애 분석…
failures-nothing-to-restore = 복구할 장애가 없습니다.
failures-few-nodes = 노드 수가 부족합니다.
failures-cut-replication = 복제 끊기
failures-cut-replication-says = 레플리카와 그 마스터 사이의 통신만 끊습니다. 클라이언트는 둘 다 접속할 수 있습니다.
failures-slow-replication = 복제 지연
failures-slow-replication-says = 레플리카와 그 마스터 사이의 패킷이 2초 늦게 도착합니다.
failures-no-replica = 레플리카를 고르세요.
failures-no-container = 컨테이너에서 실행되는 노드가 아닙니다.
failures-already = 이미 이 장애가 발생한 노드입니다.
failures-target-master = 마스터
failures-target-replica = 레플리카
failures-power-off = { $host } 전원 끄기
failures-target-down = 꺼짐
failures-quick-cut = 마스터 하나만 격리
failures-active = 현재 장애
failures-restore-all = 모두 복구

## Active faults, and what ends them

active-down = { $who } 꺼짐
active-start = { $who } 시작
active-frozen = { $who } 정지됨
active-resume = { $who } 계속 실행
active-cut-off = { $who } 격리됨
active-reconnect = { $who } 다시 연결
active-no-power = 전원 꺼짐: { $who }
active-power-on = 전원 켜기
active-no-network = 네트워크 없음: { $who }
active-clock = { $who }의 시계가 맞지 않음
active-partition = 단절: { $who }
active-latency = 지연: { $who }
active-loss = 패킷 손실: { $who }
active-exception = 이전 장애에서 제외: { $who }

## The node menu

menu-slots = 슬롯 { $slots }개
menu-pauses-time = 이 메뉴가 열려 있는 동안에는 시간이 멈춥니다.
menu-empty = 이 노드에 할 수 있는 작업이 없습니다
menu-more = 더 보기…
promote = 승격…
promote-planned = 계획된 승격
promote-planned-says = 레플리카가 따라잡을 때까지 마스터가 쓰기를 멈춘 뒤 마스터들이 투표합니다. 쓰기는 유실되지 않습니다.
promote-force = 강제 승격
promote-force-says = FORCE는 마스터를 기다리지 않지만 마스터 과반수의 표가 필요합니다. 복제되지 않은 쓰기는 유실됩니다.
promote-takeover = 투표 없이 승격
promote-takeover-says = TAKEOVER는 과반수가 없어도 즉시 슬롯을 가져옵니다. 복제되지 않은 쓰기는 유실되고, 두 마스터가 같은 슬롯을 맡을 수도 있습니다.
promote-no-master = 계획된 승격에는 마스터가 필요한데, 마스터가 응답하지 않습니다.
promote-cut-off = 격리되어 있어 명령을 보낼 수 없습니다.

## Show commands

commands-show = 명령 보기
commands-preview = 버튼이 실행하는 명령
commands-tap-again = 한 번 더 누르면 실행
commands-start-process = { $who }의 설정으로 redis-server를 다시 실행합니다.
commands-on-host = { $who }의 호스트에서 실행
commands-own-clock = { $who }만 있는 머신에서 실행합니다. 컨테이너는 호스트의 시계를 함께 씁니다.
commands-wipe-disk = 명령 하나로는 할 수 없습니다. { $who } 노드가 멈춘 동안 nodes.conf, RDB, AOF 파일을 지웁니다.
commands-shared-address = 노드들이 주소나 네트워크 네임스페이스를 함께 써서 정확히 같은 명령은 없습니다. 각자 따로 쓴다면 iptables나 tc로 할 수 있습니다.
commands-no-rule = 이 규칙에 해당하는 간단한 iptables나 tc 명령은 없습니다.
commands-host-not-delayed = 이 명령은 호스트가 보내는 패킷은 지연시키지 않습니다.
commands-new-server = 먼저 { $who }에서 빈 redis-server를 시작합니다.
commands-interrupt = Ctrl-C를 누른 뒤, 열린 슬롯이 있으면 redis-cli --cluster fix로 닫습니다.
commands-more-keys = 이 슬롯에 남은 키마다 MIGRATE를 반복합니다.
commands-traffic = 애플리케이션이 다음과 같은 요청을 반복합니다:
commands-stop-application = 명령은 없습니다. 애플리케이션이 요청을 멈춥니다.

## The card "Why is it down?"

down-title = 왜 멈췄을까요?
down-title-serving = 무엇이 문제일까요?
down-show = 보기
down-hide = 닫기
down-further = 다른 원인: { $causes }
down-more = 표시하지 않은 원인이 { $count }개 더 있습니다.
down-no-reply = 노드가 응답하지 않습니다.
down-simulated-reply = # 실제 노드가 아니라 시뮬레이션한 노드의 응답입니다.
down-remedies = 복구 방법
down-tried-now = 현재 상태의 복사본에서 시험한 결과
down-tried-at = { $at }초 시점을 복사해서 미리 해 본 결과
down-awaits-download = 시뮬레이터의 나머지 기능을 불러오면 해결 방법이 나타납니다.
down-trying-again = 지금 시점에서 먼저 시험하는 중…
down-changed = 지금 시점의 결과가 새로 나와서 실행하지 않았습니다. 결과를 먼저 확인하세요.
down-not-noticed = 남은 마스터도 이를 알아차리면 요청 처리를 멈춥니다.
down-withheld = 정답을 숨긴 과제를 하는 동안에는 복구 방법을 보여 주지 않습니다.
down-copy = 선택한 방법의 명령어 복사
down-command = 모든 노드를 조회하는 명령
down-copy-command = 명령 복사
down-paste-output = cluster.txt 붙여 넣기
down-try = 복구 방법 시험
down-select-first = 복구 방법을 먼저 선택하세요.
down-watch = 복사본에서 미리 보기
down-apply = 적용
down-back = 내 클러스터로 돌아가기
