/** `site` follows the page around the embed, and `system` the reader's operating system. */
export type ThemeChoice = 'light' | 'dark' | 'site' | 'system';

/** Further options of `topic: 'what-if'` that take a text or a number. */
export type WhatIfOption = 'seeds' | 'pairs' | 'directive' | 'case' | 'pause' | 'check' | 'runs' | 'latency' | 'rate' | 'wait' | 'conf'
  | 'also' | 'max-downtime' | 'max-lost-writes' | 'host' | 'zone' | 'example' | 'file' | 'no-failures' | 'omitted';

/** What a lab begins with. The manual's reference of options is generated from these comments. */
export interface Options extends BuildOptions, WhatIfOptions {
  /**
   * The Slotlab to load, so that several versions can share a page. Default: the script's folder.
   * The npm package needs it, or `setHome`.
   */
  home?: string;
  /** Shows only the picture, a caption and your `buttons`. Time then passes only while a script runs. */
  figure?: boolean;
  /** A figure's buttons: `Kill: kill 7001; wait 15 s | Read: get user:1`. */
  buttons?: string;
  /** A built-in lab such as `tutorial-6`, or `empty` to start from nothing. */
  lab?: string;
  /** Instead of `lab`: the URL of a Compose file, a zipped project, an exercise, a saved run or the output of `--cluster create`. */
  src?: string;
  /** Further files of the project in `src`, comma-separated and relative to it. */
  files?: string;
  /** Instead of `lab`: a shared link, or its part from `#` on. */
  run?: string;
  /** Instead of `lab`: a lesson or a challenge, such as `two-masters` or `challenge-pile-up`. */
  lesson?: string;
  /** The server version. Default: Redis 7.0 for `lab`, the image tags for `src`. A `run` or `lesson` has its own. */
  server?: 'redis:7.0' | 'redis:7.4' | 'redis:8.8' | 'valkey:9.1';
  /** The random seed of `lab` or `src`. */
  seed?: number | string;
  /** Commands and faults to run first: `set score 42; kill 7001; wait 3 s`. Time keeps running afterwards, except in a figure. */
  script?: string;
  /** The moment to show, in seconds. `replay` plays from just before the first failure. */
  at?: number | 'replay';
  /**
   * Keys to write before `script` and `at`, such as `user:1..300`; a `run` with either must bring its own.
   * For the topic `hash`: up to five keys to compare, separated and quoted as in redis-cli.
   */
  keys?: string;
  /** The key that the topic `hash` begins with. Vue and React reserve this attribute: write `data-key`. */
  key?: string;
  /** Requests to those keys: `off`, `even`, or `hot`, where one key gets half of them. */
  traffic?: 'off' | 'even' | 'hot';
  /** Up to three keys to pin, separated by spaces: `order:pen order:hat`. */
  pin?: string;
  /**
   * `story` is the ring with explanations, and `ring` hides them. The other views are `hosts`, `slots`, `beliefs`, `sequence`
   * and `requests`, which follows the last command.
   */
  view?: 'story' | 'ring' | 'hosts' | 'slots' | 'beliefs' | 'sequence' | 'requests';
  /** `hash` shows how a key becomes a slot, `build` how a cluster is created, and `what-if` which failures it survives. */
  topic?: 'hash' | 'build' | 'what-if';
  /** For `build` and `what-if`: `cluster-node-timeout`, in milliseconds. */
  'node-timeout'?: number | string;
  /** The application's client library, such as `lettuce:6.8`. Without a topic, it starts the application. */
  client?: string;
  /** That library's settings, as comma-separated `NAME=VALUE`. */
  'client-option'?: string;
  /** The change with which an incident is replayed, as Share writes it. */
  replay?: string;
  /** Any of `bar` (the header), `tools` (the tabs), `time` and `prompt`, comma-separated, or `none`. Default: all. */
  controls?: string;
  /** Limits the tabs and the node menu to any of `nodes,keys,failures`, and opens the first. With fewer than three there is no tour. */
  tabs?: string;
  /** The open panels: any of `console,node,files`. */
  panels?: string;
  /** A sentence that tells the reader what to try. It is a figure's first caption. */
  task?: string;
  /** `no` hides the introductory steps. */
  steps?: 'no';
  /**
   * When the cluster loads: on `click`, when `seen`, or `now`. Any request starts it too.
   * Default: `click` for an element with a picture, `seen` for one without and for a figure's replay, otherwise `now`.
   */
  start?: 'click' | 'seen' | 'now';
  /** The picture shown until then, as Share writes it. */
  sketch?: string;
  /**
   * An element's height in pixels, at least 300. Default: that of the content; for a figure, 428 plus 52 for each row of controls.
   * In the API, the frame fills its container unless this is `auto`.
   */
  height?: string | number;
  /** `en` or `ko`. Default: your page's language. */
  lang?: 'en' | 'ko';
  /**
   * `light`, `dark`, `system` or `site`. The default, `site`, is dark while the surrounding text is light.
   * A plain frame defaults to the system's theme.
   */
  theme?: ThemeChoice;
  /** The frame's name for screen readers. */
  title?: string;
  /** Seconds until API requests reject if the frame does not answer; 0 waits forever. Default: 20, or 120 while Slotlab loads. */
  timeout?: number;
}

