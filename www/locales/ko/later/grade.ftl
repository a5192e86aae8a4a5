### 수업에서 쓰는 과제: 학생이 제출하는 것과 교사가 보는 것.

grade-headline = { $title }: 제출물 { $of }개 중 { $solved }개 해결
grade-name = 학생
grade-result = 결과
grade-way = 작업 내역
grade-hints = 힌트
grade-time = 시간
grade-predicted = 예측
grade-wrong = 처음 막힌 곳
grade-notes = 검토 필요
grade-solved = 해결
grade-not-yet = 미완료
grade-again = 같은 이름의 제출물 { $of }개 중 { $nth }번째입니다.
grade-refused = 거부됨
grade-nothing = 작업 없음
grade-right = { $of }개 중 { $right }개 맞힘
grade-broke = { $did }: “{ $rule }” 조건을 어김
grade-same = { $who } 학생과 실행 기록이 같습니다.
grade-borrowed = 이 이름으로 시작한 실행이 아닙니다.
grade-differs = 여기서는 실행 결과가 다르게 나왔습니다. 학생이 다른 버전의 페이지를 썼을 수 있습니다.
grade-none = 이 텍스트에는 제출 코드가 없습니다. 제출 코드는 handin=으로 시작합니다.
grade-damaged = 전달되는 동안 글자가 빠지거나 바뀌었습니다. 파일로 받거나 링크를 다시 받아 주세요.
grade-other-form = 더 새로운 버전의 페이지에서 만든 제출물입니다. 페이지를 새로고침한 뒤 다시 시도해 주세요.
grade-too-much = 과제에서 할 수 있는 양을 넘는 내용이라 실행하지 않았습니다.
grade-impossible = 이 과제에서는 할 수 없는 일이 적혀 있습니다. 누군가 직접 고쳤을 수 있습니다.
grade-other-exercise = 다른 과제의 제출물입니다.

exercise-title = 과제
exercise-wrong = 이 과제를 시작할 수 없습니다
exercise-unknown = 이런 이름의 과제가 없습니다. 링크를 다시 받아 주세요.
exercise-of = 과제 · { $name }의 풀이
exercise-name = 이름 (출석부에 적힌 대로)
exercise-own-run = 이름에 따라 문제의 값과 걸리는 시간이 친구와 다를 수 있습니다.
exercise-name-note = 풀이는 이 이름으로 저장됩니다. 이름을 바꾸면 처음부터 시작하고, 이전 이름을 다시 입력하면 그 풀이가 돌아옵니다. 목표나 답 입력란이 있는 단계를 채점하며, 건너뛰면 미완료가 됩니다. 자동으로 전송되는 것은 없습니다. 마지막에 제출하면 선생님이 작업 내역, 예측, 힌트 수, 걸린 시간을 봅니다.
hand-in = 제출하기
hand-in-whose = { $name }: { $title }
hand-in-note = 링크, 코드, 파일 중 하나를 선생님께 보내세요. 이름, 작업 내역, 예측, 힌트 수, 걸린 시간이 들어 있습니다. 위 과제만 지금 상태 그대로 채점합니다.
hand-in-back = 돌아가서 풀기
hand-in-copied = 복사했습니다. 선생님이 정한 곳에 붙여 넣으세요.
hand-in-link = 제출 링크
hand-in-code = 코드 복사

