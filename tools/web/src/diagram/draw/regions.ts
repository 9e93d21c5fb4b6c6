// The heading above the lanes of each region.
import type { Row } from '../layout';
import type { Pen } from '../pen';
import type { Scene } from '../scene';
import { cut } from './lines';

const SIZE = 11; // px: of the text
const INDENT = 8; // px

function headings(scene: Scene): Row[] {
  return scene.input.layout.rows.filter((row) => row.sort === 'region' && scene.inSight(row.y, row.height));
}

/** Their ground in the plot, which arrows cross. */
export function drawRegionStrips(pen: Pen, scene: Scene): void {
  const { layout, colours } = scene.input;
  for (const row of headings(scene)) pen.rect(0, scene.y(row.y), layout.width, row.height, colours.of.raised);
}

/** A long name reaches into the plot. */
export function drawRegionNames(pen: Pen, scene: Scene): void {
  const { layout, colours } = scene.input;
  for (const row of headings(scene)) {
    const y = scene.y(row.y);
    const name = cut(pen, row.title, SIZE + 1, layout.width - 2 * INDENT);
    const width = Math.max(layout.left - 7, pen.width(name, SIZE, true) + 2 * INDENT);
    pen.rect(0, y, width, row.height, colours.of.raised);
    pen.lines([0, y + 0.5, layout.width, y + 0.5], { colour: colours.of.line });
    pen.text(INDENT, y + row.height / 2 + 1, name, { colour: colours.of.text, size: SIZE, bold: true });
  }
}
