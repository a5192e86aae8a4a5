/** What a lab begins with. */
export interface Options {
  /** Where Slotlab is, if not beside this script: `https://example.org/slotlab/`. */
  home?: string;
  /** A ready lab, by name: `tutorial-6`. */
  lab?: string;
  /** A shared moment: its link, or what stands from the `#` on. */
  run?: string;
  /** Instead: a lesson to go through, by name: `two-masters`. */
  lesson?: string;
  /** What is played first, with `;` between lines: `set score 42; kill 7001; wait 3 s`. */
  script?: string;
  /** The moment to stand at, in seconds since the beginning; `replay` plays from just before the first failure. */
  at?: number | 'replay';
  /** `ring` leaves out the explanations beside it. */
  view?: 'story' | 'ring';
  /** `hash` shows how a key becomes a slot, in place of the story. */
  topic?: 'hash';
  /** The key that `topic: 'hash'` begins with. */
  key?: string;
  /** The controls that are shown, with commas: `bar,tools,time,prompt`; or `none`. */
  controls?: string;
  /** When the programs are fetched; `now` unless it is said. Any request starts the lab, too. */
  start?: 'click' | 'seen' | 'now';
  /** The ring that is shown until then, as Share writes it for `run`. */
  sketch?: string;
  lang?: 'en' | 'ko';
  theme?: 'light' | 'dark';
  /** Panels that are open, with commas: `console,node,files`. */
  panels?: string;
  /** What the reader shall do: a sentence, shown beside the cluster as plain text. */
  task?: string;
  /** `no` leaves out the steps of the first minute. */
  steps?: 'no';
  /** What a screen reader calls the frame. */
  title?: string;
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
  /** The reader has done one of the steps. */
  step: { nth: number; title: string };
  /** The reader has seen what came of a prediction. Parts and choices count from 1. */
  predicted: { lesson: string; part: number; guess: number | null; happened: number | null };
  /** The reader has solved an exercise. */
  passed: { lesson: string; part: number; hints: number };
  /** An option, the link or an act of the reader's did not work. A request that fails rejects instead. */
  error: { message: string };
  /** An exercise was begun, or a part of it is solved. `handIn` is what was done; "In a class" plays it again. */
  work: { solved: number; of: number; handIn: string };
  /** The same after each prediction, hint and action. Store `handIn`, and pass it to `resume` on the next visit. */
  save: { solved: number; of: number; handIn: string };
}

/** A lab in a page. What is asked before it is there is done when it is. */
export interface Lab {
  readonly frame: HTMLIFrameElement;
  /** Types a line into its console, such as `set score 42`, and gives what was printed. */
  run(line: string): Promise<string[]>;
  /** Does something to nodes or the network: `kill 7001`, `partition 7001 7004`, `heal`. */
  act(what: string): Promise<string[]>;
  /** Goes to a moment, in seconds since the beginning, and stays there. */
  seek(to: number): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  undo(): Promise<void>;
  state(): Promise<State>;
  /** An address under which anybody sees this moment. */
  share(): Promise<string>;
  /** Begins the exercise that `run` hands out (`#exercise=two-masters`), as the student with this name. */
  begin(name: string): Promise<void>;
  /**
   * Instead of `begin`, for a page that stores the work: goes on from the `handIn` of the last `save` event, or begins
   * without one. Rejects, and begins nothing, if the hand-in is damaged or for another exercise.
   */
  resume(name: string, handIn?: string | null): Promise<void>;
  /** Calls `hearer` each time; what it returns ends that. */
  on<Name extends keyof Events>(event: Name, hearer: (detail: Events[Name]) => void): () => void;
  destroy(): void;
}

export function embed(element: Element | ShadowRoot, options?: Options): Lab;
