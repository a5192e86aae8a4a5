// What can be wrong with how a page lies in its window, whatever it shows: a list of sentences, best empty.

/** Controls that are covered or cut off, text under another part, text too small to read, and what hangs out. */
export const faults = (page) => page.evaluate(() => {
  const found = new Set();
  // What is open lies over the rest on purpose: a dialog, a card, a menu.
  const modal = [...document.querySelectorAll('[role=dialog], [role=menu]')].at(-1);
  const root = modal ?? document.querySelector('.app');
  const name = (it) => {
    const words = it.getAttribute('aria-label') ?? it.textContent.trim() ?? '';
    return `${it.tagName.toLowerCase()}.${it.getAttribute('class') ?? ''} “${words.slice(0, 40)}”`;
  };
  const seen = (it) => !it.closest('.vh, .skip, .to-prompt:not(:focus)')
    && it.checkVisibility({ visibilityProperty: true, opacityProperty: true });

  /** What can be scrolled from under a head that sticks to the edge of its column is not lost. */
  const canLeave = (it, over) => {
    let head = over;
    while (head && getComputedStyle(head).position !== 'sticky') head = head.parentElement;
    return head?.parentElement.contains(it);
  };

  /** Boxes that one scrolls sideways: files and raw output, whose lines are never broken, and rows of tabs. */
  const sideways = '.ed, .files, .raw, .raw .text, .tablist, .con .body, .diagram-scroll';

  /** A very low window scrolls as one page. */
  const pageScrolls = getComputedStyle(document.documentElement).overflowY === 'auto' && innerHeight < 480;

  /** Where a point of an element is: `there`, `cut` off for good, or out of sight: scrolled, or only spoken. */
  const whereIs = (it, x, y) => {
    for (let box = it.parentElement; box && box !== document.documentElement; box = box.parentElement) {
      const { overflowX, overflowY, position } = getComputedStyle(box);
      const { left, right, top, bottom } = box.getBoundingClientRect();
      // A browser rounds to whole pixels: what ends within one of a column's edge goes with what is scrolled away.
      const edge = /auto|scroll/.test(overflowY) ? 1 : 0;
      const [beside, beyond] = [x < left || right <= x, y < top + edge || bottom - edge <= y];
      if (right - left <= 1 || (bottom === top && box.matches('.prompt-row'))) return 'unseen';
      if ((beside && overflowX !== 'visible') || (beyond && overflowY !== 'visible')) {
        // A column that scrolls down could be scrolled sideways, too, but nobody looks there.
        const scrolls = beside ? box.matches(sideways) : /auto|scroll/.test(overflowY);
        return scrolls ? 'unseen' : 'cut';
      }
      if (position === 'fixed') break;
    }
    if (pageScrolls && (y < 0 || innerHeight - 1 <= y)) return 'unseen';
    return 0 <= x && x < innerWidth && 0 <= y && y < innerHeight ? 'there' : 'cut';
  };
  const check = (it, { left, right, top, bottom }, what, own, transparent = '.line-layer') => {
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    const where = whereIs(it, x, y);
    const over = where === 'there' && document.elementFromPoint(x, y);
    if (where === 'cut') found.add(`cut off: ${what}`);
    // A line is drawn across the stage: the layer that takes it hides nothing.
    const alien = over && !own.contains(over) && !over.contains(own) && !over.closest(transparent);
    if (alien && !canLeave(it, over)) found.add(`${what} lies under ${name(over)}`);
    const rolls = it.closest(sideways);
    if (where === 'there' && !rolls && (left < -1 || innerWidth + 1 < right)) found.add(`hangs out: ${what}`);
  };

  const controls = 'button, input, select, textarea, a, summary, [data-node], .client';
  for (const it of root.querySelectorAll(controls)) {
    const area = (it.querySelector('.disc, .mark, .card') ?? it).getBoundingClientRect();
    if (seen(it) && area.width > 1) {
      // Where a lesson only shows the nodes, the pointer passes through them to their picture.
      const picture = it.matches('[data-node]:not([role=button])') ? it.ownerSVGElement : null;
      check(it, area, name(it), picture ?? it.closest('label') ?? it);
    }
  }
  const words = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let text = words.nextNode(); text; text = words.nextNode()) {
    const [it, range] = [text.parentElement, document.createRange()];
    range.selectNodeContents(text);
    const area = range.getBoundingClientRect();
    if (!text.data.trim() || area.width < 2 || !seen(it)) continue;
    const size = parseFloat(getComputedStyle(it).fontSize);
    if (size < 12) found.add(`${size} px: ${name(it)}`);
    const column = it.closest('.lead, .lesson-body, .insp, [role=dialog], .menu');
    if (!column) continue;
    // The console's splitter takes presses, but text shows through it.
    check(it, area, name(it), column, '.line-layer, .splitter');
    // A text whose middle is in sight may still have lost its end.
    for (const x of [area.left + 1, area.right - 1]) {
      const shortened = getComputedStyle(it).textOverflow === 'ellipsis';
      if (!shortened && whereIs(it, x, (area.top + area.bottom) / 2) === 'cut') found.add(`cut off: ${name(it)}`);
    }
  }
  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth || (!pageScrolls && scrollHeight > innerHeight)) found.add(`the page is ${scrollWidth}x${scrollHeight}`);
  return [...found];
});
