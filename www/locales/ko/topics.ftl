### Topics, views, the narration’s pace and the notes above it.

topic-build = 클러스터 구성
topic-what-if = 장애 분석
views = 보기
view-ring = 링
view-hosts = 호스트
view-slots = 슬롯
view-beliefs = 노드별 판단
view-sequence = 메시지 순서
view-requests = 요청
view-as-text = 표로 보기
view-save = SVG로 저장
side-tabs = 사이드 패널
side-text = 설명
key-views = 보기 전환
address-bad-seed = “seed”는 0부터 18446744073709551615까지의 정수여야 합니다.
address-unknown = 주소의 “{ $name }”에 해당하는 주제나 보기가 없습니다. 주제: hash, build, failover, what-if. 보기: ring, hosts, slots, beliefs, sequence, requests.
state-preview = 미리 보기
state-not-created = 아직 생성 전
state-create-steps = 생성 과정
ask-why = 왜?

pace-next = 다음
pace-read = 자동으로 진행
pace-quick = 더 빠르게
pace-step = 한 단계씩 보기

drain = 슬롯을 옮기고 제거

hint-lost-in-takeover = 쓰기 { $count }건이 유실되었습니다: `{ $writes }`. { JOSA($old, "은", "는") } 성공으로 응답했지만, { JOSA($new, "이", "가") } 그 데이터를 받지 못한 채 슬롯을 이어받았습니다.
hint-was-lost = [성공 응답을 받은 쓰기](acknowledged-write) { $count }건이 유실되었습니다: `{ $writes }`.
hint-shared-network = { JOSA($other, "은", "는") } 중지된 컨테이너 { $owner }의 네트워크를 사용하므로 연결할 수 없습니다(이런 노드 { $count }개). { JOSA($owner, "을", "를") } 시작한 뒤 이 노드들도 다시 시작해야 합니다.
hint-data-removal = RDB·AOF 파일의 삭제와 이동은 시뮬레이션하지 않습니다. 노드의 데이터를 지우려면 “디스크 유실”을 사용하세요.
hint-eviction-samples = { $who } 노드의 maxmemory-samples 값이 더 크지만, Slotlab은 키를 축출할 때 최대 { $max }개만 샘플링합니다.
hint-removed = { $who } 노드를 클러스터에서 제거했습니다. 프로세스는 슬롯 없이 혼자 실행 중입니다.
hint-side = 클라이언트 위치
hint-side-rest = 나머지 노드 쪽
hint-side-behind = { $who } 쪽
hint-write-now = 시간이 멈춰 있습니다. 마스터는 아직 단절을 모르고 쓰기를 받습니다. 키를 저장한 뒤 재생을 누르세요.
hint-write = { $command } 실행
