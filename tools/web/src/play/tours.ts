// Guided tours. Each step has a scenario, which is really run, and says where to look.
import type { Tab } from '../report/state';

export interface TourStep {
  text: string;
  scenario: string;
  /** The scenario is shrunk first. */
  shrunk?: boolean;
  /** A line of the run's story, and the seconds around it that are in sight. Without it: the violation, or all. */
  look?: { line: RegExp; before: number; after: number };
  /** The second that the map or the logs show. */
  moment?: number;
  /** Below the diagram. */
  view?: Tab;
  /** The text asks the reader to run something, so the buttons for that are shown. */
  invites?: boolean;
  /** The diagram shows them. */
  heartbeats?: boolean;
}

export interface Tour {
  title: string;
  steps: TourStep[];
}

const group = (name: string, nodes: number, quorum: string, fault: string) => `version: 1
name: ${name}
duration: 35s
nodes: ${nodes}
group: {quorum: ${quorum}}
network:
  default: {latency: 3ms..8ms, loss: 0%}
workload:
  - {submit: 2/s, from: all, start: 2s}
faults:
  - at: 5s
    ${fault}
    for: 10s
`;

const lights = (leases: boolean) => `version: 1
name: ${leases ? 'with' : 'without'}-leases
duration: 60s
nodes: 4
workload:
  - lights: {intersections: 1, leases: ${leases}}
faults:
  - {at: 12s, isolate: n2, for: 25s}
`;

const silent = (threshold: number) => `version: 1
name: phi-${threshold}
duration: 45s
nodes: 3
timing:
  phi_threshold: ${threshold}
  phi_acceptable_pause: 0s
network: {latency: 5ms..300ms, loss: 0%}
faults:
  - {at: 30s, pause: n3}
`;

const overtaken = (depends: boolean, arrival: string) => `version: 1
name: ${depends ? 'cause-and-effect' : 'unrelated-events'}
duration: 25s
nodes: 3
network: {latency: 10ms..50ms, loss: 0%}
workload:
  - {event: m1, from: n1, at: 5s}
  - event: m2
    from: n2
    at: 5.2s${depends ? '\n    after: [m1]' : ''}
messages:
  - from: n1
    to: n3
    type: SUBMIT
    nth: all
    at: ${arrival}
`;

const FENCE = group('fenced-bully', 3, 'majority', 'isolate: n3');
const PARTITION = 'partition: [[n1, n2], [n3, n4, n5]]';
const SPLIT = group('split-brain', 5, 'none', PARTITION);

const fence: TourStep[] = [
  {
    text: `In the Bully algorithm the highest node leads. Here that is not enough: n3 sends CLAIM for epoch 1, and leads
      only when it has a PROMISE from another node. With its own that makes two of three: a quorum.`,
    scenario: FENCE,
    look: { line: /^n3 leads/, before: 0.008, after: 0.008 },
  },
  {
    text: `At 5 s, n3 is cut off. It is still the highest, and it takes itself for the leader. But no quorum stores
      what it orders: the dashed entries of its log are never committed. When it notices the silence, it steps down.`,
    scenario: FENCE,
    look: { line: /^n3 steps down/, before: 2.5, after: 1 },
    view: 'logs',
  },
  {
    text: `n2 claims epoch 2. A node that promises it ignores epoch 1. Any two quorums have a node in common, so n3
      could never commit in epoch 1 again, even if it had not stepped down. That is the fence.`,
    scenario: FENCE,
    look: { line: /^n2 leads/, before: 0.018, after: 0.01 },
  },
  {
    text: `n3 returns. The bully gets its place back, but by the same rules: entries of epoch 2 replace those that
      only it had stored, and it needs a quorum for a new epoch. Try “pause” in place of “isolate”.`,
    scenario: FENCE,
    look: { line: /^n3 leads epoch 3/, before: 4, after: 1 },
    view: 'logs',
    invites: true,
  },
];

const split: TourStep[] = [
  {
    text: `The two systems that bellwether descends from have no quorum. In a partition each side elects its highest
      node: now n2 and n5 both lead.`,
    scenario: SPLIT,
    look: { line: /^n2 leads/, before: 3, after: 6 },
  },
  {
    text: `Found: both leaders give the same number to different events. The card of the violation has the rule, what
      each node has delivered, and the steps that led there.`,
    scenario: SPLIT,
  },
  {
    text: `Shrunk: the page tries smaller and smaller scenarios, and keeps each that fails in the same way. What is left
      in the editor is all that this bug needs.`,
    scenario: SPLIT,
    shrunk: true,
  },
  {
    text: `Mended: the first scenario again, with “quorum: majority”. n1 and n2 elect nobody. Their events wait, and are
      delivered after the partition. Try 100 seeds.`,
    scenario: group('mended', 5, 'majority', PARTITION),
    invites: true,
  },
];

