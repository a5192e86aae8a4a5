# The application panel, and replays with one change.

application = 애플리케이션
application-close = 애플리케이션 패널 닫기
application-library = 클라이언트 라이브러리
application-pick = 라이브러리 선택…
application-built-in = Slotlab 기본 클라이언트
application-standalone = 클러스터 미지원 클라이언트
application-option = 옵션
application-on = 켬
application-off = 끔
application-settings = 설정
application-copy = 복사
application-copied = 복사됨
application-was-run = 이 형태의 코드는 실제 서버에서 실행해 확인했습니다.
application-not-run = 이 코드는 실제 서버에서 실행해 보지 않았습니다.
application-errors = 호출한 코드가 받은 오류
application-other-errors = 그 밖의 오류
application-kill = { $node } 강제 종료
application-freeze = { $node } 정지
application-freeze-briefly = { $node } { $span } 동안 정지
application-started = 애플리케이션이 쓰기를 시작합니다 ({ $client })
application-none = 애플리케이션에서는 어떻게 보일까요?
application-stopped = 애플리케이션이 종료되었습니다.
application-writing = 애플리케이션이 데이터를 쓰고 있습니다.
application-failing = 애플리케이션의 일부 쓰기가 성공하지 못하고 있습니다.
application-cluster-down = 클러스터가 아직 복구되지 않았습니다.
application-stuck = 클러스터는 복구됐지만
    애플리케이션은 아직 복구되지 않았습니다.
application-recovered = 애플리케이션이 쓰기를 재개했습니다.
application-unaffected = 실패하거나 지연된 호출이 없습니다.
application-choose = 클라이언트 라이브러리를 고르면 애플리케이션이 쓰기를 반복합니다.
application-choose-after = 클라이언트 라이브러리를 고르면 같은 장애를 그 라이브러리로 다시 실행합니다.
application-try = 호출은 한 번에 하나씩 보냅니다. 마스터를 강제 종료하거나 정지하고, 쓰기가 재개되기까지 얼마나 걸리는지 확인해 보세요.
application-no-map = 이 클라이언트에는 슬롯 맵이 없습니다. 노드 하나에만 접속하며 `MOVED`를 오류로 그대로 전달합니다.
application-no-master = { $old }의 슬롯을 사용할 수 없습니다. 이 구간은 클라이언트 설정으로 줄일 수 없습니다.
application-downtimes = 중단 시간은 클러스터가 { $cluster }, 애플리케이션이 { $application }입니다.
application-map-current = 클라이언트의 슬롯 맵은 이제 { JOSA($new, "을", "를") } 가리킵니다.
application-map-stale = 클라이언트의 슬롯 맵이 아직 { $new } 대신 { JOSA($old, "을", "를") } 가리킵니다.
application-dead = 종료된 마스터는 `MOVED`를 보내지 않습니다.
application-frozen = 정지된 마스터는 `MOVED`를 보내지도, 연결을 끊지도 않습니다.
application-cut-off = { JOSA($old, "은", "는") } 격리되어 있어 새 마스터를 알려 주지 못합니다.
application-reload-due = 다음 갱신은 { $span } 뒤입니다.
application-no-reload = 예정된 주기적 갱신도 없습니다.
application-waits-reply = 호출 하나가 { $span }째 { $node }의 응답을 기다립니다.
application-waits-queued = 호출 하나가 { $span }째 { $node }의 대기열에 있습니다.
application-waits-dropped = 호출 하나가 클라이언트가 버린 명령을 { $span }째 기다립니다.
application-waits-refresh = { $span } 전에 시작한 호출이 슬롯 맵을 기다립니다.
application-waits-retry = { $span } 전에 시작한 호출이 아직 시도 중입니다.
application-downtime = 애플리케이션 중단
application-over = { $span } 이상
application-unknown = 알 수 없음
application-was-down = 애플리케이션은 { $span } 동안 중단되었습니다.
application-is-down = 애플리케이션은 아직 복구되지 않았습니다.
application-not-measured = 애플리케이션의 중단 시간은 알 수 없습니다.
application-log-waiting = 애플리케이션이 1초째 기다리고 있습니다: { $command }
application-log-twice = 재시도한 쓰기가 중복 적용되었습니다: { $command }
application-log-applied = 실패로 보고된 쓰기가 실제로는 적용되었습니다: { $command }
application-flag-count = { $flag ->
    [twice] 중복 적용
    [applied] 실패했지만 적용
   *[waiting] 대기 중
    } { $count }
application-flag-row = { $flag ->
    [twice] 중복 적용된
    [applied] 실패했지만 적용된
   *[waiting] 아직 대기 중인
    } 쓰기
application-flag-note = 쓰기 { $count }건이 { $flag ->
    [twice] 중복 적용되었습니다.
    [applied] 실패로 보고되었지만 적용되었습니다.
   *[waiting] 아직 대기 중입니다.
    }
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
replay-unknown = 재실행할 수 없는 값입니다: “{ $name }”. client:라이브러리, node-timeout:밀리초(100–600000), server:버전, other-side 중 하나를 쓰세요.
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
