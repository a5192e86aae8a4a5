### 프로젝트 파일에 대한 진단: 무엇이 문제인지, 클러스터에 어떤 영향이 있는지, 어떻게 고치는지.

## 텍스트

diagnostic-file-too-large = 파일 크기가 { $bytes }바이트입니다. 최대 { $limit }바이트까지만 읽습니다.
    .meaning = 이 파일은 없는 것으로 취급합니다.
    .fix = 클러스터를 설명하는 부분만 붙여 넣으세요.
diagnostic-limit-exceeded = Slotlab의 한도를 넘었습니다: { $unit ->
        [ports] 서비스당 게시 포트 { $max }개
        [health-hours] 헬스 체크 간격 { $max }시간
        [stages] 빌드 단계 { $max }개
        [images] 이어서 빌드하는 이미지 { $max }개
        [image-bytes] 이미지당 파일 { $max }바이트
        [variable-bytes] docker exec에 전달하는 변수 { $max }바이트
        [lines] 생성된 설정 파일당 { $max }줄
        [includes] include 파일 { $max }개
        [levels] 변수 중첩 { $max }단계
       *[diagnostics] 진단 { $max }개
    }.
    .meaning = 한도를 넘는 부분은 여기서 생략됩니다. Docker와 Redis에는 이런 한도가 없습니다.
    .fix = 클러스터에 필요 없는 부분을 지우세요.
diagnostic-not-text = 이 줄에 텍스트가 아닌 바이트가 있습니다.
    .meaning = �로 표시되며, 의도한 값과 달라집니다.
    .fix = 파일을 UTF-8로 저장하세요.
diagnostic-invisible-character = { $character ->
        [utf16] 이 파일은 UTF-16으로 저장되어 있습니다.
        [bom] 이 줄에 편집기에서 보이지 않는 바이트 순서 표시(BOM, { $code })가 있습니다.
        [nbsp] 이 줄에 일반 공백처럼 보이는 줄바꿈 없는 공백({ $code })이 있습니다.
        [zero-width] 이 줄에 폭이 없어 보이지 않는 문자({ $code })가 있습니다.
       *[space] 이 줄에 일반 공백처럼 보이는 유니코드 공백({ $code })이 있습니다.
    }
    .meaning = 이 파일을 읽는 프로그램이 거부합니다. 실제 환경에서도 마찬가지입니다.
    .fix = { $character ->
        [utf16] BOM 없는 UTF-8로 저장하세요. 페이지에서는 파일을 한 번 수정해도 됩니다.
        [bom] BOM 없는 UTF-8로 저장하세요. 페이지에서는 파일을 한 번 수정해도 됩니다.
       *[other] 이 줄과 다른 줄의 공백을 다시 입력하세요. 웹 페이지에서 복사한 글에 흔히 섞여 들어옵니다.
    }
diagnostic-encoding-refused = { $encoding ->
        [utf16] 이 파일은 UTF-16으로 저장되어 있습니다.
       *[code-page] 이 파일은 UTF-8이 아니라 CP949 같은 Windows 코드 페이지로 저장되어 있습니다.
    }
    .meaning = 주석에만 해당하더라도 docker compose는 이 파일을 거부합니다. 여기서는 그대로 읽습니다.
    .fix = 파일을 UTF-8로 저장하세요.
