// One small interface to Chromium, Firefox and WebKit, as Debian packages them.
//
// Playwright drives neither Firefox ESR nor an unpatched WebKit, so they get WebDriver commands. Debian has no geckodriver,
// which only forwards such commands to Firefox's Marionette port.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { becomes, check, laptop, test } from './harness.mjs';
import { onPath } from './programs.mjs';

/**
 * @typedef {object} Driver
 * @property {(url: string) => Promise<unknown>} goto
 * @property {(script: Function, argument?: unknown) => Promise<any>} evaluate
 * @property {(find: () => Element) => Promise<unknown>} click With the mouse. `find` runs in the page.
 * @property {(text: string) => Promise<unknown>} type A newline is Enter.
 * @property {(letter: string) => Promise<unknown>} shortcut Presses a letter with Control.
 * @property {(find: () => Element) => Promise<unknown>} enterFrame Until the next `goto`.
 * @typedef {(driver: Driver) => Promise<void>} Use
 * @typedef {(command: string, body: object) => Promise<any>} Send Sends a WebDriver command, named by its path.
 */

/** @param {import('@playwright/test').Page} page @returns {Driver} */
function playwrightDriver(page) {
  let frame = page.mainFrame();
  page.hasty = true;
  return {
    goto(url) {
      frame = page.mainFrame();
      return page.goto(url);
    },
    evaluate: (script, argument) => frame.evaluate(script, argument),
    click: async (find) => (await frame.evaluateHandle(find)).click(),
    type: (text) => page.keyboard.type(text),
    shortcut: (letter) => page.keyboard.press(`ControlOrMeta+${letter}`),
    async enterFrame(find) {
      frame = await (await frame.evaluateHandle(find)).contentFrame();
    },
  };
}

/** @param {Send} send @returns {Driver} */
function webDriver(send) {
  const [ENTER, CONTROL] = ['\uE007', '\uE009'];
  const evaluate = (script, argument) => send('execute/sync', { script: `return (${script})(arguments[0])`, args: [argument] });
  const perform = (type, actions) => send('actions', { actions: [{ type, id: type, actions }] });
  const press = (value, meanwhile = []) => [{ type: 'keyDown', value }, ...meanwhile, { type: 'keyUp', value }];
  return {
    goto: (url) => send('url', { url }),
    evaluate,
    async click(find) {
      const origin = await evaluate(find);
      await perform('pointer', [{ type: 'pointerMove', origin, x: 0, y: 0 }, { type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }]);
    },
    type: (text) => perform('key', [...text.replaceAll('\n', ENTER)].flatMap((key) => press(key))),
    shortcut: (letter) => perform('key', press(CONTROL, press(letter))),
    enterFrame: async (find) => send('frame', { id: await evaluate(find) }),
  };
}

/** @param {string} url @param {object} body */
async function post(url, body) {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
  const { value } = await response.json();
  check(response.ok, `${url}: ${value?.error} ${value?.message}`);
  return value;
}

/** Marionette's messages are `LENGTH:JSON`. @param {import('node:net').Socket} socket */
async function* readMessages(socket) {
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    // Each command waits for its reply, so there is never a second message.
    const colon = bytes.indexOf(':');
    if (colon < 0 || bytes.length <= colon + Number(bytes.subarray(0, colon))) continue;
    yield JSON.parse(bytes.subarray(colon + 1));
    bytes = Buffer.alloc(0);
  }
  throw new Error('Firefox closed the connection');
}

