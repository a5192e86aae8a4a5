### My labs, undo and redo, what is kept.

undo = 실행 취소
redo = 다시 실행
undo-nothing = 취소할 작업이 없습니다
redo-nothing = 다시 실행할 작업이 없습니다
key-present = 수업에서 함께 볼 때: 다음 내용 보여 주기, 되돌리기
key-undo = 실행 취소, 다시 실행

## What was done; a sentence without its full stop.

action-before = 이전에 열려 있던 기록을 바꿨습니다
action-application-stopped = 애플리케이션을 중지했습니다
action-slots = 슬롯 { $count ->
    [one] { $first }
   *[other] { $first }–{ $last }
}의 담당을 { JOSA($who, "으로", "로") } 옮기기 시작했습니다
did-slow-line = { $who }의 네트워크를 느리게 했습니다
did-lossy-line = { $who }의 네트워크에서 패킷이 유실되게 했습니다
action-booted = 파일로 새로 부팅했습니다
action-server = { $version } 버전의 빈 클러스터로 새로 시작했습니다
action-opened = 다른 실습을 열었습니다
action-navigated = ‘{ $name }’ 화면을 열었습니다
action-changed-topic = ‘{ $name }’ 화면의 설정을 바꿨습니다
action-switched = 기록 { $number }번으로 이동했습니다
action-edited = { $name } 파일을 수정했습니다
action-made = { $name } 파일을 만들었습니다
action-moved = { $from } 파일의 이름을 { JOSA($to, "으로", "로") } 바꿨습니다
action-removed = { $name } 파일을 삭제했습니다
action-joined = 파일 { $count }개를 추가했습니다
action-spread = 파일 { $count }개를 똑같이 수정했습니다
action-named = 실습 이름을 { JOSA($name, "으로", "로") } 바꿨습니다
action-deleted = ‘{ $name }’ 실습을 삭제했습니다
action-copied = ‘{ $name }’ 실습을 복제했습니다
action-restored = ‘{ $name }’ 실습을 되살렸습니다
toast-undone = 되돌렸습니다: “{ $deed }”
toast-undone-stays = 되돌렸습니다: “{ $deed }”. 시계도 그 시점으로 돌아갔습니다
toast-started-nodes = 노드 { $count }개를 시작했습니다
toast-commands = 명령 { $count }개를 실행했습니다
action-piped = 클러스터에 명령 { $count }개를 보냈습니다
action-parted = { $deed }. 그 뒤에 있었던 일은 기록 { $number }에 남아 있습니다
action-kept = { $deed }. 실행 취소 전 상태는 기록 { $number }에 남아 있습니다
toast-parted = 과거 시점에서 명령을 보내 새 기록이 시작됐습니다. 원래 기록은 기록 { $number }입니다
toast-to-run = 기록 { $number } 보기
toast-still = { $deed }. 지금은 시간이 멈춰 있습니다.
toast-asked-still = 시간이 멈춰 있어 아직 응답이 없습니다.
toast-play = 재생
toast-arrived =
    이제 { $count ->
        [one] 슬롯 { JOSA($first, "은", "는") }
       *[other] 슬롯 { $first }–{ JOSA($last, "은", "는") }
    } { $to }에 있습니다(키 { $keys }개). 아직 { $from }에 묻는 클라이언트는 MOVED 응답을 받습니다.
toast-redone = 다시 실행함: { $deed }

## My labs.

lab-mine = 내 실습
lab-empty = 빈 실습
lab-copy-of = { $name } 사본
lab-open = 실습 목록. 지금 연 실습: { $name }
lab-list = 실습
labs-ready = 준비된 실습
labs-mine = 내 실습
labs-none = 작업한 내용은 여기에 자동으로 저장됩니다.
lab-rename = { $name } 이름 바꾸기
lab-name = 실습 이름
lab-copy = { $name } 복제
lab-delete = { $name } 삭제
labs-gone = 삭제한 실습
lab-restore = { $name } 되살리기
lab-earlier = 이전 실행
lab-run = { $ago } · { $at }초 · { $count ->
        [0] 아직 한 작업 없음
       *[other] 작업 { $count }개
    }
