// Which keys and values fit at a place of a scenario, and what they mean: from the JSON Schema that the program prints.
import file from '../../../../scenarios/schema.json';

export interface Schema {
  type?: string | string[];
  description?: string;
  properties?: Record<string, Schema>;
  definitions?: Record<string, Schema>;
  items?: Schema;
  anyOf?: Schema[];
  allOf?: Schema[];
  $ref?: string;
  enum?: unknown[];
  examples?: unknown[];
}

const ROOT = file as Schema;
const TOKEN = /\n|(?:^|[ \t])#.*|["']?([\w-]+)["']?:(?=\s|$)|"(?:[^"\\\n]|\\.)*"|[{}[\],]|[^\s{}[\],]+/gm;

/**
 * The keys that lead to the end of `before`, and whether a value comes there, or a key. Text that is being typed is
 * no YAML yet, so this follows indents and braces and does not parse.
 */
export function placeAfter(before: string): { path: string[]; inValue: boolean } {
  let blocks: { column: number; key: string }[] = [];
  const flows: { map: boolean; key?: string | undefined }[] = [];
  let [line, inValue] = [0, false];
  const leaveAt = (at: number) => (blocks = blocks.filter(({ column }) => column < at - line));
  for (const { 0: token, 1: key, index } of before.matchAll(TOKEN)) {
    const flow = flows.at(-1);
    if (token === '\n') [line, inValue] = [index + 1, false];
    else if (token === '{' || token === '[') flows.push({ map: token === '{' });
    else if (token === '}' || token === ']') flows.pop();
    else if (flow !== undefined) flow.key = token === ',' ? undefined : (key ?? flow.key);
    else if (key !== undefined && !inValue) {
      leaveAt(index).push({ column: index - line, key });
      inValue = true;
    }
  }
  const flow = flows.at(-1);
  if (flow !== undefined) inValue = !flow.map || flow.key !== undefined;
  else if (!inValue) leaveAt(before.length);
  return { path: [...blocks, ...flows].flatMap(({ key }) => key ?? []), inValue };
}

/** It, its alternatives, and its items if it is a list. */
function formsOf(schema: Schema): Schema[] {
  const named = ROOT.definitions![schema.$ref?.split('/').at(-1) ?? ''];
  const inner = [named, schema.items, ...(schema.anyOf ?? []), ...(schema.allOf ?? [])];
  return [schema, ...inner.flatMap((one) => (one === undefined ? [] : formsOf(one)))];
}

function formsAt(path: string[]): Schema[] {
  const enter = (forms: Schema[], key: string) => forms.flatMap((one) => one.properties?.[key] ?? []).flatMap(formsOf);
  return path.reduce(enter, [ROOT]);
}

export function keysAt(path: string[]): string[] {
  return [...new Set(formsAt(path).flatMap((one) => Object.keys(one.properties ?? {})))];
}

export function valuesAt(path: string[]): string[] {
  const values = formsAt(path).flatMap((one) => one.enum ?? one.examples ?? []);
  return [...new Set(values.filter((value) => typeof value !== 'object').map(String))];
}

/** Whether a word that `valuesAt` does not list can be right there, such as the name of a node. */
export function takesOtherWords(path: string[]): boolean {
  return formsAt(path).some((one) => one.type?.includes('string') && one.enum === undefined);
}

/** '' for an unknown key. */
export function meaningAt(path: string[]): string {
  return [...new Set(formsAt(path).flatMap((one) => one.description ?? []))].slice(0, 2).join(' ');
}
