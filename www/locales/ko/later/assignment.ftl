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
hand-in-unreadable = “{ $part }”에 입력한 답을 읽을 수 없어 시도 횟수를 쓰지 않았습니다. 돌아가서 ‘확인’을 누르면 어떤 형식으로 답해야 하는지 알 수 있습니다.
work-unsaved-full = 브라우저 저장 공간이 가득 차서 풀이가 저장되지 않고 있습니다. 이 탭을 닫기 전에 제출하세요.
work-unsaved-forbidden = 브라우저가 이 페이지의 저장을 막고 있어 풀이가 저장되지 않습니다. 이 탭을 닫기 전에 제출하세요.

## The list of exercises

assignment-title = 과제 모음
assignment-error = 이 과제 모음을 열 수 없습니다
assignment-damaged = 링크가 잘렸거나 전달되는 동안 바뀌었습니다. 링크 전체를 복사하거나 선생님께 다시 받아 주세요.
assignment-newer = 더 새로운 버전의 Slotlab에서 만든 링크입니다. 페이지를 새로고침한 뒤 다시 시도해 주세요.
assignment-too-large = 링크가 너무 큽니다. 과제 모음에는 과제를 { $max }개(부분 점수가 있으면 { $more }개)까지 넣을 수 있습니다. 선생님께 나눠 달라고 요청하세요.
assignment-intro = { $count ->
    [1] 과제 1개가 들어 있습니다.
   *[other] 과제 { $count }개가 들어 있습니다. 원하는 순서로 풀고 한 번에 제출하세요.
}
assignment-student = 학생: { $name }
assignment-change-name = 이름 바꾸기
assignment-not-begun = 시작 전
assignment-parts-solved = { $of }개 단계 중 { $solved }개 해결
assignment-review = 다시 보기
assignment-unknown-lesson = 이 페이지에는 “{ $id }” 학습이 없습니다. 새로고침해도 그대로라면 선생님께 알려 주세요.
assignment-bad-file = 이 과제를 읽을 수 없습니다({ $reason }). 선생님께 알려 주세요.
assignment-exercise = 과제 { $nth }
assignment-position = 과제 { $nth }/{ $of }
assignment-list = 과제 목록
assignment-next = 다음 과제
assignment-next-titled = 다음 과제: { $title }
assignment-back = 과제 목록으로 돌아가기
assignment-close = 과제 모음에서 나가기
assignment-note = 자동으로 전송되는 것은 없습니다. 제출 화면에 나오는 링크를 선생님께 보내세요. 나간 뒤에 이어서 하려면 이 브라우저에서 링크를 다시 여세요.
assignment-all-solved = 모든 과제를 해결했습니다.
assignment-unfinished = { $unsolved ->
        [0] 시작하지 않은 과제가 { $unbegun }개
       *[other] 풀지 못한 과제가 { $unsolved }개{ $unbegun ->
            [0] {""}
           *[other] , 시작하지 않은 과제가 { $unbegun }개
        }
    } 있습니다. 지금 제출해도 되고 마저 풀어도 됩니다. 답은 ‘확인’을 눌러야 인정됩니다.
