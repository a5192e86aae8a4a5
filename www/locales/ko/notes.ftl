### 준비된 실습 파일의 주석: 파일의 `#= create` 줄이 여기의 note-create 문장이 됩니다.
### 어느 언어에서나 줄 수가 같도록 한 줄씩 씁니다.

note-tutorial = 한 머신에서 Redis 서버 6대를 클러스터 하나로 묶습니다. 자유롭게 고친 뒤 다시 부팅해 보세요.
note-six-ports = 서버 6대가 모두 이 컨테이너의 네트워크를 쓰므로, 포트도 모두 여기서 공개합니다.
note-shared-network = 아래 서버들처럼 redis-master-1의 네트워크를 함께 쓰며, 그 컨테이너가 멈추면 네트워크를 잃습니다.
note-create = 한 번만 실행됩니다. 서버들을 서로 연결하고, 슬롯을 나누고, 레플리카를 정합니다.
note-create-network = 같은 네트워크 안이라서 127.0.0.1로 서버에 접속할 수 있습니다.
note-create-waits = 아래 컨테이너가 모두 시작된 다음 실행됩니다. Redis가 이미 응답한다는 보장은 없습니다.
note-create-says-yes = 서버가 뜨도록 3초 기다린 뒤, 배치 계획에 “yes”라고 답합니다.
note-create-without-replicas = --cluster-replicas가 없으면 노드 3개가 모두 마스터가 됩니다.
note-three-hosts = 머신 3대에 서버가 2개씩 있습니다: 10.10.1.x, 10.10.2.x, 10.10.3.x
note-three-hosts-try = 해 보기: host-1a와 host-1b의 네트워크를 함께 끊어 첫 번째 머신이 고립된 상황을 만들어 보세요.
note-three-masters = 마스터만 3개이고, 자리를 이어받을 레플리카가 없습니다.
note-three-masters-try = 해 보기: 하나를 강제 종료하고 나머지 둘에 키를 요청해 보세요. 그다음 cluster-require-full-coverage no를 넣고 다시 부팅해 보세요.
note-three-zones = 가용 영역 3개(10.20.1.x, 10.20.2.x, 10.20.3.x)에 호스트 6대가 있습니다. 이름은 lab.json에 있습니다.
note-three-zones-try = 해 보기: “장애 분석”을 열어 어느 가용 영역의 장애를 견디는지, 나머지는 어떻게 고치는지 확인해 보세요.
note-conf-no-migration = Redis는 가용 영역을 고려하지 않고 남는 레플리카를 옮기므로 이 기능을 꺼 둡니다.
note-bus-port = 이 클러스터는 만들어지지 않습니다. create가 끝없이 기다리는데, 원인은 “ports”에 있습니다.
note-bus-port-try = 해 보기: 노드끼리 대화하는 포트도 노드마다 공개하고 다시 부팅해 보세요.
note-announce = 다른 노드와 클라이언트에게 자기 주소가 아니라 호스트의 주소를 알립니다.
note-conf-cluster = 클러스터 모드입니다. 이 줄이 없으면 평범한 단독 Redis로 실행됩니다.
note-conf-file = 노드가 클러스터에 대해 아는 것을 적어 두는 파일입니다. 손으로 고치지 않습니다.
note-conf-timeout = 노드가 이 시간(밀리초) 넘게 응답하지 않으면 장애를 의심합니다(PFAIL).
note-conf-aof = 쓰기를 디스크에도 남겨, 재시작해도 데이터가 그대로 있습니다.
note-by-hand = 서로 모르는 서버 6대입니다. 아직 클러스터가 없습니다.
note-by-hand-try = 해 보기: redis-cli --cluster create에 주소 6개와 --cluster-replicas 1을 붙여 실행해 보세요.
note-shared-with-node-1 = 아래 서버들처럼 node-1의 네트워크를 함께 씁니다.
