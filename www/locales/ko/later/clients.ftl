# Client libraries and their options.

## Errors

client-error-library = 알 수 없는 클라이언트 라이브러리입니다: "{ $name }". 사용할 수 있는 클라이언트: { $known }.
client-error-version = 이 버전에 가까운 모델이 없습니다: "{ $name }". 사용할 수 있는 버전: { $known }.
client-error-option = { $client } 모델에 없는 옵션입니다: "{ $name }". 사용할 수 있는 옵션: { $known }.
client-error-assignment = 클라이언트 옵션 "{ $name }"에 값이 없습니다. NAME=VALUE 형식으로 입력하세요.
client-error-switch = { $name } 값은 on 또는 off여야 합니다. 입력한 값: "{ $value }".
client-error-count = { $name } 값은 { $min } 이상 { $max } 이하의 정수여야 합니다. 입력한 값: "{ $value }".
client-error-duration = { $name } 값은 { $min } 이상 { $max } 이하의 시간이어야 합니다. 입력한 값: "{ $value }". 예: { $choices }.

## Options

client-help-command-timeout = 명령을 실패로 처리할 때까지의 시간
client-help-queue-timeout = 전송하지 못한 명령의 대기 시간
client-help-reject-in-flight = 전송한 명령에도 타임아웃 적용
client-help-socket-timeout = 응답 없는 연결을 닫을 때까지의 시간
client-help-connect-timeout = 연결을 기다리는 시간
client-help-refresh-period = 슬롯 맵 갱신 주기
client-help-max-map-age = 슬롯 맵 유효 시간
client-help-adaptive-refresh = 리다이렉션·재연결 시 슬롯 맵 갱신
client-help-refresh-after-reconnecting = 슬롯 맵 갱신 전 재연결 시도 시간
client-help-max-redirects = 최대 리다이렉션 횟수
client-help-max-retries = 명령당 재시도 횟수
client-help-max-attempts = 명령당 시도 횟수(첫 시도 포함)
client-help-retry-deadline = 재시도 제한 시간
client-help-retry-delay = 연결이 끊긴 뒤 재전송까지의 시간
client-help-disable-replay = 연결이 끊긴 동안 새 명령 버림
client-help-reject-while-disconnected = REJECT_COMMANDS: 다시 보내지 않고 실패 처리
client-help-disable-offline-queue = 연결이 끊긴 동안 즉시 실패 처리

## Default behaviour

