// A replica migration, caused with the controls alone, in English. The build traces it too.

import { expect } from '@playwright/test';
import { patience } from './harness.mjs';
import { button, node, nodeIs, press } from './learner.mjs';

/**
 * Gives 7001 a second replica, kills the only replica of 7002, and waits until one of the two has moved there.
 * @param {import('@playwright/test').Page} page
 */
export async function migrateReplica(page) {
  await node(page, '7001').click();
  await button(page, 'Add a replica').last().click();
  await nodeIs(page, '7007', 'replica');
  // The end of the join moves the focus, which can take the key away from the node.
  await expect(async () => {
    await press(page, '7005', 'k');
    await button(page, /^Replica 7005 .*down/).waitFor({ timeout: 5000 });
  }).toPass({ timeout: patience });
  await button(page, /^Replica 700[47] of 7002/).waitFor();
}
