### The teacher's side of a course: assignments, the exercise editor, the gradebook, and the account of an input.

hand-out-which = 과제 모음
hand-out-new = 새 과제 모음
hand-out-untitled = 과제 모음 { $nth }
hand-out-title = 과제 모음 제목(예: 1주 차)
hand-out-exercises = 모음에 넣을 과제
hand-out-choose = 학생에게 보여 줄 순서대로 과제를 { $most }개까지 고르세요. 링크는 하나이고, 학생도 한 번만 제출합니다.

hand-out-individual = 학생마다 다름
hand-out-full = 과제 모음이 가득 찼습니다. 다른 과제를 넣으려면 하나를 빼세요.
hand-out-fixed = 이미 배포한 과제 모음이어서 과제를 바꿀 수 없습니다. 다른 과제를 내려면 새 과제 모음을 만들거나 이 모음을 복사하세요.
hand-out-duplicate = 새 과제 모음으로 복사
hand-out-delete = 이 과제 모음 삭제
hand-out-withhold = 정답 숨기기
hand-out-withheld = 학생은 힌트만 볼 수 있고 정답은 볼 수 없습니다.
hand-out-not-withheld = 학생이 정답을 열어 볼 수 있고, 누가 열었는지 성적부에 표시됩니다.
editor-copy = 내 과제로 복사
editor-copy-failed = 과제를 복사하지 못했습니다. 파일을 내려받아 직접 수정하세요.
editor-duplicate = 사본 만들기
editor-copy-title = { $nth ->
    [1] { $title } (사본)
   *[other] { $title } (사본 { $nth })
}
editor-open = 수정
editor-download = 내려받기
editor-text = 과제의 Markdown
editor-help = 문구나 채점 조건을 고친 뒤 저장하면 새 링크가 나옵니다. 이미 받은 제출물은 새 조건으로 다시 채점합니다. check 블록에서 “- 설명 => 조건”은 달성할 목표이고, “! 설명 => 조건”은 처음부터 끝까지 지켜야 하는 조건입니다.
editor-save = 저장하고 다시 채점
editor-cancel = 취소
editor-reworded = 저장했습니다. 채점 조건이 같아 점수는 그대로입니다. 바뀐 문구를 보여 주려면 새 링크를 나눠 주세요.
editor-regraded = 수정본으로 저장했습니다. 이전 버전의 제출물은 앞으로 받을 것까지 새 조건으로 채점합니다. 학생은 어느 링크를 써도 됩니다. 새 링크로 열면 하던 풀이가 이어집니다.
editor-saved-as-new = 시작 상태나 단계, 질문 구성이 달라 새 과제로 저장했습니다. 이전 과제와 그 제출물은 그대로 남습니다.

gradebook = 성적부
gradebook-untitled = 성적부 { $nth }
gradebook-new = 새 성적부
gradebook-settings = 성적부 설정
gradebook-title = 수업 이름
gradebook-delete = 이 성적부 삭제
gradebook-deleted = 성적부를 삭제했습니다(제출물 { $count }개). 이 탭을 닫기 전까지 되살릴 수 있습니다.
gradebook-restore = 성적부 되살리기
gradebook-csv = 성적부를 CSV로 저장
gradebook-backup = 백업 저장
gradebook-backup-says = 브라우저가 성적부를 지울 수 있어서 성적 파일을 저장할 때마다 백업도 함께 저장합니다. 백업을 여기에 끌어다 놓으면 성적부가 복원됩니다.
gradebook-not-saved = 저장되지 않음: 브라우저 저장 공간이 가득 찼거나 차단되어 있습니다. 이 탭을 닫기 전에 성적부를 CSV로 저장하거나 실습 목록에서 모두 내보내세요.
gradebook-summary = 학생 { $students }명
gradebook-summary-roster = 명단 { $roster }명 중 제출물이 확인되지 않은 학생 { $missing }명{ $others ->
        [0] {""}
       *[other] , 명단에 없는 학생 { $others }명
    }
gradebook-scale = 점수는 얻은 배점의 비율(100점 만점)이며, 배점 없이 낸 과제에서는 해결한 문제의 비율입니다. 평균을 낼 때 미제출은 0점으로 계산합니다. 과제 모음은 첫 제출물이 들어온 뒤부터 반영됩니다.
gradebook-id = 학번
gradebook-total = 평균
gradebook-missing = 미제출
gradebook-pending = 채점 중…
gradebook-not-graded = 채점 안 됨
gradebook-unknown-exercise = 알 수 없는 과제 { $digest }
gradebook-nothing = 제출한 것이 없습니다.
gradebook-not-on-roster = 명단에 없습니다.
gradebook-as = 제출할 때 쓴 이름: { $who }.
gradebook-best = 제출물 { $count }개 중 최고 점수입니다.
gradebook-remove = 제출물 삭제
gradebook-details = 학생별 풀이
gradebook-part-refused = 채점하지 못한 단계가 있습니다. 학생별 풀이에서 이유를 확인하세요.
grade-part-refused = { $part }단계는 채점하지 않았습니다. { $why }
grade-exercise = 과제
grade-score = 점수

account-files = 파일 { $files }개: { $counts }
account-files-items = 파일 { $files }개, 항목 { $items }개: { $counts }
account-text = 링크 { $items }개: { $counts }
account-graded = 채점 완료 { $count }개
account-pending = 채점 중 { $count }개
account-duplicate = 중복 { $count }개
account-handout = 과제 또는 과제 모음 { $count }개
account-other = 다른 과제의 제출물 { $count }개
account-unknown = 모르는 과제가 포함된 제출물 { $count }개
account-refused = 거부됨 { $count }개
account-unreadable = 읽을 수 없음 { $count }개
account-problems = 채점하지 않은 항목
account-earlier = (이전에 추가한 항목입니다. 그 뒤에 다시 추가했다면 무시하세요.)
account-dismiss = 이 목록 지우기
account-why-duplicate = { $name } 학생의 같은 제출물이 이미 반영되어 있습니다.
account-why-unknown = 채점하려면 과제 파일이나 링크를 추가하세요.
account-why-exercise = 과제를 읽을 수 없습니다: { $why }
account-why-none = 이 파일에는 제출물이 없습니다.
account-why-full = 성적부가 가득 찼습니다(제출물 { $most }개). 새 성적부를 만드세요.

grade-changes-title = 점수를 낮출까요?
grade-changes-summary = 이대로 바꾸면 학생 { $count }명의 점수가 낮아지거나 없어집니다. 확인하기 전에는 저장하지 않습니다.
grade-changes-list = 바뀌는 점수
grade-changes-grade = 항목
grade-changes-before = 변경 전
grade-changes-after = 변경 후
grade-changes-none = 없음
grade-changes-cancel = 변경 취소
grade-changes-confirm = 점수 낮추기
