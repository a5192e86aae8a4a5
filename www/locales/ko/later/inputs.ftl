### A lesson's form, and the checks about keys and traffic.

input-empty = 값을 입력하세요.
input-choose = 항목을 하나 고르세요.
input-number = { $min }부터 { $max }까지의 정수를 입력하세요.
input-long = { $limit }바이트까지만 입력할 수 있습니다.
input-connecting = 연결하는 중…
input-waiting = 응답을 기다리는 중…
input-no-reply = 응답 없음
input-no-server = 서버가 없습니다.
input-no-form = 이 파트에는 input 블록이 없습니다.

wrong-input-usage = 이 줄은 다음 형식으로 씁니다: { $usage }
wrong-input-kind = 알 수 없는 입력란 종류입니다: "{ $found }"
wrong-input-name = 이름은 겹치면 안 되고 영문 소문자, 숫자, -, _만 쓸 수 있습니다: "{ $name }"
wrong-input-order = > 줄은 button 뒤에, * 줄은 choice 뒤에 씁니다
wrong-input-no-lines = button에는 > 줄이 하나 이상 필요합니다
wrong-input-options = choice에는 * 항목이 필요하고, 초깃값은 그 항목의 값 중 하나여야 합니다
wrong-input-field = 알 수 없는 입력란입니다: "{ $found }"
wrong-input-button = 알 수 없는 버튼입니다: "{ $found }"
wrong-input-free-text = text, key, pattern 입력란은 send, add-keys, traffic, config-all, move-slot-of의 키나 값으로만 쓸 수 있습니다
wrong-input-submit = 버튼에서는 submit을 실행할 수 없습니다

progress-of-keys-named = 이름에 ‘{ $a }’ 문자열이 있는 키: { $count }
progress-of-renamed-keys = { $a } 중 이름과 번호가 남은 키: { $count }
progress-of-added-characters = 추가한 문자: { $count }
progress-of-paired-keys = 같은 슬롯에 있는 쌍: { $count }
progress-of-refused-keys = 추가하지 못한 키: { $count }
progress-of-hot-key = 핫 키: { $value }
progress-of-request-share = { $a }의 요청 비율: { $value }%
progress-of-max-request-share = 가장 바쁜 마스터의 요청 비율: { $value }%
