// Clients: a bar below the band of the node at which they wait, and an arrow to each node that they move to.
import { bandHalf, middle } from '../layout';
import type { Pen } from '../pen';
import type { Scene } from '../scene';
import type { Wait } from '../waits';
import { head } from './arrows';

const HEIGHT = { labelled: 12, low: 3 }; // px
const LOW_LANE = 34; // px: lower lanes have no room for a label
const BELOW_BAND = 5; // px: there a line tells whether the node knows a leader
const SLENDER = 3; // px: the least width of a bar
const MANY_MOVES = 20; // more arrows than this are drawn thin

export interface WaitBar {
  wait: Wait;
  x: number;
  end: number;
  y: number;
  height: number;
  /** x1, y1, x2, y2 of each. */
  arrows: number[][];
}

function barOf(scene: Scene, wait: Wait): WaitBar {
  const { layout } = scene.input;
  const half = bandHalf(layout);
  const height = layout.lanes[0]!.height < LOW_LANE ? HEIGHT.low : HEIGHT.labelled;
  const x = scene.nearBegin(wait);
  const y = scene.y(middle(layout, wait.lane)) + half + BELOW_BAND;
  const arrows = wait.moves.map(({ at, place, lane }) => {
    const from = scene.nearEnd({ from: place, to: place, until: at });
    const target = scene.y(middle(layout, lane));
    return [from, y + height / 2, from, target > y ? target - half - 1 : target + half + 1];
  });
  return { wait, x, end: Math.max(scene.nearEnd(wait), x + SLENDER), y, height, arrows };
}

/** Below the marks and messages. */
export function drawWaitBars(pen: Pen, scene: Scene): void {
  const { model, colours } = scene.input;
  scene.waits = model.waits.filter((wait) => scene.shows(wait)).map((wait) => barOf(scene, wait));
  for (const { x, end, y, height } of scene.waits) {
    pen.rect(x, y, end - x, height, colours.of.waiting);
    pen.lines([x, y, x, y + height, end, y, end, y + height], { colour: colours.of.client });
  }
  scene.count('waits', scene.waits.length);
}

export function drawMoves(pen: Pen, scene: Scene): void {
  const { client, ground } = scene.input.colours.of;
  const arrows = scene.waits.flatMap((bar) => bar.arrows);
  const isCrowded = arrows.length > MANY_MOVES;
  if (!isCrowded) pen.lines(arrows.flat(), { colour: ground, width: 4, alpha: 0.7 });
  pen.lines(arrows.flat(), { colour: client, width: isCrowded ? 1 : 2 });
  scene.count('moves', arrows.length);
}

/** They lie above all labels and marks. */
export function drawEndsOfMoves(pen: Pen, scene: Scene): void {
  const { client } = scene.input.colours.of;
  const arrows = scene.waits.flatMap((bar) => bar.arrows);
  const size = arrows.length > MANY_MOVES ? 6 : 10;
  pen.shapes('disc', arrows.flatMap((arrow) => arrow.slice(0, 2)), size / 3, client, '');
  pen.triangles(arrows.flatMap(([x1, y1, x2, y2]) => head(x1!, y1!, x2!, y2!, size)), client);
}
