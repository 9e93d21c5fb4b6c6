// The data that `bellwether run --report` writes into the page for many runs. All strings are users' text.

export interface Study {
  files: StudyFile[];
}

export interface StudyFile {
  file: string;
  name: string;
  description: string;
  /** What all its runs have in common. */
  setup?: { topic: string; lines: string[] }[];
  /** In order of interest. */
  figures: Figure[];
  /** The names of the main ones: the clients' wait, and the few that vary most. */
  leading?: string[];
  /** What distorts them, or ''. */
  note?: string;
  variants: Variant[];
}

/** Something that is measured once in each run. */
export interface Figure {
  name: string;
  title: string;
  /** Empty for a count. */
  unit: string;
  meaning: string;
  /** The figures of a group share a plot. */
  group?: string;
}

export interface Variant {
  label: string;
  set: Setting[];
  runs: number;
  passed: number;
  failure: { rule: string; text: string } | null;
  /** By name; absent if no run measured it. */
  figures: Partial<Record<string, Summary>>;
  times: Partial<Record<TimeName, Times>>;
}

export interface Setting {
  key: string;
  text: string;
  number?: number;
  unit?: string;
}

/** A figure over the runs that measured it. */
export interface Summary {
  runs: number;
  mean: number;
  min: number;
  p10: number;
  p50: number;
  p90: number;
  max: number;
}

export type TimeName = 'failover' | 'ack';

/** The samples of all runs together. */
export interface Times {
  samples: number;
  /** At equal steps from 0 % to 100 %. */
  quantiles_ms: number[];
  longest_seed: string;
}

/** A run fails or passes, so this figure has a mean but no spread. */
export const FAILED = 'failed_percent';

/** It is shown at once; the others are folded. If none varies, none is folded. */
export function leads({ leading = [] }: StudyFile, { name }: Figure): boolean {
  return name === FAILED || leading.length === 0 || leading.includes(name);
}

export function parseStudy(json: string): Study {
  // A seed has 64 bits, more than a number keeps.
  const keepSeed = (key: string, value: unknown, context?: { source?: string }) =>
    key === 'longest_seed' && typeof value === 'number' ? (context?.source ?? String(value)) : value;
  return JSON.parse(json, keepSeed);
}