diagnostic-yaml-fence = 이 줄은 YAML이 아니라 Markdown 코드 블록 표시(```)입니다.
    .meaning = docker compose가 이 파일을 거부합니다.
    .fix = 처음과 끝에 있는 코드 블록 표시를 지우세요.
diagnostic-yaml-first-line = 이 줄만 빼고 모든 줄이 들여쓰기되어 있습니다. 목록 안의 글을 복사하면 흔히 이렇게 됩니다.
    .meaning = docker compose가 이 파일을 거부합니다.
    .fix = 이 줄도 똑같이 들여 쓰거나, 다른 줄의 불필요한 들여쓰기를 지우세요.
diagnostic-yaml-broken = 문법 오류입니다: { $text }
    .meaning = 이 뒤는 읽을 수 없으므로 아무것도 만들지 않습니다.
    .fix = 이 줄이나 바로 윗줄에서 빠진 콜론, 따옴표, 괄호를 찾아보세요.
diagnostic-yaml-tab = 이 줄은 탭으로 들여쓰기되어 있습니다.
    .meaning = YAML은 공백만 허용하며, docker compose도 여기서 멈춥니다.
    .fix = 탭을 공백으로 바꾸세요.
diagnostic-yaml-too-deep = 중첩이 { $limit }단계를 넘습니다.
    .meaning = 여기서 읽기를 멈추고 아무것도 만들지 않습니다.
    .fix = compose 파일에는 이렇게 깊은 중첩이 필요 없습니다. 줄이세요.
diagnostic-yaml-bomb = 별칭, 변수, extends, include로 불러오는 값이나 파일이 { $limit }개를 넘습니다.
    .meaning = 페이지가 멈추지 않도록 여기서 읽기를 중단합니다.
    .fix = 더 작은 것을 가리키게 하세요.
diagnostic-duplicate-key = “{ $key }”가 두 번 나옵니다. 첫 번째는 { $first }번째 줄입니다.
    .meaning = docker compose는 이 파일을 거부합니다. 여기서는 나중 것을 씁니다.
    .fix = 둘 중 하나를 지우세요.
diagnostic-wrong-type = “{ $key }”에는 이 값을 쓸 수 없습니다. 필요한 형식: { $wanted }
    .meaning = 이 값은 무시됩니다.
    .fix = docker compose가 아는 형식으로 쓰세요.
diagnostic-create-output-incomplete = “{ $key }”에는 create가 출력한 M:, S: 줄이 든 파일을 지정해야 합니다. 노드 ID는 줄이면 안 됩니다.
    .meaning = 이 값은 무시됩니다.
    .fix = redis-cli --cluster create의 출력 전체를 그 파일에 저장하세요.
diagnostic-create-output-nodes = “{ $key }”의 출력에 나오는 노드가 이 프로젝트의 노드와 다릅니다.
    .meaning = 이 값은 무시됩니다.
    .fix = 출력의 주소와 포트를 create 명령과 비교해 보세요.
diagnostic-create-output-pairs = 이 프로젝트의 create로는 “{ $key }”에 적힌 짝이 나올 수 없습니다.
    .meaning = 이 값은 무시됩니다.
    .fix = --cluster-replicas, 노드 순서, “replicates” 뒤의 ID를 확인하세요.

## 변수

diagnostic-variable-missing = 변수 { JOSA($name, "이", "가") } 설정되어 있지 않습니다.
    .meaning = docker compose가 경고하듯 빈 문자열이 됩니다.
    .fix = .env에 설정하거나 “:-” 뒤에 기본값을 쓰세요.
diagnostic-variable-required = 변수 { JOSA($name, "은", "는") } 반드시 설정해야 합니다: { $text }
    .meaning = docker compose가 여기서 멈춥니다.
    .fix = .env에 설정하세요.
diagnostic-interpolation-broken = “{ $text }”는 변수가 아닙니다.
    .meaning = 그대로 두지만, docker compose는 거부합니다.
    .fix = 중괄호를 닫거나, 달러 기호라면 $$로 쓰세요.
diagnostic-env-line-broken = “{ $text }”는 이름=값 형식이 아닙니다.
    .meaning = 이 줄은 건너뜁니다.
    .fix = 이름=값 형식으로 쓰세요.
diagnostic-env-file-missing = 이 프로젝트에 { $file } 파일이 없습니다.
    .meaning = docker compose가 여기서 멈춥니다.
    .fix = 프로젝트에 파일을 추가하세요.

## compose 파일

diagnostic-no-compose-file = 프로젝트의 최상위 폴더에 docker-compose.yml이 없습니다.
    .meaning = 만들 것이 없습니다.
    .fix = docker-compose.yml 또는 compose.yaml 파일을 추가하거나, 콘솔에서 다른 파일을 지정하세요: docker compose -f 파일 up -d
diagnostic-source-missing = “{ $key }”에 적힌 { JOSA($file, "이", "가") } 여기에 없습니다.
    .meaning = docker compose는 프로젝트를 거부합니다. 여기서는 그 파일의 내용을 빼고 읽습니다.
    .fix = 파일을 추가하거나 경로를 고치세요. 경로는 이 줄이 있는 파일의 폴더를 기준으로 합니다.
diagnostic-create-output-missing = “{ $key }”에 적힌 { JOSA($file, "이", "가") } 여기에 없습니다.
    .meaning = 노드 ID와 짝이 고정되지 않습니다.
    .fix = 파일을 추가하거나 경로를 고치세요. 경로는 이 줄이 있는 파일의 폴더를 기준으로 합니다.
diagnostic-source-circle = { JOSA($name, "이", "가") } 결국 자기 자신을 불러옵니다.
    .meaning = docker compose는 프로젝트를 거부합니다. 여기서는 이 줄에서 순환을 끊습니다.
    .fix = 순환을 이루는 “extends”나 “include” 하나를 지우세요.
diagnostic-path-outside = { $path } 경로는 프로젝트 밖에 있어 여기서는 볼 수 없습니다.
    .meaning = 여기서는 컨테이너가 이 파일 없이 시작합니다. 실제 환경에서는 정상일 수 있습니다.
    .fix = 파일을 프로젝트에 추가하고 ./redis.conf 같은 상대 경로를 쓰세요.
diagnostic-path-guessed = { $path } 경로는 여기서 볼 수 없어 프로젝트의 { $file } 경로를 대신 씁니다.
    .meaning = Docker는 절대 경로를 그대로 씁니다.
    .fix = 상대 경로는 어느 컴퓨터에서나 동작합니다: ./{ $file }
diagnostic-extends-missing = { $file }에는 확장할 서비스 { JOSA($service, "이", "가") } 없습니다.
    .meaning = docker compose는 프로젝트를 거부합니다. 여기서는 서비스에 직접 적힌 내용만 씁니다.
    .fix = 그 파일의 서비스 이름을 확인하세요.
diagnostic-project-name-invalid = “{ $name }”은 프로젝트 이름으로 쓸 수 없습니다.
    .meaning = docker compose는 거부합니다. 여기서는 쓸 수 없는 글자를 빼고 읽습니다.
    .fix = 영문 소문자, 숫자, “-”, “_”만 쓰고 글자나 숫자로 시작하세요.
diagnostic-version-obsolete = “version”은 더 이상 쓰이지 않습니다.
    .meaning = docker compose는 무시하고 경고만 출력합니다.
    .fix = 이 줄을 지우세요.
diagnostic-unknown-key = docker compose는 “{ $key }”를 모릅니다.
    .meaning = 실제로는 파일이 거부됩니다. 여기서는 이 줄을 건너뜁니다.
    .fix = 철자를 확인하거나 이름을 “x-”로 시작하세요.
diagnostic-key-ignored = “{ $key }”는 여기서 처리하지 않습니다.
    .meaning = 이 부분은 실제 프로젝트와 다를 수 있습니다.
    .fix = 이 키가 가져올 내용을 직접 적으세요.
diagnostic-no-services = 서비스가 없습니다.
    .meaning = 만들 것이 없습니다.
    .fix = “services:” 아래에 컨테이너를 적으세요.
diagnostic-kubernetes-manifest = Compose 파일이 아니라 Kubernetes 매니페스트입니다.
    .meaning = 만들 것이 없습니다.
    .fix = 대신 CLUSTER NODES와 kubectl get pods -o wide의 출력을 붙여 넣거나 --state로 전달하세요.
diagnostic-no-redis = redis-server를 실행하는 서비스가 없습니다.
    .meaning = 노드가 없으니 살펴볼 클러스터도 없습니다.
    .fix = 서비스 세 개 이상에 redis 이미지와 “cluster-enabled yes”를 설정하세요.
diagnostic-too-many-containers = 컨테이너가 최대 개수인 { $limit }개보다 많습니다.
    .meaning = 아무것도 만들지 않습니다.
    .fix = 복제본 수를 줄이세요.
diagnostic-image-missing = 서비스 { $service }에 “image”도 “build”도 없습니다.
    .meaning = docker compose가 거부합니다.
    .fix = redis:7.0.15 같은 이미지를 지정하세요.
diagnostic-unknown-image = 이미지 { JOSA($image, "은", "는") } 시뮬레이션하지 않습니다.
    .meaning = 컨테이너는 목록에 보이지만 아무 일도 하지 않습니다.
    .fix = 프로젝트에서 고칠 것은 없습니다. Redis를 실행하는 이미지라면 “command: redis-server …”를 적어 여기서 실행할 수 있습니다.
diagnostic-image-latest = { JOSA($image, "은", "는") } 내일이면 다른 버전일 수 있습니다.
    .meaning = 여기서는 { $version } 버전으로 실행합니다. 다른 버전은 출력이 다를 수 있습니다.
    .fix = { $exact }처럼 버전을 적으세요.
diagnostic-image-other = { JOSA($image, "은", "는") } 여기서 { $version } 버전으로 실행합니다.
    .meaning = Slotlab은 Redis 7.0, 7.4, 8.8과 Valkey 9.1을 시뮬레이션합니다. 다른 버전은 동작이 다를 수 있습니다.
    .fix = 한 줄씩 비교하려면 { $exact } 이미지를 쓰세요.
diagnostic-server-unknown = lab.json의 “server” 값이 시뮬레이션하는 버전이 아닙니다: { $name }
    .meaning = 서버는 Redis 7.0.15로 실행합니다.
    .fix = "image", "redis:7.0", "redis:7.4", "redis:8.8", "valkey:9.1" 중 하나를 쓰세요.
diagnostic-versions-mixed = 서버들의 버전이 서로 다릅니다: { $versions }
    .meaning = 마스터가 더 새 버전의 Redis이면 레플리카의 전체 동기화가 실패합니다. Valkey가 Redis 7.4 이상을, Redis 7.0이 Valkey를 복제할 때도 실패합니다.
    .fix = 모든 서버에 같은 이미지를 쓰세요. 업그레이드할 때는 레플리카를 마스터보다 먼저 올리세요.
diagnostic-directive-newer = 새 버전에 추가된 설정은 시뮬레이션하지 않습니다: { $names }
    .meaning = 서버는 이 설정을 무시하고 시작합니다.
    .fix = 이 설정이 필요한 테스트가 아니라면 그대로 두어도 됩니다.
diagnostic-build-unknown = 이미지를 빌드할 때 “{ $command }” 명령이 하는 일은 여기서 알 수 없습니다.
    .meaning = 이 명령이 만드는 파일은 시뮬레이션에만 없고, 실제 환경에는 있습니다.
    .fix = 프로젝트에서 고칠 것은 없습니다. 여기서도 보려면 그 파일을 COPY로 넣으세요.
diagnostic-sentinel = { $service }는 Sentinel을 실행합니다. Sentinel은 Redis Cluster와 다른 기능입니다.
    .meaning = Sentinel은 마스터 하나와 그 레플리카를 감시하며, 여기서는 시뮬레이션되지 않습니다. 슬롯이 없고 모든 서버가 전체 키를 가집니다.
    .fix = 클러스터를 만들려면 각 서버에 “cluster-enabled yes”를 설정하고, replicaof와 Sentinel을 뺀 뒤 redis-cli --cluster create를 실행하세요.
diagnostic-service-missing = 서비스 { JOSA($name, "이", "가") } 없습니다.
    .meaning = docker compose가 파일을 거부합니다.
    .fix = 서비스 목록에서 이름을 확인하세요.
diagnostic-dependency-cycle = 서비스 { JOSA($service, "은", "는") } 결국 자기 자신을 기다립니다.
    .meaning = docker compose가 파일을 거부합니다. 여기서는 마지막 의존성을 무시합니다.
    .fix = 순환을 이루는 “depends_on” 하나를 지우세요.
diagnostic-healthcheck-missing = { $service }에 헬스 체크가 없습니다.
    .meaning = healthy 상태를 기다리는 쪽은 영원히 기다립니다.
    .fix = “healthcheck: test: redis-cli ping”을 추가하세요.
diagnostic-profile-inactive = 서비스 { JOSA($service, "은", "는") } 활성화되지 않은 프로필 { $profile }에 속합니다.
    .meaning = 시작되지 않습니다.
    .fix = “profiles”를 지우거나 프로필을 활성화하세요.
diagnostic-profiles-inactive = 모든 서비스가 프로필({ $profiles })에 속하는데 활성화된 프로필이 없습니다.
    .meaning = docker compose up이 아무것도 시작하지 않습니다.
    .fix = .env에 COMPOSE_PROFILES={ $profiles }를 적거나 --profile로 지정하세요.
diagnostic-container-name-twice = 컨테이너 이름 { JOSA($name, "이", "가") } 겹칩니다. 첫 번째는 { $first }번째 줄입니다.
    .meaning = 나중에 시작하는 컨테이너는 Address already in use 오류로 시작하지 못합니다.
    .fix = 이름을 서로 다르게 지으세요.
diagnostic-container-name-scaled = { JOSA($name, "은", "는") } 여러 컨테이너의 이름이 될 수 없습니다.
    .meaning = docker compose가 스케일링을 거부합니다.
    .fix = “container_name”을 지우세요.

## 네트워크와 포트

diagnostic-network-missing = “networks:”에 { $name } 네트워크가 없습니다.
    .meaning = docker compose가 파일을 거부합니다.
    .fix = 파일 끝에 네트워크를 추가하세요.
diagnostic-subnet-invalid = “{ $text }”는 서브넷이 아닙니다.
    .meaning = 다른 서브넷을 씁니다.
    .fix = 172.20.0.0/16처럼 쓰세요.
diagnostic-address-outside = { JOSA($address, "은", "는") } { $subnet }에 속하지 않습니다.
    .meaning = Docker는 컨테이너를 시작하지 않습니다. 여기서는 다른 주소를 줍니다.
    .fix = 그 서브넷의 주소를 쓰세요.
diagnostic-address-twice = { JOSA($address, "은", "는") } 이미 { JOSA($first, "이", "가") } 쓰고 있습니다.
    .meaning = Docker는 둘 중 하나만 시작합니다.
    .fix = 주소를 서로 다르게 지정하세요.
diagnostic-port-invalid = “{ $text }”는 포트가 아닙니다.
    .meaning = 공개되지 않습니다.
    .fix = "호스트:컨테이너" 형식으로 쓰세요. 예: "7001:7001"
diagnostic-host-port-twice = 호스트 포트 { $port }번을 두 번 공개합니다. 첫 번째는 { $first }번째 줄입니다.
    .meaning = 두 번째 컨테이너는 port is already allocated 오류로 시작하지 못합니다.
    .fix = 호스트 포트를 서로 다르게 지정하세요.
diagnostic-ports-without-network = { JOSA($service, "은", "는") } 다른 컨테이너의 네트워크를 함께 쓰므로 포트를 공개할 수 없습니다.
    .meaning = docker compose가 거부합니다.
    .fix = 네트워크를 가진 컨테이너에서 공개하세요.
diagnostic-ports-on-host = 호스트 네트워크에서는 포트를 공개할 필요가 없습니다.
    .meaning = “ports”는 무시됩니다.
    .fix = 지우세요.
diagnostic-shared-namespace = 서버 { $count }개가 { $container }의 네트워크를 공유합니다.
    .meaning = 모두 주소가 같아서 redis-cli가 레플리카를 마스터와 떼어 놓을 수 없습니다. { JOSA($container, "이", "가") } 멈추면 모두 네트워크를 잃습니다.
    .fix = 서로 다른 호스트처럼 서비스마다 자기 네트워크를 쓰게 하세요.
diagnostic-port-unused = { $service }의 { $port }번 포트를 공개했지만 그 포트를 쓰는 서버가 없습니다.
    .meaning = 접속하면 거부됩니다.
    .fix = redis-server가 쓰는 포트를 공개하거나, 서버를 그 포트로 실행하세요.
diagnostic-port-twice = 같은 네트워크에서 { JOSA($first, "이", "가") } 이미 { $port }번 포트를 씁니다.
    .meaning = 이 서버는 Address already in use로 바로 종료됩니다.
    .fix = 다른 포트를 지정하세요. 버스 포트는 10000이 더 큽니다.
diagnostic-bus-port-not-published = { $port }번 포트는 공개했지만 버스 포트 { $bus }번은 공개하지 않았습니다.
    .meaning = 클라이언트는 접속되지만, 다른 호스트의 노드는 클러스터 버스에 닿지 못해 참여를 끝없이 기다립니다.
    .fix = 노드가 다른 곳에도 있다면 { $bus }번도 공개하세요.
diagnostic-bus-port-closed = 노드들이 { $address }에서 만나야 하는데, 그 포트가 공개되어 있지 않습니다.
    .meaning = 클라이언트는 접속되지만 노드끼리는 연결되지 않아, create가 “Waiting for the cluster to join”에서 끝없이 기다립니다.
    .fix = 노드마다 버스 포트도 공개하세요: "{ $publish }"
diagnostic-announce-missing = 바깥 클라이언트가 Docker 네트워크에서만 통하는 { $address } 주소로 안내됩니다.
    .meaning = 여기처럼 같은 Linux 호스트에서는 접속됩니다. 다른 호스트이나 Docker Desktop에서는 첫 MOVED부터 접속에 실패합니다.
    .fix = cluster-announce-ip, cluster-announce-port, cluster-announce-bus-port를 설정하세요.
diagnostic-announce-inner-name = 바깥 클라이언트가 컨테이너에서만 조회되는 호스트명({ $name })으로 안내됩니다.
    .meaning = 호스트에서는 첫 MOVED부터 “Name or service not known” 오류가 납니다. Docker 네트워크 안의 클라이언트는 문제없습니다.
    .fix = 클라이언트를 컨테이너 안에서 실행하거나(docker compose exec), 호스트에서 접속할 수 있는 이름과 포트를 announce하세요.
diagnostic-announce-loopback = 이 서버는 { $address }를 알리는데, 다른 컨테이너에서 이 주소는 그 컨테이너 자신입니다.
    .meaning = 노드가 서로 만나지 못해 create가 점만 끝없이 출력합니다(“Waiting for the cluster to join”).
    .fix = cluster-announce-ip를 빼거나, 호스트 주소처럼 모든 컨테이너가 접속할 수 있는 주소를 알리세요.
diagnostic-announce-host = { $address }는 이 프로젝트의 어느 네트워크에도 없으므로 호스트의 주소로 간주합니다.
    .meaning = 노드와 클라이언트가 이 주소의 공개된 포트로 접속합니다.
    .fix = 호스트의 주소가 맞다면 고칠 것이 없습니다.
diagnostic-announce-same = { $first }도 { JOSA($address, "을", "를") } 알립니다.
    .meaning = 노드들이 서로를 같은 노드로 여겨 클러스터가 만들어지지 않습니다.
    .fix = 노드마다 다른 포트를 알리게 하세요. 설정 파일을 함께 쓴다면 각 노드의 command에 --cluster-announce-port를 추가하세요.
diagnostic-bind-loopback = 이 서버는 { $address }에서만 듣습니다.
    .meaning = 다른 컨테이너의 접속은 거부됩니다.
    .fix = “bind”를 지우거나 0.0.0.0으로 바꾸세요.
diagnostic-bind-foreign = bind에 적은 주소({ $address })는 이 컨테이너의 주소가 아니어서 서버가 종료됩니다: Cannot assign requested address.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = “bind”를 지우거나 0.0.0.0으로 바꾸세요. 호스트의 주소는 cluster-announce-ip에 적습니다.
diagnostic-start-fails = 실제 서버는 “{ $directive }” 설정 때문에 종료됩니다: { $reason }.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = 설정을 고치거나 지우세요. 필요한 파일과 폴더는 /data처럼 이미지나 볼륨에 있어야 합니다.
diagnostic-volume-undefined = 볼륨({ $volume })이 선언되지 않아 Compose가 프로젝트를 거부합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = 최상위 “volumes:”에 추가하세요. 호스트의 폴더라면 “./{ $volume }”처럼 적습니다.
diagnostic-definition-missing = 최상위 “{ $section }:”에 “{ $name }” 항목이 없어 Compose가 프로젝트를 거부합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = 그곳에 “file:”과 함께 선언하거나 서비스에서 지우세요.
diagnostic-value-invalid = Compose가 “{ $key }”의 값을 거부합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = { $example } 같은 값을 적으세요.
diagnostic-subnet-overlap = { $subnet } 대역이 “{ $first }” 네트워크의 서브넷과 겹쳐서 Docker가 둘 중 하나를 만들지 못합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = 네트워크마다 다른 주소 대역을 쓰세요.
diagnostic-program-missing = { $service }에 필요한 { $program } 프로그램이 { $image } 이미지에 없습니다.
    .meaning = 실제 컨테이너는 곧바로 종료됩니다.
    .fix = sh처럼 이미지에 있는 프로그램을 쓰거나, 이 프로그램이 있는 이미지로 바꾸세요.
diagnostic-healthcheck-fails = { $service }의 헬스 체크는 항상 실패합니다: { $reason }.
    .meaning = Compose는 이 서비스를 기다리는 서비스를 시작하지 않습니다. 여기서는 그래도 시작됩니다.
    .fix = 서버가 쓰는 포트를 넣어 “redis-cli -p PORT ping”으로 확인하세요.
diagnostic-key-missing = “{ $key }”에 “{ $name }” 항목이 없어 Compose가 프로젝트를 거부합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = “{ $name }:” 항목을 값과 함께 추가하세요.
diagnostic-duplicate-item = “{ $item }” 항목이 { $first }번째 줄에 이미 있어 Compose가 프로젝트를 거부합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = 둘 중 하나를 지우세요.
diagnostic-key-conflict = “{ $key }” 항목은 “{ $other }” 항목과 함께 쓸 수 없어 Compose가 프로젝트를 거부합니다.
    .meaning = 여기서는 그래도 시작됩니다.
    .fix = 둘 중 하나를 지우세요.
diagnostic-protected-mode = protected-mode가 켜져 있고 비밀번호가 없습니다.
    .meaning = 다른 컨테이너는 모두 DENIED로 거부됩니다.
    .fix = protected-mode no로 바꾸거나 비밀번호를 설정하세요.

## 서버

diagnostic-command-not-understood = “{ $command }” 명령이 하는 일은 여기서 알 수 없습니다.
    .meaning = 실행된 것으로 보고 넘어가므로, 그 결과에 의존하는 부분은 실제 환경과 다를 수 있습니다.
    .fix = 프로젝트에서 고칠 것은 없습니다. 클러스터에 필요한 설정이라면 redis.conf나 실행 옵션으로도 지정할 수 있습니다.
diagnostic-script-spent = { $service }의 스크립트가 여기서 따라갈 수 있는 양보다 많은 일을 합니다.
    .meaning = 그 뒤에 하는 일은 시뮬레이션되지 않습니다.
    .fix = redis-server를 직접 실행하거나 스크립트를 줄이세요.
diagnostic-shell-ends = { $service }의 셸은 끝나는데 서버는 백그라운드에서 실행됩니다.
    .meaning = 컨테이너는 첫 프로그램과 함께 끝나므로 Docker가 이 서버들도 종료합니다.
    .fix = 스크립트를 “wait”로 끝내거나, 마지막 서버를 “&”와 daemonize 없이 “exec”로 실행하세요.
diagnostic-container-exits = { $service }의 컨테이너가 시작하자마자 종료 코드 { $code }(으)로 끝납니다. { $text }
    .meaning = 이대로는 프로젝트가 다 뜨지 않습니다.
    .fix = 환경 변수, 명령, 설정을 고치세요.
diagnostic-job-fails = { $service } 서비스가 종료 코드 { $code }(으)로 끝납니다: { $text }
    .meaning = 클러스터가 만들어지지 않습니다.
    .fix = 이 서비스의 명령이나 서버의 설정을 고치세요.
diagnostic-job-waits = { $service } 서비스가 끝나지 않습니다. 마지막 출력: { $text }
    .meaning = 클러스터가 만들어지지 않습니다.
    .fix = 이 서비스가 쓰는 주소, 포트, 비밀번호를 확인하세요.
diagnostic-replica-priority = replica-priority는 클러스터에서 효과가 없습니다.
    .meaning = Sentinel만 읽는 설정이므로 우선순위가 0인 레플리카도 승격됩니다.
    .fix = 레플리카가 승격되지 않게 하려면 cluster-replica-no-failover yes를 설정하세요.
diagnostic-server-not-started = { $service }의 서버가 끝내 시작되지 않습니다.
    .meaning = 이대로는 프로젝트가 다 뜨지 않습니다.
    .fix = 네트워크와 이 서비스가 기다리는 서비스를 확인하세요.
diagnostic-script-line-ends = 이 스크립트의 줄 끝이 Windows 방식(CRLF)입니다.
    .meaning = 컨테이너의 셸이 캐리지 리턴을 단어의 일부로 읽어 스크립트가 실패합니다.
    .fix = 줄 끝을 LF로 저장하세요. 페이지에서는 파일을 한 번 수정해도 됩니다. Git에서는 .gitattributes에 “*.sh text eol=lf”를 추가하세요.
diagnostic-command-cut = docker compose는 이 명령에서 “{ $sign }”부터 뒤를 버립니다.
    .meaning = 셸을 거치지 않으므로 파이프, 리디렉션, “&&”가 동작하지 않습니다.
    .fix = sh -c "…" 형태로 셸에서 실행하세요.
diagnostic-tls = TLS는 시뮬레이션하지 않습니다.
    .meaning = 여기서는 일반 포트만 동작합니다. “port 0”인 서버는 연결을 받지 않습니다.
    .fix = 프로젝트에서 고칠 것은 없습니다. 여기서 실행하려면 “tls-port” 대신 “port”를 쓰고 redis-cli에서 “--tls”를 빼세요.
diagnostic-config-missing = { $file } 파일이 이 프로젝트에 없습니다.
    .meaning = Docker가 { $path }에 빈 폴더를 만들고, Redis는 아무 설정도 읽지 못한 채 기본값(포트 6379, 클러스터 꺼짐)으로 시작합니다.
    .fix = 파일을 추가하세요.
diagnostic-config-not-mounted = 컨테이너에 { $path } 파일이 없습니다.
    .meaning = 서버가 설정 파일을 열지 못하고 종료됩니다.
    .fix = “volumes”에 파일을 마운트하거나, 그곳에 마운트된 폴더에 파일을 넣으세요.
diagnostic-config-fatal = redis-server가 “{ $line }” 줄을 거부합니다: { $text }
    .meaning = 이 줄을 읽는 서버는 시작하지 못합니다.
    .fix = 이 줄을 고치세요.
diagnostic-config-variable = redis-server가 “{ $line }” 줄을 거부합니다. 설정 파일에서는 변수를 치환하지 않습니다.
    .meaning = 이 줄을 읽는 서버는 시작하지 못합니다.
    .fix = 값을 직접 적거나 “command”의 옵션으로 전달하세요.
diagnostic-command-split = 줄바꿈에서 명령이 끝나 “{ $word }” 부분이 별도의 명령으로 실행됩니다.
    .meaning = 그 뒤의 인자는 전달되지 않습니다. YAML은 “>” 다음에서도 더 깊이 들여 쓴 줄의 줄바꿈을 유지합니다.
    .fix = 명령을 한 줄에 쓰거나, “>” 다음의 모든 줄을 같은 깊이로 들여 쓰세요.
diagnostic-replicaof-in-cluster = 클러스터 모드에서는 replicaof를 쓸 수 없습니다.
    .meaning = 서버가 바로 종료됩니다.
    .fix = 이 줄을 지우세요. 레플리카는 클러스터가 만듭니다(--cluster-replicas 1).
diagnostic-port-too-high = 포트가 { $port }번이면 버스 포트가 65535를 넘습니다.
    .meaning = 서버가 바로 종료됩니다.
    .fix = 55535 이하의 포트를 쓰거나 cluster-port를 설정하세요.
diagnostic-cluster-disabled = { JOSA($service, "은", "는") } 클러스터 모드가 아닙니다.
    .meaning = redis-cli --cluster create가 이 노드를 거부합니다.
    .fix = cluster-enabled yes를 설정하세요.
diagnostic-nodes-conf-shared = { $file } 파일을 { $first }도 씁니다.
    .meaning = 두 번째 서버는 다른 노드가 이미 쓰는 파일이라며 종료됩니다.
    .fix = 노드마다 폴더를 다르게 하세요.
diagnostic-data-folder-shared = 데이터 폴더 { JOSA($folder, "을", "를") } { $first }도 씁니다.
    .meaning = 서로의 데이터를 덮어씁니다.
    .fix = 노드마다 볼륨을 따로 쓰세요.
diagnostic-node-timeout-low = cluster-node-timeout이 { $ms }ms입니다.
    .meaning = 바쁜 호스트는 그만큼 늦어질 수 있어, 노드가 이유 없이 의심받습니다.
    .fix = 보통 2000~15000ms를 씁니다.
diagnostic-node-timeout-high = cluster-node-timeout이 { $ms }ms입니다.
    .meaning = 죽은 마스터의 슬롯이 그 시간 동안 서비스되지 않습니다.
    .fix = 보통 2000~15000ms를 씁니다.
diagnostic-empty-master-returns = 재시작되지만 디스크에 아무것도 남기지 않습니다(appendonly no).
    .meaning = 아무도 눈치채기 전에 되살아난 마스터는 비어 있고, 레플리카도 자기 데이터를 비웁니다.
    .fix = appendonly yes를 설정하세요.
diagnostic-masterauth-missing = requirepass는 있는데 masterauth가 없습니다.
    .meaning = 비밀번호를 요구하는 마스터에서 레플리카가 동기화할 수 없습니다.
    .fix = masterauth에 같은 비밀번호를 설정하세요.
diagnostic-directive-not-simulated = “{ $line }” 설정은 시뮬레이션하지 않습니다.
    .meaning = 서버는 시작하지만 이 설정이 없는 것처럼 동작합니다.
    .fix = 이 설정이 필요한 동작은 실제 서버에서 테스트하세요.

## 클러스터를 만드는 작업

diagnostic-create-missing = redis-cli --cluster create를 실행하는 서비스가 없습니다.
    .meaning = 노드는 시작되지만 서로를 모르며, 모든 키가 CLUSTERDOWN으로 응답됩니다.
    .fix = 콘솔에서 클러스터를 만들거나 이를 실행하는 서비스를 추가하세요.
diagnostic-create-before-ready = { JOSA($service, "은", "는") } 노드 { $nodes }개가 응답할 때가 아니라 시작되었을 때 실행됩니다.
    .meaning = depends_on은 Redis가 접속을 받을 때까지 기다리지 않습니다. 시작이 늦으면 create가 “Could not connect”로 끝납니다.
    .fix = 헬스 체크와 “condition: service_healthy”를 추가하세요.
diagnostic-create-unknown-node = { $address }에서 듣는 서버가 없습니다.
    .meaning = create가 “Could not connect to Redis at { $first }”로 끝납니다.
    .fix = 이름과 포트를 확인하세요.
diagnostic-create-invalid-address = { JOSA($address, "은", "는") } host:port 형식의 주소가 아닙니다.
    .meaning = create가 “Invalid address format: { $address }” 오류로 끝납니다.
    .fix = redis-1:6379처럼 노드마다 호스트와 포트를 함께 적으세요.
diagnostic-create-hostname = { JOSA($name, "은", "는") } 호스트 이름이며, 노드는 주소로 만납니다.
    .meaning = redis-cli가 주소를 찾아내고 CLUSTER NODES에는 주소가 보입니다. 재시작 후에는 주소가 달라질 수 있습니다.
    .fix = 주소를 유지해야 한다면 ipv4_address로 고정하세요.
diagnostic-create-too-few-masters = 노드 { $nodes }개에 레플리카를 { $replicas }개씩 두면 마스터는 { $masters }개입니다.
    .meaning = 클러스터에는 마스터가 3개 이상 필요하므로 create가 거부합니다.
    .fix = 노드를 더 적거나 --cluster-replicas를 줄이세요.
diagnostic-create-unconfirmed = “yes”를 입력할 사람이 없습니다.
    .meaning = create가 계획만 출력하고 끝나며, 클러스터는 만들어지지 않습니다.
    .fix = --cluster-yes를 추가하세요.
diagnostic-create-restarts = restart: { $restart } 때문에 끝난 뒤 다시 실행됩니다.
    .meaning = 두 번째 실행부터는 노드가 비어 있지 않아 계속 실패합니다.
    .fix = “restart”를 지우세요.
diagnostic-create-leaves-out = { JOSA($container, "은", "는") } 클러스터 모드인데 create에 적혀 있지 않습니다.
    .meaning = 혼자 남습니다.
    .fix = 주소를 추가하거나 나중에 --cluster add-node를 쓰세요.
