# 콘솔의 셸: 대기 중인 명령과, 시뮬레이터가 터미널에 직접 알리는 내용.

shell-does-inspect = 컨테이너의 상태와 주소를 봅니다
shell-does-run = Compose 없이 컨테이너를 시작합니다
shell-does-network = 네트워크를 관리합니다. disconnect는 컨테이너의 연결을 끊습니다
shell-continue = 명령을 이어서 입력하거나 Ctrl-C를 누르세요
shell-queued = 명령 { $count }개가 앞 명령이 끝나기를 기다리고 있습니다. Ctrl-C를 누르면 취소됩니다.
shell-skipped-output = 붙여 넣은 내용 중 프롬프트가 없는 { $count }줄은 출력으로 보고 실행하지 않았습니다.
shell-paste-too-long = 실행하지 않았습니다. 한 번에 { $lines }줄, { $bytes }바이트까지만 대기할 수 있으니 나눠서 붙여 넣으세요.

shell-instead-benchmark = 키를 많이 쓰려면 for 반복문이나 키 탭을 사용하세요.
shell-instead-editor = 파일은 파일 패널에서 추가하고 수정하거나 cat > 파일 <<EOF로 만드세요.
shell-instead-partition = 모든 네트워크 장애를 없애는 iptables -F만, 한 줄에 단독으로 입력할 때 동작합니다. 장애를 만들려면 노드 메뉴의 격리나 docker network disconnect를 사용하세요.
shell-instead-watch = 반복문을 사용하세요: while true; do 명령; sleep 1; done
shell-instead-jq = docker inspect -f나 grep, awk를 사용하세요.
shell-instead-make = Makefile의 타깃에 적힌 명령을 직접 입력하세요.

shell-note-syntax = 셸이 읽을 수 없습니다. 문법 오류가 있거나, 시뮬레이션하지 않는 select나 coproc을 사용했습니다.
shell-note-limit = Slotlab의 한도를 넘었습니다: { $unit ->
        [work] 텍스트 프로그램이나 패턴 하나에 { $max }단계
        [bytes] 텍스트 하나에 { $max }바이트
        [words] 범위나 배열 하나에 { $max }개
        [columns] 서식을 지정한 값 하나에 { $max }칸
        [levels] 중첩 { $max }단계
        [yes] yes의 출력 { $max }줄
        [networks] 네트워크 { $max }개
       *[steps] 스크립트 하나에 { $max }단계
    }.
shell-note-hidden-files = 서버가 { $max }개를 넘으면 Slotlab은 실행 중인 서버의 nodes.conf를 그 컨테이너 안에서만 보여 줍니다.
shell-note-ls = ls -l: 소유자, 크기, 날짜는 시뮬레이션하지 않습니다.
shell-note-skipped = { $line }: 시뮬레이션하지 않으며 여기서는 필요하지 않아 건너뜁니다.
shell-note-built = 이미지가 준비되었습니다. 빌드 출력은 시뮬레이션하지 않습니다.
shell-note-background = 터미널이 하나뿐이어서 서버를 백그라운드로 실행합니다.
shell-note-attached = 여기에는 터미널이 하나뿐이므로 컨테이너는 백그라운드에서 계속 실행됩니다. 로그를 계속 보려면 docker compose logs -f를 실행하세요.
shell-note-editor = 편집기는 시뮬레이션하지 않습니다. { $path } 파일에는 글에 나온 내용이 들어 있습니다.
shell-note-data-file = { $path }: 이 변경은 시뮬레이션하지 않습니다. 서버를 중지한 뒤 파일을 수정 또는 삭제하거나 CLUSTER RESET을 사용하세요.
shell-note-follow = logs -f: 여기서는 로그를 계속 따라가지 않습니다. 지금까지의 내용만 표시합니다.
shell-note-log-limit = 이 로그는 마지막 2,000줄 정도만 남아 있습니다.
shell-note-waiting = { $name } 컨테이너가 5분이 지나도록 의존하는 서비스를 기다리고 있습니다.
shell-note-containers = 실습 하나에는 서버를 { $limit }개까지 둘 수 있습니다.
shell-note-port = 이 실습의 다른 컨테이너가 그 포트를 쓰고 있습니다. 처음부터 시작하려면 docker compose down을 실행하거나 실습 목록에서 빈 실습을 고르세요.
shell-note-create-again = 클러스터가 이미 있으므로, 클러스터를 만드는 컨테이너는 실제 Docker에서처럼 “is not empty” 오류를 냅니다. 처음부터 다시 하려면 먼저 docker compose down -v를 실행하세요.

