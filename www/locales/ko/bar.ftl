### The playground’s bar, and the menu More.

bar-name = 클러스터 조작
bar-nodes = 노드
bar-keys = 키
bar-failures = 장애
bar-column = 조작 패널
more-lab = 현재 실습 환경
more-explore = 살펴보기
more-node = 노드 상세 정보
more-client = 클라이언트 설정
more-tour = 둘러보기
address-unknown-tab = tabs 옵션의 “{ $name }”에 해당하는 탭이 없습니다. 탭: nodes, keys, failures.
