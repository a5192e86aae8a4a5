// The interface between the files of this folder and embed.js or blocks.js.
//
// They are classic scripts. Each part adds itself to `globalThis.slotlabParts`, and the script that runs next takes
// and deletes that object. embed.js also works without parts, as it does in a SCORM package.

import type { HashOptions, HashWidget, Lab, Options } from '../embed.js';

export type Theme = 'light' | 'dark';

export interface ThemeFollower {
  readonly current: Theme | undefined;
  /** Sets `light`, `dark` or `system`; anything else follows the site. */
  choose(choice?: string | null): void;
  /** Reads the site's theme again. */
  update(): void;
  stop(): void;
}

/** A file of a `load` request: see src/api/source.rs. */
export interface Download {
  path: string;
  status: number;
  data?: string;
}

export type SendRequest = (action: string, fields: object) => Promise<{ missing?: string[] }>;

/** What embed.js provides for `<slotlab-hash>`. */
export interface ElementSupport {
  /** Throws if no home is known. */
  homeUrl(home?: string): URL;
  /** An element's options and its empty shadow root; nothing while no home is known. */
  prepare(element: HTMLElement, height: string): { root: ShadowRoot; options: HashOptions } | undefined;
}

/** A runnable code block. */
export interface Block {
  host: HTMLElement;
  /** Where its cluster is shown. */
  place: HTMLElement;
  options: Options & { height: string | number };
  rows: Row[];
  loadSdk(): Promise<unknown>;
  createLab(options: Options): Lab;
}

/** A command of a code block: see src/api/door/block.rs. */
export interface Command {
  prompt: string;
  target: string;
  text: string;
  output: string[];
  /** Why it cannot be run. Such a command is not sent to the frame. */
  error?: string;
}

/** A command with its elements. */
export interface Row {
  command: Command;
  button: Element;
  output: Element;
  isRequested?: boolean;
}

export type BlockLab = Lab & { run(command: Command): Promise<string[]> };

export interface Parts {
  /** The npm package is running, so the script's own address says nothing about where Slotlab is. */
  isPackage?: boolean;
  followTheme?(container: Element, frame: HTMLElement, choice: string | undefined, onChange: (theme: Theme) => void): ThemeFollower;
  loadSource?(options: Options & { src: string }, send: SendRequest): Promise<void>;
  defineHashElement?(support: ElementSupport): (container: Element | ShadowRoot, options?: HashOptions) => HashWidget;
  blockGrammar?: Record<string, RegExp>;
  /** An item that is a string is a line to show as it is. */
  readBlock?(text: string): { options: Record<string, string>; items: (Command | string)[] };
  /** Returns a function that runs a row, after the earlier ones that have not run. */
  joinCluster?(name: string | undefined, block: Block): (row: Row) => void;
  afterHydration?(start: () => void): void;
}

declare global {
  var slotlabParts: Parts | undefined;
}
