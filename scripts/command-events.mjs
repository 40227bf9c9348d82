// Lists the events that each command can write, for the audit. It reads the domain's source: a command can write the
// events that its declaration names, and those of all functions that it uses, however indirectly.
// Entries are only added, since logs keep what earlier releases wrote. With --check, it only prints what is missing.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { groupBy, memoize, union } from 'es-toolkit';
import ts from 'typescript';

const sourceFolder = 'libs/domain/src';
const tablePath = 'libs/audit/src/checks/rights/command-events.json';

const isProductCode = (path) => path.endsWith('.ts') && !/\.(spec|fixture)\.ts$|^testing/.test(path);
const parse = (path) => ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true);
const files = readdirSync(sourceFolder, { recursive: true })
  .filter(isProductCode)
  .map((path) => parse(join(sourceFolder, path)));

/** Lists a node and all nodes within it, without types and without the parts that `isSkipped` names. */
function listNodes(node, isSkipped = () => false, nodes = []) {
  if (ts.isTypeNode(node) || isSkipped(node)) return nodes;
  nodes.push(node);
  node.forEachChild((child) => void listNodes(child, isSkipped, nodes));
  return nodes;
}

/** Of the factories that `commandsOn` returns, these two add no events to those of a command. */
const isPlainFactory = (node) =>
  ts.isBindingElement(node) && ['command', 'approval'].includes((node.propertyName ?? node.name).text);

function listDeclaredNames(statement) {
  if (ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement)) return [statement.name];
  if (!ts.isVariableStatement(statement)) return [];
  return statement.declarationList.declarations.flatMap(({ name }) =>
    listNodes(name, isPlainFactory).filter(ts.isIdentifier),
  );
}

const statements = files.flatMap((file) => [...file.statements]);
const declarations = new Map(
  Object.entries(
    groupBy(
      statements.flatMap((statement) => listDeclaredNames(statement).map(({ text }) => ({ text, statement }))),
      ({ text }) => text,
    ),
  ),
);

/** Maps each name that a file imports from the domain to its original name, and to its file or folder. */
const readImports = memoize((file) => {
  const imports = new Map();
  for (const { moduleSpecifier, importClause } of file.statements.filter(ts.isImportDeclaration)) {
    if (!moduleSpecifier.text.startsWith('.')) continue;
    const path = join(dirname(file.fileName), moduleSpecifier.text);
    for (const { name, propertyName = name } of importClause?.namedBindings?.elements ?? [])
      imports.set(name.text, { name: propertyName.text, path });
  }
  return imports;
});

/** Finds the statements that a name may stand for. A name that another file only passes on is looked for everywhere. */
function resolve(identifier) {
  const file = identifier.getSourceFile();
  const imported = readImports(file).get(identifier.text);
  const candidates = (declarations.get(imported?.name ?? identifier.text) ?? []).map(({ statement }) => statement);
  const nearest = candidates.filter(({ parent }) => parent.fileName.startsWith(imported?.path ?? file.fileName));
  return imported && nearest.length === 0 ? candidates : nearest;
}

const isProperty = (node, ...names) => ts.isPropertyAssignment(node) && names.includes(node.name.text);
const isEventDefinition = (node) =>
  ts.isCallExpression(node) && ['defineEvent', 'defineInertEvent'].includes(node.expression.text);
const isComparison = (node) => ts.isBinaryExpression(node) && /^[!=]==$/.test(node.operatorToken.getText());
const isFold = (node) => ts.isIdentifier(node) && node.text.startsWith('evolve');
const isAggregate = (node) =>
  ts.isObjectLiteralExpression(node) &&
  node.properties.some((property) => isProperty(property, 'commands', 'aggregates'));
const isReference = (node) =>
  ts.isIdentifier(node) && (node.parent.name !== node || ts.isShorthandPropertyAssignment(node.parent));

/** Whether this part of the code may name events, but writes none. */
const writesNothing = (node) =>
  isEventDefinition(node) ||
  isComparison(node) ||
  isFold(node) ||
  isAggregate(node) ||
  isProperty(node, 'rules', 'allowed', 'policies', 'lookups', 'lookupsOf') ||
  (ts.isCaseClause(node.parent) && node.parent.expression === node);

