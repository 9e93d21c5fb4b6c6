// The labels of the waits of clients. Each begins in its bar, or else before it if it must, and goes on behind it.
import { clock } from '../../trace/words';
import type { Labels } from '../labels';
import type { Scene } from '../scene';
import type { Wait } from '../waits';
import type { WaitBar } from './waits';

const SIZE = 10; // px: of the letters
const INSET = 6; // px from the edge of a bar to its label
const LEAST_ROOM = 70; // px: no label is shorter
const MARK = 5; // px: half the size of a mark

/** A label may end after each of them. */
function partsOf({ clients, longest, moves }: Wait, nodes: string[]): string[] {
  const length = clock(longest, longest < 1e8 ? 3 : 1);
  const wait = clients === 1 ? [`a client waits ${length}`] : [`${clients} clients wait`, `each up to ${length}`];
  if (moves.length === 0) return wait;
  const where = moves.length === 1 ? nodes[moves[0]!.lane] : `${moves.length} nodes`;
  return [...wait, `${clients === 1 ? 'moves' : 'moving'} to ${where}`];
}

export function drawWaitLabels(labels: Labels, scene: Scene): void {
  const { layout } = scene.input;
  for (const [i, bar] of scene.waits.entries()) {
    const neighbour = (at: number): WaitBar | undefined =>
      scene.waits[at]?.wait.lane === bar.wait.lane ? scene.waits[at] : undefined;
    const left = Math.max(neighbour(i - 1)?.end ?? 0, layout.left - INSET);
    const right = Math.min(neighbour(i + 1)?.x ?? Infinity, layout.width);
    if (bar.height >= SIZE && right - left >= LEAST_ROOM) drawLabel(labels, scene, bar, left, right);
  }
}

/** Between two pixels. */
function drawLabel(labels: Labels, scene: Scene, bar: WaitBar, left: number, right: number): void {
  const { layout, model } = scene.input;
  const parts = partsOf(bar.wait, model.trace.nodes);
  const width = (some: string[]): number => labels.pen.width(some.join(', '), SIZE);
  const fitting = (some: string[], room: number): string[] =>
    some.filter((_, i) => width(some.slice(0, i + 1)) + 2 * INSET <= room);
  const begin = Math.max(bar.x, layout.left);
  let first = fitting(parts, Math.min(bar.end, right) - begin);
  let x = begin + INSET;
  if (first.length === 0 && fitting(parts, right - bar.end).length < parts.length) {
    first = fitting(parts, bar.x - left);
    x = bar.x - INSET - width(first);
  }
  if (first.length > 0 && !write(labels, scene, bar, x, first)) first = [];
  const rest = fitting(parts.slice(first.length), right - bar.end);
  if (rest.length > 0) write(labels, scene, bar, bar.end + INSET, rest);
}

/** Only the label of a wait that ends in a move may hide marks. */
function write(labels: Labels, scene: Scene, bar: WaitBar, x: number, parts: string[]): boolean {
  const { of } = scene.input.colours;
  const text = parts.join(', ');
  const y = bar.y + bar.height / 2;
  const end = x + labels.pen.width(text, SIZE);
  const isHidden = (at: number, i: number): boolean =>
    i % 3 === 0 && at > x - MARK && at < end + MARK && Math.abs(scene.marks[i + 1]! - y) < 2 * MARK;
  if (bar.arrows.length === 0 && scene.marks.some(isHidden)) return false;
  const [colour, ground] = x > bar.x && x < bar.end ? [of.text, of.waiting] : [of.client, of.ground];
  return labels.write(x, y, text, { colour, size: SIZE }, ground);
}