/** @param {number} port @returns {Promise<Send>} */
async function connectMarionette(port) {
  const names = { session: 'NewSession', url: 'Navigate', 'execute/sync': 'ExecuteScript', actions: 'PerformActions', frame: 'SwitchToFrame' };
  const socket = connect(port, '127.0.0.1');
  const messages = readMessages(socket);
  await messages.next();
  return async (command, body) => {
    const parameters = command === 'frame' ? { element: Object.values(body.id)[0] } : body;
    const text = JSON.stringify([0, 0, `WebDriver:${names[command]}`, parameters]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const [, , error, result] = (await messages.next()).value;
    check(!error, `${command}: ${error?.error} ${error?.message}`);
    return result?.value;
  };
}

/** A loopback server that closes every connection. As a proxy it keeps a browser off the network. */
async function closingServer() {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return { port: server.address().port, close: () => once(server.close(), 'close') };
}

/**
 * Runs a program with an empty home folder while `use` runs, and then ends it with its children.
 * @param {string[]} line
 * @param {() => Promise<void>} use
 */
async function withProgram([program, ...args], use) {
  const home = test.info().outputPath();
  const env = {
    PATH: process.env.PATH, HOME: home, LANG: 'C.UTF-8',
    // There is no GPU and no desktop.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1', DBUS_SESSION_BUS_ADDRESS: 'disabled:', DBUS_SYSTEM_BUS_ADDRESS: 'disabled:',
  };
  const group = spawn(program, args, { env, detached: true, stdio: 'ignore' });
  const stop = () => group.exitCode ?? group.signalCode ?? process.kill(-group.pid);
  process.once('exit', stop);
  try {
    await use();
  } finally {
    process.off('exit', stop);
    stop();
  }
}

/** @param {Function} open The fixture. @param {Use} use */
export async function withChromium(open, use) {
  await use(playwrightDriver(await open({ path: 'about:blank', viewport: laptop, installs: true, returning: false, pace: null })));
}

/** @param {Use} use */
export async function withFirefox(use) {
  const executablePath = process.env.SLOTLAB_FIREFOX ?? onPath(['firefox-esr']);
  test.skip(!executablePath, 'no Firefox; run: sudo apt-get install firefox-esr (or set SLOTLAB_FIREFOX)');
  const proxy = await closingServer();
  const preferences = {
    'marionette.port': 0,
    'network.proxy.type': 1,
    'network.proxy.socks': '127.0.0.1',
    'network.proxy.socks_port': proxy.port,
    'network.proxy.allow_bypass': false,
    'network.proxy.failover_direct': false,
    'network.dns.disabled': true,
    // Without a screen it has no mouse (6: fine, and hovers) and no active window.
    'ui.primaryPointerCapabilities': 6,
    'focusmanager.testmode': true,
  };
  const profile = test.info().outputPath('profile');
  mkdirSync(profile);
  writeFileSync(join(profile, 'user.js'), Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
  await withProgram([executablePath, '--headless', '--marionette', '--no-remote', '--profile', profile], async () => {
    const file = join(profile, 'MarionetteActivePort');
    const port = () => existsSync(file) && Number(readFileSync(file));
    check(await becomes(port), 'Firefox did not start');
    const send = await connectMarionette(port());
    await send('session', {});
    await use(webDriver(send));
  });
}

/** @param {Use} use */
export async function withWebKit(use) {
  const isInstalled = ['WebKitWebDriver', 'xvfb-run', 'xauth'].every((name) => onPath([name]));
  test.skip(!isInstalled, 'no WebKitGTK; run: sudo apt-get install webkit2gtk-driver xvfb xauth');
  const [proxy, free] = [await closingServer(), await closingServer()];
  await free.close();
  const display = ['xvfb-run', '--auto-servernum', `--auth-file=${test.info().outputPath('Xauthority')}`];
  await withProgram([...display, 'WebKitWebDriver', '--host=127.0.0.1', `--port=${free.port}`], async () => {
    const url = `http://127.0.0.1:${free.port}`;
    check(await becomes(() => fetch(`${url}/status`).catch(() => false)), 'WebKitWebDriver did not start');
    const host = `127.0.0.1:${proxy.port}`;
    const alwaysMatch = {
      pageLoadStrategy: 'none',
      proxy: { proxyType: 'manual', httpProxy: host, sslProxy: host, noProxy: ['127.0.0.1'] },
      'webkitgtk:browserOptions': { args: ['--automation', '--geometry=1280x800'] },
    };
    const { sessionId } = await post(`${url}/session`, { capabilities: { alwaysMatch } });
    await use(webDriver((command, body) => post(`${url}/session/${sessionId}/${command}`, body)));
  });
}
