// The page inside articles elsewhere: one line of HTML, a frame alone, and a script that drives a lab.

import { article, home } from './elsewhere.mjs';
import { becomes, check, screenshot, test } from './harness.mjs';
import { faults } from './look.mjs';

const script = `<script src="${home}embed.js" async></script>`;

/** The frames of an article's labs. */
const labs = (page, count) => Array.from({ length: count }, (_, nth) => page.locator('iframe').nth(nth).contentFrame());
const programs = (lab) => lab.locator('body').evaluate(() => performance.getEntries().filter(({ name }) => name.endsWith('.wasm')).length);
const lives = (lab) => lab.locator('body:not(:has(#first)) .app').waitFor();

/** The lab with a task is refused all storage, as a browser refuses it to a third party. */
function forbid() {
  if (!location.search.includes('task')) return;
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(globalThis, name, { get() { throw new DOMException('denied', 'SecurityError'); } });
  }
}

test('three labs in an article: each starts when it is wanted, and none knows of another', async ({ open }) => {
  const page = await article(open, `${script}<slotlab-lab lab="tutorial-6" height="480"></slotlab-lab>
    <slotlab-lab lab="three-masters" lang="ko" height="600"></slotlab-lab>
    <slotlab-lab script="set score 7; kill 7002" task="<b>Who</b> takes over?"></slotlab-lab>`, '', { init: forbid });
  const [first, second, third] = labs(page, 3);
  await first.getByRole('button', { name: 'Start the cluster' }).click();
  await first.getByRole('button', { name: 'Add 300 keys' }).click();
  await first.getByRole('button', { name: 'Kill 7001' }).waitFor();
  check(await page.evaluate(() => scrollY) === 0, 'the article was scrolled');
  await second.getByRole('button', { name: '클러스터 시작' }).waitFor();
  check(await programs(second) === 0 && await programs(first) > 0, 'something was loaded that nobody wanted');

  await page.locator('iframe').last().scrollIntoViewIfNeeded();
  await third.getByText('<b>Who</b> takes over?').waitFor();
  await third.locator('[data-node="7002"].off').waitFor();
  check(await first.locator('.node.off').count() === 0, 'it died in the other lab, too');
  const clock = () => first.locator('.clock b').textContent();
  const before = await clock();
  await third.locator('[data-node="7002"].fail').waitFor();
  check(await clock() === before, 'time passes in a lab that nobody sees');
  const kept = await first.locator('body').evaluate(() => Object.keys(localStorage).length);
  check(kept === 0, `the frame keeps ${kept} things`);
});

test('on a slide a lab waits for its turn, and keys and wheel stay the deck’s', async ({ open }) => {
  const page = await article(open, `${script}<section hidden><slotlab-lab lesson="two-masters"></slotlab-lab>
    <svg height="2000"></svg></section><output>0</output>`, `
    addEventListener('keydown', () => {
      document.querySelector('section').hidden = false;
      document.querySelector('output').value -= -1;
    });`);
  await page.keyboard.press('ArrowRight');
  const [lab] = labs(page, 1);
  await lives(lab);
  await lab.getByRole('radio').first().waitFor();
  await page.keyboard.press('ArrowRight');
  check(await page.locator('output').textContent() === '2', 'the lab took the keys');
  // Elsewhere, the timeline zooms by the wheel.
  const other = await article(open, `${script}<slotlab-lab script="set a 1" height="620"></slotlab-lab><svg height="2000"></svg>`);
  for (const [deck, target] of [[page, lab.locator('.lesson-text')], [other, labs(other, 1)[0].locator('.track')]]) {
    await target.hover();
    const before = await deck.evaluate(() => scrollY);
    await deck.mouse.wheel(0, 200);
    await deck.waitForFunction((was) => scrollY > was, before);
  }
});

test('whatever an article sends, the lab answers with a sentence and goes on', async ({ open }) => {
  const page = await article(open, `<iframe src="${home}?embed" width="720" height="480" title="Lab"></iframe>`, `
    globalThis.heard = [];
    addEventListener('message', ({ source }) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => heard.push(JSON.parse(data));
      for (const junk of [null, 7, { slotlab: 1 }, { slotlab: 'x' }]) source.postMessage(junk, '*');
      source.postMessage({ slotlab: 1 }, '*', [port2]);
      for (const junk of [null, {}, '', '['.repeat(9999), 'x'.repeat(1e6), '{"id":1,"do":"eval"}']) port1.postMessage(junk);
      port1.postMessage(JSON.stringify({ id: 2, do: 'run', line: 'echo "<img src=x onerror=alert(1)>"' }));
    });`);
  await page.waitForFunction(() => globalThis.heard?.some(({ id }) => id === 2));
  const heard = await page.evaluate(() => globalThis.heard);
  check(heard.filter(({ error }) => error).length === 4, JSON.stringify(heard));
  await labs(page, 1)[0].getByText('<img src=x').first().waitFor({ state: 'attached' });
});

