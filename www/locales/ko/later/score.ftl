# Scored tasks: errors in their files, and their results.

wrong-only-once = "{ $name }" 항목은 여기에 한 번만 쓸 수 있습니다
wrong-challenge-field = 챌린지에는 "{ $name }:" 항목도 필요합니다
wrong-challenge-value = { $name } 값은 { $known } 중 하나여야 합니다(입력한 값: "{ $found }")
wrong-challenge-score = 챌린지의 첫 파트에는 score 블록이 필요합니다
wrong-empty-server = server 항목은 "lab: empty"와 함께 쓸 수 없습니다
wrong-score = score 블록에는 "- 이름 => 숫자" 줄과 "par: 숫자" 줄이 필요합니다
wrong-score-type = 점수는 moved_slots처럼 실행 결과에서 얻는 숫자여야 합니다
wrong-score-budget = budget 값은 par 이상이어야 합니다
wrong-score-unit = 단위는 "노드 {"{n}"}개" 또는 "{"{n}"} node | {"{n}"} nodes" 형식으로 쓰세요
wrong-mistake-line = 실수는 "- 설명 => 조건" 형식으로 쓰세요

verify-no-control = 경고: 이 풀이의 한 줄에 해당하는 버튼이 없어서 학생이 명령을 입력해야 합니다. 버튼을 보이려면 controls에 “{ $detail }” 항목을 추가하세요.
verify-no-rule = 제출물이나 공유된 풀이에는 어떤 동작이든 담을 수 있습니다. controls에서 뺀 동작을 막는 ! 규칙을 추가하세요
verify-not-par = solution의 점수({ $detail })가 par와 다릅니다
verify-false-mistake = 시작할 때나 solution을 실행하는 중에 이 실수 설명이 표시됩니다: { $detail }

grade-task-score = { $label }: { $score }(기준 { $par }).
condition-budget = { $label }: { $budget } 이하
condition-score = { $label }: 집계 가능
condition-design = 클러스터가 설계 제한을 지킴
condition-failures = 클러스터가 모든 장애를 견딤
test-without-failures = 이 파트에는 failures 블록이 없습니다
