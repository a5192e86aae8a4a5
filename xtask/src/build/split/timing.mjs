// The requests of a recorded visit, as another machine and another reader would have sent them.
//
// Timing decides which functions run: whether a brief state is ever drawn, at which simulated moment an action lands,
// and whether the run lasts until a server saves its keys. A browser shows one timing, and a different one on each run.

/**
 * All in milliseconds.
 * @typedef {object} Timing
 * @property {number} frame The mean length of a frame.
 * @property {number} tick What passes between two clock readings of the engine, which draws less often if drawing is slow.
 * @property {number} pauses About how much longer the reader takes for the whole visit.
 */

/** @type {Timing} */
export const FAST_MACHINE = { frame: 25, tick: 0.1, pauses: 0 };
/** @type {Timing} */
export const SLOW_MACHINE = { frame: 150, tick: 60, pauses: 15_000 };
/** @type {Timing} */
export const SLOW_READER = { frame: 200, tick: 40, pauses: 400_000 };

/** How postcard begins `Request::Message(Message::Frame)`. The microseconds follow as a varint. */
const FRAME = [0, 0];
/** The engine counts no more of a frame. */
const MAX_FRAME = 100;

/** @param {Uint8Array} request */
const isFrame = (request) => FRAME.every((byte, nth) => request[nth] === byte);
/** @param {Uint8Array} frame */
const lengthOf = (frame) => frame.slice(FRAME.length).reduceRight((sum, byte) => sum * 128 + byte % 128, 0) / 1000;
/** @type {(number: number) => number[]} */
const varint = (number) => (number < 128 ? [number] : [128 + number % 128, ...varint(number >> 7)]);

/**
 * No action follows the previous one sooner than it did, since it may have waited for something.
 * @param {Uint8Array[]} recording
 * @param {Timing} timing
 */
export function* retime([hello, ...requests], { frame, pauses }) {
  const pause = pauses / requests.filter((request) => !isFrame(request)).length;
  let [due, draws] = [0, 0];
  // Spread evenly between 0.5 and 1.5, and the same in every build.
  const factor = () => 0.5 + (++draws * Math.SQRT2) % 1;
  yield hello;
  for (const request of requests) {
    if (isFrame(request)) {
      due += Math.min(lengthOf(request), MAX_FRAME);
    } else {
      yield request;
      due = pause * factor();
    }
    while (due > 0) {
      const length = frame * factor();
      due -= Math.min(length, MAX_FRAME);
      yield Uint8Array.of(...FRAME, ...varint(Math.round(1000 * length)));
    }
  }
}
