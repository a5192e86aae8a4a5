# Graded questions in a lesson.

typed-check = 확인
typed-right = 정답입니다.
typed-wrong = 오답입니다: { $answer }.
typed-tries = 기회가 { $n }번 남았습니다.
typed-too-long = 답은 { $max }자까지 입력할 수 있습니다.
typed-no-tries = 남은 기회가 없습니다.
typed-needs-choice = 답을 선택하세요.
typed-needs-number = 정수를 입력하세요.
typed-needs-duration = 2.5 s, 300 ms처럼 단위와 함께 입력하세요.
typed-needs-text = 설명하지 말고, 답이 되는 문자열만 그대로 입력하세요.
typed-needs-yes-or-no = ‘예’ 또는 ‘아니요’로 답하세요.
typed-needs-name = { $kind ->
        [host] 이 클러스터의 호스트 하나를 이름이나 IP 주소로 입력하세요.
        [zone] 이 클러스터의 영역 하나를 입력하세요.
       *[node] 이 클러스터의 노드 하나를 이름, 주소 또는 ID로 입력하세요.
    }
typed-needs-names = 이름을 쉼표로 구분해 입력하세요.
typed-needs-ranges = 10-20, 35처럼 숫자나 범위를 입력하세요.
typed-needs-option = 다음 중 하나를 입력하세요: { $options }.
typed-several = 여러 가지 답으로 읽힐 수 있습니다.
typed-indirect = 부정하거나 돌려 말한 표현은 채점하지 않습니다.
typed-unchecked = 아직 확인하지 않았습니다.
typed-unchecked-assigned = 아직 확인하지 않았습니다. 제출할 때 함께 채점됩니다.
typed-unchecked-hosted = 아직 확인하지 않았습니다. 제출하거나 이 페이지를 나갈 때 채점됩니다.
typed-yes = 예
typed-no = 아니요
typed-fill-in = 정답 입력

# Errors in the blocks `answer` and `values`.

wrong-question-line = "- 질문 => 값", "* 선택지", "choices: causes", "tries: 3" 중 한 형식으로 쓰세요
wrong-question-tries = tries는 1부터 { $most }까지의 숫자여야 합니다
wrong-values-line = "이름 = 수식" 또는 "require 조건" 형식으로 쓰세요
wrong-values-place = values 블록은 첫 제목보다 앞에 있어야 합니다
wrong-values-count = 값은 { $most }줄까지 쓸 수 있습니다
wrong-values-twice = { $name } 값은 이미 정의되어 있습니다
wrong-values-name = "{ $found }" 값이 정의되어 있지 않습니다
wrong-values-function = "{ $found }" 함수는 없습니다
wrong-values-operands = 계산할 수 없습니다: { $found }
wrong-values-require = 값을 { $most }번 뽑았지만 이 조건을 만족하지 못했습니다
wrong-values-formula = { $found }: 값의 이름이 아닙니다. values 블록에서 수식에 이름을 붙이고 여기에는 그 이름만 쓰세요
wrong-part-count = 레슨의 파트는 최대 { $most }개입니다. 여러 파일로 나누세요
wrong-values-long = 값을 넣으면 텍스트가 { $most }바이트를 넘습니다
wrong-values-parts = 값으로 단계나 과제를 추가하거나 없앨 수 없습니다
