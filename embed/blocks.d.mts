// The types of `slotlab-embed/blocks`.

export { setHome } from './embed.js';
