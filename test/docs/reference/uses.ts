// Finds the values that a function uses, by parsing its source: the strings that may be refusal codes, and the values
// of the variables that it closes over.
import { memoize } from 'es-toolkit';
import ts from 'typescript';

type Found = { readonly value: unknown } | undefined;
type Lookup = (name: string) => Found;

const { SyntaxKind: Kind } = ts;

/** A method that is called on a parameter, such as a service, is in the result as `.name`. */
export function valuesUsedBy(code: object, outside: Lookup): unknown[] {
  const used: unknown[] = [];
  const visit = (node: ts.Node, outer: Lookup): void => {
    const localNames = namesDeclaredIn(node);
    const lookup: Lookup =
      localNames.length > 0 ? (name) => (localNames.includes(name) ? undefined : outer(name)) : outer;
    const found = valueOf(node, lookup);
    if (found) return void used.push(found.value);
    if (ts.isStringLiteral(node) && canBeCode(node)) used.push(node.text);
    if (ts.isPropertyAccessExpression(node)) used.push(`.${node.name.text}`);
    for (const child of partsThatCanRun(node, lookup)) visit(child, lookup);
  };
  visit(parse(Function.prototype.toString.call(code)), outside);
  return used;
}

/** The text of a method is no expression by itself. */
const parse = memoize((source: string): ts.Node => {
  const isMethod = !/^(async )?(function\b|class\b|\(|[\w$]+ ?=>)/.test(source);
  return ts.createSourceFile('code.js', isMethod ? `({${source}})` : `(${source})`, ts.ScriptTarget.Latest, true);
});

/** The value of `name` or `name.field`, if the name is declared outside the function. */
function valueOf(node: ts.Node, lookup: Lookup): Found {
  if (ts.isIdentifier(node)) return isReference(node) ? lookup(node.text) : undefined;
  if (!ts.isPropertyAccessExpression(node)) return undefined;
  const owner = valueOf(node.expression, lookup);
  if (!owner || Array.isArray(owner.value) || owner.value instanceof Map) return owner;
  return { value: (owner.value as Record<string, unknown> | undefined)?.[node.name.text] };
}

function isReference(node: ts.Identifier): boolean {
  const { name, propertyName } = node.parent as { name?: ts.Node; propertyName?: ts.Node };
  return ts.isShorthandPropertyAssignment(node.parent) || (name !== node && propertyName !== node);
}

/** Whether a string may be a refusal code that the function gives. */
function canBeCode({ parent, text }: ts.StringLiteral): boolean {
  // A single word, such as 'OPEN', is mostly a state, unless it is passed to a function.
  if (!text.includes('_')) return ts.isCallExpression(parent);
  // A code in a list or in a `case` is only compared with.
  return !ts.isArrayLiteralExpression(parent) && !ts.isCaseClause(parent);
}

/** Leaves out what is only compared, and branches for an option that this command was not given. */
function partsThatCanRun(node: ts.Node, lookup: Lookup): ts.Node[] {
  const isOff = (condition: ts.Node) => {
    const found = valueOf(condition, lookup);
    return found !== undefined && !found.value;
  };
  if (ts.isIfStatement(node) && isOff(node.expression)) return node.elseStatement ? [node.elseStatement] : [];
  if (ts.isConditionalExpression(node) && isOff(node.condition)) return [node.whenFalse];
  if (ts.isBinaryExpression(node)) {
    const { left, right, operatorToken } = node;
    if (operatorToken.kind === Kind.AmpersandAmpersandToken && isOff(left)) return [];
    if ([Kind.EqualsEqualsEqualsToken, Kind.ExclamationEqualsEqualsToken].includes(operatorToken.kind))
      return [left, right].filter((side) => !ts.isStringLiteral(side) && !valueOf(side, lookup));
  }
  const children: ts.Node[] = [];
  ts.forEachChild(node, (child) => void children.push(child));
  return children;
}

function listDeclarations(node: ts.Node): ts.VariableDeclarationList[] {
  if (ts.isBlock(node))
    return node.statements.filter(ts.isVariableStatement).map(({ declarationList }) => declarationList);
  if (ts.isForOfStatement(node) && ts.isVariableDeclarationList(node.initializer)) return [node.initializer];
  return [];
}

function namesDeclaredIn(node: ts.Node): string[] {
  if (ts.isFunctionLike(node)) return node.parameters.flatMap(({ name }) => namesIn(name));
  return listDeclarations(node).flatMap(({ declarations }) => declarations.flatMap(({ name }) => namesIn(name)));
}

const namesIn = (name: ts.BindingName): string[] =>
  ts.isIdentifier(name)
    ? [name.text]
    : [...name.elements].flatMap((element) => (ts.isBindingElement(element) ? namesIn(element.name) : []));
