// Small changes of a scenario's text that leave its comments and its layout alone. Where that is not possible, they
// throw an Error with a message for people.
import { yamlLanguage } from '@codemirror/lang-yaml';
import type { SyntaxNode } from '@lezer/common';

const splice = (text: string, from: number, to: number, put: string) => text.slice(0, from) + put + text.slice(to);

function rootOf(text: string): SyntaxNode {
  const documents = yamlLanguage.parser.parse(text).topNode.getChildren('Document');
  const root = documents.map((one) => one.getChild('BlockMapping') ?? one.getChild('FlowMapping')).find(Boolean);
  if (!root) throw new Error('The scenario is no plain list of keys.');
  return root;
}

function pairOf(text: string, key: string): SyntaxNode | undefined {
  const named = new RegExp(`^(\\? +)?["']?${key}["']?\\s*:`);
  return rootOf(text).getChildren('Pair').find(({ from, to }) => named.test(text.slice(from, to)));
}

/** undefined: nothing follows the colon. */
function valueOf(pair: SyntaxNode): SyntaxNode | undefined {
  let value = pair.getChild(':')?.nextSibling;
  while (value?.name === 'Comment') value = value.nextSibling;
  return value ?? undefined;
}

/** Where the first key or dash of a block is. */
const startOf = (text: string, { from }: SyntaxNode) => from + /^(\s|#.*)*/.exec(text.slice(from))![0].length;
const indentAt = (text: string, at: number) => ' '.repeat(at - text.slice(0, at).lastIndexOf('\n') - 1);

/** Adds a line behind the one in which a block ends, indented as the block is. */
function appendTo(text: string, block: SyntaxNode, line: string): string {
  const last = text.slice(0, block.to).trimEnd().length;
  const end = `${text}\n`.indexOf('\n', last);
  return splice(text, end, end, `\n${line}`.replaceAll('\n', `\n${indentAt(text, startOf(text, block))}`));
}

/** `flow`: the pair for a file in braces; `block`: for all others. */
function withPair(text: string, flow: string, block = flow): string {
  const root = rootOf(text);
  if (root.name === 'BlockMapping') return appendTo(text, root, block);
  return splice(text, root.from + 1, root.from + 1, `${flow}, `);
}

export function withSeed(text: string, seed: number): string {
  const pair = pairOf(text, 'seed');
  if (pair === undefined) return withPair(text, `seed: ${seed}`);
  const value = valueOf(pair);
  if (!value?.name.endsWith('Literal')) throw new Error("'seed' is no plain number.");
  return splice(text, value.from, value.to, String(seed));
}

/**
 * It becomes the last one, so the others keep their numbers; the text stays if it has this fault already.
 * `fault`: "{at: 1s, crash: n1}".
 */
export function withFault(text: string, fault: string): string {
  const pair = pairOf(text, 'faults');
  if (pair === undefined) {
    if (pairOf(text, '<<') !== undefined) throw new Error("A new 'faults' would hide those that '<<' brings in.");
    return withPair(text, `faults: [${fault}]`, `faults:\n  - ${fault}`);
  }
  const list = valueOf(pair);
  const colon = pair.getChild(':')!.to;
  if (list === undefined) return splice(text, colon, colon, ` [${fault}]`);
  if (!list.name.endsWith('Sequence')) throw new Error("'faults' is no plain list, without anchor, alias or tag.");
  const items = list.getChildren('Item');
  if (items.some(({ from, to }) => text.slice(from, to).trim() === fault)) return text;
  if (list.name === 'BlockSequence') return appendTo(text, list, `- ${fault}`);
  const end = items.at(-1)?.to ?? list.from + 1;
  return splice(text, end, end, items.length > 0 ? `, ${fault}` : fault);
}
