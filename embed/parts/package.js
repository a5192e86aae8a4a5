// Tells embed.js and blocks.js that they run from the npm package: in a bundle, the current script is not Slotlab's.
(globalThis.slotlabParts ??= {}).isPackage = true;
