# The list of challenges.

challenges-all = 챌린지 목록
challenges-next = 다음 챌린지: { $title }
challenges-continue = 이어서 하기
challenges-at-par = { $score }, 목표 달성
challenges-under-par = { $score }, 목표 경신
challenges-score = { $score }
challenges-par = 목표: { $score }
challenges-begun = 진행 중
challenges-solved-earlier = 이전 버전에서 { $score }
challenges-over-par = { $score }, 목표 { $par }
challenges-assisted = { $score }, 풀이 참고
challenges-best = 내 최고 기록: { $score }

# Sharing one.

challenges-share-title = ‘{ $title }’ 공유
challenges-include-solution = 내 풀이 포함
challenges-share-unsolved = 이 챌린지를 여는 링크입니다. 챌린지를 풀면 내 기록도 함께 보낼 수 있습니다.
challenges-share-score = 내 최고 기록({ $score })을 담은 링크입니다. 풀이가 없으면 미검증 기록으로 표시됩니다.
challenges-share-solution = 내 최고 기록({ $score })의 풀이를 담은 링크입니다. 링크를 열면 다시 채점하며, 풀이도 볼 수 있습니다.
challenges-link = 이 챌린지의 링크
challenges-received = 챌린지: { $title }
challenges-to-beat = 도전할 기록: { $score }
challenges-beaten = 공유받은 기록을 깼습니다: { $score }
challenges-tied = 공유받은 기록과 같습니다: { $score }
challenges-claimed = { $score }(미검증)
challenges-no-solution = 링크에 풀이가 없어 이 기록은 검증할 수 없습니다.
challenges-replaying = 풀이를 다시 실행해 기록을 검증하고 있습니다…
challenges-verified = 풀이를 다시 실행해 검증한 기록입니다.
challenges-wrong-claim = 풀이를 다시 실행해 얻은 기록입니다. 링크에 적힌 기록({ $score })과 다릅니다.
challenges-not-solved = 링크에 담긴 풀이는 목표를 달성하지 못해 기록으로 인정되지 않습니다.
challenges-not-replayed = 풀이를 다시 실행할 수 없어 기록을 검증하지 못했습니다.
challenges-other-version = 이 챌린지의 다른 버전에서 만든 풀이라서 기록을 검증하지 못했습니다.
challenges-accept = 직접 도전하기
challenges-watch = 풀이 보기
challenges-watch-note = 풀이를 본 뒤에 세운 기록에는 ‘풀이 참고’ 표시가 붙습니다.
challenges-watching = 공유받은 풀이입니다. 내가 하던 내용은 그대로 있습니다.
challenges-back = 챌린지로 돌아가기
challenges-link-error = 챌린지 링크를 열 수 없습니다
challenges-link-damaged = 링크가 잘렸거나 바뀌었습니다. 링크 전체를 복사하거나 다시 보내 달라고 요청하세요.
challenges-link-newer = 더 새로운 버전의 Slotlab에서 만든 링크입니다. 페이지를 새로 고쳐 업데이트하세요.
challenges-link-too-large = 챌린지나 풀이가 링크에 담기에는 너무 큽니다.
challenges-link-unknown = 이 버전의 Slotlab에는 없는 챌린지입니다.

# The course's end.

ending-open = 내 설계 보기
ending-unfinished = 지금까지의 결과
ending-no-design = 저장된 설계가 없습니다. 마지막 장에서 테스트를 통과한 설계는 여기에 보관됩니다.
ending-design = 클러스터 설계하기
ending-built = 직접 만든 클러스터
ending-survived = 노드 { $nodes }개로 장애 테스트를 모두 통과했습니다.
ending-saved = 내 실습에 저장됨: { $name }
ending-export = 내보내기
ending-play = 내 설계로 실습하기
ending-predicted = 다시 보세요. 내 예상: “{ $answer }”
ending-answered = 다시 보세요. 내 답: “{ $answer }”
ending-mistake = 다시 보세요. 예상과 달랐던 단계입니다.
