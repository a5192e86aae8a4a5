// The configuration of the browser tests; tests/browser/README.md says how to run them.

import { defineConfig } from '@playwright/test';
import { flags, inFirefox, patience } from './tests/browser/harness.mjs';
import { findBrowser } from './tests/browser/programs.mjs';

/** The modules of tests/browser that are not test files. */
const helpers = ['course-tasks', 'elsewhere', 'hand', 'hand-in', 'harness', 'learner', 'lesson-screen', 'look', 'matrix', 'patient', 'programs', 'site', 'summary-reporter'];

/** Validating every function of the large test build takes a fifth of each page load. The published build is validated whole. */
const args = process.env.SLOTLAB_PUBLISHED ? flags : [...flags, '--js-flags=--wasm-lazy-validation'];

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
  // Tests mostly wait for animations, so three fit on two cores. Firefox windows take each other's focus.
  workers: Number(process.env.SLOTLAB_AT_ONCE ?? (inFirefox ? 1 : 3)),
  // Only ends a test that hangs outside any action: each action has its own timeout.
  timeout: 10 * patience,
  use: {
    actionTimeout: patience,
    navigationTimeout: patience,
    launchOptions: inFirefox ? {} : { executablePath: findBrowser(), args },
  },
});
