// Records the page frame by frame. It drives the page's clock, so a slow machine drops no frame.

import { encodePng } from './palette.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** The longest step that the page does not shorten. */
const STEP_MS = 100;
const SETTLING_STEPS = 10;
const MAX_FRAMES = 600;
const HOUR_MS = 3_600_000;

export class Recorder {
  /** @type {import('./palette.mjs').Frame[]} */
  #frames = [];
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
  }

  /**
   * Loads the page and stops its clock.
   * @param {string} url
   */
  async open(url) {
    await this.#page.emulateMedia({ reducedMotion: 'no-preference' });
    await this.#page.addInitScript(countRequests);
    await this.#page.clock.install({ time: 0 });
    await this.#page.goto(url, { waitUntil: 'networkidle' });
    await this.#page.clock.pauseAt(HOUR_MS);
  }

  /**
   * Lets packets fade, then shows one frame for so long.
   * @param {number} ms
   */
  async hold(ms) {
    await this.#capture(SETTLING_STEPS, ms);
  }

  /**
   * Presses a control. A screenshot has no pointer, so the focus ring shows which one.
   * @param {import('playwright-core').Locator} control
   */
  async press(control) {
    await control.press('Shift');
    await this.#capture(1, 700);
    await control.press('Enter');
  }

  /**
   * Records until an element is there and the keys have stopped moving.
   * @param {import('playwright-core').Locator} end
   * @param {number} [steps] of the clock between two frames
   * @param {number} [ms] how long each frame is shown
   */
  async playUntil(end, steps = 1, ms = STEP_MS) {
    await this.#page.evaluate('document.activeElement.blur()');
    do {
      await this.#capture(steps, ms);
    } while (!await end.count() || await this.#page.locator('.key-motion').count());
  }

  /** @returns {Promise<Buffer>} an animated PNG, whose last frame is also its still image */
  finish() {
    return encodePng(this.#page, this.#frames);
  }

  /**
   * @param {number} steps
   * @param {number} ms
   */
  async #capture(steps, ms) {
    if (this.#frames.length === MAX_FRAMES) throw new Error(`the scene has not ended after ${MAX_FRAMES} frames`);
    for (let step = 0; step < steps; step += 1) await this.#step();
    this.#frames.push({ png: await this.#page.screenshot(), ms });
  }

  async #step() {
    await this.#page.clock.fastForward(STEP_MS);
    await this.#page.waitForFunction(() => Reflect.get(globalThis, 'engineRequests').open === 0, null, { polling: 5 });
    await this.#page.evaluate(advanceAnimations, STEP_MS);
  }
}

/** Runs in the page, and counts the messages that the worker has yet to answer (`www/wire.js`). */
function countRequests() {
  const engineRequests = { open: 0 };
  Object.assign(globalThis, { engineRequests });
  /** @param {MessageEvent} event */
  const onAnswer = ({ data }) => { if (data.answer) engineRequests.open -= 1; };
  Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {
    apply(post, worker, args) {
      worker.addEventListener('message', onAnswer);
      if (args[0].said) engineRequests.open += 1;
      Reflect.apply(post, worker, args);
    },
  });
}

/**
 * Runs in the page. CSS animations do not follow Playwright's clock.
 * @param {number} ms
 */
function advanceAnimations(ms) {
  for (const animation of document.getAnimations()) {
    const time = animation.playState === 'paused' ? Number(animation.currentTime) : 0;
    animation.pause();
    animation.currentTime = time + ms;
  }
}
