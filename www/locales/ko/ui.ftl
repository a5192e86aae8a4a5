### 화면의 낱말. Redis, redis-cli, Docker가 출력하는 글은 번역하지 않으므로 여기에 없습니다.

## 위쪽 막대

brand = Slotlab
server-version = 서버 버전
    .hint = 버전을 바꾸면 랩을 처음부터 다시 시작합니다. 지금의 실행은 보관됩니다.
server-mixed = 여러 버전
server-by-tag = 이미지 태그의 버전
server-unknown = “{ $name }” 서버는 시뮬레이션하지 않습니다. { $all } 중에서 고르세요.
page-title = Slotlab: 브라우저에서 실행하는 Redis Cluster
skip-to-stage = 클러스터 화면으로 건너뛰기
skip-to-prompt = 명령 입력란으로 건너뛰기
state-nothing = 실행 중인 노드 없음
virtual-time = 가상 시간
transport = 재생 조작
go-start = 처음으로 (Home)
go-play = 재생 (Space)
go-pause = 일시 정지 (Space)
go-next = 다음 단계 (.)
go-now = 현재로 이동
speed = 속도
speed-spoken = 속도 { $speed }
# Each in its own words, in every file: to name a language, a page shall not have to fetch it.
language-en = English
language-ko = 한국어
share = 공유
theme-light = 밝은 테마
theme-dark = 어두운 테마
more-title = 더 보기
rail-toggle = 실습 패널 ([)

## 실습

lab = 실습 환경
files = 파일
editor = 편집기, { $file }
editor-keys = Tab: 들여쓰기, Shift Tab: 내어쓰기, Esc: 편집기에서 나가기
remarks = 경고
file-remarks = 경고 { $count }개
remarks-none = 발견된 문제가 없습니다.
boot = 부팅
boot-changed = 적용하고 부팅
boot-anew = 다시 부팅
boot-says = 파일에 적힌 대로 만들어 시작합니다.
boot-keeps = 서버가 모두 키 없이 새로 시작합니다. 지금 기록은 보관되므로 실행 취소로 되돌릴 수 있습니다.
lab-tutorial-6 = 노트북 1대, 노드 6개
lab-three-hosts = 호스트 3대에 노드 6개
lab-bus-port-forgotten = Docker 네트워크: 빠뜨린 포트
lab-by-hand = 서버 6대, 아직 클러스터 없음
lab-three-masters = 마스터 3개, 레플리카 없음
lab-three-zones = 가용 영역 3개에 호스트 6대

## 클러스터 화면

stage = 클러스터 화면
client = 클라이언트
ring-whole = 링: 모든 슬롯이 서비스됩니다
ring-held = 링: 모든 슬롯의 마스터가 정상이고, 일부 쓰기가 대기 중입니다
ring-split = 링: 모든 슬롯에 동작하는 마스터가 있지만, 일부 연결이 막혀 있습니다
ring-holes = 링: 슬롯 { $count }개가 서비스되지 않습니다
spoken-master = 마스터 { $name }, 슬롯 { $slots }개
spoken-replica = { $of }의 레플리카 { $name }
spoken-replica-without-master = 레플리카 { $name }
spoken-selected = 선택됨
spoken-behind = 끊을 노드로 선택됨
spoken-shard = { $is }. 누르면 이 샤드의 노드 { $count }개가 보입니다
spoken-shard-all = { $is }. 이 샤드의 노드 { $count }개를 모두 나타냅니다
legend = 범례
caption-beginning = docker compose up: 아직 아무것도 실행되지 않았습니다

## 타임라인

timeline = 타임라인
runs = 기록 목록
run-choose = { $name }: 다른 기록 고르기 (Alt+B: 다음 기록)
run-until = { $at }초까지
run-number = 기록 { $number }
run-began = 기록 { $number }: { $text }
run-began-at = 기록 { $number }({ $at }초): { $text }
run-spoken = { $name }. { $at }초에 갈라져 나온 기록입니다. 누르면 그 기록으로 전환합니다.
packet-request = 명령
packet-reply = 응답
packet-stream = 복제
packet-knock = 연결
packet-lost = { $packet }: 유실
scrubber = 재생 위치

## 노드 패널

inspector = 노드 패널
inspector-none = 노드를 선택하면 그 노드가 보는 클러스터 상태가 나옵니다.
inspector-all = 모든 노드
inspector-master = { $container }
inspector-sees = { JOSA($who, "이", "가") } 보는 클러스터
inspector-sees-alone = { JOSA($who, "이", "가") } 보는 클러스터입니다. 격리돼서 그 뒤의 변화를 모릅니다. 링은 클라이언트가 실제로 받는 응답을 보여 줍니다.
inspector-replica = { $container }, { $of }의 레플리카
value-role = 역할
value-current-epoch = 현재 [에포크](epoch)
value-config-epoch = [설정 에포크](config-epoch)
value-state = 이 노드가 본 클러스터 상태
value-offset = [오프셋](offset)
value-link = [복제](replication)
link-up = 연결됨
link-down = 끊김
link-replicas = 레플리카 { $count }개
tab-nodes = CLUSTER NODES
tab-keys = 키
tab-log = 로그
nodes-raw = 원본 출력
log-raw = redis-server 로그 원본
column-node = 노드
column-flags = 플래그
column-of = 마스터
column-epoch = 에포크
column-slots = 슬롯
nodes-none = 꺼져 있어서 보여 줄 클러스터 정보가 없습니다.
keys-none = 키가 없습니다.
log-none = 아직 로그가 없습니다.
close = 닫기

## 노드에 할 수 있는 일

act-pause = 노드 정지
act-resume = 계속
act-start = 시작
act-restart = 재시작
act-isolate = 격리
act-rejoin = 다시 연결
act-terminal = 터미널 열기
act-hand-over = { JOSA($others, "으로", "로") } 페일오버
act-hand-over-says = 레플리카 { $others }에 CLUSTER FAILOVER를 보내 데이터 손실 없이 역할을 바꿉니다
act-replicate = { $others }의 레플리카로 바꾸기
act-replicate-says = CLUSTER REPLICATE: 지금의 마스터 대신 { $others }의 데이터를 복제합니다
act-why-not-running = 실행 중이 아닙니다
refused-no-container = 그런 컨테이너가 없습니다.
refused-already-running = { JOSA($who, "은", "는") } 이미 실행 중입니다.
refused-not-running = { JOSA($who, "은", "는") } 실행 중이 아닙니다.
refused-already-paused = { JOSA($who, "은", "는") } 이미 정지되어 있습니다.
refused-not-paused = { JOSA($who, "은", "는") } 정지되어 있지 않습니다.
refused-disk-in-use = { JOSA($who, "이", "가") } 파일을 쓰고 있습니다. 먼저 중지하세요.
refused-not-a-server = { JOSA($who, "은", "는") } redis-server가 아닙니다.
refused-no-packet = 그 패킷은 이미 도착했거나 유실되었습니다.
refused-no-client = 그 터미널은 닫혔습니다.
refused-empty-command = 이 줄에는 명령이 없습니다.
refused-no-keys = 부하에는 리스트가 하나 이상 필요합니다.
notice-nothing-to-run = 이 파일들에는 실행할 것이 없습니다. 이유는 경고에 있습니다.

## 한 일

did-kill-container = 컨테이너 { JOSA($container, "을", "를") } 강제 종료했습니다 ({ $who })
did-kill-process = { $who } 프로세스를 강제 종료했습니다
did-crash = { JOSA($who, "이", "가") } 컨테이너와 함께 비정상 종료했습니다
did-terminate = { $who }에 종료를 요청했습니다
did-stop = 컨테이너 { JOSA($container, "을", "를") } 중지했습니다 ({ $who })
did-start = { JOSA($who, "을", "를") } 시작했습니다
did-restart = { JOSA($who, "을", "를") } 재시작했습니다
did-pause = { JOSA($who, "을", "를") } 정지했습니다
did-resume = { JOSA($who, "을", "를") } 다시 움직이게 했습니다
did-lose-disk = { $who }의 파일을 삭제했습니다
did-cut-off = { $way ->
    [out] { JOSA($who, "이", "가") } 보내는 것을 모두 막았습니다
    [in] { $who }에게 가는 것을 모두 막았습니다
   *[both] { JOSA($who, "을", "를") } 격리했습니다
  }
did-link = { $harm ->
    [slow] { $link } 구간을 느리게 했습니다
    [lossy] { $link } 구간에서 패킷이 손실되게 했습니다
   *[stop] { $link } 구간을 끊었습니다
  }
did-rule = 네트워크 규칙을 바꿨습니다
did-heal = 네트워크를 복구했습니다
did-latency = 네트워크 지연을 바꿨습니다
did-drop-packet = 패킷 하나를 버렸습니다
did-delay-packet = 패킷 하나를 지연시켰습니다
did-deliver-now = 패킷 하나를 바로 전달했습니다
did-type = { $line } 명령을 입력했습니다
did-command = { $who }에 { JOSA($line, "을", "를") } 보냈습니다
did-run-job = redis-cli { JOSA($line, "을", "를") } 실행했습니다
did-start-load = 클라이언트가 값 { $writes }개를 리스트 { $keys }개에 쓰기 시작합니다
load-written = 값을 모두 썼습니다: 승인 { $acknowledged }, 응답 없음 { $unsure }, 거절 { $refused }; 도중에 MOVED { $moved }번, ASK { $asked }번, 대기 { $waited }번, 끊긴 연결 { $cut }번
load-checked = 리스트 { $lists }개를 읽었습니다: 승인된 값 중 { $kept }개가 있고 { $lost }개가 사라졌습니다{ $lost ->
    [0] {""}
   *[other] {" "}({ $first })
  }; 응답이 없던 값 중 { $unsure }개가 있고, 중복·순서 바뀜·출처 불명 { $strange }개, 읽지 못한 리스트 { $unreadable }개
life-created = { $who }의 컨테이너가 만들어졌습니다
life-starting = Docker가 { JOSA($who, "을", "를") } 시작합니다
life-started = { $who }의 프로세스가 실행 중입니다
life-ready = { JOSA($who, "이", "가") } 연결을 받기 시작했습니다
life-killed = { $who }의 프로세스가 강제로 종료되었습니다
life-exited = { $who }의 프로세스가 코드 { JOSA($count, "으로", "로") } 끝났습니다
life-restart-planned = Docker가 { $count } ms 뒤에 { JOSA($who, "을", "를") } 다시 시작합니다
life-address-in-use = { JOSA($who, "을", "를") } 시작할 수 없습니다: 다른 컨테이너가 그 주소를 쓰고 있습니다
life-port-allocated = { JOSA($who, "을", "를") } 시작할 수 없습니다: 호스트 포트 { $count }번이 이미 할당되어 있습니다
life-no-network = { JOSA($who, "을", "를") } 시작할 수 없습니다: 네트워크를 함께 쓰는 컨테이너가 실행 중이 아닙니다
life-lost-network = { JOSA($who, "이", "가") } 네트워크를 잃었습니다: 함께 쓰던 컨테이너가 멈췄습니다
life-paused = { JOSA($who, "이", "가") } 정지되었습니다
life-resumed = { JOSA($who, "이", "가") } 다시 동작합니다
life-disk-lost = { $who }의 파일이 사라졌습니다
life-power-lost = { $who }의 전원이 꺼졌습니다
life-new-address-assigned = { JOSA($who, "이", "가") } { $count } ms 뒤에 { $ip }에서 시작합니다
log-keys-added = 키 { $total }개 중 { $written }개를 추가했습니다

## 콘솔

console = 콘솔
console-log = 로그
follow = 리다이렉션 따라가기 (-c)
ask-node = 접속할 노드
ask-inside = 격리된 노드: 컨테이너 안에서 접속
logs-of = 로그를 볼 서비스
logs-all = 모든 서비스
command-line = 명령줄
cli-empty = 명령을 입력하세요. Tab으로 자동 완성하고, 화살표 키로 이전 명령을 불러옵니다.
log-empty = 아직 로그가 없습니다.

## 휴대전화

panels = 패널
sheet-node = 노드

## 도움말

help-note = 한 글자 단축키는 입력란 밖에서만 작동합니다.
key-play = 재생, 일시 정지
key-step = 이전 단계, 다음 단계
key-event = 이벤트 하나 뒤로, 앞으로
key-now = 현재로
key-start = 처음
key-lane = 과거를 바꿔 생긴 다른 기록으로 전환
key-speed = 느리게, 빠르게
key-tab = 클러스터 그림으로 이동: 슬롯, 이어서 노드
key-arrows = 클러스터 그림에서 같은 종류의 다음 항목으로 이동
key-select = 초점이 있는 노드의 카드 열기
key-menu = 초점이 있는 노드에 할 수 있는 일
key-kill = 초점이 있는 노드의 프로세스 강제 종료
key-pause-node = 초점이 있는 노드를 정지하거나 계속
key-restart = 초점이 있는 노드를 시작하거나 재시작
key-isolate = 초점이 있는 노드를 격리하거나 다시 잇기
key-panels = 실습 패널, 노드 패널
key-console = 콘솔로
key-command = 글자를 누르면 명령 입력이 시작됩니다
key-help = 이 도움말
key-close = 닫기

## Redis 동작 검증 목록

ledger-open = Redis 동작 검증 목록
ledger-title = Redis 동작 검증 목록
ledger-note = 이 페이지가 재현한 Redis 7.0.15 동작마다 출처와 확인 테스트를 적었습니다. 항목은 테스트에 적힌 영어 원문입니다.
ledger-search = 검색 예: vote, cluster.c, gossip
ledger-states = 결과
ledger-shown = 항목 { $count }개
ledger-all = 전체
ledger-matches = 일치
ledger-differs = 의도적으로 다름
ledger-open-yet = 아직 다름
ledger-absent = 시뮬레이션하지 않음

## 공유

share-open = 이 순간 공유하기, 실행 기록 열기
share-title = 이 순간 공유하기
share-omits-later = 링크는 지금 시점에서 끝나며, 그 뒤에 한 동작은 담기지 않습니다.
share-note = 링크에는 지금까지의 기록과 입력한 명령이 담깁니다. 비밀번호는 임시 값으로 바뀌고, 파일에서 실행에 쓰이지 않는 내용은 빠집니다. # 뒤의 내용은 서버로 전송되지 않습니다.
share-link = 이 순간의 링크
share-copy = 링크 복사
share-copied = 링크를 복사했습니다.
copy-refused = 복사하지 못해 파일로 내려받았습니다
share-select = 브라우저가 복사를 허용하지 않습니다. 링크를 선택해 두었으니 Ctrl+C 또는 ⌘C를 누르세요.
share-save = 파일로 내려받기
share-length = { $count }자
share-too-long = 이 실행을 링크로 만들면 { $count }자입니다. 링크는 { $most }자까지만 만들 수 있습니다. 파일로 내려받으세요. 그 파일을 이 페이지에 끌어다 놓으면 누구나 같은 순간을 봅니다.
share-nothing = 실행 중인 것이 없어 공유할 순간이 없습니다. 먼저 실습 환경을 부팅하세요.
share-article = 글이나 수업에 쓰기
share-only-here = 이 페이지는 이 컴퓨터에만 있어서 다른 사람은 링크를 열 수 없습니다. 페이지를 먼저 웹 서버에 올리거나 slotlab.html에서 작업하세요.
link-paste = slotlab.html을 열고 입력란에 다음을 붙여 넣으세요
link-needs-file = 이 페이지는 파일이라서 링크를 눌러 열 수 없습니다. slotlab.html도 함께 보내세요. 복사한 글에 무엇을 열고 붙여 넣을지 적혀 있습니다.
share-code-copy = 복사
window-open = 새 창에서 열기
notice-no-such-lab = “{ $name }”라는 실습 환경이 없습니다. 쓸 수 있는 이름: { $labs }
record-title = 실행 기록 열기
record-note = 링크, 여기서 내려받은 파일, slotlab serve --record로 만든 파일을 열 수 있습니다. 파일은 페이지 아무 데나 끌어다 놓아도 됩니다. 내 파일은 그대로 남습니다.
record-link = 링크 또는 JSON
record-open = 열기
record-file = 파일 선택
opening-title = 실행 기록을 재생하는 중
opening-start = 서버를 시작하는 중
opening-says = 가상 시간 { $of }초 중 { $done }초
opening-cancel = 취소
opening-failed = 이 실행 기록을 열 수 없습니다
opening-progress = 진행 정도
shared-run-greeting = 다른 사람의 실습을 열었습니다. 내 실습은 그대로 있으며 ‘내 실습’에서 다시 열 수 있습니다.
shared-run-first = 다른 사람의 실습을 열었습니다. 사본이므로 마음껏 바꿔 봐도 됩니다.
shared-run-title = 공유받은 실행을 보고 있습니다
shared-run-what = 서버 { $servers }대, 동작 { $actions }개, { $at }초에 기록됨.
shared-run-same = 기록된 순간과 비트 단위까지 같습니다.
shared-run-differs = 다른 버전의 Slotlab으로 기록한 실행이라, 이 버전에서는 결과가 달라졌습니다.
shared-run-student = { $name } 학생의 풀이(0초부터 { $at }초까지): { $way }
shared-run-to-classroom = 성적부로 돌아가기
shared-run-back = 내 실습으로 돌아가기
error-not-a-run = 이 글에는 실행 기록이 없습니다.
    .fix = 실행 링크에는 #run=이 들어 있고, 기록 파일은 중괄호로 시작하는 JSON입니다. 빠짐없이 복사하세요.
error-damaged = 링크가 전달되는 사이에 일부가 빠졌거나 바뀌었습니다.
    .fix = #부터 마지막 글자까지 다시 복사하세요. 메일이나 메신저가 잘랐다면 파일로 받으세요.
error-other-form = 더 새로운 Slotlab에서 만든 기록입니다(형식 { $form }).
    .fix = 페이지를 다시 불러오거나 Slotlab을 업데이트하세요. 만든 곳에서 열어도 됩니다.
error-too-large = 이 기록은 { $most } MB보다 큽니다.
    .fix = slotlab replay로 재생하거나, 더 짧은 실행을 기록하세요.
error-not-a-recording = 실행 기록이 아닙니다: { $why }.
    .fix = 여기서 내려받았거나 slotlab serve --record로 만든 파일을 고치지 말고 그대로 여세요.
error-no-servers = 이 기록에는 redis-server를 실행하는 것이 없습니다.
    .fix = 서버가 있는 실습 환경을 기록하세요.
error-too-many-containers = 이 기록에는 컨테이너가 { $count }개 있습니다. 페이지는 { $most }개까지 재생합니다.
    .fix = slotlab replay로 재생하세요.
error-too-many-actions = 이 기록에는 동작이 { $most }개보다 많습니다.
    .fix = slotlab replay로 재생하거나, 더 짧은 실행을 기록하세요.
error-too-long = 이 기록은 { $days }일보다 깁니다.
    .fix = slotlab replay로 재생하거나, 더 짧은 실행을 기록하세요.
error-impossible = 이 기록에 있을 수 없는 것이 있습니다: { $part }.
    .fix = 누군가 고쳤거나 손상된 기록입니다. 처음 만들어진 그대로 다시 받으세요.
error-out-of-order = 이 기록의 { $nth }번째 동작이 앞선 동작보다 이르거나 끝난 뒤에 있습니다.
    .fix = 누군가 고쳤거나 손상된 기록입니다. 처음 만들어진 그대로 다시 받으세요.
error-refused = 이 기록의 { $nth }번째 동작은 할 수 없는 일입니다. { $why }
    .fix = 누군가 고쳤거나 다른 버전의 Slotlab이 만든 기록입니다. 만든 곳에서 여세요.
error-too-much = 이 기록을 재생하려면 페이지가 쓸 수 있는 것보다 많은 메모리가 필요합니다.
    .fix = slotlab replay로 재생하거나, 더 짧은 실행을 기록하세요.

## Doors to what is said in the files that come later

lesson-title = 학습
lesson-entry-says = 한 번에 한 가지씩 예측하고, 지켜보고, 직접 해 봅니다.
lesson-back = 내 실습으로 돌아가기
classroom-open = 선생님용 도구
disabled-first-step = 첫 단계입니다.
disabled-last-step = 마지막 단계입니다.
disabled-no-page = 더 넘길 페이지가 없습니다.
author-back = 만들던 과제로 돌아가기
folder-entry = 프로젝트 폴더 열기
folder-entry-says = docker-compose.yml과 그 옆의 파일을 엽니다. 파일은 브라우저 밖으로 나가지 않습니다.
paste-door = 내 클러스터 붙여넣기
paste-entry-says = 운영 중인 클러스터의 CLUSTER NODES 출력을 실습으로 엽니다. 다음 작업을 여기서 먼저 시험해 보세요.

## Topics

topic-hash = 해싱 과정
topic-failover = 페일오버
topic-lesson = 학습으로 돌아가기
hash-this-key = 해싱 과정 보기
