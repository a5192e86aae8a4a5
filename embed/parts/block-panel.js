// What is added to a code block: its buttons and the place for its cluster. The editor and the results take the place
// of the author's text.
//
// Text has the site's colour and backgrounds are translucent, so both follow any theme switch.
{
  /** @typedef {import('./parts.js').Result} Result */

  /** Output of more than `maxLines` keeps the lines that the author quotes, or else `keptLines` at each end. */
  const FOLD = { maxLines: 12, keptLines: 4 };
  const MAX_EDITOR_ROWS = 16;

  /** `#` stands for a number or an address. */
  const ENGLISH = {
    run: 'Run',
    edit: 'Edit',
    reset: 'Reset',
    resetHint: 'Discard the cluster, its results and your edit of this block',
    restore: 'Restore my edit',
    retry: 'Try again',
    edited: 'Edited',
    commandsHint: 'Run uses this text. Shortcut: Ctrl+Enter or ⌘+Enter.',
    fileHint: 'After a change, the next Run starts the cluster again with this file.',
    results: 'Results',
    loading: 'Loading…',
    running: 'Running…',
    runningEarlier: 'Running earlier blocks (# left)…',
    done: 'Done. The marked lines are live output.',
    doneWithEarlier: 'Done. Earlier blocks ran first.',
    wasReset: 'The cluster was reset.',
    more: 'Show # more lines',
    fewer: 'Hide # lines',
    waited: 'Waited # s for the cluster.',
    open: 'Still running.',
    failed: 'Error',
    noScript: 'Slotlab could not be loaded. Check your connection. (#)',
    foreignFile: 'A code block can load files only from its own site. (#)',
    tooManyBlocks: 'This page exceeds Slotlab’s limit of # live blocks.',
    tooManyClusters: 'This page exceeds Slotlab’s limit of # clusters.',
  };
  /** @type {typeof ENGLISH} */
  const KOREAN = {
    run: '실행',
    edit: '편집',
    reset: '초기화',
    resetHint: '클러스터와 실행 결과, 이 블록에서 편집한 내용을 지웁니다',
    restore: '편집 내용 복원',
    retry: '다시 시도',
    edited: '편집됨',
    commandsHint: '실행을 누르면 이 내용을 실행합니다. 단축키: Ctrl+Enter 또는 ⌘+Enter',
    fileHint: '내용을 바꾸면 다음에 실행할 때 이 파일로 클러스터를 새로 시작합니다.',
    results: '실행 결과',
    loading: '불러오는 중…',
    running: '실행 중…',
    runningEarlier: '앞의 블록 실행 중(#개 남음)…',
    done: '완료. 표시된 줄이 방금 실행한 결과입니다.',
    doneWithEarlier: '앞의 블록부터 실행 완료',
    wasReset: '클러스터를 초기화했습니다.',
    more: '#줄 더 보기',
    fewer: '#줄 접기',
    waited: '클러스터를 #초 동안 기다렸습니다.',
    open: '계속 실행 중입니다.',
    failed: '오류',
    noScript: 'Slotlab을 불러오지 못했습니다. 네트워크 연결을 확인하세요. (#)',
    foreignFile: '코드 블록은 같은 사이트의 파일만 불러올 수 있습니다. (#)',
    tooManyBlocks: '실행할 수 있는 블록은 한 페이지에 #개까지입니다.',
    tooManyClusters: '클러스터는 한 페이지에 #개까지 쓸 수 있습니다.',
  };

  const STYLE = `
    :host { display: block; min-width: 0 }
    * { box-sizing: border-box }
    [hidden], .place:empty { display: none !important }
    .panel { font: 14px/1.5 system-ui, sans-serif; text-align: start; text-transform: none; letter-spacing: normal;
      white-space: normal; overflow-wrap: anywhere; word-break: keep-all }
    code, samp, textarea { font: 13px/1.55 ui-monospace, SFMono-Regular, Menlo, Consolas, monospace; direction: ltr }
    :focus-visible { outline: 2px solid #5b82f0; outline-offset: 2px }
    .bar, .error { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 8px }
    .file { font-weight: 600; margin-inline-end: 4px }
    button { min-height: 32px; padding: 0 12px; border: 1px solid #8889; border-radius: 6px; background: none;
      color: inherit; font: inherit; cursor: pointer }
    button:hover, .edit[aria-expanded=true] { background: #8883 }
    .run { border-color: transparent; background: #3560dc; color: #fff; font-weight: 600 }
    .run:hover { background: #2a4fbd }
    .run::before { content: ''; display: inline-block; width: 9px; height: 10px; margin-inline-end: 7px;
      background: currentColor; clip-path: polygon(0 0, 100% 50%, 0 100%) }
    .run[aria-disabled=true] { opacity: .6; cursor: progress }
    .edited { padding: 1px 8px; border-radius: 10px; background: #e0a10040 }
    .edited, .status, small { font-size: 13px }
    small { display: block; margin-block: 2px }
    textarea, .draft, .results:not(:empty), .error, .place { border: 1px solid #8886; border-radius: 8px }
    .error, .place { margin-top: 8px }
    .place.figure { border: 0; border-radius: 12px }
    textarea { display: block; width: 100%; max-height: 60vh; padding: 8px 12px; border-color: #5b82f0; background: none;
      color: inherit; white-space: pre; overflow-wrap: normal; resize: vertical }
    textarea.commands { white-space: pre-wrap; overflow-wrap: anywhere; field-sizing: content; min-height: calc(2lh + 18px) }
    .draft { display: block; margin-bottom: 8px; padding: 8px 12px; background: #8881; white-space: pre-wrap }
    textarea:focus-visible { outline-offset: -1px }
    .results:not(:empty) { margin-bottom: 8px; padding-block: 6px; background: #8881 }
    .result { padding: 2px 12px }
    samp:not(:empty) { margin-inline-start: -12px; padding-inline-start: 9px; border-inline-start: 3px solid #2e9e5b }
    .failed samp:not(:empty) { border-color: transparent }
    .result code, samp { display: block; white-space: pre-wrap }
    .result code { font-weight: 700 }
    .result > small:lang(en) { font-style: italic }
    .failed, .error { background: #e5484d1a; box-shadow: inset 3px 0 #e5484d }
    .failed > b { float: right; margin-left: 8px; font-size: 12px }
    .fold { display: block; min-height: 26px; margin-block: 4px; font: 13px system-ui, sans-serif; user-select: none }
    .error { justify-content: space-between; padding: 8px 12px }
    .place { box-sizing: content-box; overflow: hidden; scroll-margin-bottom: 8px }
    /* The frame needs 320 pixels, which is a little more than some sites leave on a phone. */
    @media (min-width: 340px) { .place { margin-inline: clamp(-8px, 50% - 161px, 0px) } }
    @media (max-width: 479px) { .stacked { min-height: 520px } }
    @media (pointer: coarse) { button, .fold { min-height: 40px } textarea { font-size: 16px } }
    @media print { .bar button, .status, .place { display: none } }`;
  /** @type {CSSStyleSheet | undefined} */
  let sheet;

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Node} parent @param {Tag} tag @param {Record<string, string>} attributes
   */
  const add = (parent, tag, attributes = {}, text = '') => {
    const element = parent.appendChild(document.createElement(tag));
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    element.textContent = text;
    return element;
  };

  class Panel {
    host = Object.assign(document.createElement('div'), { className: 'slotlab-block' });
    /** The reader's text, if it differs from the author's. @type {string | undefined} */
    edit;
    /** The editable part of the author's text, once it is known. @type {string | undefined} */
    #original;
    /** @type {string | undefined} */
    #discardedEdit;
    #lang; #store; #actions; #onChange; #run; #toggle; #restore; #edited; #status; #editor; #draft; #field; #error; #results;

    /**
     * @param {import('./parts.js').Source} source @param {string} lang
     * @param {import('./parts.js').EditStore} store @param {import('./parts.js').Actions} actions
     * @param {() => void} onChange Called when the editor, the reader's text or the results appear or go.
     */
    constructor({ file, body, options }, lang, store, actions, onChange) {
      this.#lang = /^ko/i.test(lang) ? 'ko' : 'en';
      this.#store = store;
      this.#actions = actions;
      this.#original = file ? body : undefined;
      const root = this.host.attachShadow({ mode: 'open' });
      if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(STYLE);
      root.adoptedStyleSheets = [sheet];
      const panel = add(root, 'div', { class: 'panel', lang: this.#lang });
      const name = file || options.output || body.trim().split('\n')[0].slice(0, 80);
      /** @param {string} id */
      const named = (id) => ({ class: id, 'aria-label': `${this.text(id)}: ${name}` });
      /** @param {string} id @param {() => void} onclick */
      const button = (id, onclick) => Object.assign(add(this.bar, 'button', named(id), this.text(id)), { onclick });

      this.#editor = add(panel, 'div');
      this.#draft = add(panel, 'code', { class: 'draft' });
      this.#results = add(panel, 'div', { ...named('results'), role: 'log' });
      this.bar = add(panel, 'div', { class: 'bar' });
      if (file) add(this.bar, 'code', { class: 'file' }, file);
      else this.#run = button('run', () => this.host.dataset.state === 'busy' || actions.run());
      this.#toggle = button('edit', () => this.#toggleEditor());
      button('reset', () => this.#reset()).title = this.text('resetHint');
      this.#restore = button('restore', () => this.#restoreEdit());
      this.#edited = add(this.bar, 'span', { class: 'edited' }, this.text('edited'));
      this.#status = add(this.bar, 'span', { class: 'status', role: 'status' });
      this.#field = add(this.#editor, 'textarea', {
        ...named('edit'), class: file ? 'field' : 'field commands', 'aria-describedby': 'hint', spellcheck: 'false', autocapitalize: 'off', autocorrect: 'off',
      });
      add(this.#editor, 'small', { id: 'hint' }, this.text(file ? 'fileHint' : 'commandsHint'));
      this.#error = add(panel, 'div', { class: 'error' });
      this.place = add(panel, 'div', { class: 'place' });

      this.#field.oninput = () => this.#setEdit(this.#field.value === this.#original ? undefined : this.#field.value);
      panel.onkeydown = panel.onkeypress = (event) => this.#onKey(event);
      this.#setEdit(store.load());
      this.#showEditor(this.edit);
      this.setState('idle');
      this.#onChange = onChange;
    }

    get hasResults() {
      return this.#results.hasChildNodes();
    }

    get isReplacing() {
      return this.hasResults || !this.#editor.hidden || !this.#draft.hidden;
    }

    /** @param {string} id @param {string | number} value */
    text(id, value = '') {
      /** @type {Record<string, string>} */
      const texts = this.#lang === 'ko' ? KOREAN : ENGLISH;
      return texts[id].replace('#', () => value.toLocaleString(this.#lang));
    }

    /** @param {import('./parts.js').State} state @param {string} [id] @param {number} [value] */
    setState(state, id, value) {
      this.host.dataset.state = state;
      // A disabled button would lose the focus.
      this.#run?.setAttribute('aria-disabled', String(state === 'busy'));
      this.#status.textContent = id ? this.text(id, value) : '';
      this.#error.hidden = state !== 'error';
      this.#error.replaceChildren();
    }

    /** @param {string} message @param {() => void} retry */
    showError(message, retry) {
      this.setState('error');
      add(this.#error, 'span', { role: 'alert' }, message);
      add(this.#error, 'button', {}, this.text('retry')).onclick = () => {
        this.#run?.focus();
        retry();
      };
    }

    /** @param {Result[]} results */
    showResults(results) {
      // A screen reader reads only those of the block whose Run was pressed.
      this.#results.setAttribute('aria-live', this.host.dataset.state === 'busy' ? 'polite' : 'off');
      this.#results.replaceChildren();
      for (const { prompt, text, lines, quoted = [], notes, failed, open, waited } of results) {
        const result = add(this.#results, 'div', { class: failed ? 'result failed' : 'result' });
        if (waited) add(result, 'small', {}, this.text('waited', Math.ceil(waited / 100) / 10));
        if (failed) add(result, 'b', {}, this.text('failed'));
        add(result, 'code', {}, prompt.trimStart() + text);
        this.#addOutput(add(result, 'samp'), lines, quoted);
        for (const note of notes) add(result, 'small', {}, note);
        if (open) add(result, 'small', {}, this.text('open'));
      }
      if (results.length && !this.#editor.hidden) {
        const hasFocus = this.#field.matches(':focus');
        this.#showEditor(undefined);
        if (hasFocus) this.#toggle.focus({ preventScroll: true });
      }
      this.#updateDraft();
    }

    /** @param {string} original */
    openEditor(original) {
      this.#original = original;
      this.#showEditor(this.edit ?? original);
      this.#field.focus();
    }

    /** @param {Element} output @param {string[]} lines @param {number[]} quoted */
    #addOutput(output, lines, quoted) {
      const kept = new Set(quoted);
      /** @param {number} index */
      const isKept = (index) => (kept.size ? kept.has(index) : index < FOLD.keptLines || lines.length - FOLD.keptLines <= index);
      const foldedCount = lines.filter((_, index) => !isKept(index)).length;
      if (lines.length <= FOLD.maxLines || foldedCount <= FOLD.keptLines) return output.append(lines.join('\n'));
      /** @type {HTMLElement[]} */
      const folded = [];
      for (let start = 0, end; start < lines.length; start = end) {
        for (end = start; end < lines.length && isKept(end) === isKept(start);) end += 1;
        const run = add(output, 'div', isKept(start) ? {} : { 'aria-live': 'off' }, `${lines.slice(start, end).join('\n')}\n`);
        if (!isKept(start)) folded.push(run);
      }
      const button = add(output, 'button', { class: 'fold' });
      const toggle = () => {
        const isFolded = !folded[0].hidden;
        for (const run of folded) run.hidden = isFolded;
        button.textContent = this.text(isFolded ? 'more' : 'fewer', foldedCount);
        button.setAttribute('aria-expanded', String(!isFolded));
      };
      button.onclick = toggle;
      toggle();
    }

    /** @param {KeyboardEvent} event */
    #onKey(event) {
      const isTyping = event.target === this.#field;
      // The site cannot see which control has the focus, and would take the key for one of its shortcuts.
      if (isTyping || event.key === ' ') event.stopPropagation();
      if (!isTyping || event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      this.#run?.click();
    }

    #toggleEditor() {
      if (!this.#editor.hidden) this.#showEditor(undefined);
      else if (this.#original === undefined) this.#actions.loadEditor();
      else this.openEditor(this.#original);
    }

    /** @param {string | undefined} text `undefined` closes the editor. */
    #showEditor(text) {
      this.#editor.hidden = text === undefined;
      this.#toggle.setAttribute('aria-expanded', String(!this.#editor.hidden));
      this.#results.hidden = !this.#editor.hidden;
      this.#field.value = text ?? '';
      this.#field.setSelectionRange(0, 0);
      this.#fitEditor();
      this.#updateDraft();
    }

    /** Run uses the reader's edit, so that is shown while neither the editor nor results are. */
    #updateDraft() {
      this.#draft.hidden = this.edit === undefined || this.hasResults || !this.#editor.hidden;
      this.#draft.textContent = this.#draft.hidden ? '' : this.edit ?? '';
      this.#onChange?.();
    }

    #fitEditor() {
      this.#field.rows = Math.min(this.#field.value.split('\n').length + 1, MAX_EDITOR_ROWS);
    }

    /** @param {string | undefined} text */
    #setEdit(text) {
      this.#store.save(this.edit = text);
      this.#edited.hidden = text === undefined;
      this.#restore.hidden = text !== undefined || this.#discardedEdit === undefined;
      this.#fitEditor();
    }

    #reset() {
      this.#discardedEdit = this.edit ?? this.#discardedEdit;
      this.#setEdit(undefined);
      this.#showEditor(undefined);
      this.#actions.reset();
    }

    #restoreEdit() {
      this.#setEdit(this.#discardedEdit);
      this.#showEditor(this.edit);
      this.#field.focus();
    }
  }

  (globalThis.slotlabParts ??= {}).Panel = Panel;
}
