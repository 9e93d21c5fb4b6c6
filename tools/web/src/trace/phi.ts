// φ of a node's failure detector over time. The trace says when each peer was heard; the program says what silence the
// node expected, and how φ grows beyond that.
import type { Detector, Detectors } from '../report/account';
import { KIND } from './kinds';
import { type Trace } from './trace';

interface Span {
  from: number;
  to: number;
}

interface Expected {
  mean: number;
  deviation: number;
}

/** The messages from one peer, and when it was suspected. Times are in nanoseconds. */
export interface PeerHistory {
  peer: number;
  /** When each silence began, and what it is measured by. */
  at: number[];
  expected: Expected[];
  suspected: Span[];
}

export interface DetectorHistory {
  detector: Detector;
  phi: Detectors['phi'];
  peers: PeerHistory[];
  /** Spans in which the node itself did not run, or of which the page has no messages. */
  outages: Span[];
}

/** The value from which a peer is suspected: φ, or seconds. */
export const limitOf = (detector: Detector): number =>
  'timeout' in detector ? detector.timeout / 1e9 : detector.threshold;

/** One pass over the trace, for all peers of `node`. */
export function detectorHistory(trace: Trace, { phi, nodes }: Detectors, node: number): DetectorHistory {
  const detector = nodes[node]!;
  const counts = (i: number): boolean => !detector.refused.includes(trace.peer[i]!) || trace.labelOf(i) === 'SETTINGS';
  const peers: PeerHistory[] = trace.nodes.map((_, peer) => ({ peer, at: [], expected: [], suspected: [] }));
  const outages: Span[] = [];
  for (let i = 0; i < trace.size; ++i) {
    if (trace.node[i] !== node) continue;
    const kind = trace.kind[i]!;
    const at = trace.at[i]!;
    if (kind === KIND.start || kind === KIND.restart) for (const one of peers) one.at.push(at);
    if (kind === KIND.crash || kind === KIND.pause) beginOutage(outages, at, trace.until);
    else if (kind === KIND.restart || kind === KIND.resume) endLast(outages, at);
    if (kind === KIND.crash) for (const one of peers) endLast(one.suspected, at);
    const one = peers[trace.peer[i]!];
    if (kind === KIND.suspect) one?.suspected.push({ from: at, to: Math.min(trace.until, trace.knownUntil('trust')) });
    else if (kind === KIND.trust) endLast(one?.suspected ?? [], at);
    else if (kind === KIND.recv && counts(i)) one?.at.push(at);
  }
  outages.push({ from: trace.knownUntil('recv'), to: Infinity });
  if ('changes' in detector) addExpected(peers, detector.first, detector.changes);
  return { detector, phi, peers: peers.filter(({ peer }) => peer !== node), outages };
}

function addExpected(peers: PeerHistory[], first: Expected, changes: number[]): void {
  const newest = peers.map(() => first);
  const fillUpTo = ({ peer, at, expected }: PeerHistory, end: number): void => {
    while (expected.length < at.length && at[expected.length]! < end) expected.push(newest[peer]!);
  };
  for (let i = 0; i < changes.length; i += 4) {
    const [peer, at, mean, deviation] = changes.slice(i, i + 4) as [number, number, number, number];
    fillUpTo(peers[peer]!, at * 1e3);
    newest[peer] = { mean: mean * 1e3, deviation: deviation * 1e3 };
  }
  for (const one of peers) fillUpTo(one, Infinity);
}

function endLast(spans: { from: number; to: number }[], at: number): void {
  const last = spans[spans.length - 1];
  if (last !== undefined) last.to = Math.min(last.to, at);
}

function beginOutage(outages: Span[], at: number, until: number): void {
  endLast(outages, at); // a node that is paused may crash
  outages.push({ from: at, to: until });
}

/** φ at a time; with a fixed timeout, the seconds of silence. */
function suspicion(one: PeerHistory, { detector, phi }: DetectorHistory, last: number, at: number): number {
  const silence = at - one.at[last]!;
  if ('timeout' in detector) return silence / 1e9;
  const { mean, deviation } = one.expected[last]!;
  const { from, step, values } = phi;
  const index = Math.max(0, Math.min(((silence - mean) / deviation - from) / step, values.length - 1));
  const [below, above] = [values[Math.floor(index)]!, values[Math.ceil(index)]!];
  return below + (above - below) * (index % 1);
}

/** The highest suspicion in each of `columns` equal parts of a span; null where the node did not run. */
export function curve(
  history: DetectorHistory,
  one: PeerHistory,
  from: number,
  to: number,
  columns: number,
): (number | null)[] {
  const step = (to - from) / columns;
  let next = one.at.findIndex((at) => at >= from);
  if (next < 0) next = one.at.length;
  return Array.from({ length: columns }, (_, column) => {
    const end = from + (column + 1) * step;
    let highest = 0;
    for (; next < one.at.length && one.at[next]! < end; ++next)
      if (next > 0) highest = Math.max(highest, suspicion(one, history, next - 1, one.at[next]!));
    if (next === 0 || history.outages.some((span) => span.from < end && span.to >= end)) return null;
    return Math.max(highest, suspicion(one, history, next - 1, end));
  });
}
