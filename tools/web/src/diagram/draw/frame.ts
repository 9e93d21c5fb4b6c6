// Draws all layers of the diagram, the lowest first.
import { Labels } from '../labels';
import type { Pen } from '../pen';
import type { Scene } from '../scene';
import { drawArrows } from './arrows';
import { drawCalls } from './calls';
import { drawDensity } from './density';
import { drawFaultBars, drawFaultShade, drawFlags, drawViolations } from './faults';
import { drawGap, drawWhileKnown } from './gap';
import { drawGrid, drawGutter, drawTicks } from './lines';
import { drawBands, drawBandTexts } from './bands';
import { drawHolds, drawHoldTexts } from './holds';
import { drawLamps } from './lamps';
import { drawLegend } from './legend';
import { drawMarks, drawNumbers } from './marks';
import { drawRegionNames, drawRegionStrips } from './regions';
import { drawStalls } from './stalls';
import { drawWaitLabels } from './wait_labels';
import { drawEndsOfMoves, drawMoves, drawWaitBars } from './waits';
import { drawWords } from './words';

export function drawFrame(pen: Pen, scene: Scene): void {
  const { layout, colours } = scene.input;
  pen.rect(0, 0, layout.width, layout.height + layout.legend, colours.of.ground);
  const { left, top, width, height } = layout;
  pen.within(left - 6, top, width - left + 6, height - top, () => drawPlot(pen, scene));
  pen.within(left - 6, 0, width - left + 6, top, () => {
    drawTicks(pen, scene);
    drawFaultBars(pen, scene);
    drawStalls(pen, scene);
    drawFlags(pen, scene);
  });
  drawGutter(pen, scene);
  pen.within(0, top, width, height - top, () => drawRegionNames(pen, scene));
  drawLegend(pen, scene);
}

function drawPlot(pen: Pen, scene: Scene): void {
  const labels = new Labels(pen, scene.input.layout); // the most important ones first
  drawRegionStrips(pen, scene);
  drawGrid(pen, scene);
  drawGap(pen, labels, scene);
  drawFaultShade(pen, scene);
  if (!scene.single) drawDensity(pen, scene);
  drawBands(pen, scene);
  drawHolds(pen, scene);
  drawWaitBars(pen, scene);
  if (scene.single) drawArrows(pen, scene);
  drawMoves(pen, scene);
  drawHoldTexts(labels, scene);
  drawBandTexts(labels, scene);
  if (scene.single) drawMarks(pen, scene);
  drawWaitLabels(labels, scene);
  if (scene.single) {
    drawNumbers(labels, scene);
    drawWords(labels, scene);
  }
  drawEndsOfMoves(pen, scene);
  drawWhileKnown(pen, scene, 'light', drawLamps);
  drawWhileKnown(pen, scene, 'dispatch', drawCalls);
  drawViolations(pen, scene);
}
