// A replica migration, caused with the controls alone, in English. The build traces it too.

import { button, node, nodeIs, press } from './learner.mjs';

/**
 * Gives 7001 a second replica, kills the only replica of 7002, and waits until one of the two has moved there.
 * @param {import('@playwright/test').Page} page
 */
export async function migrateReplica(page) {
  await node(page, '7001').click();
  await button(page, 'Add a replica').last().click();
  await nodeIs(page, '7007', 'replica');
  await press(page, '7005', 'k');
  await nodeIs(page, '7005', 'off');
  await button(page, /^Replica 700[47] of 7002/).waitFor();
}
