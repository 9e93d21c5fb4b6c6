// Records as English sentences: "n3 delivers n1:7 as #12". The program fills in the same templates in the same way;
// tools/runs/trace/record_text.hpp describes them.
import table from '../../../runs/trace/records.json';

type Fields = Record<string, unknown>;

/** The names of events by their ids. */
type Names = ReadonlyMap<string, string>;

const MOST = 6; // items of a list; a longer one is cut
const OF_EVENTS = ['depends_on', 'waits_for', 'rejects']; // fields with ids of other events

/** Of a record as it stands in a trace. `node` may be a list: "n1 and n2 crash". */
export function recordText(record: Fields, names: Names = new Map()): string {
  return fill(templateOf(record), valuesOf(record, names));
}

/** Without the node, for places that show it beside the text: "delivers n1:7 as #12". */
export function predicateText(record: Fields, names: Names): string {
  return fill(templateOf(record).replace(/^\{(node|to)\}:? /, ''), valuesOf(record, names));
}

/** What the fields of a template stand for. Events go by their names; `id` is the id of a named one. */
function valuesOf(record: Fields, names: Names): Fields {
  const values: Fields = { ...record, ...packetOf(record) };
  if (hasValue(record.event) && hasValue(record.name)) Object.assign(values, { event: record.name, id: record.event });
  for (const field of OF_EVENTS)
    if (hasValue(record[field])) values[field] = ([record[field]].flat() as string[]).map((id) => names.get(id) ?? id);
  return values;
}

/** The packet of a server has its sockets and its text in its body. */
export function packetOf(record: Fields): { sockets?: string; text?: string } {
  const { sockets, text, type } = (record.body ?? {}) as Fields;
  if (typeof sockets !== 'string' || type !== undefined) return {};
  return typeof text === 'string' ? { sockets, text } : { sockets };
}

function templateOf(record: Fields): string {
  const texts = (table.kinds as Record<string, { text: object }>)[record.kind as string]?.text ?? {};
  const found = Object.entries(texts).find(([condition]) => holds(condition, record));
  return (found?.[1] as string | undefined) ?? `{node}: ${record.kind}`; // a trace of a newer program
}

function holds(condition: string, record: Fields): boolean {
  const [field, value] = condition.split('=') as [string, string?];
  if (condition === 'else') return true;
  return hasValue(record[field]) && (value === undefined || valueText(field, record[field]) === value);
}

const hasValue = (value: unknown): boolean => Boolean(value) && !(Array.isArray(value) && value.length === 0);

function fill(template: string, record: Fields): string {
  const several = Array.isArray(record.node) && record.node.length > 1;
  const isComplete = (part: string) => [...part.matchAll(/\{(\w+)\}/g)].every(([, field]) => hasValue(record[field!]));
  return template
    .replace(/\[([^\]]*)\]/g, (_, part: string) => (isComplete(part) ? part : ''))
    .replace(/<([^|]*)\|([^>]*)>/g, several ? '$2' : '$1')
    .replace(/\{(\w+)\}/g, (_, field: string) => valueText(field, record[field]));
}

function valueText(field: string, value: unknown): string {
  if (value === undefined) return '';
  if (Array.isArray(value)) return listText(value);
  if (field === 'phi_milli') return (Math.floor((value as number) / 100) / 10).toFixed(1);
  if (field === 'waited') return `${(Math.floor((value as number) / 1e6) / 1e3).toFixed(3)} s`;
  if (typeof value === 'object') return JSON.stringify(value);
  return field === 'step' ? String(value).replaceAll('_', ' ') : String(value);
}

export function listText(items: string[]): string {
  if (items.length > MOST) return `${items.slice(0, MOST - 2).join(', ')} and ${items.length - MOST + 2} more`;
  return [items.slice(0, -1).join(', '), ...items.slice(-1)].filter((part) => part !== '').join(' and ');
}
