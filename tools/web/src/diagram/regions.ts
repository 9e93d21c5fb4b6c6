// The regions in which a scenario places its nodes.
import type { Trace } from '../trace/trace';

export interface Region {
  name: string;
  /** Ascending. */
  lanes: number[];
}

/** In the order of their first nodes; nodes that are in none come last. Empty if the scenario has no regions. */
export function readRegions(trace: Trace): Region[] {
  const given: Record<string, string | string[]> = trace.header.config?.network?.regions ?? {};
  const names = new Map<string, string>();
  for (const [name, nodes] of Object.entries(given)) for (const node of [nodes].flat()) names.set(node, name);
  if (names.size === 0) return [];
  const regions = new Map<string, Region>();
  const rest: Region = { name: 'no region', lanes: [] };
  for (const [lane, node] of trace.nodes.entries()) {
    const name = names.get(node);
    if (name !== undefined && !regions.has(name)) regions.set(name, { name, lanes: [] });
    (name === undefined ? rest : regions.get(name)!).lanes.push(lane);
  }
  return [...regions.values(), rest].filter(({ lanes }) => lanes.length > 0);
}
