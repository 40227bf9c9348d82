// A rule returns a refusal, or undefined if it is met. So `if (mayApprove(…))` reads as the opposite of what it does.
// Only the types show which functions are rules, and loading them takes too long for every change.
import { relative, resolve } from 'node:path';
import ts from 'typescript';

const root = resolve(__dirname, '../..');
const { SyntaxKind } = ts;
const comparisons = [SyntaxKind.EqualsEqualsEqualsToken, SyntaxKind.ExclamationEqualsEqualsToken];

function loadDomain() {
  const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => undefined };
  const { fileNames, options } = ts.getParsedCommandLineOfConfigFile(resolve(root, 'tsconfig.json'), {}, host)!;
  const files = fileNames.filter(
    (name) => name.includes('libs/domain/') && !/\.spec\.|\.fixture\.|\/testing\//.test(name),
  );
  const program = ts.createProgram(files, options);
  return { checker: program.getTypeChecker(), sources: files.map((name) => program.getSourceFile(name)!) };
}

function isUsedAsCondition(call: ts.Node): boolean {
  const { parent } = call;
  if (ts.isIfStatement(parent) || ts.isPrefixUnaryExpression(parent)) return true;
  if (ts.isConditionalExpression(parent)) return parent.condition === call;
  if (ts.isBinaryExpression(parent)) return comparisons.includes(parent.operatorToken.kind);
  return (
    ts.isArrowFunction(parent) &&
    ts.isCallExpression(parent.parent) &&
    /\.(some|every|filter)$/.test(parent.parent.expression.getText())
  );
}

function listCalls(node: ts.Node, calls: ts.CallExpression[] = []): ts.CallExpression[] {
  if (ts.isCallExpression(node) && ts.isIdentifier(node.expression)) calls.push(node);
  ts.forEachChild(node, (child) => void listCalls(child, calls));
  return calls;
}

it('A rule is a condition only through isAllowed, or under a name that ends in "Refusal"', () => {
  const { checker, sources } = loadDomain();
  const returnsRefusal = (call: ts.Node) =>
    /^Refusal(<.*>)? \| undefined$/.test(checker.typeToString(checker.getTypeAtLocation(call)));
  const conditions = sources.flatMap((source) => listCalls(source).filter(isUsedAsCondition)).filter(returnsRefusal);
  const misleading = conditions.filter((call) => !/[rR]efusal$/.test(call.expression.getText()));

  expect(conditions.length).toBeGreaterThan(0);
  expect(misleading.map((call) => `${relative(root, call.getSourceFile().fileName)}: ${call.getText()}`)).toEqual([]);
});
