// The same for pages that import: `import { embed } from 'https://…/embed.mjs'`.
import './embed.js';

export const { embed, embedHash, setHome } = globalThis.slotlab;
setHome(globalThis.slotlab.home ?? new URL('.', import.meta.url).href);
