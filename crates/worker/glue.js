// The script of the engine's program; the build puts it beside that, as pkg/engine.js. Its other side is src/host.rs.
//
// A call may need a text or a later part of the program that has not been downloaded, and wasm cannot wait. So the call
// is abandoned with its instance. Once the file is there, a new instance starts from the last checkpoint of the memory,
// repeats the calls since then with the same clock readings, and runs the abandoned call from its beginning.

/** Milliseconds of work between two checkpoints, and so about the most that is repeated. */
const CHECKPOINT_INTERVAL = 250;
/** Bounds the journal where the clock is too coarse to measure a call. */
const MAX_JOURNAL_LENGTH = 4000;
/** Bytes. Rather than keep a copy of a larger memory, the program waits for all files. */
const MAX_CHECKPOINT_SIZE = 64 << 20;

/**
 * @typedef {Record<string, string | WebAssembly.Module>} Files Texts and compiled parts, by name.
 * @typedef {{ name: string, input?: Uint8Array, times: number[] }} Call `times` are its clock readings.
 */

/**
 * The names of the parts that a program's first part lacks. See xtask/src/build/split/cut.rs.
 * @param {WebAssembly.Module} module
 */
export const laterParts = (module) => WebAssembly.Module.imports(module).filter((it) => it.module === 'missing').map((it) => it.name);

class MissingFiles extends Error {
  /** @param {string[]} names */
  constructor(names) {
    super(`Not loaded: ${names}`);
    this.names = names;
  }
}

/** An instance of the program's first part, and of the later parts that are linked to it. */
class Instance {
  /** Bytes on their way into the program or out of it. */
  tray;
  /** @type {Record<string, Record<string, any>>} The exports of each linked part. */
  linked = {};

  /**
   * @param {WebAssembly.Module} module
   * @param {Files} files
   */
  constructor(module, files) {
    this.module = module;
    this.files = files;
    this.parts = laterParts(module);
  }

  /** @param {Uint8Array} [checkpoint] Between two calls the memory is the program's whole state. */
  async start(checkpoint) {
    const missing = Object.fromEntries(this.parts.map((name, nth) => [name, () => {
      throw new MissingFiles(this.parts.slice(0, nth + 1));
    }]));
    const { exports } = await WebAssembly.instantiate(this.module, { host: this.host(), missing });
    this.linked.first = exports;
    if (checkpoint) {
      exports.memory.grow((checkpoint.length - this.memory().length) / 65_536);
      this.memory().set(checkpoint);
    } else {
      exports.main();
    }
    await this.link();
  }

  /** Links the parts that have arrived. */
  async link() {
    for (const name of this.parts) {
      if (!this.files[name]) return;
      if (this.linked[name]) continue;
      this.linked[name] = (await WebAssembly.instantiate(this.files[name], this.linked)).exports;
      this.linked.first[`has_${name}`].value = 1;
    }
  }

  /** A view that ends when the memory grows. */
  memory() {
    return new Uint8Array(this.linked.first.memory.buffer);
  }

  taken() {
    const bytes = this.tray;
    this.tray = undefined;
    return bytes;
  }

  host() {
    const takenText = () => new TextDecoder().decode(this.taken());
    const giveText = (text) => { this.tray = new TextEncoder().encode(text); };
    // An address above 2 GB arrives as a negative number.
    return {
      waiting: () => this.tray.length,
      take: (into) => this.memory().set(this.taken(), into >>> 0),
      give: (from, length) => { this.tray = this.memory().slice(from >>> 0, (from >>> 0) + (length >>> 0)); },
      text: () => {
        const name = takenText();
        if (!(name in this.files)) throw new MissingFiles([name]);
        giveText(this.files[name]);
      },
      panicked: () => { throw new Error(takenText()); },
      now: () => this.now(),
    };
  }

  /**
   * @param {Call} call It gets the readings that it lacks from `clock`.
   * @param {() => number} clock
   */
  run({ name, input, times }, clock) {
    let read = 0;
    this.now = () => (times[read++] ??= clock());
    this.tray = input;
    this.linked.first[name]();
    return this.taken();
  }
}

export class Program {
  /** @type {Instance | undefined} */
  instance;
  /** @type {Uint8Array | undefined} Without one, the journal begins at the program's start. */
  checkpoint;
  /** @type {Call[]} The completed calls since the checkpoint. */
  journal = [];
  /** How long they took, in milliseconds. */
  work = 0;
  /** Gives up the request that waits for a file. It is answered as if nothing had been asked. */
  cancel = () => {};

  /**
   * @param {object} options
   * @param {WebAssembly.Module} options.module
   * @param {Files} options.files The caller adds to them at any time.
   * @param {string[]} [options.names] All files that the program can need.
   * @param {(name: string) => Promise<void> | void} [options.load] Resolves once that file is in `files`.
   * @param {() => number} [options.clock] Milliseconds.
   */
  constructor({ module, files, names = [], load, clock = () => performance.now() }) {
    Object.assign(this, { module, files, names, load, clock });
  }

  /**
   * Calls a function of src/calls.rs. The previous call must have ended.
   * @param {string} name
   * @param {Uint8Array} [input]
   * @returns {Promise<Uint8Array | undefined>}
   */
  async call(name, input) {
    for (;;) {
      await this.start();
      await this.renewCheckpoint();
      await this.instance.link();
      const [call, began] = [{ name, input, times: [] }, this.clock()];
      try {
        const output = this.instance.run(call, this.clock);
        this.journal.push(call);
        this.work += this.clock() - began;
        return output;
      } catch (error) {
        // Only a file in `names` has a checkpoint to return to.
        if (!(error instanceof MissingFiles) || !error.names.every((it) => this.names.includes(it))) throw error;
        this.instance = undefined;
        await new Promise((resume) => {
          Promise.all(error.names.map(this.load)).then(resume);
          this.cancel = () => {
            if (name === 'hear') input = new Uint8Array();
            resume(undefined);
          };
        });
      }
    }
  }

  /** Unless there is an instance, makes one in the state after the last completed call. */
  async start() {
    if (this.instance) return;
    this.instance = new Instance(this.module, this.files);
    await this.instance.start(this.checkpoint);
    for (const call of this.journal) this.instance.run(call, this.clock);
  }

  async renewCheckpoint() {
    if (this.names.every((name) => name in this.files)) {
      this.checkpoint = undefined;
    } else if (this.work < CHECKPOINT_INTERVAL && this.journal.length < MAX_JOURNAL_LENGTH) {
      return;
    } else if (this.instance.memory().length > MAX_CHECKPOINT_SIZE) {
      await Promise.all(this.names.map(this.load));
    } else {
      this.checkpoint = this.instance.memory().slice();
    }
    this.journal = [];
    this.work = 0;
  }
}
