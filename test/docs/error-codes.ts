import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

const errorFactories = new Set([
  'Fault',
  'refusal',
  'refuseToken',
  'roundRefusal',
  'programmeRefusal',
  'recordRefusal',
]);
const codeTypes = new Set(['FaultCode', 'FailureReason', 'Doubt']);
const codePattern = /^(?!MER_)[A-Z][A-Z0-9]*(_[A-Z0-9]+)*$/; // MER_ERR_… are Mercurius’ own

/**
 * Lists every error code that the source files in these folders pass to a function that builds a refusal or a fault.
 */
export function errorCodes(root: string, folders: readonly string[]): string[] {
  const codes = new Set<string>();
  for (const folder of folders)
    for (const name of readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }))
      if (/(?<!\.spec|\.fixture)\.ts$/.test(name) && !name.includes('testing/'))
        collect(
          ts.createSourceFile(name, readFileSync(join(root, folder, name), 'utf8'), ts.ScriptTarget.ES2022),
          codes,
        );
  return [...codes].sort();
}

function collect(node: ts.Node, codes: Set<string>): void {
  // A question about a list has a code too, but is no error.
  if (ts.isNewExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 'Unanswered') return;
  for (const literal of candidates(node))
    if (ts.isStringLiteral(literal) && codePattern.test(literal.text)) codes.add(literal.text);
  ts.forEachChild(node, (child) => collect(child, codes));
}

/** The expressions in `node` that may be a code: `refusal('CODE')`, `new Fault('CODE', …)`, `{ code: 'CODE' }`, a union of codes. */
function candidates(node: ts.Node): readonly ts.Node[] {
  if (ts.isCallExpression(node) || ts.isNewExpression(node))
    return ts.isIdentifier(node.expression) && errorFactories.has(node.expression.text)
      ? [...listBranches(node.arguments?.[0]), ...listBranches(node.arguments?.[1])]
      : [];
  if (ts.isPropertyAssignment(node) && ts.isIdentifier(node.name) && node.name.text === 'code')
    return listBranches(node.initializer);
  if (ts.isTypeAliasDeclaration(node) && codeTypes.has(node.name.text) && ts.isUnionTypeNode(node.type))
    return node.type.types.map((member) => (ts.isLiteralTypeNode(member) ? member.literal : member));
  return [];
}

const listBranches = (code: ts.Expression | undefined): readonly ts.Node[] => {
  if (!code) return [];
  return ts.isConditionalExpression(code) ? [code.whenTrue, code.whenFalse] : [code];
};
