// The configuration of the browser tests; tests/browser/README.md says how to run them.

import { defineConfig } from '@playwright/test';
import { flags, patience } from './tests/browser/harness.mjs';
import { findBrowser } from './tests/browser/programs.mjs';

/** The modules of tests/browser that are not test files. */
const helpers = [
  'clock', 'course-tasks', 'downloads', 'drivers', 'elsewhere', 'entrances', 'hand', 'hand-in', 'harness', 'learner', 'lesson-screen', 'look',
  'lost-write', 'matrix', 'next-release', 'patient', 'programs', 'room', 'server', 'site', 'spare-replica', 'summary-reporter', 'tab-controls',
];

export default defineConfig({
  testDir: 'tests/browser',
  testMatch: '*.mjs',
  testIgnore: helpers.map((name) => `${name}.mjs`),
  grepInvert: process.env.SLOTLAB_PUBLISHED ? undefined : /@published/,
  outputDir: 'target/playwright',
  reporter: [['list'], ['./tests/browser/summary-reporter.mjs']],
  forbidOnly: Boolean(process.env.CI),
  // A retry would hide a race in the page.
  retries: 0,
  fullyParallel: true,
  // Tests mostly wait for animations, so three fit on two cores.
  workers: Number(process.env.SLOTLAB_AT_ONCE ?? 3),
  // Only ends a test that hangs outside any action: each action has its own timeout.
  timeout: 10 * patience,
  expect: { timeout: patience },
  use: {
    actionTimeout: patience,
    navigationTimeout: patience,
    launchOptions: { executablePath: findBrowser(), args: flags },
  },
});
