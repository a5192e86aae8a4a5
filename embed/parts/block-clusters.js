// Groups code blocks into clusters, and runs a cluster's blocks in order.
//
// A cluster is shown below the block that was run last. It has to follow the reader, because time stops in a frame
// that is out of view.
{
  /** @typedef {import('./parts.js').Block} Block */
  /** @typedef {import('./parts.js').BlockLab} BlockLab */

  const DEFAULT_HEIGHT_PX = 480;
  /** As in figure-element.js. */
  const FIGURE_HEIGHT_PX = 428;
  /** A block with one of these options asks for the playground's controls, unless it also says `figure`. */
  const CONTROL_OPTIONS = ['controls', 'tabs', 'panels', 'steps', 'task', 'topic', 'tool', 'client', 'replay'];
  const parts = (globalThis.slotlabParts ??= {});

  /** @param {Block} block */
  const namesLab = ({ options }) => ['lab', 'src', 'run'].some((name) => name in options);

  // The same rules as `article::group` in Rust, which the page cannot ask before it has a frame.
  parts.groupBlocks = (blocks, defaultName) => {
    /** @type {Map<unknown, Block[]>} By name, or by the first block. */
    const groups = new Map();
    /** @type {unknown} */
    let key;
    /** @type {unknown} */
    let project;
    for (const block of blocks) {
      const { options } = block;
      if ('cluster' in options) key = options.cluster || block;
      else if (namesLab(block)) key = defaultName || block;
      else if (!key || !('output' in options)) key = (!('topic' in options) && project) || defaultName || block;
      if (options.lab === 'empty' || block.file) project = key;
      groups.set(key, [...groups.get(key) ?? [], block]);
    }
    return [...groups.values()];
  };

  /** Makes a change of the layout above a block invisible. @param {Block} block @param {() => void} change */
  const keepingPosition = ({ panel: { bar } }, change) => {
    const before = bar.getBoundingClientRect().top;
    change();
    const top = bar.getBoundingClientRect().top - before;
    if (top && before < innerHeight) scrollBy({ top, behavior: 'instant' });
  };

  /** Scrolls to a block's cluster, unless the reader has left the block. @param {Block} block */
  const scrollToCluster = ({ panel: { host, place } }) => {
    const { top, bottom } = host.getBoundingClientRect();
    if (bottom < 0 || innerHeight < top) return;
    const slide = host.closest('.reveal .slides section');
    if (slide instanceof HTMLElement) {
      // reveal.js cuts off a slide that has grown, and centres it again only after a resize.
      Object.assign(slide.style, { maxHeight: '100%', overflowY: 'auto' });
      dispatchEvent(new Event('resize'));
    }
    place.scrollIntoView({ block: 'nearest', behavior: matchMedia('(prefers-reduced-motion)').matches ? 'instant' : 'smooth' });
  };

  class Cluster {
    /** @type {Block[]} */
    blocks = [];
    /** @type {BlockLab | undefined} */
    lab;
    /** The blocks' texts that were sent to the frame. @type {string[]} */
    #texts = [];
    /** @type {{ editable: string }[]} */
    #parsed = [];
    /** How many of the blocks have run. */
    #doneCount = 0;
    #queue = Promise.resolve();
    #tasks = new AbortController();
    #loadSdk;

    /** @param {import('./parts.js').LoadSdk} loadSdk */
    constructor(loadSdk) {
      this.#loadSdk = loadSdk;
    }

    /** @param {Block[]} blocks */
    setBlocks(blocks) {
      if (this.blocks.some((block, index) => block !== blocks[index])) this.#cancel();
      this.blocks = blocks;
    }

    /** Runs a block, after the earlier ones that have not run. @param {Block} block */
    run(block) {
      this.#enqueue(block, async (lab) => {
        const last = this.blocks.indexOf(block);
        const first = Math.min(this.#doneCount, last);
        for (let index = first; index <= last; index += 1) {
          const { panel, file } = this.blocks[index];
          block.panel.setState('busy', index < last ? 'runningEarlier' : 'running', last - index);
          const { commands } = await lab.request('block', { index, text: file ? undefined : panel.edit });
          this.#doneCount = Math.max(this.#doneCount, index + 1);
          keepingPosition(block, () => {
            panel.showResults(commands);
            panel.setState('done');
          });
        }
        const hasRunOthers = this.blocks.slice(first, last).some(({ file, options }) => !file && options.output !== '');
        block.panel.setState('done', hasRunOthers ? 'doneWithEarlier' : 'done');
        scrollToCluster(block);
      });
    }

    /** Only the frame can tell a block's commands from their output. @param {Block} block */
    loadEditor(block) {
      const parsed = () => this.#parsed[this.blocks.indexOf(block)];
      if (parsed()) return block.panel.openEditor(parsed().editable);
      this.#enqueue(block, async () => {
        block.panel.setState('idle');
        block.panel.openEditor(parsed().editable);
      });
    }

    /** @param {Block} block */
    reset(block) {
      keepingPosition(block, () => this.#cancel());
      block.panel.setState('idle', 'wasReset');
    }

    #cancel() {
      this.#tasks.abort();
      [this.#tasks, this.#queue] = [new AbortController(), Promise.resolve()];
      this.#discard();
      for (const { panel } of this.blocks) panel.setState('idle');
    }

    /** Removes the frame and the results. Waiting tasks get a new frame. */
    #discard() {
      this.lab?.destroy();
      [this.lab, this.#doneCount, this.#parsed] = [undefined, 0, []];
      for (const { panel } of this.blocks) {
        panel.showResults([]);
        if (panel.host.dataset.state !== 'busy') panel.setState('idle');
      }
    }

    /** Does a task once the cluster is below `block`. @param {Block} block @param {(lab: BlockLab) => Promise<void>} task */
    #enqueue(block, task) {
      const { signal } = this.#tasks;
      block.panel.setState('busy', this.#parsed.length ? 'running' : 'loading');
      this.#queue = this.#queue.then(async () => {
        let lab;
        try {
          lab = await this.#showAt(block, signal);
          await task(lab);
        } catch (error) {
          if (signal.aborted) return;
          if (!lab) keepingPosition(block, () => this.#discard());
          block.panel.showError(/** @type {Error} */ (error).message, () => this.#enqueue(block, task));
        }
      });
    }

    /** The frame's options, which are those of the first block. @returns {Record<string, string | undefined>} */
    #options() {
      const [first] = this.blocks;
      const project = first.file ? { file: undefined, ...(!namesLab(first) && { lab: 'empty' }) } : {};
      const hasControls = CONTROL_OPTIONS.some((name) => name in first.options) || first.options.view === 'story';
      const figure = first.options.figure ?? (hasControls && !first.options.buttons ? 'no' : '');
      return { lang: first.lang, steps: 'no', ...first.options, ...project, figure };
    }

    /** @param {Block} block @param {AbortSignal} signal */
    async #showAt(block, signal) {
      const options = this.#options();
      const embed = await this.#loadSdk(block, options);
      signal.throwIfAborted();
      // Servers read their files when they start, so an edited file needs a new cluster.
      const texts = this.blocks.map(({ header, body, file, panel }) => header + (file ? panel.edit ?? body : body));
      if (!this.lab || texts.some((text, index) => text !== this.#texts[index])) keepingPosition(block, () => this.#discard());
      this.#texts = texts;

      const [old, { place }] = [this.lab, block.panel];
      const isFigure = place.classList.toggle('figure', !['no', 'false'].includes(options.figure ?? ''));
      const usual = isFigure && !options.buttons && options.at !== 'replay' ? FIGURE_HEIGHT_PX : DEFAULT_HEIGHT_PX;
      place.style.height = options.height === 'auto' ? '' : `${parseInt(options.height ?? '', 10) || usual}px`;
      // On a phone the text is below the ring, which needs the extra height to stay visible between its nodes.
      place.classList.toggle('stacked', !isFigure && options.view !== 'ring' && !options.controls);
      if (!old) return this.#open(block, embed(place, options), false);
      if (place.contains(old.frame)) return old;
      if (place.moveBefore) {
        keepingPosition(block, () => place.moveBefore?.(old.frame, null));
        return old;
      }
      // Without moveBefore a moved frame reloads, so a new one replays the run.
      const [run, { playing }] = await Promise.all([old.share(), old.state()]);
      keepingPosition(block, () => old.destroy());
      const replay = { ...options, run, lab: undefined, src: undefined, script: undefined, at: undefined };
      const lab = await this.#open(block, embed(place, replay), true);
      if (playing) await lab.play();
      return lab;
    }

    /** Gives the blocks to a new frame. @param {Block} block @param {BlockLab} lab @param {boolean} resumed */
    async #open(block, lab, resumed) {
      this.lab = lab;
      scrollToCluster(block);
      // A frame reports an unknown lab only as an event, and starts its default. The event precedes the second reply.
      let problem = '';
      lab.on('error', ({ message }) => { problem ||= message; });
      this.#parsed = (await lab.request('article', { blocks: this.#texts, resumed })).blocks;
      await lab.state();
      const { lab: name, script } = this.#options();
      if (problem && name && !script && !resumed) throw new Error(problem);
      return lab;
    }
  }

  parts.Cluster = Cluster;
}
