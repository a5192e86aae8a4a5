// The page's clock (`performance.now`) and frame rate. Timers, CSS animations, `Date` and workers keep real time.

/**
 * Runs in the page before it starts. While the clock is fast, every frame is as long as the engine allows.
 * @param {number | null} idleMs How long the clock keeps real time after each input. With null, only `fastForward` speeds it up.
 */
export function speedUpClock(idleMs) {
  const RATE = 8;
  const realNow = performance.now.bind(performance);
  let [gained, lastRead, lastInput, isForced] = [0, 0, 0, false];
  const fastSince = () => (isForced ? 0 : lastInput + (idleMs ?? Infinity));
  performance.now = () => {
    const now = realNow();
    gained += (RATE - 1) * Math.max(0, now - Math.max(lastRead, fastSince()));
    lastRead = now;
    return now + gained;
  };
  for (const type of ['pointermove', 'click', 'keydown', 'input']) {
    addEventListener(type, () => {
      performance.now();
      lastInput = lastRead;
    }, { capture: true, passive: true });
  }
  globalThis.isClockFast = () => fastSince() <= realNow();
  globalThis.forceFastClock = (value) => {
    performance.now();
    isForced = value;
  };
}

/** Runs in the page before it starts. While the clock keeps real time, scripts get about 20 frames per second, which saves CPU. */
export function limitFrameRate() {
  const DELAY_MS = 35;
  const request = requestAnimationFrame;
  const pending = new Set();
  let lastId = 0;
  globalThis.requestAnimationFrame = (callback) => {
    const id = ++lastId;
    pending.add(id);
    const schedule = () => request((time) => pending.delete(id) && callback(time));
    if (globalThis.isClockFast()) schedule();
    else setTimeout(schedule, DELAY_MS);
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => { pending.delete(id); };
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

/**
 * Runs in the page before it starts. Time passes for the engine only during `passFrame()`, by one frame of a fixed length, so the same
 * presses give the same run on every machine.
 */
export function useManualFrames() {
  // How postcard begins `Message::Frame`, and 39,000 microseconds as a varint. From 40 ms, the engine would take the machine for a slow one.
  const [FRAME, LENGTH] = [[0, 0], [216, 176, 2]];
  const { postMessage } = Worker.prototype;
  /** @type {(() => void) | undefined} */
  let onAnswer;
  globalThis.passFrame = () => new Promise((resolve) => { onAnswer = () => resolve(undefined); });
  Worker.prototype.postMessage = function post(message) {
    if (!message.said || FRAME.some((byte, nth) => message.said[nth] !== byte)) return postMessage.call(this, message);
    const done = onAnswer;
    onAnswer = undefined;
    // The page sends a frame only when every other request has been answered.
    if (done) this.addEventListener('message', done, { once: true });
    return postMessage.call(this, { said: Uint8Array.of(...FRAME, ...done ? LENGTH : [0]) });
  };
}
