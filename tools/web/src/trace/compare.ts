// The differences between two traces, as `diff` finds them. The program says what does not count.
import type { Comparison } from '../report/account';
import { KINDS } from './kinds';
import { BLOCK, type Trace } from './trace';

type Fields = Record<string, unknown>;

/** A place in each trace. The size of a trace stands for its `end`, and for the lack of any further record. */
export type Parting = readonly [number, number];

/** The text of a record; undefined after the last one. */
type Lines = (index: number) => string | undefined;

/** null: the traces are equal. */
export function firstDifference(a: Trace, b: Trace, rules: Comparison): Parting | null {
  return partingOf(linesOf(a), linesOf(b), rules);
}

/** The number of that line in the file, as `diff` gives it. */
export function lineNumberOf(a: Trace, [left, right]: Parting): number {
  return (linesOf(a)(left) === undefined ? right : left) + 2;
}

function linesOf(trace: Trace): Lines {
  const end = trace.end === null ? undefined : JSON.stringify(trace.end);
  return (place) => {
    if (place < trace.size) return trace.lines(Math.floor(place / BLOCK))[place % BLOCK];
    return place === trace.size ? end : undefined;
  };
}

/** A derived record that only one side has is skipped. */
function partingOf(left: Lines, right: Lines, rules: Comparison): Parting | null {
  for (let i = 0, j = 0; ; ) {
    const [one, other] = [left(i), right(j)];
    if (one === undefined || other === undefined) return one === other ? null : [i, j];
    let [skipsLeft, skipsRight] = [true, true];
    if (one !== other) {
      const [a, b] = [JSON.parse(one) as Fields, JSON.parse(other) as Fields];
      if (differing(a, b, rules).size > 0) {
        [skipsLeft, skipsRight] = [rules.derived.includes(a.kind as string), rules.derived.includes(b.kind as string)];
        if (skipsLeft === skipsRight) return [i, j];
      }
    }
    if (skipsLeft) ++i;
    if (skipsRight) ++j;
  }
}

export interface NodeDifference {
  node: string;
  places: Parting;
}

/** For each node in both traces its first record that differs; nodes without a difference are left out. */
export function firstDifferencePerNode(a: Trace, b: Trace, from: Parting, rules: Comparison): NodeDifference[] {
  const [left, right] = [recordsByNode(a, from[0]), recordsByNode(b, from[1])];
  const own = { ...rules, for_display: [...rules.for_display, 'msg'] }; // that counts the messages of all nodes
  return a.nodes.flatMap((node, lane) => {
    const [one, other] = [left[lane]!, right[b.lane(node)]];
    const parting = other && partingOf((i) => one.lines[i], (j) => other.lines[j], own);
    if (!parting) return [];
    const isDerived = (trace: Trace, place: number): boolean => rules.derived.includes(trace.kindOf(place));
    const [i, j] = parting;
    const places: Parting =
      i < one.places.length && j < other.places.length
        ? [one.places[i]!, other.places[j]!]
        : [
            one.places.slice(i).find((place) => !isDerived(a, place)) ?? a.size,
            other.places.slice(j).find((place) => !isDerived(b, place)) ?? b.size,
          ];
    return places[0] < a.size || places[1] < b.size ? [{ node, places }] : [];
  });
}

function recordsByNode(trace: Trace, from: number): { places: number[]; lines: string[] }[] {
  const out = trace.nodes.map(() => ({ places: [] as number[], lines: [] as string[] }));
  const lines = linesOf(trace);
  for (let place = from; place < trace.size; ++place) {
    const own = out[trace.node[place]!];
    own?.places.push(place);
    own?.lines.push(lines(place)!);
  }
  return out;
}

/** The number of records of each kind, if it differs. */
export function countDifferences(a: Trace, b: Trace, rules: Comparison): { kind: string; a: number; b: number }[] {
  const count = (trace: Trace) => {
    const out = new Uint32Array(KINDS.length);
    for (let i = 0; i < trace.size; ++i) if (trace.kind[i]! < KINDS.length) ++out[trace.kind[i]!]!;
    return out;
  };
  const [left, right] = [count(a), count(b)];
  const rows = KINDS.map((kind, i) => ({ kind, a: left[i]!, b: right[i]! }));
  return rows.filter((row) => row.a !== row.b && !rules.derived.includes(row.kind));
}

/** Names of the fields that differ. */
export function differing(a: Fields, b: Fields, rules: Comparison): Set<string> {
  const text = (record: Fields, name: string): string => {
    const leftOut = name === 'counts' && record.kind === 'end' ? rules.derived : [];
    return JSON.stringify(record[name], (key, value: unknown) => (leftOut.includes(key) ? undefined : sorted(value)));
  };
  const differs = (name: string): boolean => a[name] !== b[name] && text(a, name) !== text(b, name);
  const names = [...Object.keys(a), ...Object.keys(b)];
  return new Set(names.filter((name) => !rules.for_display.includes(name) && differs(name)));
}

const isNested = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** The order of an object's fields does not count. */
function sorted(value: unknown): unknown {
  if (!isNested(value) || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** The fields of the headers that differ, such as `config.group.quorum`; null where one is missing. */
export function headerDifferences(a: Trace, b: Trace, rules: Comparison): { field: string; a: unknown; b: unknown }[] {
  const [left, right] = [a, b].map(({ header }) => Object.fromEntries(flattened({ ...header, line: null }, '')));
  const isRegion = (field: string): boolean => field.startsWith('config.network.regions.');
  const comparesRegions = [left!, right!].every((one) => Object.keys(one).some(isRegion)); // older traces lack them
  const fields = [...differing(left!, right!, rules)].filter((field) => comparesRegions || !isRegion(field));
  return fields.map((field) => ({ field, a: left![field] ?? null, b: right![field] ?? null }));
}

function flattened(value: unknown, path: string): [string, unknown][] {
  if (!isNested(value)) return [[path, value]];
  const fields = Object.entries(value);
  if (fields.length === 0) return [[path, null]];
  return fields.flatMap(([name, one]) => flattened(one, path === '' ? name : `${path}.${name}`));
}
