// The scenario in the editor, and the only two ways to change it. Neither loses what the user has written.
import { computed, signal } from '@preact/signals';
import { drafts, isOwnKey, newKey, storeDraft } from './drafts';
import { noteInVisit } from './visit';

const MUCH = 100; // characters; or else half of the text

const content = signal('');
export const text = computed(() => content.value);
/** The key of the draft in the editor; '' if that holds an example, a link or the like, as it came. */
export const draftKey = signal('');
/** The texts before and after each `openText`, to which undo and redo lead. */
const opened = new Set<string>();

/** As the editor would hold it. */
export const withPlainLines = (file: string): string => file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');

export const wasOpened = (scenario: string): boolean => opened.has(scenario);

function set(scenario: string, key: string): void {
  if (key !== draftKey.value) noteInVisit({ draft: key });
  draftKey.value = key;
  content.value = scenario;
}

/** Puts another scenario into the editor. The one before it stays among the drafts, if the user wrote it. */
export function openText(scenario: string): void {
  opened.add(content.value).add(scenario);
  set(scenario, drafts.value.find((draft) => draft.text === scenario)?.key ?? '');
}

/** A change by the user, with keys or a button. One that removes much of the text at once begins a new draft. */
export function editText(scenario: string): void {
  if (scenario === content.value) return;
  const continues = isOwnKey(draftKey.value) && !removesMuch(content.value, scenario);
  const key = continues ? draftKey.value : newKey();
  storeDraft(key, scenario);
  set(scenario, key);
}

function removesMuch(old: string, fresh: string): boolean {
  const most = Math.min(old.length, fresh.length);
  let [head, tail] = [0, 0];
  while (head < most && old[head] === fresh[head]) ++head;
  while (head + tail < most && old.at(-1 - tail) === fresh.at(-1 - tail)) ++tail;
  return old.length - head - tail > Math.min(MUCH, Math.max(old.length / 2, 1));
}
