// Splits a `redis-cluster` code block into its options, commands, output and comments.
//
// crates/cli/src/test/block.rs takes the same steps with the same grammar, and tests/articles/blocks.txt tests both.
{
  /** @typedef {import('./parts.js').Command} Command */
  /** @typedef {Pick<Command, 'prompt' | 'target'>} Prompt */

  const MAX_CONTINUATION_LINES = 200;
  const parts = (globalThis.slotlabParts ??= {});
  const grammar = parts.blockGrammar ?? {};
  /** @param {RegExp} pattern */
  const every = (pattern) => new RegExp(pattern, 'g');

  /** @param {string} line */
  const isComment = (line) => grammar.comment.test(line) && !grammar.infoSection.test(line);

  /** @param {string} line @param {boolean} isRoot @returns {Prompt | undefined} */
  const promptOf = (line, isRoot) => {
    const redis = grammar.redisPrompt.exec(line);
    if (redis) return { prompt: redis[0], target: redis[1] };
    const unspaced = grammar.unspacedPrompt.exec(line);
    if (unspaced) return { prompt: unspaced[1], target: 'shell' };
    const root = isRoot && isComment(line) && grammar.rootPrompt.exec(line);
    const shell = grammar.unixPrompt.exec(line) ?? grammar.windowsPrompt.exec(line) ?? root;
    if (shell) return { prompt: shell[0], target: 'shell' };
    const plain = grammar.plainPrompt.exec(line);
    return plain ? { prompt: plain[0], target: '' } : undefined;
  };

  /** @param {string} text */
  const isUnfinished = (text) => {
    const end = grammar.hereDocument.exec(text)?.[1];
    if (end && !text.split('\n').some((line) => line.trim() === end)) return true;
    const code = text.replace(every(grammar.quoted), '_');
    /** @param {RegExp} pattern */
    const count = (pattern) => [...code.matchAll(every(pattern))].length;
    return grammar.continuation.test(text) || (!end && grammar.unfinished.test(code))
      || count(grammar.compoundEnd) < count(grammar.compoundStart);
  };

  /**
   * A shell command, and how many of the following lines belong to it. One that never ends has none.
   * @param {string} first @param {string[]} following @param {boolean} hasPrompt
   * @returns {[text: string, taken: number, error?: string]}
   */
  const joinLines = (first, following, hasPrompt) => {
    let [text, taken] = [first, 0];
    for (; isUnfinished(text); taken += 1) {
      if (taken === following.length) return [first, 0];
      if (taken === MAX_CONTINUATION_LINES) return [first, 0, `The command exceeds Slotlab's limit of ${taken} continuation lines.`];
      const line = hasPrompt ? following[taken].replace(grammar.secondPrompt, '') : following[taken];
      const isOneLine = grammar.continuation.test(text) && !grammar.hereDocument.test(text);
      text = isOneLine ? `${text.replace(grammar.continuation, '')} ${line.trim()}` : `${text}\n${line}`;
    }
    return [text, taken];
  };

  /** @param {string[]} lines */
  const readItems = (lines) => {
    const isRoot = lines.some((line) => grammar.rootCommand.test(line))
      && !lines.some((line) => grammar.shellCommand.test(line) || promptOf(line, false)?.target === 'shell');
    const prompts = lines.map((line) => promptOf(line, isRoot));
    const isTranscript = prompts.some(Boolean);
    /** @type {(Command | string)[]} */
    const items = [];
    for (let next = 0; next < lines.length;) {
      const [line, { prompt = '', target = '' } = {}] = [lines[next], prompts[next]];
      const first = line.slice(prompt.length).trim();
      next += 1;
      if (grammar.comment.test(first) || (!prompt && grammar.reply.test(line))) {
        items.push(line);
        continue;
      }
      const isShell = target === 'shell' || (!target && grammar.shellCommand.test(first));
      const [text, taken, error] = isShell ? joinLines(first, lines.slice(next), Boolean(prompt)) : [first, 0];
      const start = (next += taken);
      const isProgram = isTranscript || (isShell && grammar.reply.test(lines[start] ?? ''));
      /** @param {string} it */
      const isOutput = (it) => prompt || (isProgram ? !grammar.shellCommand.test(it) : grammar.reply.test(it));
      while (next < lines.length && !prompts[next] && isOutput(lines[next])) next += 1;
      while (start < next && isComment(lines[next - 1])) next -= 1;
      items.push({ prompt, target, text, output: lines.slice(start, next), ...(error && { error }) });
    }
    return items;
  };

  parts.readBlock = (text) => {
    const plain = text.replace(every(grammar.space), ' ').replace(every(grammar.invisible), '');
    const lines = plain.trimEnd().split('\n').map((line) => line.trimEnd());
    const first = Math.max(0, lines.findIndex(Boolean));
    const hasHeader = grammar.header.test(lines[first]);
    /** @type {Record<string, string>} */
    const options = {};
    for (const [, name, ...values] of hasHeader ? lines[first].matchAll(every(grammar.option)) : []) {
      if (grammar.optionName.test(name)) options[name] = values.join('');
    }
    return { options, items: readItems(lines.slice(first + Number(hasHeader))) };
  };
}
