// Faults by hand. A click into the diagram, or a selected record, fills in the moment and the node or link.
import { useState } from 'preact/hooks';
import { cursor, detailed, pointed, traces } from '../report/state';
import { NOBODY } from '../trace/trace';
import { addFault } from './actions';

/** `peer` is undefined for all links of the node. */
const FAULTS: Record<string, (node: string, peer?: string) => string> = {
  Crash: (node) => `crash: ${node}`,
  Pause: (node) => `pause: ${node}`,
  Cut: (node, peer) => (peer ? `cut: {from: ${node}, to: ${peer}, both: true}` : `isolate: ${node}`),
  Slow: (node, peer = 'all') => `link: {from: ${node}, to: ${peer}, both: true, latency: 500ms}`,
};

function strike(event: MouseEvent): void {
  const { form, value } = event.currentTarget as HTMLButtonElement;
  const isRepeated = event.detail > 1; // of a double click; the run of the first may have moved the cursor
  if (isRepeated || !form!.reportValidity()) return;
  const fields = new FormData(form!);
  const name = (field: string) => traces.value[0]!.nodes[Number(fields.get(field) ?? NOBODY)];
  const action = FAULTS[value]!(name('node')!, name('peer'));
  const lasts = fields.get('for') === '' ? '' : `, for: ${fields.get('for')}`;
  void addFault(`{at: ${Number(fields.get('at'))}s, ${action}${lasts}}`);
}

/** At 0 s no node has done anything yet, so a fault strikes in the middle of the run unless the cursor is set. */
function openForm(): void {
  cursor.value ||= Math.floor(traces.value[0]!.until / 2e9) * 1e9;
  pointed.value = { ...pointed.value };
}

/** Without the details, the form waits until a node is pointed at. */
export function Strike() {
  const [untouched] = useState(pointed.value);
  if (detailed.value || pointed.value !== untouched) return <FaultForm />;
  return (
    <p class="strike">
      <button onClick={openForm}>Add a fault</button>
      <span class="quiet">or click a lane where it should fail</span>
    </p>
  );
}

function FaultForm() {
  const { nodes, until } = traces.value[0]!; // the run of the scenario in the editor
  const node = Math.min(pointed.value.node, nodes.length - 1);
  const peer = pointed.value.peer < nodes.length && pointed.value.peer !== node ? pointed.value.peer : NOBODY;
  const options = nodes.map((name, lane) => <option key={name} value={lane}>{name}</option>);
  const number = (event: Event) => Number((event.target as HTMLInputElement).value);
  return (
    <form class="strike" aria-label="Add a fault" onSubmit={(event) => event.preventDefault()}>
      <b>{detailed.value ? 'Click a node or an arrow:' : 'Add a fault:'}</b>
      <label>
        at{' '}
        <input
          name="at" type="number" required min={0} max={until / 1e9} step="any"
          value={Math.floor(cursor.value / 1e6) / 1e3}
          onChange={(event) => (cursor.value = Math.round(number(event) * 1e9))}
        />{' '}
        s
      </label>
      <select name="node" aria-label="Node" value={node} onChange={(e) => (pointed.value = { node: number(e), peer })}>
        {options}
      </select>
      <select name="peer" aria-label="Link" value={peer} onChange={(e) => (pointed.value = { node, peer: number(e) })}>
        <option value={NOBODY}>all its links</option>
        {nodes.map((name, lane) => <option key={name} value={lane} disabled={lane === node}>link to {name}</option>)}
      </select>
      <select name="for" aria-label="How long">
        {['5s', '1s', '15s', ''].map((time) => <option key={time} value={time}>for {time || 'ever'}</option>)}
      </select>
      <div class="group">
        {Object.keys(FAULTS).map((name) => (
          <button key={name} type="button" value={name} onClick={strike}>{name}</button>
        ))}
      </div>
    </form>
  );
}
