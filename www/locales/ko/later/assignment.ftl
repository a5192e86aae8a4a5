### An assignment as a student sees it.

## Work that cannot be graded, or is not saved

part-too-long = 이 단계의 시뮬레이션 시간이 { $hours }시간을 넘었습니다.
part-too-many-events = 이 단계에서 처리한 이벤트가 { $millions }백만 개를 넘었습니다.
part-too-large = 이 단계의 작업이 { $actions }개를 넘었거나 입력한 텍스트가 { $kilobytes }kB를 넘었습니다.
part-too-much-data = 이 단계의 명령이 { $megabytes }MB가 넘는 데이터를 만듭니다.
part-impossible = 이 실행은 단계의 시작 상태에서 이어지지 않습니다.
part-fix-rewind = 이대로는 채점할 수 없습니다. 타임라인에서 앞선 시점으로 돌아가거나 ‘이 단계 다시 하기’를 누르세요.
part-fix-undo = 이대로는 채점할 수 없습니다. 마지막 작업을 실행 취소하거나 ‘이 단계 다시 하기’를 누르세요.
part-fix-restart = 이대로는 채점할 수 없습니다. 시작 전 시점을 보고 있다면 시작 이후로 돌아오세요. 그렇지 않으면 ‘이 단계 다시 하기’를 누르세요.
hand-in-too-large = 제출물이 너무 커서 채점할 수 없습니다. 선생님께 알려 주세요.
work-unsaved-full = 브라우저 저장 공간이 가득 차서 풀이가 저장되지 않고 있습니다. 이 탭을 닫기 전에 제출하세요.
work-unsaved-forbidden = 브라우저가 이 페이지의 저장을 막고 있어 풀이가 저장되지 않습니다. 이 탭을 닫기 전에 제출하세요.
