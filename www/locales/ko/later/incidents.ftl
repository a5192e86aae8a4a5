incident-on-call = 온콜
incident-offer = 그림 없이 경보와 콘솔만 주어집니다. 원인을 찾아 복구한 뒤, 실제로 무슨 일이 있었는지 확인하세요.
incident-solved-count = 원인 { $of }가지 중 { $count }가지를 해결했습니다. 놓친 원인은 더 빨리 다시 나옵니다.
incident-first = 첫 장애 대응하기
incident-next = 다음 장애
incident-continue = 장애 대응 계속하기
incident-keywords = incident on-call oncall diagnos troubleshoot runbook 온콜 당직 진단 트러블슈팅 런북 인시던트
incident-unknown = 장애 링크는 ?incident=4821처럼 정수로 끝나야 합니다.
incident-runbook = 런북
incident-runbook-print = 런북 인쇄
incident-column = { $key ->
    [symptom] 증상
    [command] 명령
    [evidence] 근거
    [repair] 복구
   *[cause] 원인
}
incident-cause = { $key ->
    [hot-hash-tag] 특정 해시 태그에 키 쏠림
    [full-master] 큰 키로 가득 찬 마스터
    [unassigned-slot] 할당되지 않은 슬롯
    [open-slot] 이동 중에 멈춘 슬롯
    [lost-shard] 마스터와 레플리카 동시 다운
    [lost-majority] 마스터 과반수 상실
    [frozen-master] 응답 없이 멈춘 마스터
    [blocked-bus-port] 막힌 버스 포트
    [wrong-address] 잘못된 announce 주소
   *[stale-slot-map] 클라이언트의 낡은 슬롯 맵
}

incident-alert-label = 경보
incident-alert = 결제의 { $percent }%가 실패합니다
incident-alert-none = 실패한 결제가 없습니다
incident-first-failure = 첫 실패 시각은 { $at }입니다. { $client }의 최근 오류:
incident-no-reply = 응답 없음
incident-error-rate = { $percent }% 실패
incident-no-writes = 아직 쓰기 없음
incident-wait = { $seconds }초 기다리기
incident-copy-link = 링크 복사
incident-task-tab = 경보와 진단
incident-task-broken = 조건을 위반했습니다
incident-task-cause = 이제 원인 답하기
incident-task-left = 남은 일 보기
incident-node = 명령을 보낼 노드
incident-give-up = 포기하기

incident-debrief = 사후 분석
incident-solved = 해결했습니다. 그림은 지난 과정을 다시 보여 줍니다.
incident-unsolved = 해결하지 못했습니다. 그림은 지난 과정을 다시 보여 줍니다.
incident-nodes = 원인이 된 노드는 { $nodes }입니다.
incident-outage = 결제는 경보 { $before } 전부터 실패했고, 마지막 실패는 경보 { $after } 후였습니다.
incident-cost = 경보 후 실패한 쓰기 { $failed }건, 유실·삭제되거나 손상된 키 { $keys }개.
incident-evidence = 가장 짧은 진단:
incident-repair = 복구 예:
incident-again = 다시 해 보기

wrong-evidence-line = "$ 명령 => 표시할 텍스트" 형식으로 쓰세요
wrong-runbook = runbook 블록에는 symptom:, command:, evidence:, repair: 네 줄이 필요합니다
verify-no-evidence = "{ $detail }"의 출력에 표시할 텍스트가 든 줄이 없습니다