classroom-hand-out = 과제 배포
classroom-exercise = 복사하거나 편집할 과제 선택
present-begin = 수업에서 함께 진행하기
present-says = 빔프로젝터로 보기 좋게 글자가 커집니다. 결과와 답은 보여 주기 전까지 숨겨 둡니다. 프레젠터의 다음·이전 버튼(PgDn, PgUp)으로 넘길 수 있습니다.
present-run = 실행하기
present-happened = 결과 보여 주기
present-how = 과정 보여 주기 ({ $of }개 중 { $nth }번째)
present-after = 설명 보여 주기
present-ask = 질문 하나 더 하기
present-answer = 답 보여 주기
present-hint = 보여 주기: { $hint }
present-back = 이전
present-hands = “{ $choice }”에 손든 사람 수
present-hands-note = 손든 사람 수를 적거나, 그냥 넘어가도 됩니다.
classroom-own-says = 직접 만든 과제는 이 브라우저에 저장됩니다. 다른 컴퓨터에서 채점하려면 과제 링크나 파일을 ‘채점’에 추가하세요.
classroom-link = 나눠 줄 링크
classroom-code = QR 코드 보기
classroom-code-says = 과제 주소의 QR 코드
classroom-file = 페이지 전체를 파일 하나로 저장
classroom-file-says = slotlab.html은 서버나 네트워크 없이 열리며, 수업 진행과 과제 배부, 채점도 됩니다.
download-title = Slotlab 내려받기
download-site = 사이트를 zip으로 저장
download-site-says = 웹 서버에 풀어 두면 내 주소로 링크, 임베드, 실행되는 코드 블록을 쓸 수 있습니다.
download-missing = { $file } 파일을 내려받지 못했습니다. 오프라인이거나, 이 사이트에 그 파일이 없을 수 있습니다.
classroom-scorm = Moodle, Canvas용 패키지(SCORM)
classroom-scorm-says = 이 패키지가 보내는 점수는 학생의 브라우저에서 조작할 수 있습니다. 제출물은 여기서 다시 실행하므로 조작할 수 없습니다.
classroom-scorm-none = 패키지를 만들려면 게시된 페이지와 함께 있는 slotlab.html이 필요한데, 여기에는 없습니다.
classroom-paste = 제출물: 링크나 코드를 여러 개 넣을 수 있습니다
classroom-add = 추가
classroom-files = 파일 선택
classroom-note = 링크, 채팅, 메일 내용을 통째로 붙여 넣거나 파일, 폴더, zip을 끌어다 놓으세요. 외부로 전송되지 않습니다. 이름과 제출물은 성적부를 삭제할 때까지 이 브라우저에 남습니다.
classroom-choose = 과제를 골라 링크를 나눠 주거나, 제출물을 추가하세요.
classroom-empty = 아직 제출물이 없습니다.
classroom-unknown = 이 페이지에 없는 과제의 제출물이 있습니다. 채점하려면 과제 링크나 파일을 ‘채점’에 추가하세요.
classroom-progress = { $of }개 중 { $done }개 다시 실행함
classroom-csv = 상세 내역을 CSV로 저장
classroom-clear = 이 제출물 모두 삭제
classroom-remove = 이 과제 삭제
classroom-restore = 되살리기
classroom-taken = 삭제됨: { $title } (제출물 { $count }개). 이 탭을 닫기 전까지 되살릴 수 있습니다.
classroom-watch = 풀이 보기
classroom-predicted = 우리 반의 예측
classroom-happened = 실제 결과
classroom-never-marked = 예측은 점수에 넣지 않습니다.
classroom-proves = 다시 실행하면 무엇을 했는지는 확인되지만, 누가 했는지는 알 수 없습니다.

author-title = 이 시점을 과제로 만들기
author-make = 이 시점을 과제로 만들기
author-name = 제목
author-task = 학생이 할 일
author-checks = 채점 조건
author-offers = 추가할 수 있는 조건
author-other = 조건 직접 쓰기
author-says = 학생이 읽는 문장
author-asks = 확인하는 조건
author-drop = 이 조건 빼기
author-anew = 시작 시점을 지금으로 바꾸기
author-true-now = 시작할 때 이미 참
author-false-now = 시작할 때 거짓
author-unread = 아직 해석할 수 없는 조건이 있습니다. 조건 아래의 설명을 확인하세요.
author-wrong = 해석할 수 없습니다: { $why }
author-help = 다음 값을 숫자, 시간, "이름"과 비교하고 and, or, not으로 연결할 수 있습니다: { $all }
author-begins = 과제는 지금 실행의 { $at }초 시점에서 시작합니다. 학생의 시계는 거기서 0초입니다.
author-is-back = { JOSA($who, "이", "가") } 다시 실행 중이다
author-no-goal = 아직 목표가 없습니다. 조건을 고르세요.
author-true-already = 시작부터 조건이 충족되어 있어 풀 것이 없습니다.
author-broken-already = 지켜야 할 조건이 시작할 때부터 어긋나 있습니다.
author-false-good = 좋습니다. 시작 시점에는 아직 달성되지 않은 목표입니다.
author-own-run = 직접 실행해서 풀 수 있음을 확인했습니다.
author-by-itself = 아무것도 하지 않아도 달성됩니다. 학생은 기다리기만 하면 됩니다.
author-solve-it = 풀 수 있는 과제인지, 저절로 풀리지는 않는지 확인해 보세요. 이 창을 닫고 잠시 재생해 본 뒤 직접 풀고 돌아오세요.
author-all-served = 모든 슬롯이 응답한다
author-no-open = 옮기는 중인 슬롯이 없다
author-is-master = { JOSA($who, "이", "가") } 마스터가 된다
author-is-replica = { JOSA($who, "이", "가") } 레플리카가 된다
author-has-replica = { $who }에 레플리카가 있다
author-no-slots = { $who }에 남은 슬롯이 없다
author-no-title = 제목을 입력하세요.
author-has-key = { $who }에 키가 있다
author-key-exists = { $key } 키가 있다
author-key-served = { $key } 키에 쓸 수 있다
author-key-on = { $key }의 슬롯을 { JOSA($who, "이", "가") } 담당한다
author-keys-together = 키 세 개가 한 슬롯에 있다
author-remote-replicas = 모든 마스터가 다른 호스트에 레플리카를 둔다
author-masters-apart = 마스터가 모두 서로 다른 호스트에 있다
author-other-host = { JOSA($who, "이", "가") } 다른 호스트의 마스터를 복제한다
author-other-zone = { JOSA($who, "이", "가") } 다른 가용 영역의 마스터를 복제한다
author-no-takeover = TAKEOVER로 강제하지 않는다
author-no-loss = OK를 받은 쓰기를 잃지 않는다
author-no-clusterdown = 클라이언트가 CLUSTERDOWN을 받지 않는다

