# Graded questions in a lesson.

typed-check = Check
typed-right = Correct.
typed-wrong = Not correct: { $answer }.
typed-tries = { $n ->
        [one] 1 try left.
       *[other] { $n } tries left.
    }
typed-too-long = An answer can have at most { $max } characters.
typed-no-tries = No tries left.
typed-needs-choice = Choose an answer.
typed-needs-number = Enter a whole number.
typed-needs-duration = Enter a duration with its unit, such as 2.5 s or 300 ms.
typed-needs-text = Type the text by itself: the exact characters, not a description of them.
typed-needs-yes-or-no = Enter yes or no.
typed-needs-name = { $kind ->
        [host] Name one host of this cluster, by its name or IP address.
        [zone] Name one zone of this cluster.
       *[node] Name one node of this cluster, by its name, address or ID.
    }
typed-needs-names = List their names, separated by commas.
typed-needs-ranges = Enter numbers or ranges, such as 10-20, 35.
typed-needs-option = Enter one of these: { $options }.
typed-several = That could mean more than one answer.
typed-indirect = A negation or a description is not counted as an answer.
typed-unchecked = Not checked yet.
typed-unchecked-assigned = Not checked yet. It is checked when you hand in.
typed-unchecked-hosted = Not checked yet. It is checked when you hand in or leave this page.
typed-yes = Yes
typed-no = No
typed-fill-in = Fill in the answer

# Errors in the blocks `answer` and `values`.

wrong-question-line = expected "- question => value", "* choice", "choices: causes" or "tries: 3"
wrong-question-tries = tries must be a number from 1 to { $most }
wrong-values-line = expected "name = formula" or "require condition"
wrong-values-place = the values block must come before the first heading
wrong-values-count = there can be at most { $most } lines of values
wrong-values-twice = { $name } is already defined
wrong-values-name = the value "{ $found }" is not defined
wrong-values-function = there is no function "{ $found }"
wrong-values-operands = cannot compute { $found }
wrong-values-require = this condition did not hold in { $most } draws
wrong-values-formula = { $found } is not the name of a value. Give the formula a name in the values block, and write only that name here
wrong-part-count = a lesson can have at most { $most } parts. Split it into several files
wrong-values-long = the values make this text longer than { $most } bytes
wrong-values-parts = a value must not add or remove a part or a task
