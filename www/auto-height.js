// Tells the article how high the frame has to be for its content. The layout for that is in css/embed.css.
//
// The layout also depends on the frame's height. So that this settles, and the article does not move with every
// sentence of the narration, the frame shrinks only once after a reader's action or a change of width.

const MIN_HEIGHT_PX = { lab: 480, stacked: 520, lesson: 600, sheet: 800 };
/** In a narrower frame the column follows the picture. */
const STACKED_BELOW_PX = 640;
/** Less unused room than this is not worth moving the article for. */
const SLACK_PX = 160;
/** A playing cluster changes the document in every frame. */
const INTERVAL_MS = 100;

const root = document.documentElement;

/** @param {string} selector @returns {HTMLElement | null} */
const find = (selector) => document.querySelector(`#app ${selector}`);
/** @param {string} selector */
const heightOf = (selector) => Math.ceil(find(selector)?.getBoundingClientRect().height ?? 0);
/** @param {string} name @param {number} pixels */
const setLength = (name, pixels) => root.style.setProperty(name, `${pixels}px`);

/** The height of an element while it is not stretched to fill the frame. @param {HTMLElement} element */
function naturalHeight(element) {
  element.style.minHeight = '0';
  const { offsetHeight } = element;
  element.style.minHeight = '';
  return offsetHeight;
}

function contentHeight() {
  const app = find('.app');
  // Panels that share their place with the text scroll.
  if (find('.app.sheet') || (innerWidth < STACKED_BELOW_PX && find('.app.has-files'))) return Math.max(MIN_HEIGHT_PX.sheet, innerHeight);
  if (!app || find('.app.text-tab')) return innerHeight;
  setLength('--diagram-height', heightOf('.diagram, .design-stage'));
  const ofLab = innerWidth < STACKED_BELOW_PX ? MIN_HEIGHT_PX.stacked : MIN_HEIGHT_PX.lab;
  return Math.max(find('.app.has-step') ? MIN_HEIGHT_PX.lesson : ofLab, naturalHeight(app));
}

/** A frame may be higher than the window, and its dialogs belong in the part that is on the screen. */
function noteVisiblePart() {
  const observer = new IntersectionObserver(([{ intersectionRect: visible }]) => {
    observer.disconnect();
    const top = Math.max(0, Math.min(visible.top, innerHeight - MIN_HEIGHT_PX.lab));
    setLength('--above-window', top);
    setLength('--below-window', Math.max(0, innerHeight - Math.max(visible.bottom, top + MIN_HEIGHT_PX.lab)));
  });
  observer.observe(root);
}

/** @param {number} height */
function report(height) {
  parent.postMessage({ slotlabHeight: height }, '*');
  // A plain frame on Slotlab's own site, such as the embed dialog's preview, needs no script around it.
  if (!new URLSearchParams(location.search).has('sdk')) frameElement?.setAttribute('height', String(height));
}

export function followContent() {
  let [width, mayShrink, isScheduled] = [innerWidth, true, false];
  function measure() {
    isScheduled = false;
    // A frame on a hidden slide has no size.
    if (!innerWidth) return;
    mayShrink ||= width !== innerWidth;
    width = innerWidth;
    const height = contentHeight();
    const shrinks = mayShrink && height < innerHeight - SLACK_PX;
    if (shrinks) mayShrink = false;
    if (shrinks || height > innerHeight) report(height);
  }
  function schedule() {
    if (!isScheduled) setTimeout(measure, INTERVAL_MS);
    isScheduled = true;
  }
  function onAction() {
    mayShrink = true;
    if (!find(':is(.dialog, .menu)')) noteVisiblePart();
    schedule();
  }
  root.toggleAttribute('data-auto-height', true);
  const changes = { subtree: true, childList: true, characterData: true, attributeFilter: ['class', 'height', 'open'] };
  new MutationObserver(schedule).observe(document.body, changes);
  addEventListener('resize', schedule);
  for (const name of ['pointerdown', 'keydown', 'click', 'change']) addEventListener(name, onAction, true);
  schedule();
}
