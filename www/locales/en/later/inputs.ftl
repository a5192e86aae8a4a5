### A lesson's form, and the checks about keys and traffic.

input-empty = Fill in this field.
input-choose = Choose one of the options.
input-number = Enter a whole number from { $min } to { $max }.
input-long = Enter at most { $limit } bytes.
input-connecting = connecting…
input-waiting = waiting for the reply…
input-no-reply = no reply
input-no-server = The lab has no server.
input-no-form = This part has no input block.

wrong-input-usage = write this line as: { $usage }
wrong-input-kind = there is no field type "{ $found }"
wrong-input-name = the name "{ $name }" must be unique, and have only lowercase letters, digits, - and _
wrong-input-order = a line with > must follow a button, and a line with * a choice
wrong-input-no-lines = a button needs at least one line that starts with >
wrong-input-options = a choice needs options that start with *, and its initial value must be one of theirs
wrong-input-field = the form has no field "{ $found }"
wrong-input-button = the form has no button "{ $found }"
wrong-input-free-text = a text, key or pattern field can only be a key or value in send, add-keys, traffic, config-all or move-slot-of
wrong-input-submit = a button cannot run submit

progress-of-keys-named = Keys with “{ $a }” in their name: { $count }
progress-of-renamed-keys = Keys of { $a } that kept their name and number: { $count }
progress-of-added-characters = Characters added: { $count }
progress-of-paired-keys = Pairs that share a slot: { $count }
progress-of-refused-keys = Keys that could not be added: { $count }
progress-of-hot-key = Hot key: { $value }
progress-of-request-share = { $a } gets { $value }% of the requests
progress-of-max-request-share = The busiest master gets { $value }% of the requests
