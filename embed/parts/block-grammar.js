// The first line of a live code block. The frame reads the rest (crates/app/src/article/).
//
// `slotlab test` reads `nearHeader` and `optionName` from this file (crates/cli/src/test/markdown.rs), so they have no
// flags, lookaround or backreferences. crates/app/src/article/header.rs repeats `header`.
(globalThis.slotlabParts ??= {}).blockGrammar = {
  header: /^\s*#\s*redis-cluster:?(?:\s*$|\s+(?:(?:output|figure)\s+)?[\w-]+=|\s+(?:output|figure)\s*$)/,
  // Probably a mistyped header, unless `header` matches too.
  nearHeader: /^\s*(?:#+|[/]{2}|;|--)?\s*[Rr][edisEDIS]{3,5}[-_ ]?[clusterCLUSTER]{5,8}[:,]?\s+(?:\S+\s+)?(?:lab|file|src|cluster|server|output)\s*=|^\s*#\s*redis-cluster\s+(?:lab:? [a-z\d-]+|(?:file|src):? \S*\.\w+|o[utp]{3,6}s?|empty)\s*$|^\s*#\s*r[edis]{3,5}[-_]?c[luster]{4,7} output\s*$/,
  option: /([\w-]+(?==\S)|\b(?:output|figure)(?!\S))(?:=(?:["“”]([^"“”]*)["“”]|'([^']*)'|(\S+)))?/,
  // A reader's comment may hold a block too, so `home` is not among them.
  optionName: /^(lab|server|seed|run|script|at|view|controls|tabs|lang|theme|panels|task|steps|height|title|cluster|src|files|topic|key|keys|traffic|pin|figure|buttons|masters|replicas|hosts|zones|create|step|tool|vary|values|goal|faults|client|client-option|moved|replay|seeds|pairs|directive|case|pause|check|runs|node-timeout|latency|rate|wait|conf|also|max-downtime|max-lost-writes|host|zone|example|file|no-failures|omitted|output)$/,

  // What editors and web pages add to copied text.
  space: /[\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/,
  invisible: /[\u200b\ufeff\r]/,
};
