// What the log of each node holds after some of the records. A trace without `store` records has only the deliveries.
import { KIND } from './kinds';
import { NOWHERE, type Trace } from './trace';

export interface Log {
  /** The place of the record of each entry, by its number. Those that a snapshot has brought are missing. */
  entries: number[];
  /** Likewise, the entries that a later leader has cut off last. */
  replaced: number[];
  last: number;
  committed: number;
}

export interface Logs {
  /** By lane. */
  logs: Log[];
  /** The places of the records that have cut entries off. */
  replacements: number[];
}

const emptyLog = (upTo = 0): Log => ({ entries: [], replaced: [], last: upTo, committed: upTo });

/** After the records before the place `until`. */
export function readLogs(trace: Trace, until: number): Logs {
  const entryKind = trace.kind.includes(KIND.store) ? KIND.store : KIND.deliver;
  const logs = trace.nodes.map(() => emptyLog());
  const replacements: number[] = [];
  for (let place = 0; place < until; ++place) {
    const kind = trace.kind[place];
    const lane = trace.node[place]!;
    const log = logs[lane];
    if (log === undefined) continue;
    if (kind === KIND.restart) logs[lane] = emptyLog(trace.fields(place).applied as number);
    if (kind === entryKind && write(trace, log, place)) replacements.push(place);
    if (kind === KIND.snapshot) install(trace, log, place);
    if (kind === KIND.commit || kind === KIND.deliver || kind === KIND.snapshot)
      log.committed = Math.max(log.committed, trace.seq[place]!);
  }
  return { logs, replacements };
}

export const isSameEntry = (trace: Trace, a: number, b: number): boolean =>
  trace.event[a] === trace.event[b] && trace.epoch[a] === trace.epoch[b];

/** True if it has cut entries off. */
function write(trace: Trace, log: Log, place: number): boolean {
  const seq = trace.seq[place]!;
  const old = log.entries[seq];
  const replaces = old !== undefined && !isSameEntry(trace, old, place);
  if (replaces) cut(log, seq);
  log.entries[seq] = place;
  log.last = Math.max(log.last, seq);
  return replaces;
}

function cut(log: Log, from: number): void {
  log.replaced = [];
  for (let seq = from; seq < log.entries.length; ++seq) log.replaced[seq] = log.entries[seq]!;
  log.entries.length = Math.min(log.entries.length, from);
  log.last = from - 1;
  log.committed = Math.min(log.committed, log.last);
}

/** A snapshot takes the place of a log that does not have its last entry. */
function install(trace: Trace, log: Log, place: number): void {
  const seq = trace.seq[place]!;
  const own = log.entries[seq];
  if (own !== undefined && trace.epoch[own] === trace.epoch[place]) return;
  Object.assign(log, emptyLog(seq));
}

/** Whether two of the logs have different entries with this number. */
export function differAt(trace: Trace, logs: Log[], seq: number): boolean {
  const places = logs.flatMap(({ entries }) => entries[seq] ?? []);
  return places.some((place) => !isSameEntry(trace, place, places[0]!));
}

/**
 * At most `most` numbers, ascending: those around `chosen`, the first difference, the first replaced entry, and the
 * end of each log and of its committed part.
 */
export function numbersOfNote(trace: Trace, logs: Log[], chosen: number, most: number): number[] {
  const end = Math.max(...logs.map(({ last }) => last), chosen);
  let differs = 1;
  while (differs <= end && !differAt(trace, logs, differs)) ++differs;
  const replaced = logs.map((log) => log.replaced.findIndex((place) => place !== undefined));
  const marks = [chosen, differs, end, ...replaced, ...logs.flatMap(({ last, committed }) => [last, committed])];
  const numbers = new Set<number>();
  for (let distance = 0; distance < most; ++distance)
    for (const mark of marks.filter((seq) => seq >= 1 && seq <= end))
      for (const seq of [mark - distance, mark + distance]) if (seq >= 1 && seq <= end) numbers.add(seq);
  return [...numbers].slice(0, most).sort((a, b) => a - b);
}

/** The `store` records after a restart list what the node has found on its disk: with it, they are one step. */
export function startOfStep(trace: Trace, place: number): number {
  let first = place;
  while (trace.kind[first] === KIND.store && trace.node[first - 1] === trace.node[place]) --first;
  return trace.kind[first] === KIND.restart ? first : place;
}

/** The place after the step that this record belongs to. */
export function endOfStep(trace: Trace, place: number): number {
  let end = place + 1;
  if (trace.kind[startOfStep(trace, place)] !== KIND.restart) return end;
  while (end < trace.size && trace.kind[end] === KIND.store && trace.node[end] === trace.node[place]) ++end;
  return end;
}

const CHANGES = [KIND.restart, KIND.store, KIND.commit, KIND.snapshot, KIND.hold, KIND.release];

/** The nearest record from `start` on, in this direction, that changes a log or a causal buffer. */
export function nextChange(trace: Trace, start: number, way: 1 | -1): number {
  const kinds = trace.kind.includes(KIND.store) ? CHANGES : [...CHANGES, KIND.deliver];
  for (let place = start; place >= 0 && place < trace.size; place += way)
    if (kinds.includes(trace.kind[place]!)) return startOfStep(trace, place);
  return NOWHERE;
}
