### 진행 속도와 타임라인, 장애의 단계.

## 속도와 시계

speed-auto = 자동
speed-auto-says = 중요한 순간은 천천히
time-waits = 시작 대기 중
time-stands = 일시 정지
time-slow-motion = 느린 화면
time-magnified = { $times }배 느리게
notice-nothing-ahead = 지금 상태로는 더 일어날 일이 없습니다. 노드를 시작하거나 종료하거나, 네트워크를 끊거나 복구해 보세요.

## 단계

chapters = 이 장애의 단계
chapter-go = { $name }, { $at }초
part-silence = 무응답
part-cut-off = 격리
part-handover = 승격 요청
part-suspected = 장애 의심
part-agreed = 장애 확정
part-votes = 투표
part-promoted = 승격
part-served = 서비스 재개
part-migrated = 레플리카 이동
part-stepped-down = 레플리카로 전환
part-returned = 복귀
voters = 투표권이 있는 마스터

## 타임라인

timeline-empty = 장애가 나면 여기에 표시됩니다
lens-near = 마지막 장애를 확대해서 보기
lens-all = 전체 보기
writes = 쓰기
writes-fine = 성공 { $count }
writes-redirected = 리다이렉션 { $count }
writes-refused = 거부 { $count }
writes-unanswered = 응답 없음 { $count }
writes-lost = 유실 { $count }

## 장애 요약

card-noticed = { JOSA($first, "이", "가") } 장애를 의심하기까지 (노드 타임아웃 { $timeout })
card-agreed = { JOSA($agreers, "이", "가") } { JOSA($of, "을", "를") } 장애로 판정하기까지
card-voted = { JOSA($by, "이", "가") } { $voters }의 표를 받기까지
card-took-over = { JOSA($by, "이", "가") } 이어받기까지
card-without-service = 서비스 중단: { $slots }
card-waited = 쓰기 대기: { $slots }
card-all-refused = 클러스터 전체 중단
card-why-noticed = PING을 보내고 { $timeout } 동안 응답이 없으면 장애를 의심합니다. 노드를 차례로 확인하기 때문에 타임아웃의 절반까지 더 걸릴 수 있습니다.
card-why-agreed = 마스터들은 주기적으로 주고받는 메시지에 응답 없는 노드의 정보를 실어 보냅니다. 마스터 { $masters }개 중 { $needed }개가 같은 판단을 할 때까지 걸린 시간입니다.
card-why-voted = { $election ->
        [immediate] 이 레플리카는 대기 시간 없이 바로 투표를 요청했습니다.
        [usual] 레플리카는 투표를 요청하기 전에 0.5~1초 기다립니다. 그동안 모두가 장애를 알게 되고, 데이터를 가장 많이 복제한 레플리카가 먼저 나섭니다.
       *[other] 레플리카는 모든 노드가 장애를 알 수 있도록 잠시 기다린 뒤 투표를 요청합니다. 순위가 낮을수록 더 오래 기다립니다.
    }
card-why-outage = 다른 노드들이 장애를 알아채고, 합의하고, 투표를 마치거나 원래 마스터가 돌아올 때까지 이 슬롯에는 응답할 노드가 없습니다.
card-why-all = 장애로 판정된 마스터를 이어받은 노드가 없는 동안에는 나머지 노드도 명령을 거부합니다. cluster-require-full-coverage를 no로 설정하면 거부하지 않습니다.
card-refused = 거부된 쓰기
card-unanswered = 응답 없는 쓰기
card-lost = 응답 후 유실된 쓰기
card-lost-unknown = 아직 알 수 없음
card-keys = 이 슬롯 범위에 명령어로 쓴 키
card-keys-found = { $all }개 중 { $found }개 보존
card-start = { $who } 다시 시작
card-resume = { $who } 계속 실행
card-client = 내 클라이언트 라이브러리로 실험
card-replay = 하나만 바꿔 재실행
card-copy = 텍스트 복사
card-again = 느리게 다시 보기
card-still-there = 키가 아직 남아 있을까요?
open-diagnosis = 진단 보기
card-run = 실행:

## 화면 읽기 프로그램에 바로 알릴 일

urgent-down = 클러스터가 멈췄습니다. 서비스되는 슬롯이 없습니다.
urgent-ok = 클러스터가 다시 정상입니다. 모든 슬롯이 서비스됩니다.
urgent-lost = 응답까지 받은 쓰기가 유실됐습니다.

## A change of ownership in the log

log-owns-range = { JOSA($who, "이", "가") } 슬롯 { $first }–{ $last }의 담당이 { $to }임을 알게 됩니다
log-owns-slots =
    { JOSA($who, "이", "가") } { $count ->
        [1] 슬롯 { $first }
       *[other] 슬롯 { $first } 등 { $count }개
    }의 담당이 { $to }임을 알게 됩니다
