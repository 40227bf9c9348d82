// Finds the keys of texts that the product's source uses.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/** A call of `t` or `t.rich` whose values are written in place. */
export interface Call {
  readonly place: string;
  readonly patterns: readonly RegExp[];
  readonly values: readonly string[];
}

const root = join(__dirname, '../../..');

function nodesOf(file: string): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => void (nodes.push(node), node.forEachChild(visit));
  visit(ts.createSourceFile(file, readFileSync(join(root, file), 'utf8'), ts.ScriptTarget.Latest, true));
  return nodes;
}

/** All of the console, and the other files that call `t`. */
const nodes = ['apps', 'libs']
  .flatMap((top) => readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((one) => join(top, one)))
  .filter((file) => /(?<!\.spec|\.fixture|\.d)\.tsx?$/.test(file))
  .filter((file) => /^apps.console/.test(file) || /\bt(\.\w+)?\(/.test(readFileSync(join(root, file), 'utf8')))
  .flatMap(nodesOf);

const escaped = (text: string): string => text.replace(/[^\w]/g, '\\$&');

/** The keys that an expression can stand for. A template such as `role.${role}` has to begin with a part of the key. */
function patternsOf(node: ts.Node): RegExp[] {
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(patternsOf);
  if (ts.isStringLiteralLike(node)) return [new RegExp(`^${escaped(node.text)}$`)];
  if (!ts.isTemplateExpression(node) || !/^\w+\./.test(node.head.text)) return [];
  const parts = [node.head, ...node.templateSpans.map(({ literal }) => literal)];
  return [new RegExp(`^${parts.map(({ text }) => escaped(text)).join('[\\w-]+')}$`)];
}

const isCallOf = (node: ts.Node, callee: RegExp): node is ts.CallExpression =>
  ts.isCallExpression(node) && callee.test(node.expression.getText());

/** The keys after a prefix that is given to `t.labels`, or to a component as `textsAt`. */
function prefixesIn(node: ts.Node): RegExp[] {
  const after = (prefix: ts.Node, rest: string) => patternsOf(prefix).map(({ source }) => source.slice(0, -1) + rest);
  if (isCallOf(node, /\bt\.labels$/)) return after(node.arguments[0]!, '\\.\\w+$').map((one) => new RegExp(one));
  if (!ts.isJsxAttribute(node) || node.name.getText() !== 'textsAt') return [];
  return after(node.initializer!, '\\.(\\w+\\.)?(title|submit|help)$').map((one) => new RegExp(one));
}

const literals = new Set(nodes.filter(ts.isStringLiteralLike).map(({ text }) => text));
const patterns = [...nodes.filter(ts.isTemplateExpression).flatMap(patternsOf), ...nodes.flatMap(prefixesIn)];

/** The twin of a text for a consortium's book is used wherever that text is. */
export function isUsed(keyOrTwin: string): boolean {
  const key = keyOrTwin.replace(/^inConsortium\./, '');
  return literals.has(key) || patterns.some((pattern) => pattern.test(key));
}

export const calls: readonly Call[] = nodes.flatMap((node) => {
  if (!isCallOf(node, /\bt(\.rich)?$/)) return [];
  const [key, values = ts.factory.createObjectLiteralExpression()] = node.arguments;
  if (!ts.isObjectLiteralExpression(values) || values.properties.some(ts.isSpreadAssignment)) return [];
  const names = values.properties.map(({ name }) => name!.getText());
  return { place: node.getSourceFile().fileName, patterns: patternsOf(key!), values: names };
});
