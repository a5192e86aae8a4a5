// Rewrites a screenshot as a PNG with 256 colours, which takes about a third of the bytes.

import { deflateSync, gzipSync } from 'node:zlib';

const PALETTE_SIZE = 256;
const SIGNATURE = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1');
const [BIT_DEPTH, INDEXED_COLOUR] = [8, 3];

/**
 * @param {import('playwright-core').Page} page decodes the image
 * @param {Buffer} png an opaque image
 * @returns {Promise<Buffer>}
 */
export async function withPalette(page, png) {
  const { width, height, base64 } = await page.evaluate(decode, png.toString('base64'));
  const rgba = Buffer.from(base64, 'base64');
  const pixels = Array.from({ length: width * height }, (_, nth) => rgba.readUIntBE(4 * nth, 3));
  const { palette, indices } = quantize(pixels);

  // Each row begins with its filter type, 0 for none.
  const rows = Buffer.alloc((width + 1) * height);
  pixels.forEach((colour, nth) => { rows[nth + Math.floor(nth / width) + 1] = indices.get(colour) ?? 0; });
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', Buffer.from([...uint32(width), ...uint32(height), BIT_DEPTH, INDEXED_COLOUR, 0, 0, 0])),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

/**
 * Runs in the browser, and returns the RGBA bytes.
 * @param {string} png in Base64
 */
async function decode(png) {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]));
  const { width, height } = image;
  const context = new OffscreenCanvas(width, height).getContext('2d');
  if (!context) throw new Error('the browser has no 2D canvas');
  context.drawImage(image, 0, 0);
  const rows = Array.from({ length: height }, (_, y) => String.fromCharCode(...context.getImageData(0, y, width, 1).data));
  return { width, height, base64: btoa(rows.join('')) };
}

/**
 * Repeatedly adds the colour with the largest total squared error, so that large areas keep their exact colour.
 * @param {number[]} pixels as 0xRRGGBB
 */
function quantize(pixels) {
  /** @type {Map<number, number>} */
  const counts = new Map();
  for (const colour of pixels) counts.set(colour, (counts.get(colour) ?? 0) + 1);
  const colours = [...counts].map(([colour, count]) => (
    { colour, count, rgb: [...uint32(colour).subarray(1)], error: Infinity, index: 0 }
  ));
  const palette = [];
  while (palette.length < Math.min(PALETTE_SIZE, colours.length)) {
    const { rgb } = colours.reduce((worst, it) => (worst.error < it.error ? it : worst));
    for (const it of colours) {
      const error = it.count * rgb.reduce((sum, value, channel) => sum + (value - it.rgb[channel]) ** 2, 0);
      if (error < it.error) Object.assign(it, { error, index: palette.length });
    }
    palette.push(rgb);
  }
  return { palette, indices: new Map(colours.map(({ colour, index }) => [colour, index])) };
}

/**
 * @param {string} type
 * @param {Buffer} data
 */
function chunk(type, data) {
  const body = Buffer.concat([Buffer.from(type), data]);
  // `zlib.crc32` needs Node 20.15. A gzip trailer begins with the same checksum.
  const crc = gzipSync(body).subarray(-8).readUInt32LE();
  return Buffer.concat([uint32(data.length), body, uint32(crc)]);
}

/** @param {number} value */
function uint32(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
