// The interface between the files of this folder and embed.js or blocks.js.
//
// They are classic scripts. Each part adds itself to `globalThis.slotlabParts`, and the script that runs next takes
// and deletes that object. Both scripts also work without parts, as embed.js does in a SCORM package.

import type { HashOptions, HashWidget, Lab, Options } from '../embed.js';

export type Theme = 'light' | 'dark';

export interface ThemeFollower {
  readonly current: Theme | undefined;
  /** Sets `light`, `dark` or `system`; anything else follows the site. */
  choose(choice?: string | null): void;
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
  createLab(options: Options): Lab;
}

/** Brings the shared cluster to a block, and passes it to `use`. `button` keeps its position on the screen. */
export type UseCluster = (button: Element, use: (lab: Lab) => Promise<string[]>) => Promise<string[]>;

export interface Parts {
  /** The npm package is running, so the script's own address says nothing about where Slotlab is. */
  isPackage?: boolean;
  followTheme?(container: Element, frame: HTMLElement, choice: string | undefined, onChange: (theme: Theme) => void): ThemeFollower;
  loadSource?(options: Options & { src: string }, send: SendRequest): Promise<void>;
  defineHashElement?(support: ElementSupport): (container: Element | ShadowRoot, options?: HashOptions) => HashWidget;
  joinCluster?(name: string, block: Block): UseCluster;
  afterHydration?(start: () => void): void;
}

declare global {
  var slotlabParts: Parts | undefined;
}
