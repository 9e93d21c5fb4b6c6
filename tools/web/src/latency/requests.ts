// How long the requests of clients waited for their answers, at however many nodes.
import { KIND } from '../trace/kinds';
import type { Trace } from '../trace/trace';
import type { Sample } from './plot';

/** A request that its client has given up waits forever. One that is open at the end has no sample. */
export function readRequests(trace: Trace): Sample[] {
  const open = new Map<number, number>();
  const samples: Sample[] = [];
  for (let end = 0; end < trace.size; ++end) {
    const request = trace.event[end]!;
    if (trace.kind[end] === KIND.request) open.set(request, end);
    const place = trace.kind[end] === KIND.answer ? open.get(request) : undefined;
    if (place === undefined) continue;
    open.delete(request);
    samples.push({ place, wait: trace.labelOf(end) === '' ? Infinity : trace.at[end]! - trace.at[place]! });
  }
  return samples;
}
