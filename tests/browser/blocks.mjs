// An article's code blocks become labs, however its site prints them.

import { article, home } from './elsewhere.mjs';
import { check, screenshot, test } from './harness.mjs';

const script = `<script src="${home}blocks.js" async></script>`;

/** The same two lines as sites print them; those that know no such language keep the first line. */
const SITES = {
  'Hugo, Jekyll': '<pre tabindex="0"><code class="language-redis-cluster" data-lang="redis-cluster">set score 42\nget score\n</code></pre>',
  'Hugo that guesses': `<div class="highlight"><pre tabindex="0"><code class="language-fallback" data-lang="fallback"><span><span># redis-cluster
</span></span><span><span>set score 42
</span></span><span><span>get score
</span></span></code></pre></div>`,
  Docusaurus: `<div class="language-redis-cluster codeBlockContainer_a theme-code-block"><div class="codeBlockContent_a"><pre tabindex="0"
    class="prism-code language-redis-cluster codeBlock_a"><code class="codeBlockLines_a"><span class="token-line"><span class="token plain">set score 42</span><br></span><span class="token-line"><span class="token plain">get score</span><br></span></code></pre><div><button type="button">Copy</button></div></div></div>`,
  'MkDocs Material': `<div class="language-text highlight"><pre><span></span><code><span id="__span-0-1"><a id="__codelineno-0-1" name="__codelineno-0-1" href="#__codelineno-0-1"></a># redis-cluster
</span><span id="__span-0-2"><a id="__codelineno-0-2" name="__codelineno-0-2" href="#__codelineno-0-2"></a>set score 42
</span><span id="__span-0-3"><a id="__codelineno-0-3" name="__codelineno-0-3" href="#__codelineno-0-3"></a>get score
</span></code></pre></div>`,
  'Jekyll with rouge': `<div class="language-redis-cluster highlighter-rouge"><div class="highlight"><pre class="highlight"><code>set score 42
get score
</code></pre></div></div>`,
};

test('the code blocks of five kinds of sites get a button a line', async ({ open }) => {
  const other = '<pre><code class="language-redis">set other 1</code></pre>';
  const page = await article(open, Object.values(SITES).join('') + other + script);
  const buttons = page.getByRole('button', { name: 'Run: set score 42' });
  await buttons.last().waitFor();
  const sites = Object.keys(SITES);
  check(await buttons.count() === sites.length, `${await buttons.count()} blocks of ${sites.join(', ')}`);
  check(await page.getByRole('button', { name: 'Run: get score' }).count() === sites.length, 'a line is missing');
  const seen = await page.locator('pre:visible').allTextContents();
  check(seen.join() === 'set other 1', `what is still text: ${seen}`);
  check(page.frames().length === 1, 'something was loaded that nobody wanted');
});

test('the lines of a block run in one cluster, and a killed master is replaced', async ({ open }) => {
  const page = await article(open, `${script}<pre><code class="language-redis-cluster"># redis-cluster lab=tutorial-6 height=500 home=https://example.org/
# Who has the key?
127.0.0.1:7001&gt; set score 42
(what was printed when this was written)
127.0.0.1:7001&gt; kill 7001
127.0.0.1:7001&gt; cluster dance
</code></pre>`);
  const lines = page.locator('p:has(button)');
  await lines.first().waitFor();
  const printed = page.locator('samp', { hasText: '(what was printed' });
  check(await page.locator('p', { hasText: '# Who has the key?' }).isVisible(), 'the comment is gone');
  check(await printed.isVisible(), 'what was printed is gone');
  await page.getByRole('button', { name: 'Run: set score 42' }).click();
  await page.getByText('OK', { exact: true }).first().waitFor();
  check(await printed.count() === 0, 'the old answer stands beside the new one');
  const frame = page.frames()[1];
  check(frame.url().startsWith(home.href), `the frame is of ${frame.url()}`);
  await page.getByRole('button', { name: 'Run: kill 7001' }).click();
  await page.getByRole('button', { name: 'Run: cluster dance' }).click();
  await page.getByText(/ERR Unknown subcommand/i).first().waitFor();
  check(page.frames().length === 2, 'one cluster is enough');
  const { height } = await page.locator('iframe').boundingBox();
  check(height === 500, `the frame is ${height} pixels high`);
  await screenshot(page, 'article-blocks');
});

