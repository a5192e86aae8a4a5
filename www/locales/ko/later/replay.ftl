# Replays with one change.

application = 애플리케이션
replay-original = 이번 실행
replay-replay = 재실행
replay-settings = 재실행에 쓴 설정
replay-watch = 재실행 보기
replay-keep = 재실행에서 이어 하기
replay-compare = 여러 시드로 비교
replay-close = 재실행 닫기
replay-on-version = 직전 장애를 { $version }에서 재실행
replay-kind = 바꿀 항목
replay-value = 재실행에 쓸 값
replay-kind-settings = 클라이언트 설정
replay-kind-library = 클라이언트 라이브러리
replay-kind-timeout = 노드 타임아웃
replay-kind-server = 서버 버전
replay-kind-coverage = 전체 커버리지
replay-kind-side = 클라이언트 위치
replay-staged = 화면에 표시할 실행
replay-computing = 시뮬레이션 중…
replay-downtime = 중단 시간
replay-cluster = 클러스터
replay-no-application = 애플리케이션 없음
replay-takes-over = { $node } 승격
replay-no-failover = 페일오버 없음
replay-unaffected = 영향 없음
replay-writes-again = 쓰기 재개
replay-waiting = 아직 { $node } 대기 중
replay-failing = 계속 실패
replay-client-action = 클라이언트 연결, 종료 또는 입력
replay-unchanged = 실행 중에 명령으로 시작하거나 설정한 노드에는 변경이 적용되지 않았습니다: { $list }
replay-no-incident = 재실행할 장애가 없습니다. 먼저 노드를 강제 종료하거나 정지하거나 격리하세요.
replay-no-sides = 클라이언트 위치는 네트워크 파티션에서만 바꿀 수 있습니다.
replay-unknown = 재실행할 수 없는 값입니다: “{ $name }”. client:라이브러리, node-timeout:밀리초(100–600000), server:버전, full-coverage:no, other-side 중 하나를 쓰세요.
replay-errors = 오류 { $count }건
replay-lost = 쓰기 { $count }건 유실
replay-skipped = 재실행하지 못한 동작 { $count }개: { $list }
replay-fault = { $node } { $fault ->
    [killed] 강제 종료
    [stopped] 종료
    [frozen] 정지
    [isolated] 격리
    [manual] 수동 페일오버
   *[unreachable] 통신 장애
    } 이후의 시간 (같은 시드)
