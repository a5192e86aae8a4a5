### The diagnosis of a pasted cluster or a project in `slotlab check`.

outage-state = 클러스터가 이미 중단된 상태입니다(원인: { $causes }).
    .partly = 슬롯 16384개 중 { $count }개가 중단되었습니다(원인: { $causes }).
    .requests = 일부 요청이 실패합니다(원인: { $causes }).
    .at-risk = 모든 슬롯이 응답하지만 클러스터에 문제가 있습니다({ $causes }).
    .listed = 붙여 넣은 내용에 장애가 나타납니다.
outage-not-reproduced = 이 클러스터의 복사본은 정상 동작하므로 원인을 알 수 없습니다.
outage-ask = 응답하지 않는 마스터는 중지된 것으로 가정합니다. 아직 실행 중이라면 그 노드의 CLUSTER NODES도 붙여 넣으세요.
    .owner = --cluster check는 연결할 수 없는 마스터를 출력에서 뺍니다. 그런 마스터가 이 슬롯을 갖고 있다면 슬롯 할당은 실패합니다. 먼저 CLUSTER NODES를 붙여 넣으세요.
    .noaddr = noaddr는 마스터의 주소에서 다른 노드 ID가 응답했다는 뜻입니다. 그 마스터가 nodes.conf 없이 재시작했다면 CLUSTER MEET으로는 슬롯이 돌아오지 않고, 레플리카도 이미 비어 있을 수 있습니다. 그 서버에서 CLUSTER MYID를 확인하세요.
    .replica = 원인을 확인하려면 레플리카의 INFO replication과 CONFIG GET cluster-* 출력도 붙여 넣으세요.
    .addresses = 어느 쪽인지 확인하려면 각 CLUSTER NODES를 redis-cli -h 명령과 함께 붙여 넣거나 kubectl get pods -o wide 출력을 추가하세요.
    .all = 모든 노드의 CLUSTER NODES, CLUSTER INFO, INFO 출력을 각 redis-cli 명령과 함께 붙여 넣으세요.
outage-more = 같은 종류의 문제가 { $count }건 더 있습니다(--verbose).
outage-remedies = 복사본에서 시험한 복구 방법(결과가 좋은 순):
    .incomplete = 복사본을 매번 복구한 방법은 없습니다. 시험한 방법:
    .none = 이 문제에 시험해 볼 복구 방법이 없습니다.
outage-assumptions = 가정:
    .listing = 붙여 넣은 내용(CONFIG GET)에도 --conf에도 없는 설정은 기본값입니다.
    .project = 복사본에는 프로젝트와 --setup이 쓴 키만 있습니다. 복사본에서 유실이 없어도 실제 데이터는 유실될 수 있습니다.
outage-not-saved = { $file } 파일은 만들지 않았습니다. 각 복구 방법의 가정을 확인한 뒤 직접 선택하세요.
