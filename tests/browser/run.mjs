// All browser tests: `node tests/browser/run.mjs [file or word of a sentence...]`, or
// `cargo xtask test --only browser`.
// A test file is listed here and nowhere else.

import { runAll } from './harness.mjs';

const files = [
  'released', 'rest',
  'smoke', 'walk', 'tutorial', 'stage', 'geometry', 'share', 'labs', 'files', 'console', 'director', 'terms', 'windows',
  'slots', 'article', 'blocks', 'single', 'access', 'lessons', 'class', 'scorm', 'first', 'seam', 'embed', 'storage',
  'scorm-score', 'assignment', 'course',
];

const wanted = process.argv.slice(2);
const named = files.filter((file) => wanted.includes(file));
for (const file of named.length ? named : files) {
  await import(`./${file}.mjs`);
}
await runAll(wanted.filter((word) => !files.includes(word)));
