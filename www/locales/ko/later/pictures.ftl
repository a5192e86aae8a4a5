# The pictures of lessons, and errors in a `view` block.

wrong-view-value = { $name }에 쓸 수 없는 값입니다: "{ $found }" (가능한 값: { $known })
wrong-view-slot = slot 뒤에는 0부터 16383까지의 숫자를 씁니다. 입력한 값: "{ $found }"

picture-highlighted = 강조됨
picture-server = 서버
picture-key = 키
picture-method = 설명
picture-tag-note = 이 부분만 해시
picture-checksum-note = 체크섬
picture-hash = { $key } 키의 슬롯은 { $slot }입니다
picture-hash-open = { $key } 키는 어디로 갈까요?
picture-hash-empty = 키에서 슬롯까지
picture-hosts = 호스트별 노드
picture-hosts-pairs = 화살표는 마스터에서 레플리카로 향합니다
picture-copies = { $master } 복제
picture-create-masters = 아직 할당된 슬롯이 없습니다
picture-create-slots = create는 마스터마다 범위를 하나씩 할당합니다
picture-create-draft = “Adding replica” 줄에 나온 배정
picture-create-final = create의 최종 배정
picture-create-swapped = create는 초안을 만든 뒤 레플리카를 맞바꿉니다
picture-vote = 투표
picture-voted = { $voter }: { $candidate }에 투표
picture-requests = 클라이언트와 각 서버의 키
picture-partition = 네트워크 파티션
picture-keys-unavailable = 키를 읽을 수 없습니다
picture-rejects = 모두 거부함
picture-published = 발행함
picture-received = 수신함
