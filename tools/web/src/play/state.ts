// The state of the playground as signals; its text is in text.ts, and the run that it shows in report/state.ts.
import { signal } from '@preact/signals';
import type { Tour } from './tours';

/** Whether the editor is open; in a report it is closed at first. */
export const editing = signal(false);
/** The reader has given the room of the editor to the details of the run. */
export const editorHidden = signal(false);
/** The scenario of the run that is shown. */
export const shownText = signal('');
/** The work that goes on; null: none. */
export const task = signal<AbortController | null>(null);
/** How far that work is. */
export const progress = signal('');
/** What the last work has come to. */
export const outcome = signal('');
export const tour = signal<{ of: Tour; step: number } | null>(null);
