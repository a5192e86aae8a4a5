# SCORM packages.

scorm-withhold = 패키지에서 풀이와 정답 숨기기
scorm-settings-moodle = Moodle: 기본 설정 그대로 쓸 수 있습니다. Moodle은 점수를 환산하지 않으므로 최고 성적은 100으로 두세요. 시도 횟수를 제한하면 진행 중인 과제가 실패로 표시되므로 무제한으로 두세요. ‘미리보기 모드 비활성화’는 ‘예’로, ‘플레이어에 강좌 구조 표시’는 ‘사용 안 함’으로 설정하기를 권합니다.
scorm-settings-canvas = Canvas: 100점 만점의 채점 과제(graded assignment)로 가져오세요.
scorm-assignment-note = 풀이는 자동으로 저장됩니다. 선생님이 링크를 요청할 때만 ‘제출하기’를 누르세요.
scorm-read-only-note = 지금 하는 내용은 저장되거나 채점되지 않습니다.
scorm-part-omitted = 검증하지 못함: 이 풀이는 학습 관리 시스템의 저장 공간에 들어가지 않아 여기서는 0점으로 계산합니다. 시스템의 점수에는 반영되어 있습니다. 검증하려면 문제를 푼 브라우저에서 ‘제출하기’를 눌러야 합니다.
scorm-part-restored = 이 문제에서 얻은 점수는 유지되지만, 이전 풀이는 불러오지 못했습니다.
scorm-hand-in-incomplete = 다른 브라우저에서 한 풀이 일부가 이 제출물에 빠져 있습니다. 그 브라우저에서도 제출하세요.
scorm-not-verified = 검증하지 못함: 일부 풀이가 SCORM 데이터에 들어가지 않아 여기서는 0점이므로 학생에게 제출 링크를 요청하세요
