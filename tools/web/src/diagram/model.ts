// Everything that the diagram needs from a trace, read once before the first drawing.
import type { TraceAccount } from '../report/account';
import { readHolds, type Hold } from '../trace/holds';
import { KIND } from '../trace/kinds';
import { NOWHERE, type Trace } from '../trace/trace';
import { readCalls, readLamps, type Call, type Lamp } from './city';
import { readTimelines, type NodeTimelines } from './timelines';
import { readFaults, readViolations, troubled, type Fault, type Period, type Violation } from './faults';
import { readRegions, type Region } from './regions';
import type { Stretch } from './scale';
import { waitOf, type Wait } from './waits';

export interface Ambulance {
  /** '' for the crashes that wait for an ambulance. */
  name: string;
  calls: Call[];
}

/** The purpose of a message: heartbeat, election, order of events, receipt, or transfer of state. */
export const TOPICS = ['heartbeat', 'election', 'order', 'receipt', 'state'] as const;
export type Topic = (typeof TOPICS)[number];

export interface Model {
  trace: Trace;
  courses: NodeTimelines;
  faults: Fault[];
  /** The periods with at least one fault in force. */
  troubled: Period[];
  /** The times in which no client is served. */
  stalls: Stretch[];
  waits: Wait[];
  regions: Region[];
  holds: Hold[];
  violations: Violation[];
  intersections: Lamp[][];
  ambulances: Ambulance[];
  /** For each label, the number of its topic. */
  topics: Uint8Array;
  /** The kinds of records that the trace has, and the topics of its messages. */
  kinds: Set<number>;
  sent: Set<number>;
  /** For each block of places, the last place at which one of its messages arrives. */
  reach: Int32Array;
}

export const BLOCK = 1024;

const TOPIC_OF: Record<string, Topic> = {
  HEARTBEAT: 'heartbeat',
  PROBE: 'heartbeat',
  PROBE_ACK: 'heartbeat',
  ELECTION: 'election',
  ANSWER: 'election',
  CLAIM: 'election',
  PROMISE: 'election',
  REFUSE: 'election',
  COORDINATOR: 'election',
  ORDER: 'order',
  SUBMIT: 'order',
  RESUBMIT: 'order',
  ACK: 'receipt',
  NACK: 'receipt',
};

export function readModel(trace: Trace, account: Partial<TraceAccount> = {}): Model {
  const { stalls = [], hangs = [], waits = [] } = account;
  const faults = readFaults(trace, account.faults);
  const topics = Uint8Array.from(trace.labels, (label) => TOPICS.indexOf(TOPIC_OF[label] ?? 'state'));
  const sent = new Set<number>();
  for (let i = 0; i < trace.size; ++i) if (trace.kind[i] === KIND.send) sent.add(topics[trace.label[i]!]!);
  return {
    trace,
    courses: readTimelines(trace, hangs),
    faults,
    troubled: troubled(faults),
    stalls: stalls.map(({ from, to }) => stallOf(trace, from, to)),
    waits: waits.map((wait) => waitOf(trace, wait)),
    regions: readRegions(trace),
    holds: readHolds(trace),
    violations: readViolations(trace),
    intersections: byIntersection(readLamps(trace)),
    ambulances: byAmbulance(readCalls(trace)),
    topics,
    kinds: new Set(trace.kind.subarray(0, trace.size)),
    sent,
    reach: reachOf(trace),
  };
}

function stallOf(trace: Trace, from: number, to: number): Stretch {
  return { from: Math.min(trace.first(from), trace.size - 1), to: trace.first(to), since: from, until: to };
}

function byIntersection(lamps: Lamp[]): Lamp[][] {
  const groups: Lamp[][] = [];
  for (const lamp of lamps) {
    const last = groups.at(-1);
    if (last?.[0]!.intersection === lamp.intersection) last.push(lamp);
    else groups.push([lamp]);
  }
  return groups;
}

function byAmbulance(calls: Call[]): Ambulance[] {
  const groups = new Map<string, Call[]>();
  for (const call of calls) groups.set(call.ambulance, [...(groups.get(call.ambulance) ?? []), call]);
  const order = new Intl.Collator('en', { numeric: true });
  return [...groups].map(([name, own]) => ({ name, calls: own })).sort((a, b) => order.compare(a.name, b.name));
}

function reachOf(trace: Trace): Int32Array {
  const reach = new Int32Array(Math.ceil(trace.size / BLOCK)).fill(NOWHERE);
  for (let i = 0; i < trace.size; ++i) {
    const block = Math.floor(i / BLOCK);
    if (trace.kind[i] === KIND.send && trace.partner[i]! > reach[block]!) reach[block] = trace.partner[i]!;
  }
  return reach;
}
