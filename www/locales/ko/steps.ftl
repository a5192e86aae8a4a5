### 첫 화면과 그 단계.

lead = 진행 상황
steps-nth = { $of }단계 중 { $nth }단계
steps-intro = 브라우저에서 직접 다뤄 보는 Redis Cluster 시뮬레이터입니다. [마스터](master) { $masters }개가 모든 키를 나누어 맡고, 마스터마다 장애 시 역할을 이어받을 [레플리카](replica)가 있습니다.
steps-welcome = 브라우저에서 다뤄 보는 Redis Cluster 시뮬레이터입니다.
steps-holds = 키 { $number }개를 가진 { JOSA($master, "이", "가") } 꺼지면 어떻게 될까요?
steps-unavailable = { $count ->
    [0] 지금은 접근할 수 없는 키가 없습니다.
   *[other] 지금은 키 { $number }개에 접근할 수 없습니다.
  }
steps-rejected = 살아 있는 마스터도 요청을 거부해 키 { $number }개에 접근할 수 없습니다.
steps-served = { $master } 대신 { JOSA($successor, "이", "가") } 맡아 키 { $number }개를 모두 읽을 수 있습니다.
steps-lost = { JOSA($successor, "이", "가") } { $master }의 역할을 이어받았습니다. 정상 키 { $number }개, 유실 { $lost }개.
steps-finished = 둘러보기 완료
step-add = 키 추가하기
step-add-button = 키 { $count }개 추가
step-adding = 추가하는 중…
step-kill = 마스터 강제 종료하기
step-see = 서비스 재개 과정 보기
step-run = 실행
step-kill-button = { $master } 강제 종료
steps-close = 안내 닫기
steps-course = 코스로 이어서 배우기
hash-slot-number = 슬롯 { $slot }
