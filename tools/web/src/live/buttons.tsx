// The keys of the terminal of `bellwether city`, for a page that was opened with the secret that it has printed.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { connection, status } from './state';

const allowed = signal(false);
const problem = signal('');
/** The node that the button has just killed. A successor leads within milliseconds; a second click is not for it. */
const victim = signal<string | null>(null);
const SECOND_CLICK = 2000; // ms

const secret = (): string | null => new URLSearchParams(location.hash.slice(1)).get('secret');

async function post(action: string): Promise<boolean> {
  const request = { method: 'POST', headers: { Authorization: `Bearer ${secret()}` } };
  const answer = await fetch(`city/${action}`, request).catch(() => null);
  if (answer === null) problem.value = 'The node does not answer.';
  else problem.value = answer.ok ? '' : 'For the buttons, open the address that bellwether city has printed.';
  return answer?.ok ?? false;
}

export async function checkSecret(): Promise<void> {
  allowed.value = secret() !== null && (await post('check-secret'));
}

async function kill(node: string): Promise<void> {
  if (victim.value !== null) return;
  victim.value = node;
  setTimeout(() => (victim.value = null), SECOND_CLICK);
  if (!(await post(`kill-leader?node=${node}`))) victim.value = null;
}

export function CityButtons(): JSX.Element {
  const isLive = connection.value === 'live';
  const target = isLive && victim.value === null ? status.value!.condition.leader : null;
  return (
    <>
      {allowed.value && (
        <p class="controls">
          <button disabled={target === null} onClick={() => void kill(target!)}>
            {victim.value === null ? 'Kill the leader' : `${victim.value} is killed`}
            {target !== null && ` (${target})`}
          </button>
          <button disabled={!isLive} onClick={() => void post('crash-car')}>Crash a car</button>
        </p>
      )}
      {problem.value !== '' && <p class="bad" role="alert">{problem.value}</p>}
    </>
  );
}
