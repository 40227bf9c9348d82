// Finds what scripts use and the oldest browsers lack. Linters see only global names. With TypeScript's types, a member
// such as `form.requestSubmit` is found too.
import { relative } from 'node:path';
import ts from 'typescript';
import { listBrowsersWithout, mdn } from './support.mjs';

const findClass = (name) => mdn.api[name] ?? mdn.javascript.builtins[name];

/** The names of a type and of all that it extends. */
function listClassNames(type) {
  if (type.isUnionOrIntersection()) return type.types.flatMap(listClassNames);
  const bases = (type.target ?? type).getBaseTypes() ?? [];
  return [type.symbol?.name.replace(/^Readonly|Constructor$/, ''), ...bases.flatMap(listClassNames)];
}

function findMember(checker, owner, name) {
  const type = checker.getApparentType(checker.getTypeAtLocation(owner).getNonNullableType());
  const members = listClassNames(type).map((className) => findClass(className)?.[name]);
  return members.find(Boolean) ?? findClass(owner.getText())?.[`${name}_static`];
}

/** The entry in MDN's data for the name at this place. */
function findNamedFeature(program, node) {
  const checker = program.getTypeChecker();
  const { parent, text } = node;
  if (ts.isPropertyAccessExpression(parent) && parent.name === node)
    return findMember(checker, parent.expression, text);
  if (ts.isBindingElement(parent) && ts.isObjectBindingPattern(parent.parent))
    return findMember(checker, parent.parent, text);
  const source = checker.getSymbolAtLocation(node)?.valueDeclaration?.getSourceFile();
  if (!source || !program.isSourceFileDefaultLibrary(source)) return undefined;
  return findClass(text) ?? mdn.api.Window[text];
}

function findFeature(program, node) {
  if (ts.isIdentifier(node)) return findNamedFeature(program, node);
  if (ts.isStringLiteral(node) && node.text.includes(':has(')) return mdn.css.selectors.has;
  if (ts.isRegularExpressionLiteral(node) && /\(\?<[=!]/.test(node.text))
    return mdn.javascript.regular_expressions.lookbehind_assertion;
  const isFormData = ts.isNewExpression(node) && node.expression.getText() === 'FormData';
  return isFormData && node.arguments.length > 1 ? mdn.api.FormData.FormData.submitter : undefined;
}

/** Whether the code copes without the feature, as in `navigator.locks?.request(…)`. */
function isOptionalUse(program, { questionDotToken, expression }) {
  if (!questionDotToken || !ts.isPropertyAccessExpression(expression)) return false;
  return listBrowsersWithout(findFeature(program, expression.name)).length > 0;
}

/** What a script may use if it tests for a class with `'PushManager' in window`, since browsers have it all or none of it. */
const featuresByTestedClass = {
  Notification: [mdn.api.Notification, ...Object.values(mdn.api.Notification)],
  PushManager: [
    mdn.api.ServiceWorkerRegistration.pushManager,
    ...['PushManager', 'PushSubscription', 'PushSubscriptionOptions'].flatMap((name) => Object.values(mdn.api[name])),
  ],
};

const isTestedFor = (feature, { text }) =>
  Object.entries(featuresByTestedClass).some(
    ([name, features]) => features.includes(feature) && text.includes(`'${name}' in window`),
  );

function findFaultsIn(program, node) {
  if (ts.isTypeNode(node) || isOptionalUse(program, node)) return [];
  const feature = findFeature(program, node);
  const browsers = isTestedFor(feature, node.getSourceFile()) ? [] : listBrowsersWithout(feature);
  if (browsers.length === 0) return node.getChildren().flatMap((child) => findFaultsIn(program, child));
  const source = node.getSourceFile();
  const { line } = source.getLineAndCharacterOfPosition(node.getStart());
  return [`${relative('.', source.fileName)}:${line + 1}: ${node.getText()} is missing in ${browsers.join(', ')}`];
}

export function findScriptFaults(folders) {
  const files = folders.flatMap((folder) => ts.sys.readDirectory(folder, ['.ts', '.tsx'], ['node_modules']));
  const options = {
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.Preserve,
    jsx: ts.JsxEmit.Preserve,
    types: [],
  };
  const program = ts.createProgram(files, options);
  // This also links each node to its parent.
  program.getTypeChecker();
  return files.flatMap((file) => findFaultsIn(program, program.getSourceFile(file)));
}
