# The teacher's tab Teach: classes, their plans and their editor.

classes-present = 수업 시작
classes-plan = 지도안
classes-homework = 숙제
classes-copy = 복사해서 수정
classes-delete = 삭제
classes-open = 수업 파일 열기
classes-untitled = 제목 없는 수업
classes-added = { $file } 파일을 추가했습니다.
classes-duplicate = { $file } 파일은 이미 내 수업에 있습니다.
classes-too-large = { $file } 파일을 추가하지 못했습니다. 수업 파일은 { $most } kB를 넘을 수 없습니다.
classes-deleted = “{ $title }” 수업을 삭제했습니다. 이 탭을 닫거나 다른 수업을 삭제하기 전까지 되살릴 수 있습니다.
classes-minutes = { $count }분
classes-votes = 투표 문항 { $count }개
classes-turns = 직접 해 보기 { $count }회
classes-exercises = 숙제 { $count }개

classes-print = 인쇄
classes-back = 수업 목록
classes-goals = 학습 목표
classes-time = { $start }–{ $end }분
classes-notes = 진행 메모
classes-mistakes = 예상되는 실수
classes-step-read = 읽기: { $title }
classes-step-vote = 투표: { $title }
classes-step-task = 함께 풀기: { $title }
classes-turn = 직접 해 보기({ $minutes }분): { $title }

classes-file = 수업의 Markdown
classes-help = 입력하는 대로 이 브라우저에 저장됩니다. 장은 ##으로 시작하며 minutes:가 꼭 있어야 합니다. question:, steps:, your-turn:(과제 이름과 시간), note:, mistake:, homework:를 한 줄에 하나씩 적을 수 있습니다. 발표 화면에는 제목, 소개, goal, steps, your-turn, homework와, steps도 your-turn도 없는 장의 question이 나옵니다. 나머지는 지도안에만 나옵니다. 한도는 화면 { $screens }개, 숙제 { $exercises }개, { $size } kB입니다.
classes-done = 완료
classes-discard = 변경 취소
classes-go-to-line = { $line }번째 줄로 이동
classes-search = 단계나 과제 찾기
classes-found = { $count ->
    [0] 일치하는 단계나 과제가 없습니다.
   *[other] 파일에 복사해 쓸 수 있는 이름 { $count }개
}
classes-name-exercise = your-turn이나 homework용: { $title }
classes-name-individual = homework용, 학생마다 다름: { $title }
classes-optional = { $title } (시간을 맞추려면 생략)
