### The roster: its preview, its problems, and its export with scores.

roster-title = 명단
roster-help = 선택 사항입니다. Moodle, Canvas, 스프레드시트의 CSV나 .xlsx 파일을 고르거나 한 줄에 한 명씩 붙여 넣으세요. 학생이 이름을 다르게 썼다면 그 학생의 줄 끝에 쉼표(표라면 그 표의 구분 문자)를 넣고 덧붙이세요.
roster-file = 명단 파일 선택
roster-file-kind = { $file } 파일은 명단으로 읽을 수 없습니다. CSV나 암호 없는 .xlsx로 저장하세요.
roster-file-empty = 명단 파일에서 학생을 찾지 못했습니다.
roster-too-large = 명단이 너무 큽니다(최대 { $size } MiB). 필요 없는 열을 지우세요.
roster-count = 명단에 학생이 { $count }명 있습니다.
roster-skipped = 학생이 아닌 행: { $list }.
roster-other-sheets = { $file }만 사용합니다. 사용하지 않은 시트: { $list }.
roster-preview = 명단 앞부분 미리 보기
roster-account = 명단 { $count }개
roster-unused = 명단으로 보입니다. 사용하려면 ‘명단’에서 이 파일을 고르세요. 명령줄에서는 --roster로 지정합니다.

roster-header-row = 머리글 행
roster-role-name = 성명
roster-role-first-name = 이름(성 제외)
roster-role-last-name = 성
roster-role-email = 이메일 또는 아이디
roster-role-score = 점수를 넣을 열
roster-role-feedback = 피드백을 넣을 열
roster-column = ‘{ $title }’({ $number }열)
roster-none = 없음
roster-new-column = 새 열
roster-automatic = 자동
roster-choose = 열을 고르세요

roster-ambiguous = { $role }: 해당할 수 있는 열이 여러 개입니다. { $list } 중에서 고르세요.
roster-no-column = { $role }: ‘{ $name }’ 열이 없습니다. { $list } 중에서 고르세요.
roster-no-names = 이름이 있는 열을 찾지 못했습니다. { $list } 중에서 고르세요.
roster-overwrites = { $column }은 이미 사용 중이어서 덮어쓸 수 없습니다. 점수나 피드백을 넣을 열을 다시 고르세요.
roster-invalid-points = 만점은 20이나 12.5 같은 양수여야 합니다.
roster-doubtful-ids = 학번이 중복되었거나, 스프레드시트에서 반올림되었거나, 다른 열에 있습니다: { $list }.
roster-unmatched = 명단의 학생과 연결되지 않아 업로드용 파일에서 빠집니다: { $list }. 명단에서 해당 학생의 줄에 이 이름을 덧붙이세요.
roster-missing-exercises = 채점하지 못해 0점으로 계산한 과제: { $list }. 과제 파일이나 링크를 추가하세요.

roster-export = Moodle, Canvas, 스프레드시트로 성적 내보내기
roster-source = 내보낼 점수
roster-average = 모든 과제의 평균
roster-points = 만점
roster-download = 업로드용 파일 저장
roster-feedback-title = { $title } (피드백)
roster-export-help = 명단에 점수와 피드백을 넣은 파일입니다. Moodle에서는 성적 가져오기에서 학생, 점수, 피드백 열을 지정하세요. 채점 워크시트는 해당 과제에서 업로드합니다.
roster-export-canvas = Canvas 성적부에서 이 파일을 가져오세요. 명단에 있던 다른 성적도 함께 들어가므로 최근에 내보낸 명단을 사용하세요. Canvas는 코멘트를 가져오지 않습니다.
roster-export-unsettled = 먼저 ‘명단’에 표시된 문제를 해결하세요.
roster-export-empty = 아직 점수가 없습니다. 먼저 제출물을 추가하세요.
roster-export-pending = 아직 채점 중입니다.
