// Runs the commands of code blocks in order.
//
// Blocks with the same `cluster=` name share one cluster, which is shown below the block that was run last.
// It has to follow the reader, because time stops in a frame that is out of view.
{
  /** @typedef {import('./parts.js').Block} Block */
  /** @typedef {import('./parts.js').Row} Row */
  /** @typedef {import('../embed.js').Lab} Lab */
  /** @typedef {{ blocks: Block[], queue: Promise<unknown>, shown?: { block: Block, lab: Lab } }} Cluster */

  const HYDRATION_POLL_MS = 50;
  const parts = (globalThis.slotlabParts ??= {});
  /** @type {Map<string, Cluster>} */
  const clusters = new Map();

  /** After client-side navigation the next page starts with a new cluster. @param {Cluster} cluster */
  const dropRemovedBlocks = (cluster) => {
    cluster.blocks = cluster.blocks.filter(({ host }) => host.isConnected);
    if (cluster.shown?.block.host.isConnected !== false) return;
    cluster.shown.lab.destroy();
    cluster.shown = undefined;
  };

  /** Makes a change of the layout above `anchor` invisible. @template T @param {Element} anchor @param {() => T} change */
  const keepingPosition = (anchor, change) => {
    const before = anchor.getBoundingClientRect().top;
    const result = change();
    scrollBy({ top: anchor.getBoundingClientRect().top - before, behavior: 'instant' });
    return result;
  };

  /** @param {Lab} lab @param {Block} block @param {Block['options']} options @param {Element} button */
  const move = async (lab, block, options, button) => {
    const place = /** @type {HTMLElement & { moveBefore?: (node: Node, child: null) => void }} */ (block.place);
    if (place.moveBefore) {
      keepingPosition(button, () => place.moveBefore?.(lab.frame, null));
      return lab;
    }
    // Without moveBefore a moved frame reloads, so a new one replays the run.
    const [run, { playing }] = await Promise.all([lab.share(), lab.state()]);
    const replay = { ...options, run, lab: undefined, src: undefined, script: undefined, at: undefined };
    const next = keepingPosition(button, () => {
      lab.destroy();
      return block.createLab(replay);
    });
    // The command that follows reports any failure.
    if (playing) next.play().catch(() => {});
    return next;
  };

  /** @param {Cluster} cluster @param {Block} block @param {Element} button */
  const showAt = async (cluster, block, button) => {
    dropRemovedBlocks(cluster);
    if (cluster.shown?.block === block) return cluster.shown.lab;
    const { options } = cluster.blocks[0] ?? block;
    block.place.style.height = `${parseInt(String(options.height), 10)}px`;
    block.place.className = cluster.shown?.block.place.className ?? '';
    const lab = cluster.shown ? await move(cluster.shown.lab, block, options, button) : block.createLab(options);
    cluster.shown = { block, lab };
    for (const { host } of cluster.blocks) Object.assign(host, { lab });
    return lab;
  };

  /** Runs a command because `pressed` was pressed in `block`. @param {Cluster} cluster @param {Row} row @param {Block} block @param {Element} pressed */
  const run = async (cluster, row, block, pressed) => {
    /** @type {string[]} */
    let lines;
    try {
      if (row.command.error) throw new Error(row.command.error);
      await block.loadSdk();
      const lab = /** @type {import('./parts.js').BlockLab} */ (await showAt(cluster, block, pressed));
      lines = await lab.run(row.command);
    } catch (error) {
      lines = [/** @type {Error} */ (error).message];
    }
    keepingPosition(pressed, () => { row.output.textContent = lines.join('\n'); });
    row.button.className = 'done';
  };

  parts.joinCluster = (name, block) => {
    const cluster = clusters.get(name ?? '') ?? { blocks: [], queue: Promise.resolve() };
    if (name) clusters.set(name, cluster);
    dropRemovedBlocks(cluster);
    cluster.blocks.push(block);
    return (pressed) => {
      dropRemovedBlocks(cluster);
      const rows = (cluster.blocks.includes(block) ? cluster.blocks : [block]).flatMap((it) => it.rows);
      const skipped = rows.slice(0, rows.indexOf(pressed)).filter((row) => !row.isRequested);
      for (const row of [...skipped, pressed]) {
        [row.isRequested, row.button.className] = [true, 'busy'];
        cluster.queue = cluster.queue.then(() => run(cluster, row, block, pressed.button));
      }
    };
  };

  // VitePress may hydrate its page after the load event, and would then find our elements in it.
  parts.afterHydration = function afterHydration(start) {
    const app = document.getElementById('app');
    if ('__VP_HASH_MAP__' in globalThis && app && !('__vue_app__' in app)) setTimeout(afterHydration, HYDRATION_POLL_MS, start);
    else start();
  };
}