/** The options of `topic: 'build'`. */
interface BuildOptions {
  /** The number of masters. */
  masters?: number;
  /** The number of replicas per master. */
  replicas?: number;
  /** The number of hosts. */
  hosts?: number;
  /** The number of zones. */
  zones?: number;
  /** Nodes on another host: `7004:2,7005:1`. */
  moved?: string;
  /** Added, removed and reassigned nodes: `7007:master,7006:none,7004:7002`. */
  roles?: string;
  /** The open step of `--cluster create`, for the layout above if there is one, otherwise for the lab. */
  step?: 'masters' | 'slots' | 'draft' | 'affinity' | 'epochs' | 'meet' | 'replicate' | 'check';
  /** Whose create is shown: `lab`, `steps` for the layout's, or what Share writes. `lab,2` runs it again twice. */
  create?: string;
}

/** The options of `topic: 'what-if'`. */
interface WhatIfOptions {
  /** The analysis: `report` (the default), `rehearse`, `compare` or `search`. */
  tool?: 'report' | 'compare' | 'search' | 'rehearse';
  /** Puts nodes on one host: `NAME=ADDRESS,ADDRESS`. */
  host?: string | number;
  /** Puts hosts into one zone: `NAME=HOST,HOST`. */
  zone?: string | number;
  /** Directives to assume, separated by `;`. */
  conf?: string | number;
  /** The one-way latency, in milliseconds. */
  latency?: string | number;
  /** Each client's writes per second. */
  rate?: string | number;
  /** A write counts as acknowledged only after `WAIT` for this many replicas. */
  wait?: string | number;
  /** The number of seeds, at most 200. Not for a search. */
  seeds?: string | number;
  /** Report: `yes` also loses every pair of nodes. */
  pairs?: string | number;
  /** Report: further faults, any of `pause,new-address,crash`. */
  also?: string | number;
  /** Report and rehearsal: the longest downtime that passes, such as `8s`. */
  'max-downtime'?: string | number;
  /** Report and rehearsal: the most lost writes that pass. */
  'max-lost-writes'?: string | number;
  /** Rehearsal: a built-in script, such as `rolling-restart`. */
  example?: string | number;
  /** Rehearsal: a script of the lab. */
  file?: string | number;
  /** Rehearsal: `yes` injects no failures. */
  'no-failures'?: string | number;
  /** Comparison: the setting, such as `replicas`, `latency` or a directive. */
  vary?: string;
  /** Comparison: the directive, if `vary` is `other`. */
  directive?: string | number;
  /** Comparison: the comma-separated values. */
  values?: string;
  /** Comparison: the fault, such as `lose:host:host-1`. */
  case?: string | number;
  /** Comparison: a pause that should cause no failover, in milliseconds. */
  pause?: string | number;
  /** Search: `lost-write`, `duplicate-write`, `two-masters` or a lesson check. */
  goal?: string;
  /** Search: the check, if `goal` is `other`. */
  check?: string | number;
  /** Search: any of `kill,restart,pause,partition,failover,disconnect`. The default is that of `slotlab search`. */
  faults?: string;
  /** Search: the number of runs. Default: 500. */
  runs?: string | number;
  /** Written by Share when options did not fit into the link. */
  omitted?: string | number;
}

/** How a node is. */
export interface Node {
  name: string;
  role: 'master' | 'replica';
  /** Whether its process answers. */
  up: boolean;
  /** Its master's name. */
  of: string | null;
  /** `0-5460` */
  slots: string;
}

/** How the cluster is. */
export interface State {
  /** Seconds since the run's beginning. */
  at: number;
  playing: boolean;
  /** What clients get: every slot served, a part of them, none, or no cluster yet. */
  cluster: 'ok' | 'part' | 'down' | 'none';
  /** The same in a sentence. */
  says: string;
  nodes: Node[];
}

