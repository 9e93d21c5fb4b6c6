// The page: a section for each scenario file.
import type { Study, StudyFile } from './data';
import { Failures } from './failures';
import { FigurePlots } from './figure_plots';
import { FigureTable } from './figure_table';
import { commonSettings, varyingKeys } from './keys';
import { TimesSection } from './times';
import { counted } from './words';

export function Page({ study: { files } }: { study: Study }) {
  return (
    <>
      <h1>Statistics over seeds</h1>
      {files.length > 1 && <Contents files={files} />}
      {files.map((file, index) => (
        <FileSection file={file} id={idOf(index)} />
      ))}
    </>
  );
}

const idOf = (index: number) => `file-${index + 1}`;
const hasFailures = ({ variants }: StudyFile) => variants.some(({ passed, runs }) => passed < runs);

function Contents({ files }: { files: StudyFile[] }) {
  return (
    <details class="contents">
      <summary>
        {files.length} files, {files.filter(hasFailures).length || 'none'} with failures
      </summary>
      <ul>
        {files.map((file, index) => (
          <li>
            <a href={`#${idOf(index)}`}>{file.file}</a> <Passed file={file} />
          </li>
        ))}
      </ul>
    </details>
  );
}

function FileSection({ file, id }: { file: StudyFile; id: string }) {
  const keys = varyingKeys(file.variants);
  const common = commonSettings(file.variants);
  return (
    <article id={id}>
      <header>
        <h2>{file.name}</h2>
        <span class="quiet">{[file.file, ...common].join(' ')}</span>
        <Passed file={file} />
        {hasFailures(file) && <a href={`#${id}-failures`}>Failures</a>}
      </header>
      {file.description && <p>{file.description}</p>}
      <Setup file={file} />
      {keys.length > 0 && <FigurePlots file={file} keys={keys} />}
      <FigureTable file={file} keys={keys} />
      <TimesSection file={file} keys={keys} name="failover" />
      <TimesSection file={file} keys={keys} name="ack" />
      <Failures file={file} id={`${id}-failures`} />
    </article>
  );
}

function Setup({ file: { setup = [] } }: { file: StudyFile }) {
  return (
    <dl class="setup">
      {setup.map(({ topic, lines }) => (
        <>
          <dt class="quiet">{topic}</dt>
          {lines.map((line) => (
            <dd>{line}</dd>
          ))}
        </>
      ))}
    </dl>
  );
}

function Passed({ file }: { file: StudyFile }) {
  const runs = file.variants.reduce((sum, variant) => sum + variant.runs, 0);
  const passed = file.variants.reduce((sum, variant) => sum + variant.passed, 0);
  return <b class={passed === runs ? 'good' : 'bad'}>{`${passed} of ${counted(runs, 'run')} passed`}</b>;
}
