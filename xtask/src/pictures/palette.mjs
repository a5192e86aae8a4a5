// Rewrites screenshots as a PNG with a palette, which takes about a third of the bytes. Several make an animated PNG.

import { crc32, deflateSync, inflateSync } from 'node:zlib';

/** @typedef {{ png: Buffer, ms: number }} Frame an opaque image, and how long it is shown */

/** Index 0 is transparent: a pixel that is as in the previous frame. */
const [STILL_COLOURS, ANIMATION_COLOURS] = [255, 63];
const SIGNATURE = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1');
const [BIT_DEPTH, INDEXED_COLOUR] = [8, 3];
const [DISPOSE_NONE, BLEND_OVER, LOOP_FOREVER] = [0, 1, 0];

/**
 * @param {import('playwright-core').Page} page decodes the images
 * @param {Frame[]} frames of one size. The last is shown where animation is not.
 * @returns {Promise<Buffer>}
 */
export async function encodePng(page, frames) {
  const [width, height] = [16, 20].map((offset) => frames[0].png.readUInt32BE(offset));
  const images = [];
  for (const { png } of frames) images.push(Buffer.from(await page.evaluate(decode, png.toString('base64')), 'base64'));
  const { palette, indices } = quantize(countColours(images), frames.length === 1 ? STILL_COLOURS : ANIMATION_COLOURS);
  const indexed = images.map((image) => {
    const pixels = pixelsOf(image);
    // Each row begins with its filter type, 0 for none.
    const rows = new Uint8Array((width + 1) * height);
    pixels.forEach((colour, nth) => { rows[nth + Math.floor(nth / width) + 1] = 1 + (indices.get(colour) ?? 0); });
    return rows;
  });
  const size = [...uint32(width), ...uint32(height)];
  const still = chunk('IDAT', deflateSync(indexed[indexed.length - 1], { level: 9 }));
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', Buffer.from([...size, BIT_DEPTH, INDEXED_COLOUR, 0, 0, 0])),
    chunk('PLTE', Buffer.from([0, 0, 0, ...palette.flat()])),
    ...frames.length === 1 ? [still] : [
      chunk('tRNS', Buffer.of(0)),
      chunk('acTL', Buffer.concat([uint32(frames.length), uint32(LOOP_FOREVER)])),
      still,
      ...frames.flatMap(({ ms }, nth) => frameChunks(indexed, nth, size, ms)),
    ],
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

/**
 * A frame of an animation, with the pixels that differ from the previous one.
 * @param {Uint8Array[]} indexed the rows of all frames
 * @param {number} nth
 * @param {number[]} size the bytes of width and height
 * @param {number} ms
 */
function frameChunks(indexed, nth, size, ms) {
  const previous = indexed[nth - 1];
  const changes = indexed[nth].map((index, at) => (index === previous?.[at] ? 0 : index));
  const [origin, delay] = [Buffer.alloc(8), [ms, 1000].flatMap((it) => [it >> 8, it & 0xff])];
  return [
    chunk('fcTL', Buffer.from([...uint32(2 * nth), ...size, ...origin, ...delay, DISPOSE_NONE, BLEND_OVER])),
    chunk('fdAT', Buffer.concat([uint32(2 * nth + 1), deflateSync(changes, { level: 9 })])),
  ];
}

/**
 * @param {Buffer} image deflated RGBA bytes
 * @returns {Uint32Array} as 0xRRGGBB
 */
function pixelsOf(image) {
  const rgba = inflateSync(image);
  return new Uint32Array(rgba.length / 4).map((_, nth) => rgba.readUInt32BE(4 * nth) >>> 8);
}

/**
 * How many pixels have each colour. A pixel counts again only when it changes.
 * @param {Buffer[]} images
 */
function countColours(images) {
  /** @type {Map<number, number>} */
  const counts = new Map();
  /** @type {Uint32Array | undefined} */
  let previous;
  for (const image of images) {
    const pixels = pixelsOf(image);
    pixels.forEach((colour, nth) => { if (colour !== previous?.[nth]) counts.set(colour, (counts.get(colour) ?? 0) + 1); });
    previous = pixels;
  }
  return counts;
}

/**
 * Runs in the browser, and returns the deflated RGBA bytes in Base64.
 * @param {string} png in Base64
 */
async function decode(png) {
  const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(png)]));
  const { width, height } = image;
  const context = new OffscreenCanvas(width, height).getContext('2d');
  if (!context) throw new Error('the browser has no 2D canvas');
  context.drawImage(image, 0, 0);
  const stream = new Blob([context.getImageData(0, 0, width, height).data]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return bytes.toBase64();
}

/**
 * Repeatedly adds the colour with the largest total squared error, so that large areas keep their exact colour.
 * @param {Map<number, number>} counts the number of pixels by colour
 * @param {number} size of the palette
 */
function quantize(counts, size) {
  const colours = [...counts].map(([colour, count]) => (
    { colour, count, rgb: [...uint32(colour).subarray(1)], error: Infinity, index: 0 }
  ));
  const palette = [];
  while (palette.length < Math.min(size, colours.length)) {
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
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

/** @param {number} value */
function uint32(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
