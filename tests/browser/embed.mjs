// An author chooses how a moment goes into an article, or saves it as a picture.

import { readFileSync } from 'node:fs';
import { article } from './elsewhere.mjs';
import { check, screenshot, test } from './harness.mjs';
import { button, more, nodeIs, press, speed } from './learner.mjs';

test.use({ realTime: true });

async function afterAFailover(open) {
  const page = await open();
  await speed(page, '5×');
  await press(page, '7001', 'k');
  await nodeIs(page, '7004', 'master');
  await more(page, 'Share');
  await button(page, 'Embed, or save a picture').click();
  return page;
}

test('a failover is saved as a picture and embedded', async ({ open }) => {
  const page = await afterAFailover(open);

  await test.step('a moment is saved as PNG, and a failure as SVG and GIF that last as long as it is told', async () => {
    const saved = async (name) => {
      const [download] = await Promise.all([page.waitForEvent('download', { timeout: 240_000 }), button(page, name).click()]);
      await page.getByText(`Saved as ${download.suggestedFilename()}`).waitFor();
      const file = `target/screenshots/${download.suggestedFilename()}`;
      await download.saveAs(file);
      return readFileSync(file);
    };
    check((await saved('This moment, PNG')).readUInt32BE(16) === 1440, 'the PNG has another width');
    const film = String(await saved('Animation, SVG'));
    const lasts = Number(film.match(/animation:f0 (\d+)ms/)[1]);
    check(film.includes('7004 asks for votes') && 10_000 < lasts && lasts < 30_000, `${lasts} ms`);
    const gif = await page.evaluate(async (letters) => {
      const decoder = new ImageDecoder({ type: 'image/gif', data: Uint8Array.from(atob(letters), (one) => one.charCodeAt(0)) });
      await Promise.all([decoder.tracks.ready, decoder.completed]);
      const { image } = await decoder.decode({ frameIndex: decoder.tracks[0].frameCount - 1 });
      const canvas = new OffscreenCanvas(1, 1).getContext('2d');
      canvas.drawImage(image, 0, 0);
      const end = image.timestamp + image.duration;
      // Chromium logs an error when it collects a frame that is still open.
      image.close();
      return { lasts: end / 1000, paper: [...canvas.getImageData(0, 0, 1, 1).data].join() };
    }, (await saved('Animation, GIF')).toString('base64'));
    check(gif.lasts === lasts && gif.paper === '245,246,242,255', JSON.stringify(gif));
  });

  await test.step('what the preview shows is what the pasted line shows', async () => {
    await button(page, 'Playground').click();
    await page.getByRole('switch', { name: 'Command line' }).click();
    await page.getByLabel('Task').fill('Bring "7001" back & look');
    const pasted = await article(open, await page.getByRole('textbox', { name: 'HTML' }).inputValue());
    await pasted.frameLocator('iframe').locator('#first .node.master', { hasText: '7004' }).waitFor();
    await screenshot(pasted, 'embed-sketch');
    await pasted.frameLocator('iframe').getByRole('button', { name: 'Start the cluster' }).click();
    for (const lab of [pasted.frameLocator('iframe'), page.frameLocator('iframe')]) {
      await lab.getByText('Bring "7001" back & look').waitFor();
      await lab.locator('[data-node="7004"].master').waitFor();
      check(await lab.locator('#cli').isHidden(), 'the command line was left out');
    }
    await screenshot(page, 'embed');
  });
});
