// The tutorial that Slotlab began with, followed step by step from an empty lab.

import { readFileSync } from 'node:fs';
import { check, phone, screenshot, test } from './harness.mjs';
import { button, nodeIs, say } from './learner.mjs';

const COMPOSE = readFileSync(new URL('../../www/labs/tutorial-6/docker-compose.yml', import.meta.url), 'utf8');
const NODES = ['master-1', 'master-2', 'master-3', 'replica-1', 'replica-2', 'replica-3'];
const conf = (port) =>
  `port ${port}\n\n# Redis Cluster 활성화\ncluster-enabled yes\ncluster-config-file nodes.conf\ncluster-node-timeout 5000\nappendonly yes\n`;

async function addFile(page, path, text) {
  await button(page, 'New file').click();
  await page.getByLabel('File path').fill(path);
  await page.keyboard.press('Enter');
  await page.waitForFunction((path) => document.activeElement.matches(`textarea[aria-label*="${path}"]`), path);
  await page.keyboard.insertText(text);
}

/** Pastes into the prompt, as from a web page. */
const paste = (page, text) => page.locator('#cli').evaluate((field, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  field.focus();
  field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}, text);

test('the files and commands of the tutorial give its cluster', async ({ open }) => {
  const page = await open({ reducedMotion: 'reduce' });
  await page.locator('#labs').click();
  await page.locator('.labs-list').getByText('Empty lab').click();
  await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 0);

  await addFile(page, 'docker-compose.yml', COMPOSE);
  for (const [nth, name] of NODES.entries()) {
    await addFile(page, `redis-${name}.conf`, conf(7001 + nth));
  }
  await say(page, 'C:\\Work\\DockerWork\\Docker-Redis-Client\\config> docker-compose up -d');
  await nodeIs(page, '7001', 'master');
  await nodeIs(page, '7006', 'replica');

  await paste(page, '$ sleep 5\n$ docker logs redis_cluster_entry | \\\n    grep -E "Master|covered"\nMaster[0] -> ...\n');
  await page.waitForFunction(() => document.querySelector('.con').innerText.includes('[OK] All 16384 slots covered.'));
  const shown = await page.locator('.con').first().innerText();
  check(shown.includes('Master[2] -> Slots 10923 - 16383'), `the console shows ${shown}`);
  await say(page, 'docker exec redis-master-1 redis-cli -p 7001 cluster nodes | grep -c slave | sed "s/$/ replicas/"', '3 replicas');
});

test('the tutorial can be followed on a phone in Korean, with its one conf file', async ({ open }) => {
  const page = await open({ viewport: phone, locale: 'ko-KR', hasTouch: true, returning: false, reducedMotion: 'reduce' });
  let step = 0;
  const tap = async (name) => {
    const next = page.getByRole('button', { name }).locator('visible=true').first();
    await next.waitFor();
    await screenshot(page, `tutorial-phone-${step += 1}`);
    await next.tap();
  };
  const create = async (path, text) => {
    await tap(`${path} 만들기`);
    await page.waitForFunction((path) => document.activeElement.matches(`textarea[aria-label*="${path}"]`), path);
    await page.keyboard.insertText(text);
  };
  await page.locator('#labs').tap();
  await tap(/빈 실습/);
  await create('docker-compose.yml', COMPOSE);
  await create('redis-master-1.conf', conf(7001));
  await page.locator('#remarks').getByText('설정 파일 5개가 없습니다').waitFor();
  await tap('redis-master-1.conf 복사 (포트 7002–7006)');
  await tap('컨테이너 시작');
  await page.getByText('클러스터 정상').first().waitFor();
  await screenshot(page, 'tutorial-phone-6');
  await say(page, 'docker logs -f redis_cluster_entry', '[OK] All 16384 slots covered.');
  await screenshot(page, 'tutorial-phone-7');
});
