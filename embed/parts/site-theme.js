// Finds the theme of the site around an embed, and reports when it changes.
//
// Sites switch themes by classes, attributes, media queries or style sheets. All of them change the text colour.
{
  /** @typedef {import('./parts.js').Theme} Theme */

  /** @param {string} color A computed colour. @returns {number[]} Red, green and blue, from 0 to 255. */
  const channels = (color) => {
    const rgb = color.match(/^rgba?\((\d+), (\d+), (\d+)/);
    if (rgb) return rgb.slice(1).map(Number);
    // A canvas converts oklch() and the other colour spaces.
    const context = document.createElement('canvas').getContext('2d');
    if (!context) return [];
    context.fillStyle = color;
    context.fillRect(0, 0, 1, 1);
    return [...context.getImageData(0, 0, 1, 1).data.slice(0, 3)];
  };

  /** @param {Element} element @returns {Theme | undefined} Nothing while it is not in the document. */
  const siteTheme = (element) => {
    const { color } = getComputedStyle(element);
    if (!color) return undefined;
    return channels(color).reduce((sum, channel) => sum + channel, 0) > 3 * 127.5 ? 'dark' : 'light';
  };

  (globalThis.slotlabParts ??= {}).followTheme = (container, frame, initialChoice, onChange) => {
    const systemIsLight = matchMedia('(prefers-color-scheme: light)');
    /** @type {string | null | undefined} */
    let choice = initialChoice;
    /** @returns {Theme | undefined} */
    const resolve = () => {
      if (choice === 'light' || choice === 'dark') return choice;
      if (choice === 'system') return systemIsLight.matches ? 'light' : 'dark';
      return siteTheme(frame.isConnected ? frame : container);
    };
    let current = resolve();
    const update = () => {
      const theme = resolve();
      if (theme && theme !== current) onChange(current = theme);
    };

    // A transition turns any change of the inherited colour into an event. It is important, because many sites
    // disable transitions while they switch.
    frame.style.setProperty('transition', 'color 1ms', 'important');
    frame.addEventListener('transitionend', update);
    // A hidden frame has no transitions, but its size changes when it is shown.
    const sizes = new ResizeObserver(update);
    sizes.observe(frame);
    systemIsLight.addEventListener('change', update);
    return {
      get current() {
        return current;
      },
      choose(next) {
        choice = next;
        update();
      },
      update,
      stop() {
        sizes.disconnect();
        systemIsLight.removeEventListener('change', update);
      },
    };
  };
}
