// Which viewports the layout tests run in: a phone and a desktop by default, and all with SLOTLAB_MATRIX=full, as in
// the weekly run. Each viewport runs in both languages.

import { check, desktop, phone } from './harness.mjs';

const matrix = process.env.SLOTLAB_MATRIX ?? '';
// A typo must not let that run pass on the reduced set.
check(['', 'full'].includes(matrix), `SLOTLAB_MATRIX must be "full" or unset, not "${matrix}"`);

/** Whether this run covers the viewport. */
export const inMatrix = ({ width, height }) =>
  matrix === 'full' || [phone, desktop].some((viewport) => viewport.width === width && viewport.height === height);
