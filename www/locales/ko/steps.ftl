### 첫 화면과 그 단계.

lead = 진행 상황
steps-title = 첫 단계
steps-nth = { $of }단계 중 { $nth }단계
steps-intro = 브라우저에서 직접 다뤄 보는 Redis Cluster 시뮬레이터입니다. [마스터](master) { $masters }개가 모든 키를 나누어 맡고, 마스터마다 장애 시 역할을 이어받을 [레플리카](replica)가 있습니다.
steps-at = { $key } 키가 { $master } 노드의 슬롯에 해시되어 저장됐{ $replicas ->
    [0] 습니다
   *[other] 고, 레플리카 { $replica }에도 복사본이 있습니다
  }
steps-gone = { $key } 키가 있던 { JOSA($master, "이", "가") } 꺼졌습니다
steps-replaced = { $key } 키가 있던 { $master }의 역할을 다른 노드가 이어받았습니다
steps-back = 이제 { $key } 키는 { $successor }에 있습니다
steps-over = 마스터가 꺼져도 { $key } 키는 남았습니다
step-write = 키 저장하기
step-write-says = 아래 프롬프트에 직접 입력하거나 버튼을 누르세요.
step-kill = 키가 저장된 마스터 강제 종료하기
step-kill-says = { $replicas ->
    [0] { $master }에는 동기화된 레플리카가 없습니다. 키는 어떻게 될까요?
   *[other] { JOSA($master, "이", "가") } 꺼지면 어떻게 될까요?
  }
step-see = 누가 이어받는지 보기
step-see-waits = 남은 노드들이 장애를 알아채고, 합의하고, 투표합니다.
step-see-reads = { JOSA($successor, "이", "가") } 이어받았습니다. 키가 아직 있을까요?
step-run = 실행
step-kill-button = { $master } 강제 종료
step-done = 완료
steps-close = 안내 닫기
step-connect = 먼저 서버 이름을 아는 컨테이너 안에서 접속하기
step-log-in = 먼저 비밀번호로 접속하기
steps-more = 더 해 볼 것
steps-lessons = 학습으로 이어 가기
steps-course = 코스로 이어서 배우기
steps-next = 다음 단계
steps-welcome =
    브라우저에서 다뤄 보는
    Redis Cluster 시뮬레이터
steps-cluster = [마스터](master) { $masters }개가 모든 키를 나누어 맡고, 마스터마다 장애 시 역할을 이어받을 [레플리카](replica)가 있습니다.
application-to-options = 옵션
