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

/** A file of a `load` request: see crates/app/src/api/source.rs. */
export interface Download {
  path: string;
  status: number;
  data?: string;
  /** The addresses of a failed download. */
  tried?: string;
}

export type SendRequest = (action: string, fields: object) => Promise<{ missing?: string[] }>;

/** What embed.js provides for `<slotlab-hash>`. */
export interface ElementSupport {
  /** Throws if no home is known. */
  homeUrl(home?: string): URL;
  /** An element's options and its empty shadow root; nothing while no home is known. */
  prepare(element: HTMLElement, height: string): { root: ShadowRoot; options: HashOptions } | undefined;
}

/** The attributes of `<slotlab-lab figure>`. */
export type FigureOptions = Record<string, string | undefined>;

/** What decides when a figure has a frame. embed.js adds `load` and `release`. */
export interface FrameOwner {
  /** The frame shows its picture. */
  onReady(): void;
  /** A script has sent a request. */
  onRequest(): void;
  onFailure(message?: string): void;
  load?(): void;
  /** Removes the frame. `work` is the query that the next one gets. */
  release?(work?: string): void;
}

export interface FigureLab extends Lab {
  request(action: 'figure'): Promise<{ work?: string | null }>;
  request(action: 'press', fields: { index?: number; focus: boolean }): Promise<unknown>;
}

export type EmbedOwned = (root: ShadowRoot, options: FigureOptions, owner: FrameOwner) => FigureLab;

/** The text of a marked code block. */
export interface Source {
  /** The marker line with its line break; empty if the language marks the block. */
  header: string;
  body: string;
  options: Record<string, string>;
  /** Its path, if the block is a file. */
  file?: string;
}

export interface Block extends Source {
  pre: HTMLElement;
  lang: string;
  panel: Panel;
}

/** A command that the frame has run. */
export interface Result {
  prompt: string;
  text: string;
  lines: string[];
  /** The simulator's remarks on the output. */
  notes: string[];
  /** The indices of the lines that the article shows. A frame of an older version has none. */
  quoted?: number[];
  failed: boolean;
  /** Whether it is still running. */
  open: boolean;
  /** The pause before it, in simulated milliseconds. */
  waited: number;
}

export type State = 'idle' | 'busy' | 'done' | 'error';
export type Actions = Record<'run' | 'loadEditor' | 'reset', () => void>;

/** See block-panel.js. An `id` names one of its texts. */
export interface Panel {
  host: HTMLElement;
  bar: HTMLElement;
  /** Where the cluster is shown. */
  place: HTMLElement & { moveBefore?(node: Node, child: null): void };
  edit?: string;
  /** Whether the results or the editor stand in the place of the author's text. */
  readonly isReplacing: boolean;
  readonly hasResults: boolean;
  text(id: string, value?: string | number): string;
  setState(state: State, id?: string, value?: number): void;
  showError(message: string, retry: () => void): void;
  showResults(results: Result[]): void;
  openEditor(original: string): void;
}

/** One block's edit; `undefined` is none. */
export interface EditStore {
  load(): string | undefined;
  save(text: string | undefined): void;
}

/** See block-clusters.js. */
export interface Cluster extends Record<keyof Actions, (block: Block) => void> {
  blocks: Block[];
  lab?: Lab;
  setBlocks(blocks: Block[]): void;
}

export interface BlockLab extends Lab {
  request(action: 'article', fields: { blocks: string[]; resumed: boolean }): Promise<{ blocks: { editable: string }[] }>;
  request(action: 'block', fields: { index: number; text?: string }): Promise<{ commands: Result[] }>;
}

type BlockOptions = Record<string, string | undefined>;

/** `globalThis.slotlab`, which may be of an older version. */
export interface Sdk {
  home?: string;
  hasRequests?: boolean;
  embed(place: Element, options: BlockOptions): BlockLab;
}

/** Rejects with the reason if the block cannot have a frame with these options. */
export type LoadSdk = (block: Block, options: BlockOptions) => Promise<Sdk['embed']>;

export interface BlockParts {
  blockGrammar: Record<string, RegExp>;
  /** Nothing for an unmarked block. */
  readBlock(pre: HTMLElement): Source | undefined;
  hideMarker(pre: HTMLElement, source: Source): void;
  insertBelow(pre: HTMLElement, host: HTMLElement): void;
  /** Hides or shows the author's block. */
  setReplaced(pre: HTMLElement, host: HTMLElement, isReplaced: boolean): void;
  afterHydration(start: () => void): void;
  /** `occurrence` counts the page's earlier blocks with the same text. */
  editStore(original: string, occurrence: number): EditStore;
  groupBlocks(blocks: Block[], defaultName?: string): Block[][];
  Panel: new (source: Source, lang: string, store: EditStore, actions: Actions, onChange: () => void) => Panel;
  Cluster: new (loadSdk: LoadSdk) => Cluster;
}

export interface Parts extends Partial<BlockParts> {
  /** The npm package is running, so the script's own address says nothing about where Slotlab is. */
  isPackage?: boolean;
  followTheme?(container: Element, frame: HTMLElement, choice: string | undefined, onChange: (theme: Theme) => void): ThemeFollower;
  loadSource?(options: Options & { src: string }, send: SendRequest): Promise<void>;
  figureHeight?(options: FigureOptions): number;
  createFigure?(element: HTMLElement, root: ShadowRoot, options: FigureOptions, embed: EmbedOwned): Lab;
  printStill?(element: HTMLElement, root: ShadowRoot, lab: Lab): void;
  defineHashElement?(support: ElementSupport): (container: Element | ShadowRoot, options?: HashOptions) => HashWidget;
}

declare global {
  var slotlabParts: Parts | undefined;
  var slotlabHasBlocks: boolean | undefined;
}
