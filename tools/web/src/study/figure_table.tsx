// The figures as numbers: those that vary most, and folded the others, also those that no plot shows.
import { FAILED, leads, type Figure, type StudyFile, type Summary } from './data';
import { namesText, variantName, type Key } from './keys';
import { Table, type Heading } from './table';
import { counted, figureTitle, numberText } from './words';

/** With more variants than this, they are the rows. */
const MOST_VARIANT_COLUMNS = 12;
const STATISTICS: { text: string; field: keyof Summary }[] = [
  { text: 'mean', field: 'mean' },
  { text: 'p10', field: 'p10' },
  { text: 'median', field: 'p50' },
  { text: 'p90', field: 'p90' },
  { text: 'min', field: 'min' },
  { text: 'max', field: 'max' },
];

export function FigureTable({ file, keys }: { file: StudyFile; keys: Key[] }) {
  const figures = file.figures.filter(({ name }) => file.variants.some((variant) => variant.figures[name]));
  const single = file.variants.length === 1;
  const rest = figures.filter((figure) => !leads(file, figure));
  const tableOf = (some: Figure[]) =>
    single ? <Spread file={file} figures={some} /> : <Means file={file} figures={some} keys={keys} />;
  return (
    <section class="figures">
      <h3>{single ? 'Figures over the seeds' : 'Means by variant'}</h3>
      {tableOf(figures.filter((figure) => leads(file, figure)))}
      {rest.length > 0 && (
        <details>
          <summary>{counted(rest.length, 'more figure')}</summary>
          {tableOf(rest)}
        </details>
      )}
    </section>
  );
}

const headingOf = (figure: Figure): Heading => ({ text: figureTitle(figure), tip: figure.meaning });

function Spread({ file, figures }: { file: StudyFile; figures: Figure[] }) {
  const cell = (row: number, column: number) => {
    const { name } = figures[row];
    const { field } = STATISTICS[column];
    return name === FAILED && field !== 'mean' ? undefined : numberText(file.variants[0].figures[name]![field]);
  };
  return <Table label="Figures" corner="figure" columns={STATISTICS} rows={figures.map(headingOf)} cell={cell} />;
}

function Means({ file, figures, keys }: { file: StudyFile; figures: Figure[]; keys: Key[] }) {
  const variants = file.variants.map((variant) => ({ text: variantName(file, variant, keys), tip: variant.label }));
  const headings = figures.map(headingOf);
  const mean = (variant: number, figure: number) => {
    const summary = file.variants[variant].figures[figures[figure].name];
    return summary && numberText(summary.mean);
  };
  const layout =
    variants.length > MOST_VARIANT_COLUMNS
      ? { rows: variants, columns: headings, cell: mean }
      : { rows: headings, columns: variants, cell: (row: number, column: number) => mean(column, row) };
  return <Table label="Means" corner={namesText(keys) || 'variant'} {...layout} />;
}
