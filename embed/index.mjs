// The entry point of the npm package. It can be imported without a DOM, and has no default for `home`.

import './parts/package.js';
import './parts/site-theme.js';
import './parts/source-files.js';
import './parts/hash-element.js';
import './parts/figure-element.js';
import './embed.js';

/** @type {typeof import('./embed.js')} */
export const { embed, embedHash, setHome } = Reflect.get(globalThis, 'slotlab');
