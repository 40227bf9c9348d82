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

function parseNodes(file: string): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile(file, readFileSync(join(root, file), 'utf8'), ts.ScriptTarget.Latest, true));
  return nodes;
}

/** The syntax nodes of all source files of the console, and of the other source files that call `t`. */
const nodes = ['apps', 'libs']
  .flatMap((top) => readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((name) => join(top, name)))
  .filter((file) => /(?<!\.spec|\.fixture|\.d)\.tsx?$/.test(file))
  .filter((file) => /^apps.console/.test(file) || /\bt(\.\w+)?\(/.test(readFileSync(join(root, file), 'utf8')))
  .flatMap(parseNodes);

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

/** Matches the keys that begin with a prefix and go on as the pattern `rest` says. */
function patternsWithPrefix(prefix: ts.Node, rest: string): RegExp[] {
  // The slice removes the "$" at the end of the prefix's pattern.
  return patternsOf(prefix).map(({ source }) => new RegExp(source.slice(0, -1) + rest));
}

/** Matches the keys below a prefix that is passed to `t.labels`, or to a component as `textsAt`. */
function prefixesIn(node: ts.Node): RegExp[] {
  if (isCallOf(node, /\bt\.labels$/)) return patternsWithPrefix(node.arguments[0]!, '\\.\\w+$');
  if (!ts.isJsxAttribute(node) || node.name.getText() !== 'textsAt') return [];
  return patternsWithPrefix(node.initializer!, '\\.(\\w+\\.)?(title|submit|help)$');
}

/** Returns a test of whether a key is used in one of the files that `isWanted` accepts. */
export function createUsageTest(isWanted: (file: string) => boolean) {
  const wanted = nodes.filter((node) => isWanted(node.getSourceFile().fileName));
  const literals = new Set(wanted.filter(ts.isStringLiteralLike).map(({ text }) => text));
  const patterns = [...wanted.filter(ts.isTemplateExpression).flatMap(patternsOf), ...wanted.flatMap(prefixesIn)];
  return (fullKey: string): boolean => {
    // A key "inConsortium.x" has the wording of "x" for a consortium's book. It counts as used wherever "x" is.
    const key = fullKey.replace(/^inConsortium\./, '');
    return literals.has(key) || patterns.some((pattern) => pattern.test(key));
  };
}

export const isUsed = createUsageTest(() => true);

export const calls: readonly Call[] = nodes.flatMap((node) => {
  if (!isCallOf(node, /\bt(\.rich)?$/)) return [];
  const [key, values = ts.factory.createObjectLiteralExpression()] = node.arguments;
  if (!ts.isObjectLiteralExpression(values) || values.properties.some(ts.isSpreadAssignment)) return [];
  const names = values.properties.map(({ name }) => name!.getText());
  return { place: node.getSourceFile().fileName, patterns: patternsOf(key!), values: names };
});
