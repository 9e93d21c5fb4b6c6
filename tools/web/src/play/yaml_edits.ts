// Small changes of a scenario's text that leave its comments and its layout alone.
import { yamlLanguage } from '@codemirror/lang-yaml';
import type { SyntaxNode } from '@lezer/common';

const splice = (text: string, from: number, to: number, put: string) => text.slice(0, from) + put + text.slice(to);

function rootOf(text: string): SyntaxNode | null {
  const document = yamlLanguage.parser.parse(text).topNode.getChild('Document');
  return document?.getChild('BlockMapping') ?? document?.getChild('FlowMapping') ?? null;
}

function pairOf(text: string, key: string): SyntaxNode | undefined {
  const named = new RegExp(`^["']?${key}["']?\\s*:`);
  return rootOf(text)?.getChildren('Pair').find(({ from, to }) => named.test(text.slice(from, to)));
}

/** Where the first key or dash of a block is. */
const startOf = (text: string, { from }: SyntaxNode) => from + text.slice(from).search(/\S/);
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
  if (root === null) return `${text}\n${block}\n`;
  if (root.name === 'BlockMapping') return appendTo(text, root, block);
  return splice(text, root.from + 1, root.from + 1, `${flow}, `);
}

export function withSeed(text: string, seed: number): string {
  const pair = pairOf(text, 'seed');
  return pair === undefined ? withPair(text, `seed: ${seed}`) : splice(text, pair.from, pair.to, `seed: ${seed}`);
}

/** It becomes the last one, so the others keep their numbers. `fault`: "{at: 1s, crash: n1}". */
export function withFault(text: string, fault: string): string {
  const pair = pairOf(text, 'faults');
  if (pair === undefined) return withPair(text, `faults: [${fault}]`, `faults:\n  - ${fault}`);
  const block = pair.getChild('BlockSequence');
  if (block !== null) return appendTo(text, block, `- ${fault}`);
  const last = pair.getChild('FlowSequence')?.getChildren('Item').at(-1);
  if (last !== undefined) return splice(text, last.to, last.to, `, ${fault}`);
  return splice(text, pair.from, pair.to, `faults: [${fault}]`);
}
