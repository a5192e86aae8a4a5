### Links, recordings and exercise files: versions and limits.

link-long = This link has { $count } characters, and some chats allow only { $most }. Send it by email, or share the file instead.
qr-too-long = No QR code: this link has { $count } characters, and phones cannot reliably scan more than { $most }. Send the link itself. Short exercises that start from an unchanged built-in lab usually fit.
wrong-newer = it was made by a newer Slotlab (format { $form }); reload or update Slotlab, or open it where it was made
wrong-too-large = the exercise in this link is larger than { $most } KB; ask for its file instead
storage-run-too-long = A run with more than { $most } actions is not saved. To keep it, download it under Share.
