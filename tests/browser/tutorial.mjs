// The ready lab, as far as a learner takes it: what its boot printed, a redirection, a dead master, a failover,
// the old master's return, and back in time.

import { check, desktop, phone, screenshot, test } from './harness.mjs';
import { button, controlTab, details, node, nodeIs, panel, press, ready, say, speed, story, tab } from './learner.mjs';

test.use({ realTime: true });

// Word for word from the tutorial; what compose prints before the bar is not part of it.
const transcript = [
  '>>> Performing hash slots allocation on 6 nodes...',
  'Master[0] -> Slots 0 - 5460',
  'Master[1] -> Slots 5461 - 10922',
  'Master[2] -> Slots 10923 - 16383',
  'Adding replica 127.0.0.1:7005 to 127.0.0.1:7001',
  'Adding replica 127.0.0.1:7006 to 127.0.0.1:7002',
  'Adding replica 127.0.0.1:7004 to 127.0.0.1:7003',
  '>>> Trying to optimize slaves allocation for anti-affinity',
  '[WARNING] Some slaves are in the same host as their master',
  'M: 1bf0696c178451cb38576a5df8a9e551a1fa1cf6 127.0.0.1:7001',
  '   slots:[0-5460] (5461 slots) master',
  'M: 0fae62ed32710043f84f23cb850217351381f7f2 127.0.0.1:7002',
  '   slots:[5461-10922] (5462 slots) master',
  'M: e733ef723a8d50c329934572b210464755617087 127.0.0.1:7003',
  '   slots:[10923-16383] (5461 slots) master',
  'S: 2643a97dae654e4a0528703679ee1d28f6551db9 127.0.0.1:7004',
  '   replicates 1bf0696c178451cb38576a5df8a9e551a1fa1cf6',
  'S: 3830bbde2d4cc06ae26b96cadbdf9cd64621f519 127.0.0.1:7005',
  '   replicates 0fae62ed32710043f84f23cb850217351381f7f2',
  'S: 2aab12c62f8b32fc9d58135f321858b40535d636 127.0.0.1:7006',
  '   replicates e733ef723a8d50c329934572b210464755617087',
  '[OK] All 16384 slots covered.',
];

/** Lines in this order; `how`: whole ones, or what stands `in` them. */
async function printed(page, lines, how = 'whole') {
  const text = await page.locator('.panel-con .l > span').allTextContents();
  const plain = text.map((line) => line.replace(/^.*? {2}\| /, ''));
  let from = 0;
  for (const line of lines) {
    const at = plain.findIndex((found, n) => n >= from && (how === 'in' ? found.includes(line) : found === line));
    check(at >= 0, `missing or out of order: ${line}\n${plain.join('\n')}`);
    from = at + 1;
  }
}

test('the default lab shows its boot output and keeps an edit', async ({ open }) => {
  const page = await open();
  await ready(page);

  await test.step('the boot that was waited for can be read word for word', async () => {
    await tab(page, 'docker compose');
    await printed(page, ['$ docker compose up -d', '[+] Running 8/8', '$ docker compose logs -f']);
    await printed(page, ['oO0OoO0OoO0Oo', 'Ready to accept connections'], 'in');
    await page.getByLabel('Service whose log').selectOption({ label: 'redis_cluster_entry' });
    await page.locator('.l', { hasText: 'exited with code 0' }).waitFor();
    await printed(page, [...transcript, 'redis_cluster_entry exited with code 0']);
    await screenshot(page, 'tutorial-boot-1440x900');
  });

  await test.step('what is typed into the editor outlives a reload', async () => {
    await panel(page, 'Files');
    const editor = page.locator('.ed textarea');
    await editor.fill('services: {} # </textarea><script>1</script>\n');
    await button(page, 'Apply and boot').waitFor();
    await page.reload();
    await ready(page);
    await panel(page, 'Files');
    check((await editor.inputValue()).includes('</textarea><script>'), 'the text is gone');
    check(await page.locator('.app script').count() === 0, 'text became markup');
  });
});

test('write, kill, fail over, come back, rewind', async ({ open }) => {
  const page = await open();
  await ready(page);
  await say(page, 'redis-cli -c -p 7002');
  await say(page, 'set hello world', '-> Redirected to slot [866] located at 127.0.0.1:7001');
  await say(page, 'get hello', '"world"');
  await screenshot(page, 'tutorial-redirected-1440x900');

  await press(page, '7001', 'k');
  await speed(page, '5×');
  await nodeIs(page, '7001', 'fail');
  await nodeIs(page, '7004', 'master');
  await story(page).getByRole('heading', { name: '7004 replaced 7001' }).waitFor();
  await say(page, 'redis-cli -p 7004 get hello', '"world"');
  await press(page, '7001', 'r');
  await nodeIs(page, '7001', 'replica');
  await screenshot(page, 'tutorial-back-as-replica-1440x900');

  await details(page);
  await page.locator('.figures p .link').first().click();
  await page.keyboard.press('<');
  await nodeIs(page, '7001', 'master');
  await nodeIs(page, '7004', 'replica');
  check(!await node(page, '7001').evaluate((it) => it.matches('.off, .fail')), '7001 is still dead');
  await screenshot(page, 'tutorial-rewound-1440x900');
});

test('killing the container of redis-master-1 takes the shared network along', async ({ open }) => {
  const page = await open();
  await ready(page);
  await controlTab(page, 'failures');
  await button(page, 'Fail a node…').click();
  for (const name of ['7001 master', 'More…', /^Kill the container/]) await button(page, name).click();
  await say(page, 'redis-cli -p 7002 ping', 'Could not connect to Redis at 127.0.0.1:7002');
  await screenshot(page, 'tutorial-network-gone-1440x900');
});

test('every window shows the cluster in both languages and both themes', async ({ open }) => {
  const seen = { en: ['Cluster ok', '한국어'], ko: ['클러스터 정상', 'English'] };
  for (const [viewport, locale, colorScheme] of [[desktop, 'en-US', 'dark'], [phone, 'ko-KR', 'light']]) {
    const page = await open({ viewport, locale, colorScheme });
    await ready(page);
    for (const lang of [locale.slice(0, 2), locale === 'en-US' ? 'ko' : 'en']) {
      await page.locator('.state', { hasText: seen[lang][0] }).waitFor();
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      check(wide <= 0, `the page is ${wide} px wider than the window`);
      await screenshot(page, `page-${lang}-${colorScheme}-${viewport.width}x${viewport.height}`);
      if (viewport === phone) await page.locator('.to-more').click();
      await button(page, seen[lang][1]).click();
      await page.keyboard.press('Escape');
    }
  }
});
