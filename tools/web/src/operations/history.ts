// The operations of a test of programs: what each client asked, and what came of it.
import { KIND } from '../trace/kinds';
import { NOWHERE, type Trace } from '../trace/trace';

/** `open`: there was no answer, or an error that leaves open whether it takes effect. */
export type Result = 'ok' | 'refused' | 'open';

export interface Operation {
  /** "c3:12" */
  name: string;
  /** From 0. A client that replaces one whose operation stayed open has the same. */
  row: number;
  /** Places; `answered` is NOWHERE if the run ended first. */
  asked: number;
  answered: number;
  from: number;
  to: number;
  result: Result;
}

type Body = Record<string, unknown>;

const DEFINITE = new Set<unknown>([1, 10, 11, 12, 14, 20, 21, 22, 30]); // error codes of Maelstrom's protocol
const ERRORS: Record<string, string> = { 11: 'unavailable', 20: 'no such key', 22: 'other value', 30: 'conflict' };

function testOf(trace: Trace): Body | undefined {
  return (trace.header.config.workload as Body[] | undefined)?.find((item) => item.test !== undefined);
}

export const testsPrograms = (trace: Trace): boolean => testOf(trace) !== undefined;

export function runsServers(trace: Trace): boolean {
  const config = trace.header.config as { server?: unknown; nodes?: { server?: unknown }[] } | undefined;
  return (config?.server ?? config?.nodes?.[0]?.server) !== undefined;
}

function bodyOf(trace: Trace, place: number): Body | undefined {
  return place === NOWHERE ? undefined : (trace.fields(place).body as Body | undefined);
}

function resultOf(trace: Trace, answer: number): Result {
  const type = trace.labelOf(answer);
  if (type === 'error') return DEFINITE.has(bodyOf(trace, answer)?.code) ? 'refused' : 'open';
  return type === '' ? 'open' : 'ok';
}

/** By their beginning. Client c0 only sets the nodes up, and is left out. */
export function readOperations(trace: Trace): Operation[] {
  const clients = (testOf(trace)?.concurrency as number | undefined) ?? trace.nodes.length;
  const all = new Map<string, Operation>();
  for (let place = 0; place < trace.size; ++place) {
    if (trace.kind[place] !== KIND.request && trace.kind[place] !== KIND.answer) continue;
    const [name, at] = [trace.events[trace.event[place]!]!, trace.at[place]!];
    const row = (parseInt(name.slice(1)) - 1) % clients;
    const known = all.get(name);
    if (known !== undefined) Object.assign(known, { answered: place, to: at, result: resultOf(trace, place) });
    else if (!name.startsWith('c0:'))
      all.set(name, { name, row, asked: place, answered: NOWHERE, from: at, to: trace.until, result: 'open' });
  }
  return [...all.values()].filter(({ answered }) => answered !== NOWHERE || !trace.lacks('answer'));
}

function fieldsText(body: Body): string {
  const fields = Object.entries(body).filter(([name]) => name !== 'type');
  const named = (name: string): string => (fields.length > 1 || name === 'key' ? `${name} ` : '');
  return fields.map(([name, value]) => named(name) + JSON.stringify(value).replaceAll('"', '')).join(' ');
}

/** "read key 3 → 4" */
export function operationText(trace: Trace, { asked, answered }: Operation): string {
  const [request, answer] = [bodyOf(trace, asked) ?? {}, bodyOf(trace, answered)];
  const call = `${String(request.type)} ${fieldsText(request)}`.trim();
  if (answer === undefined) return `${call} → no answer`;
  if (answer.type === 'error') return `${call} → ${ERRORS[String(answer.code)] ?? `error ${String(answer.code)}`}`;
  return answer.txn === undefined ? `${call} → ${fieldsText(answer) || 'ok'}` : `txn ${fieldsText(answer)}`;
}