const { allCommands, allEvents } = (await import('../dist/libs/domain/src/index.js')).default;
const commandTypes = new Set(allCommands.map(({ type }) => type));
const eventTypes = new Set(allEvents.map(({ type }) => type));

/** Finds the events that a statement names, and the statements that it uses. */
function readStatement(statement, skippedNodes = []) {
  const nodes = listNodes(statement, (node) => writesNothing(node) || skippedNodes.includes(node));
  const names = nodes.filter((node) => ts.isStringLiteral(node) || node.parent.name?.text === 'type');
  return {
    events: names.map(({ text }) => text).filter((text) => eventTypes.has(text)),
    used: nodes.filter(isReference).flatMap(resolve),
  };
}
const readWholeStatement = memoize(readStatement);

function collectEvents({ events, used }) {
  const reached = new Set(used);
  for (const statement of reached) for (const next of readWholeStatement(statement).used) reached.add(next);
  return [...events, ...[...reached].flatMap((statement) => readWholeStatement(statement).events)];
}

/** Whether this text gives a command its name: as its `type` beside a description, or as a factory's first argument. */
function namesCommand(node) {
  if (!ts.isStringLiteral(node) || !commandTypes.has(node.text)) return false;
  const { parent } = node;
  if (ts.isCallExpression(parent)) return parent.arguments[0] === node && parent.arguments.length > 1;
  return isProperty(parent, 'type') && parent.parent.properties.some(({ name }) => name?.text === 'description');
}

/** Pairs each command of a statement with its events. The options of the statement's other commands don't count. */
function readCommands(statement) {
  const names = listNodes(statement).filter(namesCommand);
  const optionsOf = ({ parent }) => (ts.isCallExpression(parent) ? parent : parent.parent);
  return names.map((name) => {
    const siblings = names.filter((sibling) => sibling !== name).map(optionsOf);
    return [name.text, collectEvents(readStatement(statement, siblings))];
  });
}

const declaredCommands = statements.flatMap(readCommands);
const declaredTypes = new Set(declaredCommands.map(([type]) => type));

/** A constant that is named after a command may wrap its declaration. What it adds in `steps` belongs to the approval. */
function readWrapper(statement) {
  const [name, ...otherNames] = listDeclaredNames(statement).map(({ text }) => text);
  if (!declaredTypes.has(name) || otherNames.length > 0) return [];
  const steps = listNodes(statement).filter((node) => isProperty(node, 'steps'));
  return [
    [name, collectEvents(readStatement(statement, steps))],
    ...steps.map((node) => [`Approve${name}`, collectEvents(readStatement(node))]),
  ];
}

/** A factory may name its commands by adding an ending to another command's name, such as "ByPhone". */
function readFactory(statement) {
  const isName = (node) => ts.isTemplateExpression(node) && node.head.text === '' && isProperty(node.parent, 'type');
  const endings = listNodes(statement)
    .filter(isName)
    .map(({ templateSpans }) => templateSpans.at(-1).literal.text);
  const names = [...commandTypes].filter((type) => endings.some((ending) => type.endsWith(ending)));
  return names.map((name) => [name, collectEvents(readStatement(statement))]);
}

const commandEvents = [...declaredCommands, ...statements.flatMap(readWrapper), ...statements.flatMap(readFactory)];
const deadlineEvents = statements
  .flatMap((statement) => listNodes(statement).filter(({ name }) => name?.text === 'passDeadline'))
  .flatMap((node) => collectEvents(readStatement(node)));

const isCheck = process.argv.includes('--check');
const table = JSON.parse(readFileSync(tablePath, 'utf8'));
for (const [command, events] of [...commandEvents, ['a deadline', deadlineEvents]]) {
  const listed = table[command] ?? [];
  table[command] = union(listed, events).sort();
  if (isCheck && table[command].length > listed.length)
    console.log(`${command} has new events. Run npm run generated.`);
}
const lines = Object.entries(table).map(([command, events]) => `  "${command}": ${JSON.stringify(events)}`);
if (!isCheck) writeFileSync(tablePath, `{\n${lines.sort().join(',\n')}\n}\n`);