test('from 320x300 up nothing in a frame is covered or cut, whatever is left out', async ({ open }) => {
  const found = [];
  for (const [nth, asked] of ['', '&view=ring&controls=time&script=kill 7001&at=7', '&lesson=two-masters&lang=ko'].entries()) {
    const page = await open({ realTime: true, path: `?embed${asked}` });
    if (asked.includes('lesson')) await page.locator('.class').waitFor();
    for (const [width, height] of [[320, 300], [360, 480], [720, 420]]) {
      await page.setViewportSize({ width, height });
      // In the lowest frame, a lesson has the slot bar in place of the ring.
      if (asked.includes('lesson') && height === 300) await page.locator('.diagram-svg').waitFor();
      else await page.waitForFunction(() => document.querySelector('.stage-svg')?.clientWidth === document.querySelector('.stage').clientWidth);
      // A frame that gains or loses its column is drawn twice.
      await becomes(async () => (await faults(page)).length === 0);
      await screenshot(page, `frame-${nth}-${width}`);
      found.push(...(await faults(page)).map((fault) => `${width}x${height}${asked}: ${fault}`));
    }
    await page.close();
  }
  check(found.length === 0, found.join('\n'));
});

test('a frame alone is enough where no script may run', async ({ open }) => {
  const page = await article(open, `<iframe src="${home}?embed&amp;lab=tutorial-6&amp;lang=ko" width="720" height="480"
    title="Redis Cluster"></iframe>`);
  await page.frameLocator('iframe').getByRole('button', { name: '키 300개 추가' }).waitFor();
});

test('a script of the article types, kills and hears who took over', async ({ open }) => {
  const page = await article(open, `${script}<div id="lab"></div><output></output>`, `
    const tell = (text) => { document.querySelector('output').textContent += text + '; '; };
    const begin = async () => {
      const lab = slotlab.embed(document.querySelector('#lab'), { lab: 'tutorial-6', steps: 'no' });
      lab.on('ready', ({ state }) => tell('ready ' + state.cluster));
      tell((await lab.run('set score 42')).join());
      await lab.act('kill 7001');
      const { nodes } = await lab.state();
      tell(nodes.filter((node) => !node.up).map((node) => node.name).join() + ' is down');
      await lab.seek(20);
      tell((await lab.run('get score')).join());
      await lab.act('kill nobody').catch((error) => tell('refused: ' + error.message));
      tell((await lab.share()).includes('#run=2.') ? 'shared' : 'no link');
      lab.destroy();
      tell(document.querySelectorAll('iframe').length + ' frames');
    };
    const wait = setInterval(() => { if (globalThis.slotlab) { clearInterval(wait); begin(); } }, 50);`);
  await page.getByText('0 frames').waitFor();
  const told = await page.locator('output').textContent();
  for (const part of ['ready ok', 'OK', '7001 is down', '"42"', 'refused: ', 'shared']) {
    check(told.includes(part), `${part} is missing: ${told}`);
  }
});

test('snippets of two versions on one page each load their own', async ({ open }) => {
  const [older, newer] = ['v0.1/', 'v0.2/'].map((version) => `${home}${version}`);
  const prepare = (context) => context.route(/\/v0\.\d\//, async (route) => {
    const name = new URL(route.request().url()).pathname.split('/').pop();
    await route.fulfill(name ? { response: await route.fetch({ url: `${home}${name}` }) } : { contentType: 'text/html', body: '' });
  });
  const snippet = (folder) => `<script src="${folder}embed.js"></script><slotlab-lab start="now"></slotlab-lab>`;
  // A site that draws its elements late, after both scripts have run.
  const page = await article(open, `<script src="${older}blocks.js"></script>${snippet(older)}${snippet(newer)}
    <slotlab-lab home="${older}" start="now"></slotlab-lab><pre class="redis-cluster">get a</pre>`, `
    for (const lab of document.querySelectorAll('slotlab-lab')) lab.replaceWith(lab.cloneNode());`, { prepare });
  await page.getByRole('button', { name: 'Run: get a' }).click();
  await page.locator('iframe').nth(3).waitFor({ state: 'attached' });
  const homes = await page.locator('iframe').evaluateAll((frames) => frames.map(({ src }) => src.split('?')[0]));
  check(homes.join() === [older, newer, older, older].join(), homes.join());
});
