# The pictures of lessons, and errors in a `view` block.

wrong-view-value = { $name }에 쓸 수 없는 값입니다: "{ $found }" (가능한 값: { $known })
wrong-view-slot = slot 뒤에는 0부터 16383까지의 숫자를 씁니다. 입력한 값: "{ $found }"
