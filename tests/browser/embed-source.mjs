// An embed opens a project or exercise from files beside the article.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { screenshot, test } from './harness.mjs';
import { embedScript, html, project, serve } from './site.mjs';

const compose = project['docker-compose.yml'];

test('a Compose file brings its configuration and .env, as Notepad saves them', async ({ open }) => {
  const page = await open({
    path: await serve({
      'index.html': html(`${embedScript}<slotlab-lab src="my lab/cluster.yml" script="set score 42"></slotlab-lab><script>
        globalThis.sizes = [];
        document.querySelector('slotlab-lab').addEventListener('ready', ({ detail }) => sizes.push(detail.state.nodes.length));
      </script>`),
      'my lab/cluster.yml': `\ufeff${compose.replace('./redis.conf', './${CONF}/redis.conf').replaceAll('\n', '\r\n')}`,
      'my lab/.env': 'CONF=conf\n',
      'my lab/conf/redis.conf': `${project['redis.conf']}\nmasteruser 한글\n`,
    }),
  });
  const run = (line) => page.evaluate((it) => document.querySelector('slotlab-lab').lab.run(it), line);
  expect(await run('get score')).toContain('"42"');
  expect((await run('config get masteruser')).join()).toContain('\\xed\\x95\\x9c\\xea\\xb8\\x80');
  expect(await page.evaluate(() => globalThis.sizes)).toEqual([3]);
  await screenshot(page, 'embed-source');
});

test('an exercise opens from its file, and a project from its zip', async ({ open }) => {
  const root = new URL('../../', import.meta.url);
  const page = await open({
    path: await serve({
      'index.html': html(`${embedScript}<slotlab-lab lab="./task.md"></slotlab-lab><slotlab-lab src="lab.zip" height="300"></slotlab-lab>`),
      'task.md': readFileSync(new URL('www/lessons/en/two-masters.md', root)),
      // Written by `git archive --format=zip HEAD www/labs/three-masters`.
      'lab.zip': readFileSync(new URL('three-masters.zip', import.meta.url)),
    }),
  });
  const [work, { nodes }] = await page.evaluate(() => {
    const [exercise, zipped] = [...document.querySelectorAll('slotlab-lab')].map(({ lab }) => lab);
    return Promise.all([new Promise((resolve, reject) => {
      exercise.on('work', resolve);
      exercise.begin('Ada').catch(reject);
    }), zipped.state()]);
  });
  expect([work.solved, nodes.length]).toEqual([0, 3]);
});

test('a saved run opens from its file, and undo does not lead to the default lab', async ({ open }) => {
  const files = { 'index.html': html(`${embedScript}<div id="lab" style="height: 480px"></div>`), ...project };
  const page = await open({ path: await serve(files) });
  files['run.txt'] = await page.evaluate(async () => {
    const lab = globalThis.slotlab.embed(document.getElementById('lab'), { src: 'docker-compose.yml' });
    await lab.undo();
    await lab.run('set score 42');
    return lab.share().finally(lab.destroy);
  });
  const [reply, { nodes }] = await page.evaluate(() => {
    const lab = globalThis.slotlab.embed(document.getElementById('lab'), { src: 'run.txt' });
    return Promise.all([lab.run('get score'), lab.state()]);
  });
  expect(reply).toContain('"42"');
  expect(nodes).toHaveLength(3);
});

test('a missing, huge or invalid file is named with the reason', async ({ open }) => {
  const page = await open({
    path: await serve({
      'index.html': html(embedScript),
      'huge.yml': `${compose}\n#${'x'.repeat(1 << 20)}`,
      'alone/compose.yml': compose,
      'tab.yml': 'services:\n\ta: 1\n',
    }),
  });
  for (const [src, expected] of [
    ['<b>gone.yml', /<b>gone\.yml\. .*not found/],
    ['huge.yml', /huge\.yml\. .*1 MB/],
    ['alone/compose.yml', /redis\.conf\. .*not found/],
    ['tab.yml', /tab\.yml:2\. /],
  ]) {
    const { rejected, events, shown } = await page.evaluate(async (file) => {
      const lab = globalThis.slotlab.embed(document.body, { src: file, lang: 'en' });
      const messages = [];
      lab.on('error', ({ message }) => messages.push(message));
      const reason = await lab.state().catch(({ message }) => message);
      const text = document.querySelector('[role=alert]')?.textContent;
      lab.destroy();
      return { rejected: reason, events: messages, shown: text };
    }, src);
    expect(rejected).toMatch(expected);
    expect([...events, shown]).toEqual([rejected, rejected]);
  }
});