test('a line that prints nothing moves no button, so a press on the next one is not lost', async ({ open }) => {
  const page = await article(open, `${script}<pre><code class="language-redis-cluster">kill 7001\nping</code></pre>`);
  const [kill, ping] = ['kill 7001', 'ping'].map((line) => page.getByRole('button', { name: `Run: ${line}` }));
  const { y } = await ping.boundingBox();
  const meanwhile = await kill.evaluate((button) => {
    button.click();
    return button.getRootNode().querySelectorAll('button')[1].getBoundingClientRect().y;
  });
  await kill.and(page.locator('.done')).waitFor();
  const after = (await ping.boundingBox()).y;
  check(meanwhile === y && after === y, `the next button went from ${y} to ${meanwhile} and ${after}`);
});

test('without the script the blocks are text', async ({ open }) => {
  const page = await article(open, SITES['Hugo, Jekyll']);
  check(await page.getByText('set score 42').isVisible(), 'the text is not there');
});

for (const canMove of [true, false]) {
  test(`blocks with one name share a cluster that follows the reader, ${canMove ? 'with' : 'without'} moveBefore`, async ({ open }) => {
    const block = (options, line) => `<pre># redis-cluster ${options}\n${line}</pre><svg height="900"></svg>`;
    const body = script + block('cluster=a lab=three-masters', 'set score 42') + block('cluster=a', 'get score\nslowlog len') + block('', 'exists score');
    const page = await article(open, body, canMove ? '' : 'delete Element.prototype.moveBefore;');
    const run = async (line, reply) => {
      const button = page.getByRole('button', { name: `Run: ${line}` });
      await button.evaluate((it) => it.scrollIntoView({ block: 'center' }));
      const before = (await button.boundingBox()).y;
      await button.click();
      await page.locator('p:has(.done) + samp', { hasText: reply }).waitFor();
      const [{ y }, frame] = [await button.boundingBox(), await page.locator('iframe').last().boundingBox()];
      check(Math.abs(y - before) < 2, `the button moved from ${before} to ${y}`);
      check(y < frame.y && frame.y < y + 200, 'the cluster is not below the block');
    };
    await run('set score 42', 'OK');
    await run('get score', '"42"');
    check(await page.locator('iframe').count() === 1, 'one cluster is enough');
    if (!canMove) return;
    // It begins like the fault `slow`.
    await page.getByRole('button', { name: 'Run: slowlog len' }).click();
    await page.locator('samp', { hasText: /^\(integer\)|ERR/ }).waitFor();
    await page.getByRole('button', { name: 'Run: exists score' }).click();
    await page.locator('div:has(> p code:text("exists")) samp', { hasText: '(integer) 0' }).waitFor();
  });
}

test('on a phone the cluster of a code block has its text below the ring', async ({ open }) => {
  const page = await article(open, `${script}<pre class="redis-cluster">kill 7001</pre>`, '', { viewport: { width: 375, height: 740 }, hasTouch: true });
  await page.getByRole('button', { name: 'Run: kill 7001' }).click();
  const lab = page.frameLocator('iframe');
  await lab.locator('.node.off').waitFor();
  const [stage, text] = [await lab.locator('.stage').boundingBox(), await lab.locator('.lead').boundingBox()];
  await screenshot(page, 'article-blocks-phone');
  check(stage.y + stage.height <= text.y + 1 && text.width > 340 && stage.height > 180, JSON.stringify({ stage, text }));
});
