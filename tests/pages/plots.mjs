// Reads the plots of a study as a person would: the values from where points lie between the ticks of the axes.
import assert from 'node:assert/strict';

const PREFIXES = { M: 1e6, G: 1e9 };
const TOLERANCE = 1e-3;

/** Runs in the browser. */
function geometryOf(svg) {
  const all = (selector, within = svg) => [...within.querySelectorAll(selector)];
  const text = (selector) => svg.querySelector(selector).textContent;
  const ticks = (axis) => all(`.${axis}-ticks text`).map((tick) => [tick.textContent, Number(tick.getAttribute(axis))]);
  const placeOf = ({ transform }) => [transform.baseVal[0].matrix.e, transform.baseVal[0].matrix.f];
  return {
    title: text('.title'),
    x: { title: text('.x-title'), ticks: ticks('x') },
    y: { title: text('.y-title'), ticks: ticks('y') },
    legend: all('.legend text').map((entry) => entry.textContent),
    series: all('.series').map((series) => ({
      name: series.querySelector(':scope > title')?.textContent,
      places: all('.point', series).map(placeOf),
      line: series.querySelector('.line').getAttribute('d'),
      dashes: series.querySelector('.line').getAttribute('stroke-dasharray'),
      whiskers: series.querySelector('.whiskers').getAttribute('d'),
    })),
  };
}

const numberOf = (label) => parseFloat(label.replace(/\s/g, '')) * (PREFIXES[label.at(-1)] ?? 1);

/** Interpolates between the two ticks around `place`. */
export function valueAt({ title, ticks }, place) {
  const distance = ([, at]) => Math.abs(at - place);
  const [near, far] = [...ticks].sort((a, b) => distance(a) - distance(b));
  const [from, to] = [numberOf(near[0]), numberOf(far[0])];
  if (distance(near) < TOLERANCE) return from;
  if (!title.endsWith('log scale')) return from + ((to - from) * (place - near[1])) / (far[1] - near[1]);
  if (to === 0) return valueAt({ title, ticks: ticks.slice(1) }, place);
  return from * (to / from) ** ((place - near[1]) / (far[1] - near[1]));
}

export function readPlots(page, selector = '.plots svg') {
  return page.evaluate(`[...document.querySelectorAll('${selector}')].map(${geometryOf})`);
}

export const pointsOf = ({ x, y }, { places }) => places.map(([left, top]) => [valueAt(x, left), valueAt(y, top)]);

export function assertNear(actual, expected, what) {
  const message = `${what}: ${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`;
  const wanted = expected.flat();
  assert.equal(actual.length, expected.length, message);
  for (const [index, value] of actual.flat().entries())
    assert.ok(Math.abs(value - wanted[index]) <= TOLERANCE * Math.abs(wanted[index]), message);
}