lab-run-stopped = { $ago } · 여기서 페이지가 멈춤
ago-now = 방금
ago-minutes = { $count }분 전
ago-hours = { $count }시간 전
ago-days = { $count }일 전
learn-tutorial-6 = 마스터를 강제 종료하고 레플리카가 이어받는 과정을 봅니다.
learn-three-hosts = 호스트마다 노드가 둘씩 있습니다. 한 대가 다운돼도 서비스가 유지될까요?
learn-bus-port-forgotten = 클러스터가 만들어지지 않습니다. 공개하지 않은 포트를 찾아보세요.
learn-three-masters = 레플리카가 없으면 마스터가 멈출 때 슬롯도 함께 멈춥니다.
learn-three-zones = 호스트 장애는 견딥니다. 가용 영역 장애도 견딜지 “장애 분석”에서 확인해 보세요.
learn-by-hand = redis-cli --cluster create로 클러스터를 직접 만듭니다.
learn-empty = 튜토리얼의 파일을 추가하고 명령을 그대로 입력해 보세요.
learn-other = 자유롭게 실험하는 클러스터입니다.

## Files.

file-new = 새 파일
file-path = 파일 경로
file-add = 파일 추가
file-rename = { $name } 이름 바꾸기
file-delete = { $name } 삭제
file-make = { $name } 만들기
file-read-by-all = 서버 { $count }대가 모두 시작할 때 이 파일을 읽습니다.
file-read-by = 이 파일은 { $names }에만 적용됩니다. 나머지 서버의 설정은 그대로입니다: { $others }
file-spread-all = 파일 { $count }개 모두 똑같이 수정
file-spread = 다른 파일 { $count }개도 똑같이 수정

## What is kept.

notice-full = 브라우저 저장 공간이 가득 차서 새 작업이 저장되지 않습니다. 필요 없는 실습을 삭제하거나 실습 목록에서 ‘모두 내보내기’를 누르세요.
notice-forbidden = 이 브라우저는 이 페이지의 데이터를 저장하지 않습니다. 닫기 전까지는 모두 동작하며, 실습 목록의 ‘모두 내보내기’로 파일에 저장할 수 있습니다.
storage-unsaved = 저장 안 됨
storage-title = 저장된 데이터
storage-export = 모두 내보내기
storage-export-says = 실습, 학습 진도, 과제와 풀이를 파일 하나로 저장합니다
storage-import = 가져오기
storage-import-says = 내보낸 파일의 내용을 추가합니다. 기존 데이터는 그대로 둡니다
storage-imported = { $count ->
        [0] 파일의 내용이 이미 모두 있어 가져온 항목이 없습니다.
       *[other] 항목 { $count }개를 가져왔습니다.
    }
storage-import-newer = 더 새로운 Slotlab에서 내보낸 파일입니다(형식 { $version }). 그 버전에서 가져오세요.
storage-import-damaged = 파일이 손상되어 아무것도 가져오지 못했습니다: { $reason }
storage-evictable = 브라우저가 저장된 데이터를 지울 수 있습니다(Safari는 7일 동안 방문하지 않을 때). 보관할 작업은 내보내 두세요.
storage-download = 열 수 없음: { $key } 내려받기
storage-newer = 더 새로운 Slotlab에서 저장한 데이터입니다(형식 { $version }). 그대로 보관됩니다.
storage-unknown = 이 Slotlab이 모르는 종류의 데이터입니다. 그대로 보관됩니다.
storage-damaged = 손상된 데이터입니다({ $reason }). 그대로 보관됩니다.
exercise-continue = 이어서 하기
notice-flood = 명령의 출력이 페이지가 보관할 수 있는 양을 넘어 Ctrl-C로 중단했습니다.
notice-too-long = 실행 기록이 페이지가 보관할 수 있는 한도에 도달해 시간을 멈췄습니다. 이전 시점으로 돌아가 다른 작업을 하거나 실습을 다시 시작하세요.
notice-stopped = 페이지가 멈춰서 새로 열었습니다. 하던 작업은 내 실습에 그대로 있습니다.

## A run that came from elsewhere.

shared-run-came-with-files = 파일도 함께 왔습니다. 내 실습은 그대로 있습니다.
shared-run-no-files = compose 파일 없이 온 실행입니다. 내 실습은 그대로 있습니다.

## What is there at the beginning.

begins-whole = 클러스터가 준비됐습니다: 마스터 { $masters }개, 레플리카 { $replicas }개, 모든 슬롯 사용 가능
begins-apart = 서버 { $masters }대가 실행 중이지만 아직 클러스터가 아닙니다
begins-empty = 아직 실행 중인 서버가 없습니다
