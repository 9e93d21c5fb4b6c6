// Opens a scenario that is dropped onto the page, or compares a dropped trace with the one in the page.
import { readTrace } from '../trace/load';
import { showRecordOf } from './look';
import { accounts, current, detailed, notice, firstDifferenceAt, tab, traces } from './state';

const LARGEST_SCENARIO = 1 << 20; // bytes

export function acceptDroppedFiles(openScenario: (text: string) => void): void {
  const open = async (file: File): Promise<void> => {
    if (!/\.(ya?ml|json)$/i.test(file.name) || (await isTrace(file))) return compareWithFile(file);
    if (file.size > LARGEST_SCENARIO) throw new Error('This is too large for the editor.');
    openScenario(await file.text());
  };
  const takeFile = (event: DragEvent): void => {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    event.stopPropagation(); // the editor would insert the file into its text
    open(file).catch((problem: Error) => (notice.value = `${file.name}: ${problem.message}`));
  };
  addEventListener('drop', takeFile, true);
  for (const name of ['dragover', 'drop']) addEventListener(name, (event) => event.preventDefault());
}

async function isTrace(file: File): Promise<boolean> {
  return (await file.slice(0, 200).text()).includes('"bellwether-trace"');
}

async function compareWithFile(file: File): Promise<void> {
  if (traces.value.length === 0) throw new Error('There is no run to compare it with.');
  const bytes = file.stream();
  const packed = file.name.endsWith('.gz');
  const fresh = await readTrace(packed ? bytes.pipeThrough(new DecompressionStream('gzip')) : bytes, (records) => {
    notice.value = `Reading ${file.name}: ${records.toLocaleString('en')} records …`;
  });
  const kept = accounts.value[0]!;
  current.value = 0;
  accounts.value = [kept, { name: file.name, repeat: '', explanations: [], comparison: kept.comparison }];
  traces.value = [traces.value[0]!, fresh];
  detailed.value = true;
  tab.value = 'compare';
  showRecordOf(0, firstDifferenceAt.value);
  notice.value = `Compared with ${file.name}.`;
}