const detector: TourStep[] = [
  {
    text: `No node can see whether another is dead; it only hears silence. φ, below the diagram, says how unusual the
      silence is, judged by the gaps between earlier heartbeats. It rises between messages, and each one resets it.`,
    scenario: silent(8),
    look: { line: /^n3 is paused/, before: 7, after: 0 },
    view: 'phi',
    heartbeats: true,
  },
  {
    text: `At 30 s the leader n3 falls silent, and no broken connection gives it away. Its φ keeps rising. At the dashed
      threshold of 8, where the odds of so long a gap are 1 in 10⁸, n1 suspects it. So does n2, and takes over.`,
    scenario: silent(8),
    look: { line: /^n3 is paused/, before: 1.5, after: 3 },
    view: 'phi',
  },
  {
    text: `With a threshold of 1 the silence is noticed sooner. But ordinary delays reach it too: each peak
      above the dashed line before 30 s, and each triangle on the lanes, is a false suspicion of a healthy node.`,
    scenario: silent(1),
    look: { line: /^n3 is paused/, before: 30, after: 3 },
    view: 'phi',
  },
  {
    text: `With 16 no delay on this network is mistaken for a failure, but the group is without a leader for longer.
      The threshold trades speed for certainty. Try other values, and compare the lengths of the failover.`,
    scenario: silent(16),
    look: { line: /^n3 is paused/, before: 1.5, after: 3 },
    view: 'phi',
    invites: true,
  },
];

const causal: TourStep[] = [
  {
    text: `n1 submits m1 before n2 submits m2, but the network keeps m1 from the leader n3 until 6 s. The leader numbers
      events as they arrive, so every node delivers m2 first. For unrelated events, that order is as good as any.`,
    scenario: overtaken(false, '6s'),
    look: { line: /submits m2/, before: 0.35, after: 1.1 },
    moment: 6.25,
    view: 'logs',
  },
  {
    text: `With “after: [m1]”, m2 is an answer to m1 and must not overtake it. The leader holds m2 back in its causal
      buffer, and no log has it. Step on: when m1 arrives, the leader numbers m1 and releases m2, in that order.`,
    scenario: overtaken(true, '6s'),
    look: { line: /submits m2/, before: 0.35, after: 1.1 },
    moment: 5.9,
    view: 'logs',
  },
  {
    text: `The leader does not wait for ever. Now m1 is delayed until 12 s. After “hold_timeout”, 5 s, m2 is rejected
      and never gets an ack, as the plot of the waits shows. An effect may be refused, but never precedes its cause.`,
    scenario: overtaken(true, '12s'),
    look: { line: /submits m2/, before: 1, after: 7.5 },
    view: 'waits',
  },
];

const leases: TourStep[] = [
  {
    text: `One crossing, and a node for each of its four lamps. The group agrees on whose turn it is. East and west are
      green when n2, which has the eastern lamp, is cut off.`,
    scenario: lights(false),
    look: { line: /isolate/, before: 12, after: 4 },
  },
  {
    text: `The other three are a quorum and go on: north and south are next. But no command reaches the eastern lamp, so
      it stays green. The order of events is right, and cars collide all the same.`,
    scenario: lights(false),
  },
  {
    text: `With leases, each green comes with its end. The lamp turns yellow and red by its own clock, without any
      message. The others cannot know that yet, so all four are red.`,
    scenario: lights(true),
    look: { line: /isolate/, before: 4, after: 16 },
    moment: 18,
  },
  {
    text: `They wait until the lease is over even on a slow clock. Then north and south get green. A fault costs some
      seconds, but never safety. Press play below the map to watch the rest.`,
    scenario: lights(true),
    look: { line: /isolate/, before: 4, after: 30 },
    moment: 24,
  },
];

export const TOURS: Tour[] = [
  { title: 'How a quorum fences a bully', steps: fence },
  { title: 'A split brain: found, shrunk, mended', steps: split },
  { title: 'The φ failure detector', steps: detector },
  { title: 'Causal order: effects wait for causes', steps: causal },
  { title: 'Why lights need leases', steps: leases },
];
