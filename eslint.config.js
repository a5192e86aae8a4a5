// ESLint's recommended rules for all JavaScript but the files that are older than this check.
// The type check (xtask/src/test/typecheck.mjs) exempts the same files. CSS is checked for browser support.

import css from '@eslint/css';
import js from '@eslint/js';
import globals from 'globals';
import cssSupport from './xtask/src/test/css-support.mjs';

/** @type {Record<string, string[]>} The exempt files by folder. This list does not grow. */
const exempt = {
  'embed': ['embed.js', 'embed.mjs'],
  'embed/scorm': ['scorm.js'],
  'crates/cli/tests/clients': ['ioredis.mjs', 'node_redis.mjs', 'phases.mjs'],
  'tests/browser': ['access.mjs', 'article.mjs', 'blocks.mjs', 'class.mjs', 'console.mjs', 'director.mjs',
    'elsewhere.mjs', 'embed.mjs', 'files.mjs', 'first.mjs', 'geometry.mjs', 'hand-in.mjs', 'hand.mjs', 'harness.mjs',
    'labs.mjs', 'learner.mjs', 'lessons.mjs', 'look.mjs', 'patient.mjs', 'scorm.mjs', 'seam.mjs',
    'share.mjs', 'single.mjs', 'slots.mjs', 'smoke.mjs', 'stage.mjs', 'terms.mjs', 'tutorial.mjs', 'walk.mjs',
    'windows.mjs'],
  'crates/worker': ['glue.js'],
  'www': ['ahead.js', 'boot.js', 'broken.js', 'early.js', 'engine.js', 'first.js', 'host.js', 'poster.js', 'wire.js'],
  'xtask/src/build': ['visit.mjs'],
  'xtask/src/build/prerender': ['draw.mjs'],
  'xtask/src/build/service_worker': ['keeper.js'],
  'xtask/src/build/single': ['start.js'],
  'xtask/src/measure': ['measure.mjs'],
  'xtask/src/serve': ['reload.js'],
};

export const exemptFiles = Object.entries(exempt).flatMap(([folder, names]) => names.map((name) => `${folder}/${name}`));

/** Build output, and the symbolic links through which the crates package files of embed/ and www/. */
export const ignoredFolders = ['target', 'fuzz/target', 'dist', 'docs/.vitepress/.temp', 'docs/.vitepress/*.timestamp-*', 'crates/**/assets/embed', 'crates/**/assets/www'];

/** The minimum versions of docs/reference/limits.md. */
const browsers = { safari: 16.4, safari_ios: 16.4, firefox: 121, chrome: 109, edge: 109 };

/** CSS that a browser may ignore without harm. Anything else that is too new needs `@supports` and a fallback. */
const optional = [
  '-webkit-tap-highlight-color', '-webkit-touch-callout', 'contain-intrinsic-size', 'content-visibility', 'cursor',
  'forced-color-adjust', 'overflow-anchor', 'overflow-clip-margin', 'resize', 'scrollbar-color', 'scrollbar-width',
  'text-indent: each-line', 'text-indent: hanging', 'text-wrap',
];

export default [
  { ignores: [...ignoredFolders, ...exemptFiles] },
  {
    ...js.configs.recommended,
    files: ['**/*.{js,mjs,cjs}'],
    // Browser tests run in Node and pass functions to the page.
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
  },
  {
    files: ['**/*.css'],
    language: 'css/css',
    plugins: { css, slotlab: { rules: { 'css-support': cssSupport } } },
    rules: { 'slotlab/css-support': ['error', { browsers, optional }] },
  },
];
