// The page in one file: unpacks its parts, and starts it as a server's page starts.
//
// A part is a script element that no browser runs: gzip, written in letters. Where one names another there stands
// `single:3`, which becomes the address that the browser gives to part 3.
{
  const made = [];
  const address = (nth) => (made[nth] ??= unpack(document.getElementById(`single-${nth}`)));

  async function unpack(part) {
    const packed = Uint8Array.from(atob(part.textContent), (letter) => letter.charCodeAt(0));
    part.textContent = '';
    const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
    const type = part.dataset.is;
    let content = await new Response(stream).blob();
    if (type === 'text/javascript') content = await named(await content.text());
    return URL.createObjectURL(new Blob([content], { type }));
  }

  async function named(text) {
    const pieces = text.split(/(?:\.\/)?single:(\d+)/);
    return (await Promise.all(pieces.map((piece, at) => (at % 2 ? address(piece) : piece)))).join('');
  }

  // A browser that cannot read this script, or runs none, leaves the sentence where it is.
  document.getElementById('single-plain').hidden = 'DecompressionStream' in globalThis;
  const scripts = [...document.querySelectorAll('[data-starts]')].sort((a, b) => a.dataset.starts - b.dataset.starts);
  (async () => {
    // The licence notices follow this script.
    if (document.readyState === 'loading') await new Promise((parsed) => { addEventListener('DOMContentLoaded', parsed); });
    // A file cannot read itself from the disk, so its copy is made before anything changes the document.
    const copy = document.documentElement.cloneNode(true);
    copy.querySelector('#single-plain').hidden = false;
    globalThis.slotlabSingleFile = URL.createObjectURL(new Blob([`<!doctype html>\n${copy.outerHTML}\n`], { type: 'text/html' }));
    for (const { id } of scripts) {
      await import(await address(id.split('-')[1]));
      await globalThis.slotlabLoader.started;
    }
  })();
}
