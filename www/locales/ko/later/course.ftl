# The course's header, buttons and outline.

course-chapter = { $of }장 중 { $nth }장
course-chapter-short = { $nth }장
course-time-left = 약 { $minutes }분 남음
course-next-chapter = 다음 장: { $title }
course-next-lesson = 다음 학습: { $title }
course-finish = 코스 마치기
course-start = 코스 시작하기
course-done = { $of }장 중 { $done }장 완료
course-chapter-done = 완료
course-related = 더 알아보기
course-library = 전체 학습 목록
course-to-library = 오류 메시지나 증상으로 학습 찾기
course-to-playground = 내 실습으로 돌아가기
course-ending = 키의 슬롯이 정해지는 과정, 슬롯과 레플리카의 배정, 페일오버의 동작과 쓰기가 유실되는 경우를 살펴봤습니다. 이제 실습 화면에서 내 Compose 파일을 실행해 보거나, 전체 학습 목록에서 더 깊이 알아보세요.
course-no-step = 없는 단계입니다. 장이나 학습을 선택하세요.
course-assign = 코스 전체를 과제로 내기
wrong-course-line = “{ $found }” 줄을 읽을 수 없습니다. question, minutes, steps, library 중 하나를 쓰고, 실제로 있는 학습과 단계를 한 번씩만 적으세요.
wrong-course-empty = 코스에는 장이, 각 장에는 단계가 있어야 합니다.

# A search finds the course if it consists of these words. A keyword may have any ending.
course-keywords = 초보 입문 기초 기본 처음 시작 소개 개요 개념 코스 강의 튜토리얼 배우 레디스 클러스터란 무엇 뭐 뭔가 beginner basic intro tutorial course learn start overview fundamental newbie hour 101
course-filler-words = 클러스터 클러스터가 클러스터는 cluster란 cluster가 cluster는 란 만에 한 시간에 가이드 redis valkey cluster clusters clustering what whats s is a an the to for in how does do it i am m new work works get getting where why use guide one
