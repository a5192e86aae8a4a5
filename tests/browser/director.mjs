// The card of a failure, the speed, and the track.
// (That each chapter stands long enough is in walk, that nothing moves meanwhile in windows.)

import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { button, details, failOver, ready, say, speed, story, told } from './learner.mjs';

test.use({ realTime: true });

const minute = { timeout: 60_000 };
const node = (page, name) => page.locator(`[data-node="${name}"]`);

async function kill(page, name) {
  await node(page, name).waitFor({ state: 'attached', ...minute });
  await node(page, name).focus();
  await page.keyboard.press('Alt+k');
}

test('a number in Details leads to its moment, where Details stays open until Back', async ({ open }) => {
  const page = await open();
  await speed(page, '5×');
  await kill(page, '7001');
  const card = page.locator('#card');
  await told(page);
  await details(page);
  await card.locator('dd .link').first().click();
  const clock = () => page.locator('.clock b').textContent();
  const moment = await clock();
  await page.waitForTimeout(400);
  check(await clock() === moment, 'time went on');
  await card.getByRole('heading', { name: /suspects 7001/ }).waitFor();
  await button(card, 'Back').click();
  await card.locator('.figures').waitFor({ state: 'detached', ...minute });
});

test('the speed is chosen from a menu by keyboard, and time stands still meanwhile', async ({ open }) => {
  const page = await open();
  await node(page, '7001').waitFor({ state: 'attached', ...minute });
  await page.keyboard.press('Escape');
  const button = page.locator('.speed > button');
  await button.focus();
  await page.keyboard.press('Enter');
  await page.getByRole('menuitemradio', { name: /Auto/ }).waitFor(minute);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  check(/0\.1×/.test(await button.textContent()), await button.textContent());
  await page.reload();
  await button.waitFor(minute);
  check(/0\.1×/.test(await button.textContent()), 'it was forgotten');
});

test('after a phone was turned and turned back the playhead is on the track', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await node(page, '7001').waitFor({ state: 'attached', ...minute });
  const places = () => page.evaluate(() => ['.track', '.head .tl-now'].map((part) => {
    const { left, right } = document.querySelector(part).getBoundingClientRect();
    return { left, right };
  }));
  const onTrack = ([track, head]) => track.left - 2 <= head.left && head.right <= track.right + 2;
  for (const size of [{ width: 844, height: 390 }, phone]) {
    await page.setViewportSize(size);
    await page.waitForFunction(() => document.querySelector('.stage-svg').clientWidth === document.querySelector('.stage').clientWidth);
  }
  check(await becomes(async () => onTrack(await places())), JSON.stringify(await places()));
});

test('in small windows an answer has its command, and the card stays readable', async ({ open }) => {
  const page = await open({ viewport: { width: 720, height: 480 } });
  await ready(page);
  await say(page, 'set score 42', 'OK');
  const [room, command] = await Promise.all(['.answer > div', '.answer p'].map((it) => page.locator(it).first().boundingBox()));
  check(command && room.y <= command.y, 'the command is out of sight');
  await screenshot(page, 'low-answer');
  await failOver(page);
  await page.setViewportSize(phone);
  await screenshot(page, 'card-on-phone');
  await details(page);
  const { width } = await page.locator('.figures dt').first().boundingBox();
  check(width > 100, `a row has ${width} px for its words`);
});

test('a line that is typed again for somebody gives way to what they type themselves', async ({ open }) => {
  const page = await open();
  await ready(page);
  await say(page, 'set score 42', 'OK');
  await failOver(page);
  await speed(page, /^Auto/);
  await details(page);
  await story(page).locator('dd .link').first().click();
  await button(page, 'Connect to 7002').click();
  await say(page, 'get score', 'Redirected to 7001');
  await button(page, 'Connect to 7002').click();
  await page.waitForFunction(() => document.activeElement.value === 'get score');
  await page.keyboard.type('ping');
  await page.keyboard.press('Enter');
  await page.locator('.answer').getByText('PONG').waitFor();
});
