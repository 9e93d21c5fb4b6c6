// The grid of plots, one for each figure that the matrix changes. Those that vary less are folded.
import { useState } from 'preact/hooks';
import { Card } from './card';
import { Choice } from './choice';
import { leads, type Figure, type StudyFile, type Variant } from './data';
import { figureChart, plottedFigures, SPREAD_NOTE } from './figure_charts';
import { GroupCard } from './group_card';
import { rolesOf, settingOf, sourceText, type Key } from './keys';
import { counted } from './words';

export function FigurePlots({ file, keys }: { file: StudyFile; keys: Key[] }) {
  const [x, setX] = useState(Math.max(0, keys.findIndex(({ numeric }) => numeric)));
  const [chosen, setChosen] = useState(new Map<string, number>());
  const plotted = plottedFigures(file);
  if (plotted.length === 0) return <p class="quiet">No figure differs between the variants.</p>;

  const roles = rolesOf(keys, keys[x]);
  const indexOf = (key: Key) => chosen.get(key.name) ?? 0;
  const valueOf = (key: Key) => key.values[indexOf(key)];
  const shown = (variant: Variant) => roles.fixed.every((key) => settingOf(variant, key.name).text === valueOf(key));
  const settings = roles.fixed.map((key) => `${key.name}=${valueOf(key)}`);
  const selection = { roles, variants: file.variants.filter(shown), source: sourceText(file, settings) };
  const first = plotted.filter((figures) => leads(file, figures[0]));
  const rest = plotted.filter((figures) => !leads(file, figures[0]));
  const cardOf = (figures: Figure[]) =>
    figures[0].group ? (
      <GroupCard file={file} figures={figures} selection={selection} />
    ) : (
      <Card chart={figureChart(figures[0], selection)} name={`${file.name} ${figures[0].name}`} />
    );
  return (
    <>
      <div class="choices">
        <Choice label="Plot against" options={keys.map(({ name }) => name)} chosen={x} choose={setX} />
        {roles.fixed.map((key) => (
          <Choice
            label={key.name}
            options={key.values}
            chosen={indexOf(key)}
            choose={(index) => setChosen(new Map(chosen).set(key.name, index))}
          />
        ))}
        <span class="quiet">{SPREAD_NOTE}</span>
      </div>
      {file.note && <p class="note">{file.note}</p>}
      <div class="plots" key={x}>{first.map(cardOf)}</div>
      {rest.length > 0 && (
        <details>
          <summary>{counted(rest.length, 'more plot')}</summary>
          <div class="plots" key={x}>{rest.map(cardOf)}</div>
        </details>
      )}
    </>
  );
}
