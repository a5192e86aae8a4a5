### Files that users bring, and why one cannot be read.

upload-not-text = 텍스트 파일이 아님
upload-not-utf8 = UTF-8 텍스트가 아님, UTF-8로 저장해 주세요
upload-utf16-without-bom = BOM(바이트 순서 표시)이 없는 UTF-16 파일임, UTF-8로 저장해 주세요
upload-too-large = 너무 큼: 파일은 { $file }MB, zip은 { $zip }MB까지 가능(통합 문서는 빈 행을 포함해 압축을 푼 크기 기준)
upload-unreadable = 읽을 수 없음
upload-encrypted = 암호가 걸려 있음, 먼저 압축을 풀어 주세요
upload-unsupported = 지원하지 않는 압축 방식, 먼저 압축을 풀어 주세요
upload-damaged = zip이 손상되었거나 일부만 있음
upload-empty-archive = zip에 파일이 없음
upload-repeated-names = zip에 경로가 같은 파일이 여러 개 있어 그중 마지막 파일만 읽음
upload-reader-unavailable = 파일 읽기 기능을 내려받지 못함, 인터넷에 연결한 뒤 다시 시도해 주세요
upload-too-deep = zip이 { $depth }겹을 넘음, 먼저 압축을 풀어 주세요
upload-batch-too-large = 한 번에 읽을 수 있는 용량을 넘음, 따로 추가해 주세요
upload-too-many = 한 번에 읽을 수 있는 { $files }개를 넘음, 이후 파일도 읽지 않음
upload-duplicate = 경로가 같은 파일이 이미 있음
upload-outside = 경로가 프로젝트 밖을 가리킴
upload-project-full = 프로젝트 파일 한도 { $files }개를 넘음
upload-nothing = 선택한 항목에 열 수 있는 파일이 없습니다.
upload-skipped = 파일 { $count }개를 건너뛰었습니다: { $list }.
upload-more = { $names } 외 { $count }개

## An exercise in a frame

frame-not-saved = 브라우저가 저장을 허용하지 않아, 새로 고치면 바꾼 내용이 사라집니다.