client-about-default = Slotlab 기본 클라이언트는 500ms 동안 응답이 없으면 실패로 처리하고, 실패할 때마다 슬롯 맵을 갱신하며, 명령을 재전송하지 않습니다. 실제 라이브러리는 복구가 훨씬 느린 경우가 많습니다.
client-about-standalone = 클러스터를 지원하지 않는 클라이언트는 슬롯 맵 없이 노드 하나에만 연결합니다. 다른 마스터의 키는 MOVED 오류로 실패하고, 페일오버 후 새 마스터도 찾지 못합니다. 설정으로는 해결할 수 없으므로 라이브러리의 클러스터 클라이언트를 사용하세요.
client-about-lettuce = { $client } 버전은 기본 설정에서 슬롯 맵을 갱신하지 않습니다. 종료된 마스터는 MOVED를 보내지 못하므로 명령마다 60초를 기다린 뒤 실패합니다. 짧은 타임아웃과 주기적 갱신을 함께 설정하세요.
client-about-lettuce-adaptive = { $client } 버전은 기본 설정에서 재연결을 다섯 번 시도하면 슬롯 맵을 갱신하지만, 이미 큐에 들어간 명령은 60초를 기다립니다. 마스터가 응답 없이 멈추면 연결이 유지되므로 갱신하지 않습니다. 짧은 타임아웃과 주기적 갱신을 함께 설정하세요.
client-about-jedis = { $client } 버전은 기본 설정에서 응답을 2초 기다리고, 10초 안에 최대 다섯 번 시도하며, 연결 오류가 두 번 이어지면 슬롯 맵을 갱신합니다. 설정을 바꾸지 않아도 복구되지만, 재전송한 쓰기가 두 번 적용될 수 있습니다.
client-about-redis-py = { $client } 버전은 기본 설정에서 연결 오류가 나면 슬롯 맵을 갱신하고 재전송하므로 마스터가 종료되어도 복구됩니다. 하지만 타임아웃이 없어 마스터가 응답 없이 멈추면 계속 기다립니다. socket_timeout을 설정하세요.
client-about-redis-py-timeout = { $client } 버전은 기본 설정에서 응답을 5초 기다립니다. 타임아웃이나 연결 오류가 나면 슬롯 맵을 갱신하고 최대 열 번 재전송합니다. 설정을 바꾸지 않아도 복구되지만, 재전송한 쓰기가 두 번 적용될 수 있습니다.
client-about-ioredis = { $client } 버전은 기본 설정에서 연결이 끊기면 슬롯 맵을 갱신하고 재전송하지만, 마스터가 응답 없이 멈추면 계속 기다립니다. socketTimeout이나 slotsRefreshInterval을 설정하세요. commandTimeout은 호출만 실패로 처리하므로 그 쓰기가 나중에 적용될 수 있습니다.
client-about-node-redis = { $client } 버전은 리다이렉션을 받아야만 슬롯 맵을 갱신하는데, 종료되거나 멈춘 마스터는 리다이렉션을 보내지 못합니다. 그 마스터가 돌아오기 전에는 어떤 설정으로도 복구되지 않습니다. 6.4로 업그레이드하거나, 호출이 계속 실패하면 클라이언트를 새로 만드세요.
client-about-node-redis-refresh = { $client } 버전은 기본 설정에서 5초 동안 재연결하지 못하면 슬롯 맵을 갱신하지만, 마스터가 응답 없이 멈추면 계속 기다립니다. 설정 코드처럼 socketTimeout을 reconnectStrategy, pingInterval과 함께 설정하세요. 이 타임아웃은 명령을 보낼 때마다 다시 시작되므로 요청이 많은 애플리케이션에서는 만료되지 않을 수 있습니다.
client-about-go-redis = { $client } 버전은 기본 설정에서 리다이렉션을 받거나 슬롯 맵을 읽은 지 { $seconds }초가 지나면 맵을 갱신합니다. 연결 오류로는 갱신하지 않으므로 그때까지 호출이 실패합니다. ClusterStateReloadInterval을 줄이고, 마스터가 멈추는 경우에 대비해 ReadTimeout도 줄이세요.

## What was compared

client-evidence = { $client }의 동작을 재현한 모델입니다. 마스터가 종료되거나 멈췄을 때의 복구와 중복 쓰기를 실제 서버에서 기본 설정의 { $version } 버전과 비교했습니다.
client-evidence-limits = 네트워크 파티션과 리샤딩은 비교하지 않았습니다. 동시 호출과 파이프라인은 시뮬레이션하지 않습니다.
client-evidence-none = 특정 라이브러리를 재현하지 않은 일반적인 클라이언트 모델입니다. 실제 라이브러리와 비교하지 않았습니다.

## Notes on a result

client-in-place-of = { $name } 대신 { $client }
client-note-version = { $name } 대신 { $client } 모델로 시뮬레이션합니다. 이 모델은 { $version } 버전으로 측정했으므로 사용 중인 버전과 기본값이나 옵션이 다를 수 있습니다.
client-note-unmeasured = { $options } 설정은 실제 라이브러리로 측정하지 않았습니다. 소스 코드를 바탕으로 한 결과이므로 실제 동작을 보장하지 않습니다.
    .recovery = { $options } 설정의 복구 동작은 실제 라이브러리로 측정하지 않았으므로 중단 시간이 실제와 다를 수 있습니다.
    .duplicates = { $options } 설정의 중복 쓰기는 측정하지 않았습니다. 모델과 달리 실제 라이브러리에서는 쓰기가 두 번 적용될 수 있습니다.
client-note-replay-filter = replayFilter는 중복 쓰기를 막지 못합니다. Lettuce는 응답받지 못한 명령을 여전히 재전송합니다. 재전송을 끄는 옵션은 disconnectedBehavior=REJECT_COMMANDS입니다.
client-note-go-ignored = go-redis 클러스터 클라이언트에서는 “{ $name }: -1”로 설정해도 기본값({ $default })이 적용됩니다. 타임아웃을 끄려면 -2를 사용하세요.
client-note-go-zero = Go 코드의 “{ $name }: { $value }”에 해당하는 결과입니다. go-redis에서 0은 기본값을 뜻하므로, 코드의 값이 0이라면 여기서는 이 옵션을 빼세요.
