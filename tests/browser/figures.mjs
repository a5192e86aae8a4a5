// Figures in an article: the still, the first press, a replay, and the release of a distant simulator.

import { readFileSync } from 'node:fs';
import { expect as baseExpect } from '@playwright/test';
import { home } from './elsewhere.mjs';
import { patience, phone, screenshot, test } from './harness.mjs';
import { button, more } from './learner.mjs';
import { embedScript, html, serve } from './site.mjs';

const expect = baseExpect.configure({ timeout: patience });
const read = (name) => readFileSync(new URL(`../../docs/learn/${name}`, import.meta.url), 'utf8');
/** The figures of the manual's page on failover: a replay first, and the lost write last. */
const FIGURES = read('failover.md').match(/^<slotlab-lab figure.*$/gm);
const [REPLAY, LOST_WRITE] = [FIGURES[0], FIGURES.at(-1)];
const STILLS = Object.fromEntries([...FIGURES.join('').matchAll(/src="\.\/(.*?)"/g)].map(([, name]) => [name, read(name)]));
const GAP = '<svg height="4000"></svg>';

const site = (body, files = STILLS) => serve({ ...files, 'index.html': html(`${embedScript}<main>${body}</main>`) });
const caption = (figure) => figure.locator('iframe').contentFrame().locator('.figure-caption [role=status]');
const inFrame = (figure, name) => figure.locator('iframe').contentFrame().getByRole('button', { name, exact: true });

for (const viewport of [{ width: 696, height: 720 }, phone]) {
  test(`a still loads nothing, keeps the first press, and gives its place to the frame at ${viewport.width} pixels`, async ({ open }) => {
    const page = await open({ path: await site(LOST_WRITE + GAP), viewport });
    const figure = page.locator('slotlab-lab');
    const first = figure.getByRole('button', { name: 'Cut off 7001' });
    await expect(figure.getByRole('img', { name: /7004 is a replica of 7001/ })).toBeVisible();
    const [before, place] = [await figure.boundingBox(), await first.boundingBox()];
    await screenshot(page, `figure-still-${viewport.width}`);
    expect(page.frames()).toHaveLength(1);

    await first.focus();
    await page.keyboard.press('Enter');
    await expect(caption(figure)).toContainText('7001');
    await expect(inFrame(figure, 'Cut off 7001')).toBeFocused();
    const live = await inFrame(figure, 'Cut off 7001').boundingBox();
    expect(Math.hypot(live.x - place.x, live.y - place.y)).toBeLessThan(4);
    await inFrame(figure, 'Cut off 7001').click();
    await expect(caption(figure)).toContainText('already has this fault');
    for (const name of ['Pay', 'Heal', 'Read']) await inFrame(figure, name).click();
    await expect(caption(figure)).toContainText('unpaid');
    await screenshot(page, `figure-live-${viewport.width}`);
    expect(await figure.boundingBox()).toEqual(before);

    await test.step('far from view it has no frame, and it returns with the presses', async () => {
      const result = await caption(figure).textContent();
      await page.evaluate(() => scrollTo(0, 4000));
      await expect(figure.locator('iframe')).toHaveCount(0);
      await page.evaluate(() => scrollTo(0, 0));
      await expect(caption(figure)).toHaveText(result);
      await expect(figure.locator('.cover')).toBeHidden();
      await inFrame(figure, 'Again').click();
      await expect(caption(figure)).toContainText('from left to right');
    });
  });
}

test('a replay plays when it comes into view, and can be paused, scrubbed and played again', async ({ open }) => {
  const page = await open({ path: await site(GAP + REPLAY) });
  const figure = page.locator('slotlab-lab');
  await figure.getByRole('button', { name: 'Play' }).waitFor();
  expect(page.frames()).toHaveLength(1);
  await figure.scrollIntoViewIfNeeded();
  await inFrame(figure, 'Pause').click();
  const [lab, scrubber] = [figure.locator('iframe').contentFrame(), figure.locator('iframe').contentFrame().getByRole('slider')];
  await scrubber.fill('15');
  await lab.locator('.node.off').waitFor();
  await screenshot(page, 'figure-replay');
  await scrubber.press('End');
  await expect(caption(figure)).toContainText('7005');
  await inFrame(figure, 'Again').click();
  await inFrame(figure, 'Pause').waitFor();
  await expect(caption(figure)).not.toContainText('took over');
});

test('buttons that wrap take no room from the picture', async ({ open }) => {
  const reset = '<style>* { box-sizing: border-box; padding: 0 } slotlab-lab[figure] { display: block; height: 480px }</style>';
  const page = await open({ path: await site(reset + LOST_WRITE.replace('Heal:', 'Wait and then heal:')), viewport: phone });
  const figure = page.locator('slotlab-lab');
  const height = async (part) => (await part.boundingBox()).height;
  await expect.poll(() => height(figure)).toBeGreaterThan(480);
  const before = await height(figure);
  await figure.getByRole('button', { name: 'Cut off 7001' }).click();
  await expect(caption(figure)).toContainText('cut off');
  expect(await height(figure.locator('iframe').contentFrame().locator('.figure-picture'))).toBe(364);
  expect(await height(figure)).toBe(before);
});

