// Numbers and records as text.
import { shortName, stepText } from '../city/words';
import { recordText } from '../trace/text';
import type { LiveRecord } from './status';

const whole = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
export const count = (value: number | undefined): string => (value === undefined ? '–' : whole.format(value));

/** "1.2 MB" */
export function bytes(value: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  let unit = 0;
  while (value >= 1000 && unit < units.length - 1) (value /= 1000), ++unit;
  return `${unit === 0 ? value : value.toFixed(value < 10 ? 1 : 0)} ${units[unit]}`;
}

/** "320 ms", "4.2 s", "17 min" */
export function span(milliseconds: number): string {
  if (milliseconds < 1000) return `${Math.round(milliseconds)} ms`;
  const seconds = milliseconds / 1000;
  if (seconds < 60) return `${seconds.toFixed(seconds < 10 ? 1 : 0)} s`;
  const minutes = Math.floor(seconds / 60);
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h`;
}

/** "07:51:03", of milliseconds since 1970. */
export const clock = (milliseconds: number): string => new Date(milliseconds).toLocaleTimeString('en-GB');

function deliveryText(node: string | undefined, { count: events, seq, replay }: LiveRecord): string {
  if (events === 1) return `${node} ${replay ? 'replays' : 'delivers'} #${seq}`;
  return `${node} ${replay ? `replays ${count(events)} earlier` : `delivers ${count(events)}`} events, up to #${seq}`;
}

/** An entry of the feed: a record, a number of deliveries, or a note that records were left out. */
export function feedText(what: LiveRecord): string {
  if (what.kind === 'left_out') return `${count(what.count)} more records are not shown`;
  const { node_name: node = what.node, leader_name: leader = what.leader, peer_name: peer = what.peer } = what;
  if (what.kind === 'deliver') return deliveryText(node, what);
  const { crash = '', step = '', ambulance = null, hospital = null } = what;
  if (what.kind === 'dispatch') return `${shortName(crash)}: ${stepText({ step, ambulance, hospital })}`;
  return recordText({ ...what, node, leader, peer });
}
