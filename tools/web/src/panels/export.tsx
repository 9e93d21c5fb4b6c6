// Exports the visible part of the diagram to a file or to the clipboard.
import { exportSvg } from '../diagram/svg';
import { scale } from '../diagram/scale';
import { csv } from '../trace/csv';
import { mermaid } from '../trace/mermaid';
import { hiddenNodes, hits, notice, onlyMatches, places, trace, view } from '../report/state';
import { copy } from './copy';
import { Menu } from './menu';

const MOST_ARROWS = 200; // Mermaid reads at most 50,000 characters

export function ExportMenu() {
  return (
    <Menu label="Export">
      <p class="quiet">What is in sight now, filters applied:</p>
      <button onClick={() => save(exportSvg(), 'svg', 'image/svg+xml')}>Picture, SVG</button>
      <button onClick={() => void savePng()}>Picture, PNG</button>
      <button onClick={() => save(asMermaid(), 'mmd', 'text/plain')}>Mermaid sequence diagram</button>
      <button onClick={() => void copy(asMermaid())}>Copy as Mermaid</button>
      <button onClick={() => save(csv(trace.value!, inSight()), 'csv', 'text/csv')}>Table, CSV</button>
      <p class="quiet">The whole run:</p>
      <button onClick={() => save(scenarioText(), 'yaml', 'application/yaml')}>Scenario file, to run again</button>
    </Menu>
  );
}

/** Shown records within the window. */
function inSight(): number[] {
  const { from, to } = view.value;
  const axis = scale.value!;
  return Array.from(places.value).filter((place) => axis.of(place) >= from && axis.of(place) <= to);
}

/** It counts the heartbeats, so it gets them even while they are hidden. */
export function asMermaid(): string {
  const { from, to } = view.value;
  const first = scale.value!.first(from);
  const between = Array.from({ length: scale.value!.first(to) - first }, (_, i) => first + i);
  const matching = between.filter((place) => !onlyMatches.value || hits.value[place]);
  const lanes = [...trace.value!.nodes.keys()].filter((lane) => !hiddenNodes.value.has(lane));
  return mermaid(trace.value!, matching, lanes, MOST_ARROWS);
}

/** The scenario from the trace's header, as JSON, which is valid YAML; without an empty description. */
export function scenarioText(): string {
  const { description, ...rest } = trace.value!.header.config;
  const text = JSON.stringify(description ? { ...rest, description } : rest, null, 2);
  return text.replace(/"seed": "(\d+)"/, '"seed": $1');
}

function save(content: string | Blob, ending: string, type: string): void {
  download(content, `${trace.value!.header.scenario}.${ending}`, type);
}

export function download(content: string | Blob, name: string, type: string): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
  notice.value = `Saved as ${link.download}.`;
}

async function savePng(): Promise<void> {
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([exportSvg()], { type: 'image/svg+xml' }));
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.naturalWidth * 2;
  canvas.height = image.naturalHeight * 2;
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  URL.revokeObjectURL(image.src);
  canvas.toBlob((blob) => blob !== null && save(blob, 'png', 'image/png'));
}
