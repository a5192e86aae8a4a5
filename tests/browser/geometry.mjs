// Words on the stage as the browser draws them: view/width.rs guesses how wide they are before.

import { check, desktop, phone, screenshot, test } from './harness.mjs';
import { controlTab, press, speed, told, traffic } from './learner.mjs';
import { inMatrix } from './matrix.mjs';

/** Every pair of words that touch, every word on a node, and every word that is cut, as they are drawn. */
const faults = () => {
  const svg = document.querySelector('.stage-svg');
  const frame = svg.getBoundingClientRect();
  const texts = [...svg.querySelectorAll('text')].map((text) => {
    // Not its client rectangle: Firefox counts the halo around the letters as theirs.
    const { x, y, width, height } = text.getBBox();
    const [{ x: left, y: top }, { x: right, y: bottom }] = [[x, y], [x + width, y + height]]
      .map((corner) => new DOMPoint(...corner).matrixTransform(text.getScreenCTM()));
    return { name: text.textContent, node: text.closest('.node'), left, right, top: top + 3, bottom: bottom - 3 };
  });
  const found = [];
  for (const [nth, a] of texts.entries()) {
    if (a.left < frame.left || frame.right < a.right || a.top < frame.top || frame.bottom < a.bottom) {
      found.push(`${a.name} is cut`);
    }
    for (const b of texts.slice(0, nth)) {
      const curved = [a, b].some(({ name }) => /^\d+–\d+/.test(name));
      if (!curved && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) {
        found.push(`${a.name} covers ${b.name}`);
      }
    }
    for (const disc of svg.querySelectorAll('.node .disc')) {
      const { left, width, top } = disc.getBoundingClientRect();
      const [x, y, r] = [left + width / 2, top + width / 2, width / 2 - 2];
      const dx = Math.max(a.left - x, 0, x - a.right);
      const dy = Math.max(a.top - y, 0, y - a.bottom);
      if (a.node !== disc.closest('.node') && Math.hypot(dx, dy) < r) {
        found.push(`${a.name} covers ${disc.closest('.node').dataset.node}`);
      }
    }
  }
  return found;
};

/** Runs in the page: the title of the narrated chapter or 'summary', unless it is still `previous`. */
function nextChapter(previous) {
  const title = document.querySelector('.is-summary') ? 'summary' : document.querySelector('.is-chapter #card-title')?.textContent;
  return title !== previous && title;
}

for (const [name, viewport] of Object.entries({
  desk: desktop, phone, low: { width: 720, height: 480 }, tiny: { width: 480, height: 360 }, wide: { width: 2560, height: 1440 },
}).filter(([, size]) => inMatrix(size))) {
  for (const locale of ['en-US', 'ko-KR']) {
    test(`words on the stage cover nothing: ${name}, ${locale}`, async ({ open }) => {
      const page = await open({ viewport, locale });
      await page.waitForSelector('.node[data-node="7004"]');
      const calm = await page.evaluate(faults);
      check(calm.length === 0, calm.join('\n'));
      await page.focus('.node[data-node="7001"]');
      await page.keyboard.press('Alt+k');
      for (let title = ''; title !== 'summary';) {
        title = await (await page.waitForFunction(nextChapter, title)).jsonValue();
        const found = await page.evaluate(faults);
        check(found.length === 0, found.join('\n'));
      }
      await screenshot(page, `stage-${name}-${locale}`);
    });

    test(`labels of keys and traffic cover nothing: ${name}, ${locale}`, async ({ open }) => {
      const page = await open({ realTime: true, viewport, locale });
      const found = [];
      const look = async (state, shown) => {
        await page.locator(shown).first().waitFor({ state: 'attached' });
        found.push(...(await page.evaluate(faults)).map((fault) => `${state}: ${fault}`));
        await screenshot(page, `stage-${state}-${name}-${locale}`);
      };
      const total = (count) => `.key-area[aria-label*="${count}"]`;
      const add = async (pattern) => {
        await page.locator('#add-keys').fill(pattern);
        await page.locator('#add-keys').press('Enter');
      };
      await add('user:1..10');
      await look('names', total('10'));
      await add('user:11..300 {shop}:1..40');
      await look('spike', total('340'));
      await traffic(page, /One hot key|핫 키 하나/);
      await traffic(page, /Read from replicas too|레플리카에서도 읽기/);
      await look('traffic', '.stage-svg text:has-text("%")');
      await press(page, '7001', 'k');
      await look('unavailable', '.key-dots.unavailable');
      await speed(page, '5×');
      await told(page);
      await look('recovered', '[data-node="7004"].master');
      await speed(page, '1×');
      await controlTab(page, 'keys');
      await add('item:1..3000');
      await look('bars', total('3,340'));
      check(found.length === 0, found.join('\n'));
    });
  }
}
