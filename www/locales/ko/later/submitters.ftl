### Whose work a hand-in is: the teacher's choices, and the notes in the gradebook.

submitters-unmatched = “{ $label }” 제출물이 명단의 어느 학생 것인지 알 수 없습니다.
submitters-unmatched-file = “{ $label }” 제출물이 명단의 어느 학생 것인지 알 수 없습니다. 파일: { $file }
submitters-unmatched-count = 명단과 맞지 않는 이름이 { $count }개입니다. 이 수업과 과제의 명단인지 확인하세요.
submitters-doubtful = { $others } 학생이 낸 제출물의 이름(“{ $typed }”)이 다른 학생의 것일 수 있습니다. 결정하기 전에는 점수에 반영하지 않습니다.
submitters-shared = { $others } 학생이 같은 제출물(“{ $typed }”)을 냈습니다. 누가 풀었는지 알 수 없어 결정하기 전에는 점수에 반영하지 않습니다.
submitters-left-out = “{ $label }” 제출물은 업로드용 파일에서 제외합니다.
submitters-matched = “{ $label }” 제출물은 { $authors } 학생의 점수에 반영합니다.
submitters-copy = { $others } 학생이 “{ $typed }” 제출물의 사본을 냈습니다. 사본에는 점수를 주지 않습니다.
submitters-copy-of = { $others } 학생이 { $authors } 학생 제출물의 사본을 냈습니다. 사본에는 점수를 주지 않습니다.
submitters-unread = 제출 기록은 있지만 제출물을 읽지 못한 학생: { $list }. 전체 제출물을 내려받아 추가하거나 학생에게 링크를 요청하세요. 업로드용 파일에서 이 학생들의 성적은 그대로 둡니다.
submitters-incomplete = 제출물 일부를 읽거나 재생하지 못한 학생: { $list }. 학생에게 링크를 요청하거나 점수를 직접 입력하세요. 업로드용 파일에서 이 학생들의 성적은 그대로 둡니다.
submitters-extension = 제출 기한이 연장되었고 아직 채점할 제출물이 없는 학생: { $list }. 업로드용 파일에서 이 학생들의 성적은 그대로 둡니다.
submitters-groups = 그룹 제출물은 채점할 수 없습니다: { $list }. 내려받은 파일로는 그룹 구성원을 구분할 수 없어 다른 학생에게 성적이 들어갈 수 있습니다. 이 제출물을 빼고, 개인 과제로 학생마다 링크를 받으세요.
submitters-obstacle = 누구의 제출물인지 먼저 정하세요: { $list }.
submitters-roster-replaced = { $file } 파일로 명단을 바꿨습니다. 여기서 입력한 의견과 점수, 학생 지정은 그대로이지만, 이전 명단에만 있던 성적은 남지 않습니다.
submitters-roster-pasted = 붙여 넣은 표로 명단을 바꿨습니다. 여기서 입력한 의견과 점수, 학생 지정은 그대로이지만, 이전 명단에만 있던 성적은 남지 않습니다.

submitters-this-is = 이 학생은…
submitters-counts-for = 점수를 받을 학생
submitters-each = 제출한 학생 모두
submitters-nobody = 없음
submitters-leave-out = 이 수업의 학생이 아님
submitters-leave-all = 모두 제외
submitters-undo = 선택 취소

submitters-note-copy = { $typed } 제출물의 사본이므로 점수를 주지 않습니다.
submitters-note-open = “{ $typed }” 제출물을 누가 풀었는지 정하세요.
submitters-note-unread = 제출 기록은 있지만 제출물을 읽지 못했습니다.
submitters-note-incomplete = 제출물 일부를 채점하지 못했습니다.
submitters-note-extension = 제출 기한이 연장되었습니다.
submitters-note-file = { $file }에서 제출물을 읽지 못했습니다.
submitters-note-late = 늦게 제출했습니다.
submitters-note-late-in = 늦게 제출한 과제: { $list }.
submitters-note-same-name = 같은 이름을 입력한 학생: { $list }.
submitters-cell-copy = 사본
submitters-cell-open = 미정
submitters-account-withheld = 미반영 { $count }개

submitters-match = --match '{ $label }=학생' 옵션에 이름이나 학번을 적으세요. 제외하려면 --match '{ $label }=' 옵션을 쓰세요.
submitters-match-shared = 한 명만 인정하려면 --match '{ $label }=학생', 모두 인정하려면 --match '{ $label }=*', 제외하려면 --match '{ $label }=' 옵션을 쓰세요.
submitters-match-name = --match { $option }: 이름=학생 형식으로, 명단과 맞지 않거나 사본인 제출물의 이름을 적으세요.
submitters-match-student = --match { $option }: 명단의 학생 한 명을 지정하세요. 여럿이 낸 제출물은 그것을 낸 학생에게만 반영할 수 있습니다.
