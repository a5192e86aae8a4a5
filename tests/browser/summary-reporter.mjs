// Prints what Playwright's list reporter leaves out: the reason for each skipped test, the slowest tests, and all counts
// on one line. `cargo xtask test` reads these lines (xtask/src/test/tally.rs).

import { basename } from 'node:path';

const SLOWEST_COUNT = 20;

export default class SummaryReporter {
  #tests = [];

  onBegin(config, suite) {
    this.#tests = suite.allTests();
  }

  onEnd() {
    // Empty after `--list`, and after an error that stopped the run before its first test.
    const started = this.#tests.filter((test) => test.results.length > 0);
    if (started.length === 0) return;
    const passed = started.filter((test) => test.outcome() === 'expected');
    // A test that was left out because of an error also has the outcome "skipped", but does not expect it.
    const skipped = started.filter((test) => test.outcome() === 'skipped' && test.expectedStatus === 'skipped');
    for (const { title, annotations } of skipped) {
      const reason = annotations.find(({ description }) => description)?.description ?? 'no reason given';
      console.log(`SKIPPED ${title.replaceAll(': ', ', ')}: ${reason}`);
    }
    const seconds = (test) => test.results.at(-1).duration / 1000;
    for (const test of started.toSorted((a, b) => seconds(b) - seconds(a)).slice(0, SLOWEST_COUNT)) {
      console.log(`TIME ${seconds(test).toFixed(1)} ${basename(test.location.file)}: ${test.title}`);
    }
    const failed = this.#tests.length - passed.length - skipped.length;
    console.log(`# ${passed.length} passed, ${failed} failed, ${skipped.length} skipped`);
  }
}
