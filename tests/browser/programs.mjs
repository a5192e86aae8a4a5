// Finds the browser and the other programs that tests run, where each operating system keeps them.

import { existsSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { chromium } from 'playwright-core';

/**
 * @typedef {object} System
 * @property {string} platform As `process.platform`.
 * @property {Record<string, string | undefined>} env
 * @property {(path: string) => boolean} exists
 */

/** @type {System} */
const thisSystem = { platform: process.platform, env: process.env, exists: existsSync };

// The headless shell comes first: it has no browser window to create for each test.
const BROWSERS = [
  'chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome',
  'microsoft-edge', 'microsoft-edge-stable', 'msedge',
];

export const NO_BROWSER = 'no Chrome, Chromium or Edge; run: npx playwright install chromium (or set SLOTLAB_CHROMIUM)';

/**
 * The first of these programs that is on the PATH.
 * @param {string[]} names
 * @param {System} system
 * @returns {string | undefined}
 */
export function onPath(names, { platform, env, exists } = thisSystem) {
  const [path, extension] = platform === 'win32' ? [win32, '.exe'] : [posix, ''];
  const folders = (env.PATH ?? '').split(path.delimiter).filter(Boolean);
  return names.flatMap((name) => folders.map((folder) => path.join(folder, name + extension))).find(exists);
}

/** @type {(system: System) => string[]} */
function installLocations({ platform, env }) {
  if (platform === 'darwin') {
    return ['Google Chrome', 'Chromium', 'Microsoft Edge'].flatMap((name) => (
      ['', env.HOME ?? ''].map((home) => `${home}/Applications/${name}.app/Contents/MacOS/${name}`)
    ));
  }
  if (platform === 'win32') {
    const roots = [env.ProgramFiles, env['ProgramFiles(x86)'], env.LOCALAPPDATA];
    const files = ['Google/Chrome/Application/chrome.exe', 'Chromium/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
    return files.flatMap((file) => roots.flatMap((root) => (root ? [win32.join(root, file)] : [])));
  }
  return ['/opt/google/chrome/chrome', '/opt/microsoft/msedge/msedge', '/snap/bin/chromium'];
}

/**
 * The path of Chrome, Chromium or Edge: the one in SLOTLAB_CHROMIUM, the system's, or one that Playwright installed.
 * @param {System} system
 * @returns {string | undefined}
 */
export function findBrowser(system = thisSystem) {
  const named = system.env.SLOTLAB_CHROMIUM;
  if (named && !system.exists(named)) throw new Error(`SLOTLAB_CHROMIUM names ${named}, which does not exist`);
  return named || (onPath(BROWSERS, system) ?? [...installLocations(system), chromium.executablePath()].find(system.exists));
}
