// Keyboard commands of the page. Keys in text fields, and keys that a button or the table handles, are ignored here.
import { COMMANDS } from './commands';
import { trace } from './state';

const byKey = new Map(COMMANDS.flatMap((command) => command.keys.map((key) => [key, command] as const)));

function isTaken(event: KeyboardEvent): boolean {
  const target = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey) return true;
  if (target.closest('dialog[open]')) return true;
  if (target.closest('input, select, textarea, .workbench') || trace.value === null) return true;
  const acts = event.key === ' ' && target.closest('button, summary, a, [role=grid]') !== null;
  const moves = event.key.startsWith('Arrow') && target.closest('[role=grid], [role=tab], [role=separator]') !== null;
  return acts || moves;
}

/** Returns a function that removes the handler. */
export function listen(): () => void {
  const act = (event: KeyboardEvent): void => {
    const command = byKey.get(event.key);
    if (command === undefined || event.defaultPrevented || isTaken(event)) return;
    event.preventDefault();
    command.run();
  };
  addEventListener('keydown', act);
  return () => removeEventListener('keydown', act);
}
