// The waits of clients, as the program has found them, with their lanes and places.
import type { WaitAccount } from '../report/account';
import { KIND } from '../trace/kinds';
import type { Trace } from '../trace/trace';
import type { Stretch } from './scale';

export interface Move {
  at: number;
  place: number;
  /** Of the next node. */
  lane: number;
}

/** Of one client, or of all whose waits at a node overlap. `from` is the record with which it begins. */
export interface Wait extends Stretch {
  lane: number;
  clients: number;
  /** In nanoseconds. */
  longest: number;
  moves: Move[];
  text: string;
}

const BEGINS: number[] = [KIND.request, KIND.answer, KIND.submit];

export function waitOf(trace: Trace, { node, from, to, clients, longest, moves, text }: WaitAccount): Wait {
  const lane = trace.lane(node);
  return {
    from: placeOf(trace, lane, from),
    to: trace.first(to),
    since: from,
    until: to,
    lane,
    clients,
    longest,
    moves: moves.map((move) => ({ at: move.at, place: trace.first(move.at), lane: trace.lane(move.to) })),
    text,
  };
}

/** A shortened trace may lack the record; then it is the next one. */
function placeOf(trace: Trace, lane: number, at: number): number {
  const first = trace.first(at);
  for (let place = first; place < trace.size && trace.at[place] === at; ++place)
    if (trace.node[place] === lane && BEGINS.includes(trace.kind[place]!)) return place;
  return Math.min(first, trace.size - 1);
}
