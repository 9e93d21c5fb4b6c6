// The faults of a run, lasting or momentary, and its violations.
import { KIND } from '../trace/kinds';
import type { Fields, Trace } from '../trace/trace';

export interface Fault {
  from: number;
  /** The place of its `heal`; the number of records if it was never healed; `from` for a momentary fault. */
  to: number;
  text: string;
  /** Its row above the lanes. */
  row: number;
}

export interface Violation {
  place: number;
  invariant: string;
  detail: string;
}

/** These last until they are healed; all other faults are momentary unless a `heal` follows. */
const LASTING = new Set(['partition', 'isolate', 'cut', 'link', 'pause', 'liar']);
const ROWS = 4;

export function readFaults(trace: Trace): Fault[] {
  const faults: Fault[] = [];
  const open = new Map<unknown, Fault[]>();
  for (const [place, fields] of trace.rare) {
    if (fields.kind === 'fault') {
      const to = LASTING.has(fields.name as string) ? trace.size : place;
      const fault = { from: place, to, text: describe(fields), row: 0 };
      faults.push(fault);
      open.set(fields.fault, [...(open.get(fields.fault) ?? []), fault]);
    } else if (fields.kind === 'heal') {
      const healed = open.get(fields.fault)?.shift();
      if (healed !== undefined) healed.to = place;
    }
  }
  stack(trace, faults);
  return faults;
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
    const end = fault.to < trace.size ? trace.at[fault.to]! : trace.until;
    free[fault.row] = Math.max(end, at + breadth);
  }
}

/** The periods in which at least one fault is in force, without overlaps. */
export function troubled(faults: readonly Fault[]): { from: number; to: number }[] {
  const stretches: { from: number; to: number }[] = [];
  for (const { from, to } of faults) {
    const last = stretches.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else if (to > from) stretches.push({ from, to });
  }
  return stretches;
}

function describe(fields: Fields): string {
  if (fields.name === 'partition' && fields.text !== undefined) return String(fields.text);
  const nodes = (fields.nodes as string[] | undefined) ?? [];
  return nodes.length === 0 || nodes.length > 4 ? String(fields.name) : `${fields.name} ${nodes.join(' ')}`;
}
