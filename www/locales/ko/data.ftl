### 링과 다른 보기에 표시하는 키.

data-keys = 키 { $number }개
data-keys-unknown = 키 수 모름
data-had = 종료 전 키 { $number }개
data-served = 키 { $number }개 서비스 중
data-unavailable = 접근 불가 { $number }
data-lost = 유실 { $number }
data-keys-lost = 키 { $number }개 유실
data-keys-unavailable = 키 { $number }개 접근 불가
    .own = 이 클라이언트는 키 { $number }개 접근 불가
data-add = 키 { $number }개 추가
data-spoken = 링: { $states }. 누르면 목록을 엽니다.
data-scale = 막대 하나에 키 최대 { $number }개
data-next = 다음
data-hot-key = 핫 키: 요청의 절반
data-spike = 모두 슬롯 { $slot }
    .note = 슬롯은 나눌 수 없습니다

## 노드 옆

data-share = 요청의 { $count }%
    .unit = 요청 비율
data-slots = 슬롯 { $number }개
data-not-serving = 요청 거부
data-only-copy = 유일한 사본
data-no-slots = 슬롯 없음
data-no-member = 클러스터 밖
data-fullest = 가장 많음

## 범례와 표

data-legend-key = 점 하나가 키 하나
    .short = 키 하나
data-legend-served = 서비스 중
    .short = 서비스 중
data-legend-unavailable = 접근 불가: 사본 있음
    .short = 접근 불가
data-legend-lost = 유실: 남은 사본 없음
    .short = 유실
data-legend-out-of-reach = 이 클라이언트는 접근 불가
    .short = 접근 불가
data-legend-counted = { $state } ({ $number })
data-legend-stayed = 그대로 있는 키
    .short = 그대로
data-legend-moved = 슬롯과 함께 옮긴 키
    .short = 옮긴 키
data-legend-preview = 미리 보기, 아직 추가 전
    .short = 미리 보기
data-table = 상태별 키 개수
    .slots = 슬롯
    .served = 서비스 중
    .unavailable = 접근 불가
    .lost = 유실

## 링 위

data-headline-pasted = 노드 목록에는 키 정보가 없습니다.
    .rest = 이 복사본은 빈 상태로 시작합니다.
data-headline-empty = 키가 없습니다.
    .rest = 키를 추가하면 해당 슬롯 자리에 나타납니다.
data-headline-slots = 모든 키는 슬롯 하나로 해시됩니다.
    .rest = 슬롯에 따라 저장할 마스터가 정해집니다.
data-headline-spread = 해싱이 키를 분산합니다.
    .rest = 마스터 { $masters }개에 키가 { $least }~{ $most }개씩 있습니다.
data-headline-spike = 슬롯 하나에 키 { $number }개가 몰렸습니다.
    .rest = 마스터를 늘려도 분산되지 않습니다.
data-headline-moved = 키의 슬롯은 바뀌지 않습니다.
    .rest = 슬롯의 담당이 바뀌면 키도 함께 옮겨집니다.
data-headline-traffic = 요청은 키가 있는 노드로 갑니다.
    .rest = 가장 바쁜 노드가 { $share }%를 처리합니다.
data-headline-hot = 요청의 { $share }%가 샤드 하나에 몰립니다.
    .rest = 핫 키가 { $replicas ->
        [0] { $node }에
       *[other] { JOSA($node, "과", "와") } 그 레플리카에
    } 있습니다.
data-headline-served = 모든 키를 읽을 수 있습니다.
    .rest = { JOSA($node, "은", "는") } 응답하지 않지만 다른 노드에 키가 있습니다.
data-headline-unavailable = 접근 불가는 유실이 아닙니다.
    .rest = 모든 키의 사본이 메모리나 디스크에 남아 있습니다.
data-headline-unavailable-and-lost = 키 { $number }개에 접근할 수 없습니다.
    .rest = 이와 별도로 { $lost }개가 유실되었습니다.
data-headline-flagged = { JOSA($node, "은", "는") } 돌아왔지만 아직 FAIL입니다.
    .rest = 슬롯이 있으면 노드 타임아웃의 2배 동안 유지됩니다.
data-headline-failed = 최근에 실패한 요청이 있습니다.
    .rest = 실패한 { $share }%만큼 노드별 처리 비율이 낮게 나옵니다.
data-headline-missing = 키 { $number }개가 담당 마스터에 없습니다.
    .rest = 다른 노드에 사본이 있지만 클라이언트는 읽지 못합니다.
data-headline-lost = 키 { $number }개가 유실되었습니다.
    .rest = 메모리에도 디스크에도 사본이 없습니다.
