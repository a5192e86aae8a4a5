# The course's card in the playground.

course-offer-for = Redis Cluster가 처음인가요?
course-offer = 한 시간 만에 배우기
course-offer-detail = 서버 한 대에서 직접 설계한 클러스터까지, 짧은 8개 장으로 배웁니다.
course-welcome-back = 다시 오셨네요
course-continue = { $nth }장 이어서 하기
course-continue-lesson = 하던 학습 이어서 하기
course-step = { $nth }/{ $of }단계
course-complete = 코스를 모두 마쳤습니다
course-explore = 내 설계와 챌린지 보기
course-explore-detail = 틀린 부분을 복습하거나 더 좋은 기록에 도전해 보세요.
challenges-title = 챌린지
