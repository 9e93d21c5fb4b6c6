// The state of the page as signals: source.ts sets them, the parts of the page read them.
import { computed, signal } from '@preact/signals';
import type { LiveRecord, Status } from './status';

/** silent: connected, but no event arrives. */
export type Connection = 'connecting' | 'live' | 'silent' | 'lost';

export interface FeedEntry {
  id: string;
  /** When it happened, by this browser's clock: milliseconds since 1970. */
  when: number;
  what: LiveRecord;
}

/** One moment of the plots. */
export interface PlotSample {
  /** Seconds since 1970, by this browser's clock. */
  at: number;
  /** null, and no φ: the node is silent. */
  commits: number | null;
  deliveries: number | null;
  phi: Record<string, number | null>;
}

export const connection = signal<Connection>('connecting');
/** The last one that has arrived. It is current only while the connection is live. */
export const status = signal<Status | null>(null);
/** When that was, by this browser's clock: milliseconds since 1970. */
export const heard = signal(Date.now());
/** Newest first, at most FEED_LIMIT of each topic, so that dispatch events do not push out elections. */
export const feed = signal<FeedEntry[]>([]);
/** Oldest first, of the last PLOT_SECONDS. */
export const history = signal<PlotSample[]>([]);

export const FEED_LIMIT = 200;
export const PLOT_SECONDS = 180;
const LEAST_GAP = 0.25; // seconds between two moments

export type Topic = 'all' | 'group' | 'events' | 'city';
export const topic = signal<Topic>('all');
/** The feed at the time when it was paused; null: it is not paused. */
export const paused = signal<FeedEntry[] | null>(null);

/** The entries of the feed that are shown. */
export const shownFeed = computed(() => {
  const all = paused.value ?? feed.value;
  const wanted = topic.value === 'all' ? all : all.filter((one) => topicOf(one.what.kind) === topic.value);
  return wanted.slice(0, FEED_LIMIT);
});

function topicOf(kind: string): Exclude<Topic, 'all'> {
  if (kind === 'dispatch') return 'city';
  return kind === 'deliver' || kind === 'reject' || kind === 'snapshot' ? 'events' : 'group';
}

/** When the node's program was started, by this browser's clock: milliseconds since 1970. */
let begun = Date.now();

function plot(sample: Omit<PlotSample, 'at'>): void {
  const at = Date.now() / 1000;
  const last = history.value.at(-1);
  if (last !== undefined && at - last.at < LEAST_GAP) return;
  history.value = [...history.value.filter((one) => one.at > at - PLOT_SECONDS), { at, ...sample }];
}

export function onStatus(next: Status): void {
  status.value = next;
  heard.value = Date.now();
  connection.value = 'live';
  begun = Date.now() - next.node.uptime_ms;
  const others = (next.node.peers ?? []).filter((peer) => peer.member !== next.node.member);
  plot({
    commits: next.rates?.commits ?? 0,
    deliveries: next.rates?.deliveries ?? 0,
    phi: Object.fromEntries(others.map((peer) => [peer.member, peer.phi])),
  });
}

/** The plots go on, with a gap. */
export function onSilence(kind: 'silent' | 'lost'): void {
  connection.value = kind;
  plot({ commits: null, deliveries: null, phi: {} });
}

/** `what.at` counts from when the node's program was started. */
export function onRecord(id: string, what: LiveRecord): void {
  if (feed.value.some((one) => one.id === id)) return; // a new connection gets all records that the node keeps
  const when = begun + what.at / 1e6;
  const room = { group: FEED_LIMIT, events: FEED_LIMIT, city: FEED_LIMIT };
  feed.value = [{ id, when, what }, ...feed.value].filter((one) => room[topicOf(one.what.kind)]-- > 0);
}
