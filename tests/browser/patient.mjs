// The engine answers a moment after an act, sooner than a person looks and later than a test does. So each act of a
// test ends when it is answered, and each load when the page lives. `keyboard.type` does not wait between its letters,
// and `page.hasty = true` waits for nothing.

const known = new WeakSet();
const pages = new WeakMap();

/** Until there is no such element; a page that is left meanwhile has none. */
const without = (page, which) => page.hasty || page.waitForFunction((it) => (
  !document.querySelector(it) || document.body.matches('.is-broken')
), which, { polling: 10 });

function after(object, names, wait) {
  const kind = Object.getPrototypeOf(object);
  if (known.has(kind)) return;
  known.add(kind);
  for (const name of names) {
    const act = kind[name];
    kind[name] = async function patient(...given) {
      const result = await act.apply(this, given);
      await wait(this, given);
      return result;
    };
  }
}

export function bePatient(page) {
  const ANSWER = '[data-awaits]';
  const acts = ['click', 'dblclick', 'tap', 'press', 'fill', 'focus', 'hover', 'selectOption', 'dispatchEvent'];
  after(page.locator('body'), [...acts, 'check'], (locator) => without(locator.page(), ANSWER));
  const devices = { keyboard: ['press', 'type', 'insertText'], mouse: ['click', 'move', 'down', 'up', 'wheel'], touchscreen: ['tap'] };
  for (const [device, names] of Object.entries(devices)) {
    pages.set(page[device], page);
    after(page[device], names, (own) => pages.has(own) && without(pages.get(own), ANSWER));
  }
  after(page, ['goto', 'reload', 'goBack', 'goForward', 'setViewportSize', 'click', 'tap'], (own, given) => (
    given.at(-1)?.waitUntil === 'commit' || without(own, `#first, ${ANSWER}`)
  ));
}
