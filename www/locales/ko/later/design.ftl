### The design editor, and "Test my design".

board-tray = 노드 추가
board-new-master = 마스터
board-new-replica = 레플리카
board-hint = 노드는 호스트로, 레플리카는 복제할 마스터 위로 끌어다 놓으세요.
    .tap = 노드를 누른 뒤 호스트를 누르세요. 레플리카를 누른 뒤 마스터를 누르면 그 마스터를 복제합니다.
board-hint-pairs = 레플리카를 복제할 마스터 위로 끌어다 놓으세요. 호스트는 바꿀 수 없습니다.
    .tap = 레플리카(빈 원)를 누른 뒤 복제할 마스터를 누르세요.
board-add-to = { $host }에 추가
board-move-to = { $host }에 놓기
board-copy = 복제할 마스터 { $node }
board-remove = { $node } 제거
board-size = { $masters ->
        [0] 마스터부터 놓아 보세요.
       *[other] 마스터 { $masters }개, 레플리카 { $count }개
    }
board-nodes = { $count ->
        [0] 비어 있음
       *[other] 노드 { $count }개
    }
board-master = 마스터
board-unpaired = 마스터 없음
board-keys = 키 { $count }개
board-not-served = { board-keys }, 요청 거부
board-cut-off = 고립됨
board-down = 꺼짐
board-no-power = 정전
board-my-design = 내 설계
board-edited = 설계 편집

board-timeout = 노드 타임아웃
board-wait = WAIT 레플리카
board-min-replicas = min-replicas-to-write
board-seconds = { $seconds }초
board-replicas = { $count ->
        [0] 끔
       *[other] { $count }개
    }

board-test = 내 설계 시험하기
board-testing = 시험 중…
board-untested = 시험 전
board-failures = { $count ->
        [0] 아직 시험하지 않았습니다
       *[other] 견뎌야 할 장애 { $count }개
    }
board-survived = 장애 { $count }개 중 { $passed }개 통과
board-no-score = 모든 장애를 통과해야 점수가 납니다.
board-would-score = { $count ->
    [0] 지금은 { $score }, 기준과 같습니다.
   *[other] 지금은 { $score }, 기준보다 { $count } 많습니다.
}
board-select-result = 누르면 재생합니다
board-passed = 시험한 장애를 모두 견뎠습니다.
board-unmet = 과제의 다른 조건은 아직 충족하지 못했습니다.

board-pause = 일시 정지
board-continue = 계속
board-again = 다시 보기
board-close = 장애 재생 닫기
board-step-stopped = { $nodes } 꺼짐
    .says = { $nodes }의 응답이 끊겼지만 다른 노드는 아직 모릅니다.
board-step-cut-off = { $nodes } 고립
    .says = 실행 중이지만 과반수의 마스터와 통신할 수 없습니다.
board-step-fail = { $nodes } 장애 합의
    .says = { $seconds }초 시점에, 과반수의 마스터가 노드 타임아웃 동안 응답이 없었다고 확인합니다.
board-step-promoted = { $nodes } 승격
    .says = { $seconds }초 시점에 마스터 과반수의 표를 얻었습니다.
board-step-migrated = { $nodes } 이동
    .says = 여분의 레플리카가 레플리카 없는 마스터로 옮겨 갑니다.
board-step-served = 모든 키 정상
board-step-failed = 목표 미달