test('a replay waits while only its top is in view', async ({ open }) => {
  const page = await open({ path: await site(`<svg height="500"></svg>${REPLAY}${GAP}`), viewport: phone });
  const figure = page.locator('slotlab-lab');
  await figure.getByRole('button', { name: 'Play' }).waitFor();
  // An observer that is added later reports after those of the element.
  await figure.evaluate((it) => new Promise((resolve) => { new IntersectionObserver(resolve).observe(it); }));
  await expect(figure.locator('.status')).toBeEmpty();
  expect(page.frames()).toHaveLength(1);
  await page.evaluate(() => scrollTo(0, 400));
  await inFrame(figure, 'Pause').waitFor();
});

test('with reduced motion a replay waits for Play, and a printed page has every still', async ({ open }) => {
  const page = await open({ path: await site(FIGURES.join('')), reducedMotion: 'reduce' });
  await page.locator('slotlab-lab').last().getByRole('button', { name: 'Pay' }).waitFor();
  await page.emulateMedia({ media: 'print' });
  for (const image of await page.getByRole('img').all()) expect((await image.boundingBox()).height).toBeGreaterThan(300);
  await expect(page.getByRole('img')).toHaveCount(FIGURES.length);
  expect(page.frames()).toHaveLength(1);
  await page.emulateMedia({ media: 'screen' });
  await page.getByRole('button', { name: 'Play' }).click();
  await inFrame(page.locator('slotlab-lab').first(), 'Pause').waitFor();
  const packets = page.frameLocator('iframe').first().locator('canvas.traffic');
  await expect(packets).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(packets).toBeHidden();
});

test('a figure without its still loads when seen, and its labels stay text', async ({ open }) => {
  const element = '<slotlab-lab figure view="hosts" task="<i>Look</i>" buttons="<b>Kill</b>: kill 7001"><img src="gone.svg" alt="Hosts"></slotlab-lab>';
  const page = await open({ path: await site(element, {}) });
  const figure = page.locator('slotlab-lab');
  await expect(caption(figure)).toHaveText('<i>Look</i>');
  await inFrame(figure, '<b>Kill</b>').waitFor();
  await figure.evaluate(({ lab }) => lab.press(0));
  await expect(figure.evaluate(({ lab }) => lab.press(0))).rejects.toThrow('7001');
});

test('a failed download is reported in the caption, and Try again keeps the press', async ({ open }) => {
  let isBroken = true;
  const prepare = (context) => context.route('**/engine_bg*.wasm', (route) => (isBroken ? route.fulfill({ status: 503 }) : route.continue()));
  const page = await open({ path: await site(LOST_WRITE), prepare, expected: /503/ });
  const figure = page.locator('slotlab-lab');
  await figure.getByRole('button', { name: 'Pay' }).dispatchEvent('click');
  await expect(figure.getByRole('status')).toContainText('The simulator did not load.');
  isBroken = false;
  await figure.getByRole('button', { name: 'Try again' }).click();
  await expect(caption(figure)).toContainText('order:pen');
});

test('Page Down reaches the slide show after a press in a figure', async ({ open }) => {
  const page = await open({ path: await site(LOST_WRITE.replace(/<img.*\/>/, '')) });
  await page.evaluate(() => document.addEventListener('keydown', (event) => {
    event.preventDefault();
    document.title = `Key ${event.keyCode}`;
  }));
  await expect(page.locator('.cover')).toBeHidden();
  await inFrame(page.locator('slotlab-lab'), 'Pay').click();
  await page.keyboard.press('PageDown');
  await expect(page).toHaveTitle('Key 34');
});

test('the dialog writes a figure of the present view with its still, and saves that view as a picture', async ({ open }) => {
  const author = await open({ path: '?lab=three-hosts&view=hosts' });
  await more(author, 'Share');
  await button(author, 'Embed, or save a picture').click();
  await author.getByLabel('Buttons').fill('Power off: power-off host-1a');
  await author.frameLocator('iframe').getByRole('button', { name: 'Power off' }).waitFor();
  await screenshot(author, 'figure-dialog');
  const files = {};
  for (const name of ['Save the picture', 'This moment, SVG']) {
    const [download] = await Promise.all([author.waitForEvent('download'), button(author, name).click()]);
    await author.getByText(`Saved as ${download.suggestedFilename()}`).waitFor();
    files[download.suggestedFilename()] = readFileSync(await download.path(), 'utf8');
    expect(files[download.suggestedFilename()]).toContain('>host-2<');
  }
  const snippet = await author.getByRole('textbox', { name: 'HTML' }).inputValue();
  expect(snippet).toContain(`<script src="${home}embed.js" async></script><slotlab-lab figure lab="three-hosts" view="hosts" buttons=`);
  const page = await open({ path: await serve({ ...files, 'index.html': html(snippet) }) });
  await page.getByRole('button', { name: 'Power off' }).waitFor();
  await expect.poll(() => page.getByRole('img').evaluate((image) => image.naturalWidth)).toBe(680);
  expect(page.frames()).toHaveLength(1);
});
