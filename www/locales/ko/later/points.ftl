# Points, and work that was done outside an assignment.

points-earned = { $of }점 중 { $earned }점
points-intro = 연습 문제의 비중은 모두 같습니다. 각 문제 안에서는 목표와 채점되는 질문마다 1점을 받습니다. 유지 조건을 어긴 단계는 0점입니다.
points-so-far = 현재 점수는 100점 만점에 { $score }점입니다. 연습 문제의 비중은 모두 같습니다.
points-broken-rule = 유지 조건을 어긴 단계는 점수를 받지 못합니다.
points-conditions = 제한을 지키고 테스트를 통과해야 각 목표의 점수를 받습니다.
points-unaided = 아무것도 하지 않아도 충족되는 목표는 모든 목표를 달성해야 점수가 됩니다.
points-result = 과제 { $of }개 중 { $solved }개를 완전히 해결했습니다.
points-no-result = 본인의 제출물이 없거나 읽을 수 없습니다. 제출했다면 링크 전체를 선생님께 다시 보내세요.
points-feedback-link = 피드백 보기
points-not-counted = 과제 모음 밖에서 푼 내용은 점수에 반영하지 않았습니다.
points-accepted = 과제 모음 밖에서 풀었지만 인정했습니다.
points-outside = { $who } 학생이 “{ $assignment }” 밖에서 푼 내용을 제출했습니다: { $results }.
points-counts = 인정했으므로 점수에 반영됩니다.
points-counts-if = 인정해야 이 과제 모음의 점수에 반영됩니다.
points-accept = 인정
points-decline = 반영하지 않음
points-no-assignment = 과제 모음을 추가해야 점수가 나옵니다.
points-without-assignment = 과제 모음 없이 채점했습니다.
points-missing = { $who } 학생의 제출물은 이 성적부에 없는 과제 모음의 것입니다. 배포한 링크를 제출물처럼 추가하세요. 링크가 없으면 아무도 시작하지 않은 과제와 과제 모음 밖에서 푼 내용을 알 수 없습니다.
points-grade-without = 과제 모음 없이 채점
points-graded-without = { $who } 학생의 제출물을 과제 모음 없이 채점했으므로 점수가 실제보다 높을 수 있습니다.
points-wait = 과제 모음을 추가할 때까지 보류
points-add-assignment = 과제 모음이 없어 점수가 나오지 않은 제출물이 있습니다. 과제 모음 링크를 추가하세요.
points-wrong-assignment = 제출물이 문제 구성이 같은 다른 과제 모음의 것이어서 모두 0점이 됩니다. 배포한 링크를 추가하거나, 이 풀이를 인정할지 정하세요.
points-option = 그대로 점수에 반영하려면 --accept-outside 뒤에 학생 이름, 학번 또는 all을 지정하세요.
points-option-unknown = --accept-outside: “{ $who }” 학생이 없거나, 점수를 올릴 만한 과제 모음 밖의 풀이가 없습니다
