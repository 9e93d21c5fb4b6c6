// The kinds of records, in the order of the program; columns hold their numbers.
import table from '../../../runs/trace/records.json';

export type KindName = Exclude<keyof typeof table.kinds, 'header' | 'end'>;

export const KINDS = Object.keys(table.kinds).filter((name) => name !== 'header' && name !== 'end') as KindName[];

export const KIND = Object.fromEntries(KINDS.map((name, number) => [name, number])) as Record<KindName, number>;

/** What a kind of records means, in a sentence. */
export const meaningOf = (kind: string): string =>
  (table.kinds as Record<string, { meaning: string }>)[kind]?.meaning ?? '';

/** A kind that this page does not know, from a newer program. It is shown, but nothing is concluded from it. */
export const OTHER = 255;
