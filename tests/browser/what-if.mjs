// The topic "What if": the pool of workers, a fix, watching a run, a rehearsal, and the phone.

import { deflateSync } from 'node:zlib';
import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { button, inFocus } from './learner.mjs';

/** The lab three-zones, 15 s after its start. */
const RUN = `#run=2.${deflateSync(JSON.stringify({ lab: ['three-zones', 1], seed: 1, actions: [], at: 15e6, setting: { ready: 'three-zones' } })).toString('base64url')}`;
const REPORT = `?topic=what-if&seeds=2${RUN}`;
const STAYS_DOWN = 'The cluster stays down in 4 of 30 failure cases';
const SCRIPT = 'docker compose stop redis-7004\nsleep 2\ndocker compose start redis-7004';
const heading = (page, name) => page.getByRole('heading', { name }).waitFor();

/** @param {import('@playwright/test').Page} page */
async function watchCaseByKeyboard(page) {
  await page.locator('.cases .case').first().focus();
  await page.keyboard.press('ArrowDown');
  await page.locator('#what-if-selected', { hasText: 'zone-b' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('You are watching a copy: If zone-b fails').waitFor();
  await button(page, 'Back to What if').click();
  check(await becomes(() => inFocus(page.locator('#what-if-selected'))), 'the focus is elsewhere');
}

test('a report is the same with and without workers, a case is watched by keyboard, and the fix is applied and undone', async ({ open }) => {
  const page = await open({ path: REPORT });
  await heading(page, STAYS_DOWN);
  if (process.env.SLOTLAB_WORKER !== 'no') check(await becomes(() => page.workers().length > 1), 'there is no pool');
  const table = await page.locator('.cases').first().textContent();
  await watchCaseByKeyboard(page);
  await button(page, 'Cancel').waitFor({ state: 'detached' });
  const marks = await page.locator('.cases .result:has(.lost)').evaluateAll((all) => all
    .filter((it) => /[1-9]/.test(it.querySelector('.lost').textContent)).map((it) => it.classList.contains('is-passing')));
  check(marks.length > 0 && !marks.includes(true), `a case that loses writes has a tick: ${marks}`);

  await button(page, 'Show the fix').waitFor();
  await screenshot(page, 'what-if');
  await button(page, 'Show the fix').click();
  check(await inFocus(page.getByRole('heading', { name: 'Fix', exact: true })), 'the fix has no focus');
  await page.locator('.proposed pre', { hasText: 'redis-cli' }).waitFor();
  await button(page, 'Apply fix').click();
  await heading(page, 'The cluster recovers in the');
  await button(page, 'Undo the fix').click();
  await heading(page, STAYS_DOWN);
  await page.close();

  const withoutWorkers = await open({ realTime: true, path: REPORT, init: () => delete globalThis.Worker });
  await heading(withoutWorkers, STAYS_DOWN);
  check(await withoutWorkers.locator('.cases').first().textContent() === table, 'the tables differ');
});

test('a long analysis is cancelled, and keeps its results so far', async ({ open }) => {
  const page = await open({ path: `?topic=what-if&seeds=200&rate=1000${RUN}` });
  await button(page, 'Run').click();
  await page.locator('.cases .result em:not(:empty)').first().waitFor();
  await button(page, 'Cancel').click();
  await page.getByText('The results are incomplete.').waitFor();
  check(await page.locator('.cases .result em:not(:empty)').count() > 0, 'the results are gone');
});

test('on a phone in Korean all three questions fit the width', async ({ open }) => {
  const page = await open({ path: REPORT, viewport: phone, locale: 'ko-KR', hasTouch: true });
  const fits = async (name) => {
    await screenshot(page, `what-if-phone-${name}`);
    check(await page.locator('.what-if .card-body').evaluate((it) => it.scrollWidth <= it.clientWidth), `${name} is too wide`);
  };
  const questions = page.locator('.what-if .questions select');
  await page.locator('.fix button').first().waitFor();
  await fits('report');
  await questions.selectOption({ index: 1 });
  await button(page, '찾기').tap();
  await page.locator('.found li').first().waitFor();
  await fits('search');
  await questions.selectOption({ index: 2 });
  await page.locator('textarea[name=script]').fill(SCRIPT);
  await page.locator('.what-if').getByRole('checkbox').tap();
  await page.locator('textarea[name=script]').press('Control+Enter');
  await page.locator('.cases .result em:not(:empty)').first().waitFor();
  await fits('rehearse');
});

test('a script is rehearsed by keyboard and watched, and outlasts an example and a reload', async ({ open }) => {
  const page = await open({ path: `?topic=what-if&tool=rehearse&seeds=1${RUN}` });
  const script = page.getByRole('textbox', { name: 'Shell script' });
  const procedure = page.getByRole('combobox', { name: 'Procedure' });
  await page.locator('svg text', { hasText: 'zone-a' }).first().waitFor();
  await script.fill(SCRIPT);
  await script.press('Control+Enter');
  await heading(page, 'The cluster is exposed at line');
  await screenshot(page, 'what-if-rehearse');
  await page.locator('.cases .fails .case').first().press('Enter');
  await page.getByText('You are watching a copy').waitFor();
  await button(page, 'Back to What if').click();
  check(await becomes(() => inFocus(page.locator('#what-if-selected'))), 'the focus is elsewhere');

  await procedure.selectOption({ label: 'Example: scale-in' });
  check(await becomes(async () => (await script.inputValue()).includes('del-node')), 'the example is not shown');
  await page.reload();
  await procedure.selectOption({ label: 'My script' });
  check(await becomes(async () => await script.inputValue() === SCRIPT), 'the script is lost');
});

test('a button leads from an error in the hosts to their field', async ({ open }) => {
  const page = await open({ path: `?topic=what-if&seeds=1&host=rack%3D9${RUN}` });
  await page.locator('svg text', { hasText: 'zone-a' }).first().waitFor();
  await button(page, 'Declare hosts').click();
  const hosts = page.getByRole('textbox', { name: 'Hosts, one per line' });
  check(await inFocus(hosts), 'the field has no focus');
  await hosts.fill('rack=7001,7002');
  await button(page, 'Run with these').click();
  await page.locator('.cases .fails', { hasText: 'rack' }).first().waitFor();
});

test('an embedded page opens on the comparison that its article names', async ({ open }) => {
  const page = await open({ path: '?embed&lab=three-hosts&topic=what-if&tool=compare&vary=latency&values=1,50&seeds=2', viewport: phone });
  await page.getByRole('button', { name: /^50.*, seed 1: / }).first().waitFor();
  check(await page.locator('.what-if .card-body').evaluate((it) => it.scrollWidth <= it.clientWidth), 'the comparison is too wide');
  await screenshot(page, 'what-if-embed');
});
