// A part of a trace as a table for spreadsheets.
import { csvCell } from './inert';
import type { Trace } from './trace';
import { nameOf, what } from './words';

const HEAD = ['place', 'at_ns', 'node', 'kind', 'peer', 'label', 'event', 'seq', 'epoch', 'text', 'body'];

export function csv(trace: Trace, places: readonly number[]): string {
  const rows = places.map((place) => [
    place,
    trace.at[place],
    nameOf(trace, trace.node[place]!),
    trace.kindOf(place),
    nameOf(trace, trace.peer[place]!),
    trace.labelOf(place),
    trace.eventName(place),
    trace.seq[place] || '',
    trace.epoch[place] || '',
    what(trace, place),
    JSON.stringify(trace.fields(place).body) ?? '',
  ]);
  return [HEAD, ...rows].map((row) => row.map(String).map(csvCell).join(',') + '\r\n').join('');
}
