// What both programs, the page and the engine, need from wherever they run: texts, a clock, a last word.

/** Texts that are no part of a program, because most readers need one of them only. */
const ADDRESSES = {
  en: new URL('./texts/en.txt', import.meta.url),
  ko: new URL('./texts/ko.txt', import.meta.url),
  'en-later': new URL('./texts/en-later.txt', import.meta.url),
  'ko-later': new URL('./texts/ko-later.txt', import.meta.url),
  rehearsal: new URL('./texts/rehearsal.txt', import.meta.url),
  ledger: new URL('./texts/ledger.txt', import.meta.url),
};

/**
 * Whether the page's files come from its service worker. Then all is taken before anything starts: it costs nothing,
 * and a request that is waited for would go past that worker, to a network that may not be there.
 */
export const isKept = globalThis.isSecureContext && origin !== 'null' && Boolean(navigator.serviceWorker?.controller);

/** Those that are here, by name. */
export const texts = {};

/** The answer for a file of the page's. */
export async function file(address) {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return answer;
}

export async function fetchText(name) {
  texts[name] ??= await (await file(ADDRESSES[name])).text();
}

/** One that does not come is asked for again when it is needed. */
export const fetchAllTexts = () => Promise.allSettled(Object.keys(ADDRESSES).map(fetchText));

/** A text, at once: a sentence cannot be said later. Only who needs it in the first seconds waits here. */
export function text(name) {
  if (!(name in texts)) {
    dispatchEvent(new Event('slotlab:late'));
    const request = new XMLHttpRequest();
    request.open('GET', ADDRESSES[name], false);
    request.send();
    if (request.status !== 200) throw new Error(`${ADDRESSES[name]}: ${request.status}`);
    texts[name] = request.responseText;
  }
  return texts[name];
}

export const now = () => performance.now();

export function panicked(message) {
  throw new Error(message);
}