procedure-empty = 스크립트에 명령이 없습니다.
procedure-too-large = 스크립트가 { $max } KiB보다 큽니다.
procedure-syntax = 스크립트 { $line }번째 줄에 문법 오류가 있거나 시뮬레이션하지 않는 문법이 있습니다.
procedure-not-simulated = 스크립트 { $line }번째 줄에 시뮬레이션하지 않는 기능이 있습니다: “{ $what }”
procedure-input = 스크립트 { $line }번째 줄이 입력을 기다립니다. --cluster-yes 같은 옵션이나 파이프로 답을 전달하세요.
procedure-never-ends = 스크립트가 끝나지 않아 { $line }번째 줄에서 중단했습니다. 시뮬레이션 시간 { $minutes }분, 프로그램 실행 { $calls }회까지 허용하며, 반복문은 대기 없이 계속 돌 수 없습니다.
procedure-failed = 스크립트가 { $line }번째 줄에서 종료되었습니다(종료 코드 { $code }).
procedure-failed-with = 스크립트가 { $line }번째 줄에서 종료되었습니다(종료 코드 { $code }): { $output }
procedure-gap-deletes = { $place }: { $node } 노드의 시작 명령이 데이터나 클러스터 상태를 지우거나 덮어씁니다({ $what }). 재시작할 때 생기는 이 손실은 시뮬레이션하지 않습니다. 해당 단계를 빼세요.
procedure-gap-starts-once = { $place }: { $node }의 시작 명령은 처음에만 동작하므로 재시작하면 실패합니다. mkdir -p처럼 다시 실행해도 되는 명령을 쓰세요.
procedure-gap-tmpfs = { $place }: { $node } 노드는 파일을 메모리에 저장합니다({ $what }). 재시작할 때 생기는 파일 손실은 시뮬레이션하지 않습니다. 볼륨을 사용하세요.
procedure-gap-storage = { $place }: { $node } 노드의 데이터와 nodes.conf가 같은 볼륨에 있지 않습니다({ $what }). 둘 중 하나만 사라지는 경우는 시뮬레이션하지 않습니다. 한 볼륨에 두세요.
procedure-gap-shared = { $place }: { $node } 노드가 다른 서버와 데이터 파일을 공유합니다({ $what }). 재시작하면 다른 샤드의 데이터를 읽을 수 있으며 이는 시뮬레이션하지 않습니다. 노드마다 별도의 디렉터리를 쓰세요.
procedure-gap-setting = { $place }: { $node } 노드에 결과를 바꿀 수 있지만 시뮬레이션하지 않는 설정이 있습니다: “{ $what }”
procedure-gap-versions = { $place }: 이 버전들 사이의 스냅샷 호환성은 시뮬레이션하지 않아({ $what }) 레플리카가 동기화할 수 있는지 알 수 없습니다. 모든 노드의 버전을 맞추세요.

block-skipped-install = Redis를 설치하는 명령이어서 실행하지 않습니다.
block-wait-comment = { $count }초 대기
block-skipped-login = 이 셸에는 사용자가 하나뿐이어서 실행하지 않습니다.
block-skipped-network = 이 네트워크를 쓰는 곳이 없어서 실행하지 않습니다.
block-skipped-placeholder = 값을 채워야 할 자리가 있어서 실행하지 않습니다.
block-skipped-repeated = 바로 다음에 같은 명령이 출력과 함께 나오므로 실행하지 않습니다.
shell-note-create-cluster = Redis의 create-cluster 스크립트는 이 랩에 없습니다. “start” 대신 실행하세요: for p in {"{"}30001..30006{"}"}; do redis-server --port $p --cluster-enabled yes --cluster-config-file nodes-$p.conf --daemonize yes; done
    “create” 대신 실행하세요: redis-cli --cluster create 127.0.0.1:{"{"}30001..30006{"}"} --cluster-replicas 1
