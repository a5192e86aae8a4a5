// A faster clock for the page. Only `performance.now` changes: timers, CSS animations, `Date` and workers keep real time.

/**
 * Runs in the page before it starts. While the clock is fast, every frame is as long as the engine allows.
 * @param {number | null} idleMs How long the clock keeps real time after each input. With null, only `fastForward` speeds it up.
 */
export function speedUpClock(idleMs) {
  const RATE = 8;
  const realNow = performance.now.bind(performance);
  let [gained, lastRead, lastInput, isForced] = [0, 0, 0, false];
  performance.now = () => {
    const now = realNow();
    const fastSince = isForced ? lastRead : Math.max(lastRead, lastInput + (idleMs ?? Infinity));
    gained += (RATE - 1) * Math.max(0, now - fastSince);
    lastRead = now;
    return now + gained;
  };
  for (const type of ['pointermove', 'click', 'keydown', 'input']) {
    addEventListener(type, () => {
      performance.now();
      lastInput = lastRead;
    }, { capture: true, passive: true });
  }
  globalThis.forceFastClock = (value) => {
    performance.now();
    isForced = value;
  };
}

/**
 * Speeds up a page that keeps real time, until `wait` ends. The simulation may overshoot, so wait only for a state that lasts.
 * @param {import('@playwright/test').Page} page
 * @param {() => Promise<unknown>} wait
 */
export async function fastForward(page, wait) {
  await page.evaluate(() => globalThis.forceFastClock(true));
  await wait();
  await page.evaluate(() => globalThis.forceFastClock(false));
}
