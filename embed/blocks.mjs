// `import 'slotlab-embed/blocks'` makes the page's redis-cluster code blocks runnable.

export { setHome } from './index.mjs';
import './parts/block-grammar.js';
import './parts/block-reader.js';
import './parts/block-clusters.js';
import './blocks.js';
