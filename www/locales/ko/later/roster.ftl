### The roster: its preview, its problems, and its export with scores.

roster-title = 명단
roster-help = 선택 사항입니다. Moodle, Canvas, 스프레드시트의 CSV나 .xlsx 파일을 고르거나 한 줄에 한 명씩 붙여 넣으세요.
roster-file = 명단 파일 선택
roster-file-kind = { $file } 파일은 명단으로 읽을 수 없습니다. CSV나 암호 없는 .xlsx로 저장하세요.
roster-file-empty = 명단 파일에서 학생을 찾지 못했습니다.
roster-too-large = 명단이 너무 큽니다(최대 { $size } MiB). 필요 없는 열을 지우세요.
roster-unclosed-quote = 명단의 { $line }번째 줄에 닫히지 않은 큰따옴표(")가 있습니다. 따옴표를 닫거나 지우세요.
roster-encoding = { $file } 파일은 UTF-8이 아니어서 { $encoding } 인코딩으로 읽었습니다. 이름이 깨져 보이면 CSV UTF-8로 저장하세요.
roster-count = 명단에 학생이 { $count }명 있습니다.
roster-skipped = 학생이 아닌 행: { $list }.
roster-other-sheets = { $file }만 사용합니다. 사용하지 않은 시트: { $list }.
roster-preview = 명단 앞부분 미리 보기
roster-account = 명단 { $count }개
roster-unused = 명단으로 보입니다. 사용하려면 ‘명단’에서 이 파일을 고르세요.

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
roster-choose = 선택하세요…

roster-ambiguous = { $role }: 해당할 수 있는 열이 여러 개입니다. { $list } 중에서 고르세요.
roster-no-column = { $role }: ‘{ $name }’ 열이 없습니다. { $list } 중에서 고르세요.
roster-no-names = 이름이 있는 열을 찾지 못했습니다. { $list } 중에서 고르세요.
roster-overwrites = { $column }은 이미 사용 중이어서 덮어쓸 수 없습니다. 점수나 피드백을 넣을 열을 다시 고르세요.
roster-invalid-points = 만점은 20이나 12.5 같은 양수여야 합니다.
roster-doubtful-ids = 학번이 중복되었거나, 스프레드시트에서 반올림되었거나, 다른 열에 있습니다: { $list }.
roster-missing-exercises = 채점하지 못한 과제: { $list }. 과제 파일이나 링크를 추가하세요.

roster-source = 내보낼 점수
roster-average = 모든 과제의 평균
roster-points = 만점
roster-download = 업로드용 파일 저장
roster-feedback-title = { $title } (피드백)
roster-export-help = 명단에 점수와 피드백을 넣은 파일입니다. Moodle에서는 성적 가져오기에서 학생, 점수, 피드백 열을 지정하세요.
roster-export-canvas = Canvas 성적부에서 이 파일을 가져오세요. 바뀌는 성적만 들어 있습니다. Canvas는 코멘트를 가져오지 않습니다.
roster-export-unsettled = 먼저 명단의 문제를 해결하세요.
roster-export-empty = 아직 점수가 없습니다. 먼저 제출물을 추가하세요.
roster-export-pending = 아직 채점 중입니다.
roster-export-undated = Moodle 채점 워크시트를 파일로 다시 추가하세요. 내려받은 시각을 알아야 Moodle에 새 성적이 반영됩니다.
roster-export-worksheet = Moodle의 해당 과제에서 채점 워크시트로 업로드하세요.

roster-added-column = 새 열 ‘{ $title }’
roster-writes-points = { $title }: { $scale }점 만점으로 { $column }에 넣습니다.
roster-writes-levels = { $title }: 등급({ $scale })으로 { $column }에 넣습니다.
roster-moodle-item = 새 성적 항목으로 가져오세요. { $column }에 넣으려면 그 열을 고르고 만점을 입력하세요. 파일에는 만점이 없습니다.
roster-locked = 잠겨 있거나 면제되어 성적을 그대로 두는 학생: { $list }.
roster-kept = 업로드할 파일에는 기존 성적이 그대로 유지됩니다.
roster-graded-elsewhere = 반영할 제출물이 없어 기존 성적을 그대로 두는 학생: { $list }.
roster-no-hand-in = 제출물을 찾지 못한 학생: { $list }. 이 명단에는 기한 연장이나 나중에 낸 제출물이 나오지 않으므로 성적 칸을 그대로 둡니다. 0점은 직접 입력하세요.
roster-conflict-kept = { $name } 학생의 기존 성적({ $existing })이 채점 결과({ $computed })와 다릅니다. 덮어쓰지 않으면 업로드용 파일에 기존 성적이 유지됩니다.
roster-conflict-replaced = 업로드용 파일에서 { $name } 학생의 기존 성적({ $existing })을 채점 결과({ $computed })로 덮어씁니다.
roster-conflicts = 명단의 성적 { $count }개가 채점 결과와 다릅니다. 유지할까요, 덮어쓸까요?
roster-conflicts-open = 채점 결과와 다른 성적 { $count }개는 위에서 ‘성적 덮어쓰기’를 누르지 않으면 그대로 유지됩니다. 페이지를 새로 고치면 다시 선택해야 합니다.
roster-keep = 성적 유지
roster-replace = 성적 덮어쓰기
roster-keep-all = 모두 유지
roster-replace-all = 모두 덮어쓰기
roster-unknown-levels = Moodle은 이 척도의 등급 이름만 받는데, { $column }에서 등급을 둘 이상 찾지 못했습니다. 수정하지 않은 워크시트를 쓰거나 과제를 점수제로 바꾸세요.
roster-only-here = 이 페이지는 이 컴퓨터에만 있어서 학생은 파일의 피드백 링크를 열 수 없습니다. 링크가 필요하면 학생이 접속할 수 있는 사이트에서 채점하세요.
roster-threshold = ‘{ $level }’ 등급의 최저 점수
roster-unknown-source = 이 파일이 어느 과제의 것인지 분명하지 않습니다. 내보낼 점수를 고르세요.
roster-unknown-column = ‘{ $title }’ 점수를 넣을 열을 고르세요: { $list }.
roster-unknown-maximum = 파일에서 { $column }의 만점을 알 수 없습니다. 만점을 입력하세요.
roster-unknown-thresholds = 등급은 { $list }입니다. 두 번째 등급부터 최저 점수를 정하세요. 등급이 높을수록 점수도 높아야 합니다.
roster-above-maximum = 만점은 파일에 있는 최고 점수 { $maximum }점을 넘을 수 없습니다.
roster-read-only = { $column }은 Canvas가 직접 계산합니다. 과제의 열을 고르세요.

# These follow “Slotlab: ” in a student’s feedback, and must end with a full stop.
roster-result-points = { $maximum }점 만점에 { $grade }점입니다.
roster-result-kept = 성적은 따로 입력되었으므로 자동 채점 결과와 다를 수 있습니다.
roster-result-level = 등급은 ‘{ $grade }’입니다.

## The command line

roster-option-file = 명단으로 보입니다. 사용하려면 --roster로 지정하세요.
roster-option-source = --exercise에 과제 파일이나 링크를 지정하세요.
roster-option-column = --column score=머리글 또는 score=번호로 열을 고릅니다. --column score=만 쓰면 새 열을 추가합니다.
roster-option-points = 만점은 --points N으로 지정합니다.
roster-option-item = 이때는 --column score=번호와 --points N을 씁니다.
roster-option-thresholds = --thresholds에 백분율로 지정하세요. 등급이 셋이면 50,80처럼 씁니다.
roster-option-site = --site URL을 지정하면 학생별 피드백에 링크도 넣습니다.
roster-option-overwrite = 이 성적을 덮어쓰려면 --overwrite를 지정하세요.
