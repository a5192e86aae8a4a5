// What the embeds of an article keep across a reload.

import { expect } from '@playwright/test';
import { home } from './elsewhere.mjs';
import { phone, screenshot, test } from './harness.mjs';
import { button, say } from './learner.mjs';
import { embedScript, html, project, serve } from './site.mjs';

const frameOf = (page, nth) => page.locator('iframe').nth(nth).contentFrame();

/** Types a command as the reader, once the frame has started. */
async function enter(frame, line, answer) {
  await frame.locator('#first').waitFor({ state: 'detached' });
  await frame.locator('[data-node]').first().waitFor({ state: 'attached' });
  await say(frame, line, answer);
}

test('each sandbox keeps its own lab, until its author changes it or its reader starts over', async ({ open }) => {
  const lab = '<slotlab-lab src="docker-compose.yml" script="incr visits" start="now" height="600"></slotlab-lab>';
  const files = { 'index.html': html(embedScript + lab + lab), ...project };
  const page = await open({ path: await serve(files), reducedMotion: 'reduce' });
  const ready = () => page.evaluate(() => Promise.all([...document.querySelectorAll('slotlab-lab')].map((it) => it.lab.state())));
  const expectVisits = async (counts) => {
    await ready();
    for (const [nth, count] of counts.entries()) await enter(frameOf(page, nth), 'get visits', `"${count}"`);
  };
  await ready();
  await enter(frameOf(page, 0), 'incrby visits 10', '11');
  await enter(frameOf(page, 1), 'incrby visits 20', '21');
  await page.reload();
  await expectVisits([11, 21]);

  await frameOf(page, 0).locator('.to-more').click();
  await screenshot(page, 'embed-start-over');
  await button(frameOf(page, 0), 'Start over').click();
  await frameOf(page, 0).locator('.dialog').waitFor({ state: 'detached' });
  await frameOf(page, 0).locator('[data-node]').first().waitFor({ state: 'attached' });
  await expectVisits([1, 21]);

  files['redis.conf'] += '\nmaxmemory 100mb\n';
  await page.reload();
  await expectVisits([1, 1]);
});

test('plain frames keep their labs apart, and a script that gives the first command starts afresh', async ({ open }) => {
  const frame = `<iframe src="${home}?embed&lab=three-masters" width="900" height="600"></iframe>`;
  const script = `<div id="lab" style="height: 500px"></div>
    <script>var visits = slotlab.embed(document.getElementById('lab'), { lab: 'three-masters' }).run('incr visits')</script>`;
  const page = await open({ path: await serve({ 'index.html': html(embedScript + frame + frame + script) }), reducedMotion: 'reduce' });
  await enter(frameOf(page, 1), 'set mine second', 'OK');
  expect((await page.evaluate('visits')).at(-1)).toBe('(integer) 1');
  await page.reload();
  await enter(frameOf(page, 0), 'get mine', '(nil)');
  await enter(frameOf(page, 1), 'get mine', '"second"');
  expect((await page.evaluate('visits')).at(-1)).toBe('(integer) 1');
});

test('a frame that reloads itself keeps its lab without storage, and its reader is told that the page would not', async ({ open }) => {
  const init = `Object.defineProperty(window, 'sessionStorage', { get() { throw new Error('blocked'); } })`;
  const lab = '<slotlab-lab lab="three-masters" script="incr visits" start="now" height="600" lang="ko"></slotlab-lab>';
  const page = await open({ path: await serve({ 'index.html': html(embedScript + lab) }), init, viewport: phone, reducedMotion: 'reduce' });
  const [frame, element] = [frameOf(page, 0), page.locator('slotlab-lab')];
  const warning = frame.getByText('새로 고치면 바꾼 내용이 사라집니다');
  await element.evaluate((it) => it.lab.state());
  await expect(warning).toBeHidden();
  await enter(frame, 'incr visits', '2');
  await expect(warning).toBeVisible();
  await screenshot(page, 'embed-not-saved');
  await frame.locator('body').evaluate(() => {
    document.body.classList.add('old');
    dispatchEvent(new Event('slotlab:reload'));
    location.reload();
  });
  await frame.locator('body:not(.old) [data-node]').first().waitFor({ state: 'attached' });
  expect((await element.evaluate((it) => it.lab.run('get visits'))).at(-1)).toBe('"2"');
});

test('an exercise continues under its name with its used try, and not under another', async ({ open }) => {
  const lab = '<slotlab-lab run="#exercise=exercise-hash-tags" start="now" height="640"></slotlab-lab>';
  const page = await open({ path: await serve({ 'index.html': html(embedScript + lab) }), viewport: phone });
  const frame = frameOf(page, 0);
  const [name, form] = [frame.getByLabel('Your name'), frame.locator('.answer-form').first()];
  await name.fill('Ada');
  await name.press('Enter');
  await form.getByRole('textbox').fill('wrong');
  await screenshot(page, 'embed-entered');
  await form.getByRole('textbox').press('Enter');
  await expect(form.getByRole('status')).toContainText('Not correct');
  await expect(frame.getByText(/not (being )?saved/)).toBeHidden();
  await page.reload();
  await expect(name).toHaveValue('Ada');
  await button(frame, 'Continue').click();
  await expect(form.getByRole('status')).toContainText('Not correct');
  await page.reload();
  await name.fill('Bob');
  await name.press('Enter');
  await expect(form.getByRole('textbox')).toHaveValue('');
});

test('a page that stores the work gets the entered answers checked when it is left', async ({ open }) => {
  const script = `<div id="lab" style="height: 640px"></div><script>
    const lab = slotlab.embed(document.getElementById('lab'), { run: '#exercise=exercise-hash-tags' });
    lab.on('save', ({ state }) => localStorage.setItem('work', state));
    lab.on('leaving', () => document.body.classList.add('entered'));
    lab.resume('Ada', localStorage.getItem('work'));
  </script>`;
  const page = await open({ path: await serve({ 'index.html': html(embedScript + script) }) });
  const form = frameOf(page, 0).locator('.answer-form').first();
  await form.getByRole('textbox').fill('wrong');
  await expect(form.getByRole('status')).toContainText('or leave this page');
  await page.locator('body.entered').waitFor();
  await page.reload();
  await expect(form.getByRole('status')).toContainText('Not correct');
});
