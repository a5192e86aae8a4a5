### Why the file in an embed's `src` cannot be opened.

source-failed = { $file } 파일을 열 수 없습니다. { $reason }
source-not-found = 파일을 찾지 못했습니다. 경로가 맞는지, 사이트에 파일이 배포되었는지 확인하세요.
source-http-error = 서버가 오류로 응답했습니다(HTTP { $status }).
source-unreachable = 다운로드에 실패했습니다. 연결을 확인하세요. 다른 사이트에 있는 파일에는 CORS 헤더가 필요합니다.
source-too-large = 파일 하나는 { $each }MB, 프로젝트 전체는 { $total }MB와 파일 { $count }개까지 열 수 있습니다.
source-unreadable = 원인: { $reason }.
source-unknown-kind = Compose 파일, Compose 파일이 든 zip, 과제, 저장된 실행 기록, redis-cli --cluster create의 출력 중 어느 것도 아닙니다.
source-no-servers = 실행할 수 있는 Redis 서버가 없습니다.
address-bad-create = “create”에는 lab, steps 또는 공유 기능이 만든 값 전체를 지정해야 합니다.
address-bad-step = 클러스터 생성 과정에 “{ $name }” 단계는 없습니다. 단계: { $all }.
