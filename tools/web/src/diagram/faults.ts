// The faults of a run and the fates of its messages, lasting or momentary, and its violations.
import table from '../../../runs/trace/faults.json';
import type { TraceAccount } from '../report/account';
import { KIND } from '../trace/kinds';
import type { Fields, Trace } from '../trace/trace';

export interface Period {
  from: number;
  /** The place of what ends it, or the first after its end; the number of records if none; `from` if momentary. */
  to: number;
  /** The time of its end: no record marks the end of a fate. */
  until: number;
}

export interface Fault extends Period {
  text: string;
  /** Its row above the lanes. */
  row: number;
}

export interface Violation {
  place: number;
  invariant: string;
  detail: string;
}

interface FaultType {
  /** To the end of the run, if nothing ends it; other faults are momentary then. */
  lasts: boolean;
  /** Sets of bits. A later fault with one of the effects in `endedBy` ends it, if that strikes all its nodes. */
  effects: number;
  endedBy: number;
}

const TYPES: Record<string, FaultType | undefined> = table;
const ROWS = 4;

function typeOf(trace: Trace, fields: Fields): FaultType | undefined {
  const name = String(fields.name);
  const item = trace.header.config.faults?.[fields.fault as number] as Record<string, { fault?: string }> | undefined;
  return TYPES[`${name} ${item?.[name]?.fault ?? ''}`] ?? TYPES[name];
}

/** A trace that was dropped onto the page has no `spans`, so the ends of its faults are guessed from their nodes. */
export function readFaults(trace: Trace, spans: TraceAccount['faults'] = []): Fault[] {
  const faults: Fault[] = [];
  let struck = 0;
  const open = new Set<{ fault: Fault; id: string; nodes: string[]; endedBy: number }>();
  for (const [place, fields] of trace.rare) {
    if (fields.kind === 'fate') faults.push(fateOf(trace, place, fields));
    if (fields.kind !== 'fault' && fields.kind !== 'heal') continue;
    const nodes = (fields.nodes as string[] | undefined) ?? [];
    const id = JSON.stringify([fields.fault, nodes]);
    const { lasts = false, effects = 0, endedBy = 0 } = typeOf(trace, fields) ?? {};
    const heals = fields.kind === 'heal';
    for (const other of open) {
      const ends = heals
        ? other.id === id
        : (other.endedBy & effects) !== 0 && other.nodes.every((node) => nodes.includes(node));
      if (!ends) continue;
      other.fault.to = place;
      other.fault.until = fields.at;
      open.delete(other);
      if (heals) break;
    }
    if (heals) continue;
    const to = lasts ? trace.size : place;
    const fault = { from: place, to, until: trace.timeOf(to), text: describe(fields), row: 0 };
    faults.push(fault);
    const span = spans[struck++];
    if (span === undefined) {
      if (endedBy !== 0) open.add({ fault, id, nodes, endedBy });
    } else if (span.to !== null) {
      fault.to = Math.max(place, trace.first(span.to));
      fault.until = span.to;
    }
  }
  stack(trace, faults);
  return faults;
}

/** Without `until` a fate is momentary; with null it lasts to the end of the run. */
function fateOf(trace: Trace, place: number, fields: Fields): Fault {
  const until = Math.min(fields.until === null ? Infinity : Number(fields.until ?? fields.at), trace.until);
  const to = until > fields.at ? trace.first(until) : place;
  return { from: place, to, until: Math.max(until, fields.at), text: String(fields.text), row: 0 };
}

export function readViolations(trace: Trace): Violation[] {
  const found: Violation[] = [];
  for (const [place, fields] of trace.rare)
    if (trace.kind[place] === KIND.violation)
      found.push({
        place: trace.happenedAt(place),
        invariant: fields.invariant as string,
        detail: fields.detail as string,
      });
  return found.sort((a, b) => a.place - b.place);
}

/** Faults that overlap in time get different rows; if there are too many, they share the last row. */
function stack(trace: Trace, faults: Fault[]): void {
  const free = new Array<number>(ROWS).fill(-1);
  const breadth = trace.until / 18; // of a label, about
  for (const fault of faults) {
    const at = trace.at[fault.from]!;
    const row = free.findIndex((until) => until <= at);
    fault.row = row < 0 ? ROWS - 1 : row;
    free[fault.row] = Math.max(fault.until, at + breadth);
  }
}

/** The periods in which at least one fault is in force, without overlaps. */
export function troubled(faults: readonly Fault[]): Period[] {
  const stretches: Period[] = [];
  for (const { from, to, until } of faults) {
    const last = stretches.at(-1);
    if (last !== undefined && from < last.to) {
      last.to = Math.max(last.to, to);
      last.until = Math.max(last.until, until);
    } else if (to > from) stretches.push({ from, to, until });
  }
  return stretches;
}

function describe(fields: Fields): string {
  if (fields.name === 'partition' && fields.text !== undefined) return String(fields.text);
  const nodes = (fields.nodes as string[] | undefined) ?? [];
  return nodes.length === 0 || nodes.length > 4 ? String(fields.name) : `${fields.name} ${nodes.join(' ')}`;
}
