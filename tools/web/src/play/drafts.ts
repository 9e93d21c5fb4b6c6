// The texts that the user has written, in the storage of the browser. Each has a key of its own, and a page writes
// only to keys that it has made, so that two tabs never overwrite each other.
import { signal } from '@preact/signals';

export interface Draft {
  key: string;
  text: string;
  /** When it was last changed, in ms since 1970. */
  changed: number;
}

const PREFIX = 'bellwether-draft-';
const OWN_PREFIX = `${PREFIX}${Math.random().toString(36).slice(2)}-`;
let made = 0;

/** The newest first. */
export const drafts = signal<Draft[]>([]);
/** Those that the storage has refused, since it is full or forbidden. They last as long as the page. */
export const unstored = signal<Draft[]>([]);

export const newKey = (): string => `${OWN_PREFIX}${++made}`;
export const isOwnKey = (key: string): boolean => key.startsWith(OWN_PREFIX);

function storedKeys(): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(PREFIX));
  } catch {
    return [];
  }
}

/** Other pages on the disk share the storage, so an entry may be anything. */
function storedDraft(key: string): Draft[] {
  try {
    const { text, changed } = JSON.parse(localStorage.getItem(key)!) as Draft;
    return typeof text === 'string' ? [{ key, text, changed }] : [];
  } catch {
    return [];
  }
}

export function readDrafts(): void {
  const keys = storedKeys().filter((key) => !unstored.value.some((draft) => draft.key === key));
  const all = [...unstored.value, ...keys.flatMap(storedDraft)];
  drafts.value = all.sort((a, b) => b.changed - a.changed);
}

/** A blank text deletes the draft. */
export function storeDraft(key: string, text: string): void {
  const [isBlank, changed] = [text.trim() === '', Date.now()];
  unstored.value = unstored.value.filter((draft) => draft.key !== key);
  try {
    if (isBlank) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify({ text, changed }));
  } catch {
    if (!isBlank) unstored.value = [...unstored.value, { key, text, changed }];
  }
  readDrafts();
}

export function watchDrafts(): void {
  readDrafts();
  addEventListener('storage', readDrafts);
  addEventListener('beforeunload', (event) => unstored.value.length > 0 && event.preventDefault());
}
