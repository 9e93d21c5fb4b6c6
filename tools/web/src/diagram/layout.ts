// The positions of the lanes: nodes first, by region, then lamps and ambulances in groups that can be folded.
import type { Model } from './model';

export type GroupName = 'lights' | 'ambulances';
type Folded = ReadonlySet<GroupName>;

export interface Row {
  sort: 'node' | 'region' | 'group' | 'lights' | 'ambulance';
  /** From the top of all rows. */
  y: number;
  height: number;
  /** Of the node, the region, the intersection or the ambulance. */
  index: number;
  title: string;
  group?: GroupName;
}

export interface Layout {
  width: number;
  /** Where the lanes end, and the legend begins. */
  height: number;
  /** Its height. */
  legend: number;
  /** Where the plot begins and ends. */
  left: number;
  right: number;
  top: number;
  faultRows: number;
  /** The places of these among the rows above the lanes; -1: there is no such row. */
  stallRow: number;
  flagRow: number;
  rows: Row[];
  /** Rows of nodes, by lane. */
  lanes: Row[];
  /** The same, from the top down. */
  stacked: Row[];
  /** The height of all rows. */
  content: number;
}

/** Height of a node's lane in pixels: what it gets before lamps and ambulances take the rest, and the maximum. */
const LANE = { good: 72, most: 150 };
/** The share of the height that nodes may take before their lanes become lower. */
const NODES_PART = 0.6;
const HEAD = 22;
const REGION = 16;
/** Possible heights of a lamp's row in pixels: the largest that fits is used. */
const APPROACH = [10, 7, 5];
export const LAMP_GAP = 6;
const AMBULANCE = 22;
/** Below the ticks. */
export const FIRST_ROW = 26;
export const HEAD_ROW = 17;
const BELOW = 6;

export function layOut(model: Model, width: number, full: number, legend: number, folded: Folded): Layout {
  const height = full - legend;
  const left = width < 720 ? 84 : 124;
  const faultRows = model.faults.reduce((most, fault) => Math.max(most, fault.row + 1), 0);
  let heads = faultRows;
  const stallRow = model.stalls.length > 0 ? heads++ : -1;
  const flagRow = model.violations.length > 0 ? heads++ : -1;
  const top = FIRST_ROW + heads * HEAD_ROW + 4;
  const nodes = model.trace.nodes;
  const room = height - top - BELOW - model.regions.length * REGION;
  const hasCity = cityRows(model, folded, 0).length > 0;
  const ideal = Math.floor((room * (hasCity ? NODES_PART : 1)) / Math.max(1, nodes.length));
  const good = Math.min(LANE.good, Math.max(leastLane(nodes.length), ideal));
  const cities = APPROACH.map((approach) => cityRows(model, folded, approach));
  const city = cities.find((rows) => sum(rows) + good * nodes.length <= room) ?? cities.at(-1)!;
  const share = Math.floor((room - sum(city)) / Math.max(1, nodes.length));
  const lane = Math.min(LANE.most, Math.max(good, share));
  const lanes = nodes.map((title, index): Row => ({ sort: 'node', y: 0, height: lane, index, title }));
  const regions = model.regions.flatMap(({ name, lanes: own }, index): Row[] => [
    { sort: 'region', y: 0, height: REGION, index, title: name },
    ...own.map((one) => lanes[one]!),
  ]);
  const rows = [...(regions.length > 0 ? regions : lanes), ...city];
  const stacked = rows.filter((row) => row.sort === 'node');
  let y = 0;
  for (const row of rows) {
    row.y = y;
    y += row.height;
  }
  const right = width - 14;
  const content = y + BELOW;
  return { width, height, legend, left, right, top, faultRows, stallRow, flagRow, rows, lanes, stacked, content };
}

/** The height of a node's lane: enough for labels and numbers if there are few nodes, at least a band otherwise. */
function leastLane(nodes: number): number {
  return nodes <= 8 ? 40 : nodes <= 16 ? 34 : 18;
}

function sum(rows: Row[]): number {
  return rows.reduce((all, row) => all + row.height, 0);
}

function cityRows(model: Model, folded: Folded, approach: number): Row[] {
  const rows: Row[] = [];
  const group = (name: GroupName, title: string, parts: Row[]): void => {
    if (parts.length === 0) return;
    rows.push({ sort: 'group', y: 0, height: HEAD, index: parts.length, title, group: name });
    if (!folded.has(name)) rows.push(...parts);
  };
  group('lights', 'Traffic lights', model.intersections.map((lamps, index) => {
    const height = Math.max(lamps.length * approach, 12) + LAMP_GAP;
    return { sort: 'lights', y: 0, height, index, title: `crossing ${lamps[0]!.intersection}` };
  }));
  group('ambulances', 'Ambulances', model.ambulances.map(({ name }, index) => {
    return { sort: 'ambulance', y: 0, height: AMBULANCE, index, title: name === '' ? 'waiting' : name };
  }));
  return rows;
}

/** Half the height of the bands of the nodes' roles. */
export function bandHalf(layout: Layout): number {
  const height = layout.lanes[0]?.height ?? 0;
  return height >= 64 ? 8 : height >= 40 ? 6 : Math.max(2.5, Math.round(height * 0.2));
}

/** The middle of a node's band, measured from the top of all rows. */
export function middle(layout: Layout, lane: number): number {
  const row = layout.lanes[lane]!;
  return row.y + Math.round(row.height * (row.height >= 56 ? 0.4 : 0.5));
}