## What is wrong with the file of a lesson, or with a check

wrong-at = { $line }번째 줄: { $why }
wrong-near = { $why }. 혹시 { $near }인가요?
wrong-head = 파일은 --- 줄, 제목, --- 줄 순서로 시작해야 합니다
wrong-no-title = 제목(title)이 없습니다
wrong-no-part = 파트가 없습니다. ## 뒤에 제목을 쓰면 파트가 시작됩니다
wrong-head-line = 여기에는 "이름: 값" 형식으로 씁니다
wrong-number = { $name } 값은 숫자여야 합니다(입력한 값: "{ $found }")
wrong-chapter = 알 수 없는 챕터입니다: "{ $found }"
wrong-lab = 알 수 없는 실습 환경(lab)입니다: "{ $found }"
wrong-start = 알 수 없는 start 값입니다: "{ $found }"
wrong-name = 알 수 없는 항목입니다: "{ $found }"
wrong-view = 알 수 없는 보기입니다: "{ $found }"
wrong-server = 시뮬레이션하지 않는 서버입니다: "{ $found }"
wrong-block = 알 수 없는 블록입니다: "{ $found }"
wrong-application = application의 인자가 잘못되었습니다: { $why }
wrong-outside-do = { $name } 줄은 do 블록에만 쓸 수 있습니다
wrong-directive = 알 수 없는 지시어입니다: "{ $found }"
wrong-run = run에는 #run=으로 시작하는 링크를 씁니다
wrong-no-heading = 이 앞에 파트 제목이 있어야 합니다: ## 제목
wrong-two-tasks = 파트 하나에는 predict나 check를 하나만 쓸 수 있습니다. 새 파트를 시작하세요
wrong-before-check = { $name } 블록은 해당 check 아래에 와야 합니다
wrong-open-brace = {"{"}로 시작한 값이 {"}"}로 닫히지 않았습니다
wrong-no-arrow = 문장 뒤에 =>와 검사식을 써야 합니다
wrong-predict-line = 선택지는 -로, 일어나는 일은 >로 시작합니다
wrong-predict = 예측에는 질문, 선택지(-) 두 개 이상, 일어나는 일(>)이 필요합니다
wrong-check-line = 달성할 조건은 -로, 지켜야 할 조건은 !로 시작합니다
wrong-no-goal = 달성할 조건이 없습니다. -로 시작하는 줄을 추가하세요
wrong-no-right = 정답이 없습니다. 정답은 *로 시작합니다
wrong-long-wait = 한 블록의 wait는 모두 합쳐 { $hours }시간을 넘을 수 없습니다
wrong-no-span = { $name } 뒤에는 10 s 같은 시간을 씁니다
wrong-nested = 블록 안에서 다른 블록이 시작됩니다
wrong-open-block = 여기서 시작한 블록이 닫히지 않았습니다
wrong-link = 링크가 비어 있거나 전달 중에 잘렸습니다
wrong-no-task = 풀 과제가 없습니다. check 블록에 목표를 쓰거나 answer 블록에 채점할 질문을 쓰세요
wrong-long = 검사식이나 수식에는 단어와 기호를 { $most }개까지 쓸 수 있습니다
wrong-open-text = 따옴표가 닫히지 않았습니다
wrong-sign = 여기에는 쓸 수 없는 기호입니다: { $found }
wrong-amount = 숫자도 아니고 10 s, 500 ms 같은 시간도 아닙니다: "{ $found }"
wrong-usage = { $name } 사용법: { $usage }
wrong-joint = 두 조건은 and나 or로 잇습니다(입력한 단어: "{ $found }")
wrong-more = 끝에 불필요한 내용이 남아 있습니다
wrong-type = 여기에는 { $found ->
     [truth] 참/거짓
     [number] 숫자
     [span] 시간
     [text] 문자열
    *[place] 키 또는 슬롯
    } 대신 { $wanted ->
     [truth] 참/거짓
     [number] 숫자
     [span] 시간
     [text] 문자열
    *[place] 키 또는 슬롯
    } 값이 와야 합니다
wrong-within = { $name } 검사는 현재 시점에만 쓸 수 있어 within을 붙일 수 없습니다
wrong-open-bracket = 괄호가 닫히지 않았습니다
wrong-end = 식이 중간에 끝났습니다
wrong-value = 알 수 없는 값입니다: "{ $found }" (쓸 수 있는 값: { $known })
wrong-check = 알 수 없는 검사 항목입니다: "{ $found }"
wrong-unquoted = { $why }. 이름과 문자열은 큰따옴표로 감싸세요
wrong-answer = 알 수 없는 응답입니다: "{ $found }"
wrong-way = 알 수 없는 방법입니다: "{ $found }"
wrong-one-of = 여기에는 다음 중 하나를 씁니다: { $known }
