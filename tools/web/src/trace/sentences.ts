// What the rows of the table say about records, for the filter. Most records differ only in what the columns hold, so
// each sentence is made once, and only when it is first asked for.
import table from '../../../runs/trace/records.json';
import { KINDS } from './kinds';
import { BLOCK, NOBODY, type Trace } from './trace';
import { what } from './words';

const PEERS = ['to', 'from', 'peer', 'leader'];
const IN_COLUMNS = ['node', 'type', 'event', 'id', 'seq', 'epoch', ...PEERS];

/** What the sentences of one kind depend on. */
interface Needs {
  fields: Set<string>;
  hasPeer: boolean;
  /** Finds a field that no column holds in the line of a record. */
  other: RegExp;
}

const NEEDS: Needs[] = KINDS.map((kind) => {
  const texts: Record<string, string> = table.kinds[kind].text;
  const conditions = Object.keys(texts).map((condition) => condition.split('=')[0]!);
  const filled = [...Object.values(texts).join().matchAll(/\{(\w+)\}/g)].map((found) => found[1]!);
  const fields = new Set([...conditions, ...filled]);
  const others = [...fields].filter((field) => !IN_COLUMNS.includes(field));
  return { fields, hasPeer: PEERS.some((field) => fields.has(field)), other: new RegExp(`"(${others.join('|')})" ?:`) };
});

/** The same for all records with the same sentence; '' if the columns do not tell. */
function keyOf(trace: Trace, place: number): string {
  const needs = NEEDS[trace.kind[place]!];
  if (needs === undefined || (needs.hasPeer && trace.peer[place] === NOBODY)) return '';
  if (needs.other.test(trace.lines(Math.floor(place / BLOCK))[place % BLOCK]!)) return '';
  const used = (field: 'event' | 'seq' | 'epoch'): number => (needs.fields.has(field) ? trace[field][place]! : 0);
  return [trace.kind[place], trace.label[place], trace.peer[place], used('event'), used('seq'), used('epoch')].join();
}

const known = new WeakMap<Trace, (place: number) => string>();

/** A function from a place to its sentence, in lower case. */
export function sentencesOf(trace: Trace): (place: number) => string {
  if (known.has(trace)) return known.get(trace)!;
  const byPlace = new Array<string | undefined>(trace.size);
  const byKey = new Map<string, string>();
  const make = (place: number): string => {
    const key = keyOf(trace, place);
    const sentence = byKey.get(key) ?? what(trace, place).toLowerCase();
    if (key !== '') byKey.set(key, sentence);
    return sentence;
  };
  known.set(trace, (place) => (byPlace[place] ??= make(place)));
  return known.get(trace)!;
}
