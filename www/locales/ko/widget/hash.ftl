### The standalone hashing widget. Its other texts are in hashing.ftl.

hash-widget-split = 슬롯 { $slots }개를 redis-cli --cluster create와 같은 방식으로 마스터 { $masters }개에 나눴습니다.
hash-widget-bad-masters = 마스터 수는 1부터 { $max }까지의 정수여야 합니다. { $masters }개로 표시합니다.
hash-widget-open = Slotlab에서 열기(새 탭)
hash-widget-failed = 슬롯 계산기를 불러오지 못했습니다. 페이지를 새로 고쳐 보세요.
hash-slot-number = 슬롯 { $slot }
hash-widget-result = 이 키는 { $slot }번 슬롯에 속하고, 담당 마스터는 { $master }입니다.
hash-widget-slot-title = 이 키는 어느 슬롯에 속할까요?
hash-widget-slot = 이 키는 { $slot }번 슬롯에 속합니다.
