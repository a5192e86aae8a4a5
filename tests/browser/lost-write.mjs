// A journey with the tabs' controls alone, in English. The build traces it too.

import { expect as baseExpect } from '@playwright/test';
import { patience } from './harness.mjs';
import { button, controlTab, hops, nodeIs, pin, readPinned, writePinned } from './learner.mjs';

const expect = baseExpect.configure({ timeout: patience });

/**
 * Adds keys, pins one, adds a master, rebalances, cuts off a master, writes, restores, and reads the loss.
 * @param {import('@playwright/test').Page} screen Or a frame.
 */
export async function loseWrite(screen) {
  const strip = screen.locator('.pin-strip');
  await screen.locator('#app #add-keys').fill('user:1..30');
  await screen.locator('#add-keys + button').click();
  await expect(screen.locator('#app')).toContainText('30 keys');
  await pin(screen, 'order:pen');
  await writePinned(screen, 'unpaid');
  await expect(strip.locator('.pin-replica')).toContainText('unpaid');

  await controlTab(screen, 'nodes');
  await button(screen, 'Add a master').click();
  await button(screen, 'Rebalance').click();
  await expect(screen.locator('.is-move')).toContainText('slots moved', { timeout: 2 * patience });

  // Time waits from the cut to the write.
  await controlTab(screen, 'failures');
  await button(screen, 'Cut network…').click();
  await button(screen, /Cut off.*7001/).click();
  // The cut moves the focus, which would close the field for the value.
  await expect(screen.locator('#failures-panel')).toBeFocused();
  await writePinned(screen, 'paid');
  await expect(hops(screen)).toContainText(['SET', 'OK']);
  await nodeIs(screen, '7004', 'master');

  await button(screen, 'Restore all').click();
  await nodeIs(screen, '7001', 'replica');
  // The old master answers CLUSTERDOWN until it has heard from the others.
  await expect(async () => {
    await readPinned(screen);
    await expect(hops(screen)).toContainText(['unpaid'], { timeout: 4000 });
  }).toPass({ timeout: patience });
  await expect(strip.locator('del').first()).toHaveText('paid');
}
