### Links, recordings and exercise files: versions and limits.

link-long = 이 링크는 { $count }자입니다. 일부 메신저는 { $most }자까지만 보낼 수 있으니 메일로 보내거나 파일로 공유하세요.
qr-too-long = 링크가 { $count }자여서 QR 코드를 만들지 않았습니다. { $most }자가 넘으면 휴대폰이 잘 인식하지 못하니 링크를 직접 보내세요. 기본 실습 환경을 고치지 않고 만든 짧은 과제는 대부분 QR 코드에 들어갑니다.
wrong-newer = 더 새로운 Slotlab에서 만든 과제입니다(형식 { $form }). 페이지를 다시 불러오거나 Slotlab을 업데이트하세요. 만든 곳에서 열어도 됩니다
wrong-too-large = 링크에 담긴 과제가 { $most } KB보다 큽니다. 과제 파일을 받아서 여세요
storage-run-too-long = 동작이 { $most }개를 넘는 실행은 저장되지 않습니다. 보관하려면 ‘공유’에서 파일로 내려받으세요.
