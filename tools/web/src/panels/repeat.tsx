// The command that makes the run again.
import type { JSX } from 'preact';
import { shownText } from '../play/state';
import { linkedScenario, current, shownAccount } from '../report/state';
import { Copy } from './copy';
import { download, scenarioText } from './export';

/** As it was typed, if the page has run it. */
function save(name: string): void {
  const isTyped = linkedScenario.value !== '' && current.value === 0;
  download(isTyped ? shownText.value : scenarioText(), name, 'application/yaml');
}

export function Repeat(): JSX.Element | null {
  const { repeat, save_as: name } = shownAccount.value!;
  if (repeat === '') return null;
  return (
    <p class="repeat">
      {name !== undefined && <button class="small" onClick={() => save(name)}>Save {name}</button>}
      <span class="quiet">{name === undefined ? 'Run it again:' : ' and run it again:'}</span>{' '}
      <code>{repeat}</code> <Copy text={repeat} label="Copy the command" />
    </p>
  );
}
