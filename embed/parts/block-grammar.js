// The syntax of a `redis-cluster` code block, for block-reader.js and for `slotlab test`. The console shares its prompts.
//
// Rust reads each line of the form `name: /pattern/,` (crates/cli/src/test/grammar.rs, crates/client-tools/build.rs),
// so a pattern has no flags, lookaround or backreferences.
(globalThis.slotlabParts ??= {}).blockGrammar = {
  // The optional first line.
  header: /^\s*#\s*redis-cluster\b/,
  option: /([a-z-]+)=(?:["“”]([^"“”]*)["“”]|'([^']*)'|(\S+))/,
  // A reader's comment may hold a block too, so `home` is not among them.
  optionName: /^(lab|server|seed|run|script|at|view|controls|lang|theme|panels|task|steps|height|title|cluster|src|files|topic|key|keys|traffic|masters|replicas|hosts|zones|create|step|tool|vary|values|goal|faults|client|client-option|moved|replay|seeds|pairs|directive|case|pause|check|runs|node-timeout|latency|rate|wait|conf|also|max-downtime|max-lost-writes|host|zone|example|file|no-failures|omitted)$/,

  // What editors and web pages add to copied text.
  space: /[\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/,
  invisible: /[\u200b\ufeff\r]/,

  // 127.0.0.1:7001>, node-1:6379(TX)>, 7001>
  redisPrompt: /^\s*(?:(?:redis|valkey) )?((?:[\w.-]+:|\[[\w:]+\]:)?\d{2,5})(?:\[\d+\])?(?:\([\w ]+\))?> */,
  // $, me@pc:~/a$, [root@pc a]#, me@mac a %, /data #, bash-5.1#, me@pc ~>, └─$, each also after "(venv) "
  unixPrompt: /^\s*(?:\([\w.-]+\) )?(?:\$>?|[%❯]|└─[$#]|[\w.-]+@[\w.-]+ [~/][^\s>]*(?: \([^)]+\))?(?: \[\d+\])?>|➜ +\S+(?: git:\(\S+\))?(?: ✗)?|\[[\w.-]+@[^\]]+\] ?[$#%]|[^\s@"'=:$#%]+@[^\s"':$#%]+(?::[^$#%❯]*| [^\s$#%]+(?: \([^)]+\))?)? ?[$#%❯]|[^\s@"'=:$#%]+@[^\s"':$#%]+ [^$#%❯]+ [$#%❯]|(?:[/][\w.-]+)+[/][\w-]+(?:\.\d+)* #|[\w.-]+:[~/]\S* ?#|[\w.-]+:\S+ [\w.-]+\$|(?:~\S*|[/][\w.-]*) ?[$#%❯]|-?(?:ba|z)?sh-[\d.]+[$#])(?: +|$)/,
  // $docker ps
  unspacedPrompt: /^(\s*\$)(?:[a-z][\w-]+|\.[/]\S+)(?: |$)/,
  // C:\Work>, PS C:\a b>, PS /home/me>
  windowsPrompt: /^\s*(?:\([\w.-]+\) )?(?:(?:PS )?[A-Za-z]:[\\₩][^<>|"]*|PS(?: [/][^<>|"]*)?)> */,
  // >, redis>
  plainPrompt: /^(?:\w[\w.:-]*|not connected)?>(?: +|$)/,
  // `# ` is a prompt, and no comment, in a block that has a `rootCommand` and no other shell command.
  rootPrompt: /^\s*# +/,
  rootCommand: /^\s*# +(?:(?:redis|valkey)-cli(?: +-| +ping$| +cluster \w+$|$)|docker(?:[ -]compose)? [a-z]+(?: +-| +\S+$|$))/,

  // Git Bash and Kali print a line of their own above each prompt.
  comment: /^\s*(?:#|[/]{2}|$)|^\S+@\S+ MINGW\d+ |^┌──\(/,
  infoSection: /^\s*# (?:Server|Clients|Memory|Persistence|Threads|Stats|Replication|CPU|Modules|Commandstats|Errorstats|Latencystats|Cluster|Keyspace|Keysizes)$/,
  // These begin a command's output even in a block without prompts.
  reply: /^\s*(?:(?:OK|PONG|QUEUED|"(?:[^"\\]|\\.)*"|\.\.\.)$|\((?:integer|nil|error|empty|double)\b|\d+[)#] |-> |>>> |\[(?:OK|ERR|WARNING|\+|\.\.)\])/,
  // These are shell commands even without a prompt.
  shellCommand: /^\s*(?:sudo|winpty|docker|docker-compose|(?:redis|valkey)-(?:cli|server|benchmark)|for|while|until|if|case|cat|echo|printf|seq)(?: |$)/,

  // Shell commands of several lines.
  continuation: / +[\\`^]$/,
  secondPrompt: /^\s*(?:>>?|More\?)(?: |$)/,
  hereDocument: /[^<]<<-? *["']?([A-Za-z_]\w*)/,
  quoted: /\\.|'[^']*'|"(?:[^"\\]|\\[\s\S])*"|\s#.*/,
  unfinished: /["']|(?:\||&&)$/,
  compoundStart: /(?:^|[;&|(\n]|\b(?:do|then|else) )\s*(?:for|while|until|if|case)\b/,
  compoundEnd: /[;&\n]\s*(?:done|fi|esac)\b/,
};
