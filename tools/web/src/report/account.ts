// The data that the program writes into the page beside the traces.

export interface Step {
  at: number;
  text: string;
  witness: boolean;
  /** The place of its record, or of the first of several; null if it stands for records that are left out. */
  place: number | null;
}

/** The steps that led to one piece of evidence, oldest first. */
export interface Thread {
  title: string;
  steps: Step[];
}

export interface Explanation {
  invariant: string;
  at: number;
  rule: string;
  breach: string;
  declared: boolean;
  threads: Thread[];
}

/** A main event of the run, with the time, kind and node of its record. */
export interface StoryLine {
  at: number;
  kind: string;
  node: string | null;
  text: string;
  /** A long story has it only on demand. */
  folded?: boolean;
}

export interface RuleAccount {
  name: string;
  status: 'held' | 'failed' | 'barely tested' | 'not tested';
  /** Of a rule that was not tested: what would test it. */
  why?: string;
}

/** The waits of clients at one node that overlap in time. */
export interface WaitAccount {
  node: string;
  from: number;
  to: number;
  clients: number;
  longest: number;
  /** The first one to each node. */
  moves: { at: number; to: string }[];
  text: string;
}

/** What does not count when traces are compared. */
export interface Comparison {
  /** Kinds of records that older traces lack. */
  derived: string[];
  /** Fields. */
  for_display: string[];
}

/** The failure detector of a node: a fixed timeout in nanoseconds, or φ. */
export type Detector = {
  /** The peers with other settings. Of their messages, only SETTINGS counts. */
  refused: number[];
} & (
  | { timeout: number }
  | {
      threshold: number;
      /** What it expects of a silence before any heartbeat, in nanoseconds. */
      first: { mean: number; deviation: number };
      /** Four numbers whenever that changes: the peer; and in microseconds the time, the mean and the deviation. */
      changes: number[];
    }
);

export interface Detectors {
  /** φ of silences that are `from`, `from + step`, … deviations longer than the mean. */
  phi: { from: number; step: number; values: number[] };
  nodes: Detector[];
}

export interface TraceAccount {
  /** The name of the file, or of the scenario. */
  name: string;
  /** The command that repeats this run; '' if there is none. */
  repeat: string;
  /** That command needs the scenario of the trace in a file of this name. */
  save_as?: string;
  comparison: Comparison;
  /** Programs have none, nor has a trace that was dropped onto the page. */
  detectors?: Detectors;
  /** Of a shortened report: for each kind, the time of its first record that is left out. */
  gaps?: Record<string, number>;
  /** Those of one invariant are about its first violations, in the order of the trace. */
  explanations: Explanation[];
  /** Those after the first ones of each rule, which a trace does not have. */
  unlisted_violations?: number;
  story?: StoryLine[];
  figures?: { name: string; text: string; detail?: boolean }[];
  notes?: string[];
  rules?: RuleAccount[];
  /** The long times in which no client was served. */
  stalls?: { from: number; to: number }[];
  /** One for each `fault` record, in their order; `to` is null if it lasts to the end. */
  faults?: { from: number; to: number | null }[];
  /** When disks hung; `to` is null if that lasts to the end. */
  hangs?: { node: string; from: number; to: number | null }[];
  /** The long waits, and those after which a client moves to another node: by node, then by time. */
  waits?: WaitAccount[];
}

export interface Account {
  format: 'bellwether-report';
  version: 1;
  program: string;
  /** One trace, or two to compare. Trace i is in the element `trace-i`. */
  traces: TraceAccount[];
}

/** null in the playground. */
export function readAccount(): Account | null {
  return JSON.parse(document.getElementById('account')?.textContent ?? 'null') as Account | null;
}
export function traceText(number: number): string {
  return document.getElementById(`trace-${number}`)!.textContent!;
}
