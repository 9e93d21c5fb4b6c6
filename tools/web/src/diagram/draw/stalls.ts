// The row above the lanes for the times in which clients wait, and none is served.
import { clock } from '../../trace/words';
import { FIRST_ROW, HEAD_ROW } from '../layout';
import type { Pen } from '../pen';
import type { Box, Scene } from '../scene';

const SIZE = 10; // px: of the text
const PADDING = 2; // px
const SLENDER = 2; // px: the least width of a bar
const GAP = 1; // px at either end of a bar that is wide enough, so that two which touch are seen as two

export function drawStalls(pen: Pen, scene: Scene): void {
  const { layout, model } = scene.input;
  const y = FIRST_ROW + layout.stallRow * HEAD_ROW;
  const bars = model.stalls.filter((stall) => scene.shows(stall)).map((stall) => {
    const x = scene.nearBegin(stall);
    const width = Math.max(scene.nearEnd(stall) - x, SLENDER);
    const text = `nobody is served for ${clock(stall.until - stall.since, 3)}`;
    return { x, y, width, height: HEAD_ROW, place: stall.from, text, length: stall.until - stall.since };
  });
  // The widest last: a slender one may be drawn wider than it is, and must not lengthen its neighbour.
  for (const bar of bars.sort((a, b) => a.width - b.width)) {
    drawBar(pen, scene, bar, [bar.text, clock(bar.length, 3), clock(bar.length, 1)]);
    scene.boxes.push(bar);
    scene.count('stalls');
  }
}

/** With the first of the texts that fits into it. */
function drawBar(pen: Pen, scene: Scene, { x, y, width, height }: Box, texts: string[]): void {
  const { layout, colours } = scene.input;
  const gap = width >= SLENDER + 2 * GAP ? GAP : 0;
  pen.rect(x, y + 1, width, height - 3, colours.of.ground);
  pen.rect(x + gap, y + 1, width - 2 * gap, height - 3, colours.of.bad, 0.35);
  const begin = Math.max(x, layout.left) + PADDING;
  const text = texts.find((one) => begin + pen.width(one, SIZE) <= Math.min(x + width, layout.width));
  if (text !== undefined) pen.text(begin, y + 8, text, { colour: colours.of.text, size: SIZE });
}
