// The types of messages as labels on their arrows.
import { KIND } from '../../trace/kinds';
import { NOWHERE, type Trace } from '../../trace/trace';
import type { Hue } from '../colours';
import type { Labels } from '../labels';
import { middle } from '../layout';
import { TOPICS } from '../model';
import type { Scene } from '../scene';
import { lookOf, LOOKS } from './arrows';

const MOST = 260; // arrows that get labels
const MARK = 12; // px: the square around a mark that stays free
const LOW = 30; // px: lower lanes have no room for labels

/** Only where no other label or mark is. Messages of elections get their labels first. */
export function drawWords(labels: Labels, scene: Scene): void {
  if (scene.arrows.length / 5 > MOST || (scene.input.layout.lanes[0]?.height ?? 0) < LOW) return;
  const { model, colours } = scene.input;
  const { marks } = scene;
  for (let i = 0; i < marks.length; i += 3)
    labels.reserve(marks[i]! - MARK / 2, marks[i]! + MARK / 2, marks[i + 1]! - MARK / 2, MARK);
  for (const rare of [true, false])
    for (let i = 0; i < scene.arrows.length; i += 5) {
      const place = scene.arrows[i + 4]!;
      const topic = TOPICS[model.topics[model.trace.label[place]!]!]!;
      if ((topic === 'election' || topic === 'state') !== rare || topic === 'heartbeat') continue;
      const [x1, y1, x2, y2] = scene.arrows.slice(i, i + 4) as [number, number, number, number];
      const y = betweenLanes(scene, y1, y2, topic === 'receipt' ? 6 : -6);
      const x = y1 === y2 ? x1 : x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
      const { hue, alpha } = wordLook(scene, place, LOOKS[topic].hue);
      const look = { colour: colours.of[hue], size: 9, align: 'center', halo: colours.of.ground, alpha } as const;
      if (labels.write(x, y, textOf(model.trace, place), look)) scene.count('words');
    }
}

/** A lost message names whom it was for. */
function textOf(trace: Trace, place: number): string {
  const type = trace.labelOf(place);
  return trace.kind[place] === KIND.drop ? `${type} to ${trace.nodes[trace.node[place]!]}` : type;
}

/** As its arrow, whose place is that of its end if it has one. */
function wordLook(scene: Scene, place: number, hue: Hue): { hue: Hue; alpha: number } {
  const { causes, model } = scene.input;
  if (causes === null) return { hue, alpha: 1 };
  const ends = model.trace.kind[place] !== KIND.send;
  const look = ends ? lookOf(scene, model.trace.partner[place]!, place) : lookOf(scene, place, NOWHERE);
  return { hue: LOOKS[look].hue, alpha: look === 'apart' ? 0.35 : 1 };
}

/** The height of a label on an arrow: in the gap between two lanes that is nearest to the arrow's middle. */
function betweenLanes(scene: Scene, y1: number, y2: number, shift: number): number {
  const { layout } = scene.input;
  const height = layout.lanes[0]!.height;
  const half = (y1 + y2) / 2;
  if (Math.abs(y2 - y1) < height * 0.5 || height < 50) return half;
  const gaps = layout.stacked.map((row) => scene.y(middle(layout, row.index)) + height / 2 + 6); // below each lane
  return (gaps.find((gap) => gap + height / 2 > half - 1) ?? half) + shift;
}
