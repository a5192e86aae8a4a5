// Keeps the page current under a browser's translator, and keeps the translator away from commands, replies and names.
//
// A translator replaces text nodes, and may wrap or copy the elements between them. Yew still holds the original nodes.
// Before Yew changes one of them or their parent, the parent gets its original children back, and is then translated again.

/** What is set in the monospaced font is Redis's or the user's own text. tests/browser/translation.mjs checks that. */
const LITERAL = `code, pre, samp, kbd, .mono, [role=timer], [data-node], .output-line, .prompt-row .ps, .chip, .ed, .raw, .grid,
  :is(.answer p, .con .l) > span > :not(.say),
  .design-name, .drill-shown, .pin-other, .pin-strip :is(b, del), .key-route b, .key-list :is(th, .tag), .hash-steps :is(.bytes, .bits, .tag),
  .input-exchange, .fault-targets .btn, .caller-errors li, .master-keys :is(li > span, tbody button), .menu h2, .insp-head h2, .values dd,
  .nodes b, .keys b, .value :is(h3, ul), .replay-head > b, .ledger .from, .track .tick, .loupe text`;

const { appendChild, insertBefore, removeChild } = Node.prototype;
/** The children that each translated element had before. @type {WeakMap<Node, Node[]>} */
const originals = new WeakMap();
/** The parent of each of those children. @type {WeakMap<Node, Node>} */
const parents = new WeakMap();
/** What the page has removed since the observer last ran. @type {WeakSet<Node>} */
let removedByPage = new WeakSet();
let isTranslated = false;

/** Gives a translated element its own children back, and moves none that is in its place. @param {Node} parent */
function restore(parent) {
  const children = originals.get(parent);
  if (!children) return;
  originals.delete(parent);
  for (const child of [...parent.childNodes]) if (!children.includes(child)) parent.removeChild(child);
  children.forEach((child, index) => {
    parents.delete(child);
    if (parent.childNodes[index] === child) return;
    if (child.isConnected) removedByPage.add(child);
    insertBefore.call(parent, child, parent.childNodes[index] ?? null);
  });
}

/** Puts back a node that the page is about to change, and any element around it that was replaced. @param {Node} node */
function reclaim(node) {
  for (let inner = /** @type {Node | null} */ (node); inner; inner = inner.parentNode) {
    const parent = parents.get(inner);
    if (parent && parent !== inner.parentNode) restore(parent);
  }
}

/** Wraps a method with which Yew changes an element's children. @param {Function} method */
const restoringFirst = (method) => /** @this {Node} @param {unknown[]} rest */ function change(...rest) {
  reclaim(this);
  restore(this);
  return method.apply(this, rest);
};

/** Until a translator is seen, the page pays for none of this. */
function interceptChanges() {
  isTranslated = true;
  const { prototype } = Node;
  Object.assign(prototype, { appendChild: restoringFirst(appendChild), insertBefore: restoringFirst(insertBefore), removeChild: restoringFirst(prototype.removeChild) });
  const { get, set } = /** @type {PropertyDescriptor} */ (Object.getOwnPropertyDescriptor(prototype, 'nodeValue'));
  Object.defineProperty(prototype, 'nodeValue', {
    get,
    set(text) {
      reclaim(this);
      set?.call(this, text);
    },
  });
}

/** Undoes the records on a list of the parent's children. @param {Node} parent @param {MutationRecord[]} records */
function remember(parent, records) {
  /** @type {Node[]} */
  let children = [...parent.childNodes];
  for (const { addedNodes, removedNodes, previousSibling } of records.filter(({ target }) => target === parent).reverse()) {
    children = children.filter((child) => ![...addedNodes].includes(child));
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
  }
  originals.set(parent, children);
  children.forEach((child) => parents.set(child, parent));
}

/** The page has no `font` elements, and removes its text nodes only with `removeChild`. @param {MutationRecord} record */
const isTranslation = ({ addedNodes, removedNodes }) => (
  [...addedNodes].some((node) => node.nodeName === 'FONT') || [...removedNodes].some((node) => node instanceof Text && !removedByPage.has(node))
);

/** @param {Element} element */
function markLiteral(element) {
  if (element.matches(LITERAL)) element.setAttribute('translate', 'no');
  else element.removeAttribute('translate');
}

/** @param {MutationRecord[]} records */
function follow(records) {
  for (const record of records) {
    const { type, target, addedNodes } = record;
    if (type === 'attributes') markLiteral(/** @type {Element} */ (target));
    for (const node of addedNodes) if (node instanceof Element) [node, ...node.querySelectorAll(LITERAL)].forEach(markLiteral);
    if (type !== 'childList' || originals.has(target) || !isTranslation(record)) continue;
    if (!isTranslated) interceptChanges();
    remember(target, records);
  }
  removedByPage = new WeakSet();
}

Node.prototype.removeChild = /** @type {typeof removeChild} */ (/** @this {Node} @param {Node} child */ function remove(child) {
  if (child instanceof Text && child.isConnected) removedByPage.add(child);
  return removeChild.call(this, child);
});
new MutationObserver(follow).observe(/** @type {Node} */ (document.getElementById('app')), { subtree: true, childList: true, attributeFilter: ['class'] });