export interface Events {
  ready: { version: number; state: State };
  change: { state: State };
  /** The number of acknowledged writes that are lost has changed. Rewinding can lower it. If `partial`, it is a lower bound. */
  lost: { count: number; partial: boolean };
  /** The reader has done one of the steps. */
  step: { nth: number; title: string };
  /** The reader has seen what came of a prediction. Parts and choices count from 1. */
  predicted: { lesson: string; part: number; guess: number | null; happened: number | null };
  /** The reader has solved an exercise. */
  passed: { lesson: string; part: number; hints: number };
  /** An option, the link or an act of the reader's did not work. A request that fails rejects instead. */
  error: { message: string };
  /** An exercise was begun, or a part of it is solved. `handIn` is what was done; "For teachers" plays it again. */
  work: { solved: number; of: number; handIn: string };
  /**
   * The same after each prediction, hint and action. Store `state`, and pass it to `resume` on the next visit. After `resume`, it
   * also comes when the page is left or the lab is destroyed, if the student has entered answers without checking them.
   */
  save: {
    solved: number;
    of: number;
    handIn: string;
    /** From 0 to 100, as the gradebook computes it; null before the first answer or action. */
    score: number | null;
    /** Whether every task is solved, or is done except for a question that has no tries left. */
    finished: boolean;
    /** The hand-in with its results, shortened to `maxLength`. Points and used tries are always kept. */
    state: string;
    /** The same without the limit. */
    fullState: string;
    /** The titles of the tasks whose actions or answers `state` lacks. */
    omitted: string[];
  };
}

/** A lab in a page. What is asked before it is there is done when it is. */
export interface Lab {
  readonly frame: HTMLIFrameElement;
  /** Types a line into its console, such as `set score 42`, and gives what was printed. */
  run(line: string): Promise<string[]>;
  /** Does something to nodes or the network: `kill 7001`, `partition 7001 | rest`, `heal`. `help` lists them. */
  act(what: string): Promise<string[]>;
  /** Presses a figure's button, counted from 0. Rejects with the reason if the press has no effect. */
  press(index: number): Promise<void>;
  /** Goes to a moment, in seconds since the beginning, and stays there. */
  seek(to: number): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  undo(): Promise<void>;
  state(): Promise<State>;
  /** An address under which anybody sees this moment. */
  share(): Promise<string>;
  /** Begins the exercise or assignment that `run` hands out (`#exercise=two-masters`), as the student with this name. */
  begin(name: string): Promise<void>;
  /**
   * Instead of `begin`, for a page that stores the work: goes on from the `state` or `handIn` of the last `save` event, or begins
   * without one. Rejects, and begins nothing, if the hand-in is damaged or for another exercise.
   * `localCopy` is a `fullState` to merge into it, `maxLength` limits `state`, and `readOnly` tells the student that nothing is stored.
   * `attempt` names the attempt, in up to 100 characters. Each one has its own values, and begun work keeps those that it has.
   * Afterwards, no button leads out of the exercise.
   */
  resume(name: string, handIn?: string | null, options?: { attempt?: string; localCopy?: string | null; maxLength?: number; readOnly?: boolean }): Promise<void>;
  /** Changes the theme; without an argument it follows the site again. */
  setTheme(theme?: ThemeChoice | null): void;
  /** Calls `hearer` each time; what it returns ends that. */
  on<Name extends keyof Events>(event: Name, hearer: (detail: Events[Name]) => void): () => void;
  destroy(): void;
}

/** The options of the hashing widget. */
export interface HashOptions extends Pick<Options, 'home' | 'lang' | 'theme' | 'title'> {
  /** Shows only the key, its slot on the bar of masters, and a caption, instead of every step of the calculation. */
  figure?: boolean;
  /** A figure's caption until the reader types. */
  task?: string;
  /** The initial key. */
  key?: string;
  /** The number of masters, from 1 to 1000. In a figure, 0 shows only the slot. Default: 3. */
  masters?: number;
}

export type HashWidget = Pick<Lab, 'frame' | 'setTheme' | 'destroy'>;

/** `<slotlab-lab>` */
export interface SlotlabLabElement extends HTMLElement {
  /** Undefined until the element is in a document and Slotlab's address is known. */
  readonly lab: Lab | undefined;
}

/** Adds a cluster to `element`, which needs a height. Throws without a DOM, or if Slotlab's address is unknown. */
export function embed(element: Element | ShadowRoot, options?: Options): Lab;

/** Adds the hashing widget to `element`. It sets its own height. */
export function embedHash(element: Element | ShadowRoot, options?: HashOptions): HashWidget;

/** Sets Slotlab's address for all embeds, elements and code blocks without a `home` of their own. */
export function setHome(home: string): void;

declare global {
  interface HTMLElementTagNameMap {
    'slotlab-lab': SlotlabLabElement;
    'slotlab-hash': HTMLElement;
  }
}
