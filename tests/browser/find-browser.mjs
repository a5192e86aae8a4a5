// The browser is found on Linux, macOS and Windows. These tests need none.

import { expect, test } from '@playwright/test';
import { findBrowser } from './programs.mjs';

const env = {
  linux: { PATH: '/home/ada/bin:/usr/bin' },
  darwin: { PATH: '/usr/bin', HOME: '/Users/ada' },
  win32: {
    PATH: 'C:\\Windows;D:\\tools',
    ProgramFiles: 'C:\\Program Files',
    'ProgramFiles(x86)': 'C:\\Program Files (x86)',
    LOCALAPPDATA: 'C:\\Users\\ada\\AppData\\Local',
  },
};
const installed = {
  linux: ['/usr/bin/chromium-browser', '/home/ada/bin/google-chrome-stable', '/opt/microsoft/msedge/msedge'],
  darwin: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
    '/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium',
  ],
  win32: [
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
    'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
    'C:\\Users\\ada\\AppData\\Local\\Chromium\\Application\\chrome.exe',
    'D:\\tools\\chrome.exe',
  ],
};

for (const [platform, paths] of Object.entries(installed)) {
  test(`a browser is found where ${platform} keeps it`, () => {
    for (const path of [...paths, undefined]) {
      expect(findBrowser({ platform, env: env[platform], exists: (it) => it === path })).toBe(path);
    }
  });
}

test('SLOTLAB_CHROMIUM comes first, and a wrong path is an error', () => {
  const system = { platform: 'linux', env: { ...env.linux, SLOTLAB_CHROMIUM: '/own/chrome' } };
  expect(findBrowser({ ...system, exists: () => true })).toBe('/own/chrome');
  expect(() => findBrowser({ ...system, exists: (it) => it !== '/own/chrome' })).toThrow('/own/chrome');
});
