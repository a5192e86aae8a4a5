# The course's header, buttons and outline.

course-chapter = { $of }장 중 { $nth }장
course-chapter-short = { $nth }장
course-time-left = 약 { $minutes }분 남음
course-next-chapter = 다음 장: { $title }
course-next-lesson = 다음 학습: { $title }
course-finish = 코스 마치기
course-start = 코스 시작하기
course-chapter-done = 완료
course-to-playground = 내 실습으로 돌아가기
course-no-step = 없는 단계입니다. 장이나 학습을 선택하세요.
course-assign = 코스 전체를 과제로 내기
hand-out-own = 직접 만든 과제
hand-out-others = 기타
wrong-course-line = “{ $found }” 부분을 읽을 수 없습니다. 줄을 question:, minutes:, steps:, your-turn:, note:, mistake:, homework:, library:, practice: 중 하나로 시작하세요
wrong-course-empty = 단계가 없습니다. 장 제목(##) 아래에 steps: 줄을 추가하세요.
wrong-course-lesson = 이름이 “{ $found }”인 학습이나 과제가 없습니다. 직접 만든 과제라면 그 파일도 추가하세요
wrong-course-topic = “{ $found }” 연습 주제는 없습니다
wrong-course-step = “{ $found }” 단계는 없습니다. 이 학습의 단계: { $steps }.
wrong-course-task = “{ $found }”에는 풀 문제가 없습니다. 과제의 이름을 적으세요.
wrong-course-twice = “{ $found }” 항목이 두 번 나옵니다. 하나를 지우세요.
wrong-course-minutes = “{ $found }” 값은 분으로 읽을 수 없습니다. 1부터 { $most }까지의 정수를 적으세요.
wrong-class-title = 수업에는 “# 3주차”와 같은 제목이 하나만 있어야 합니다. 장은 ##으로 시작합니다.
wrong-class-head = “{ $found }” 항목은 첫 장(##)보다 앞에 올 수 없습니다
wrong-class-turn = “your-turn: challenge-checkout, 6”처럼 과제 이름과 시간(분)을 적으세요.
wrong-class-untimed = 이 장에 소요 시간이 없습니다. “minutes: 5”와 같은 줄을 추가하세요.
wrong-class-timer = your-turn 시간이 이 장의 소요 시간보다 깁니다. 시간을 줄이거나 minutes를 늘리세요.
wrong-class-size = 수업 파일은 { $most } kB를 넘을 수 없습니다.
wrong-class-screens = 단계와 your-turn 화면은 합쳐서 { $most }개까지 넣을 수 있습니다.
wrong-class-homework = 숙제에는 과제를 { $most }개까지 넣을 수 있습니다.

# A search finds the course if it consists of these words. A keyword may have any ending.
course-keywords = 초보 입문 기초 기본 처음 시작 소개 개요 개념 코스 강의 튜토리얼 배우 레디스 클러스터란 무엇 뭐 뭔가 beginner basic intro tutorial course learn start overview fundamental newbie hour 101
course-filler-words = 클러스터 클러스터가 클러스터는 cluster란 cluster가 cluster는 란 만에 한 시간에 가이드 redis valkey cluster clusters clustering what whats s is a an the to for in how does do it i am m new work works get getting where why use guide one

# The Learn page.

learn-title = Redis Cluster 배우기
learn-summary = { $done ->
    [0] 약 한 시간 동안 규칙 { $of }개를 찾습니다. GET과 SET만 알면 됩니다.
   *[other] 규칙 { $of }개 중 { $done }개를 찾았습니다. 규칙을 누르면 그 단계가 열립니다.
  }
learn-challenges-summary = { $done ->
    [0] 점수는 낮을수록 좋습니다. 목표는 모범 답안의 점수입니다.
   *[other] { $of }개 중 { $done }개를 풀었고, { $par }개는 목표를 달성했습니다.
  }
learn-search = 규칙, 학습, 오류 검색
learn-found = 검색 결과 { $count }개
learn-continue = 이어서 하기: { $title }
learn-all = 전체 보기
learn-deeper = 심화
learn-more = 더 보기
learn-print = 규칙 인쇄
learn-playground = 실습 화면으로
wrong-class-optional = “{ $found }” 항목이 이 장의 윗줄에 없습니다. 이 장의 단계나 직접 해 보기 과제를 적으세요.
