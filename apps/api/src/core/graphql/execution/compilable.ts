// Mercurius compiles a GraphQL document that is used often. The compiler gets some valid documents wrong. This file
// recognises those, so that they are always interpreted.
import { Kind, visit, type ASTNode, type DocumentNode, type FieldNode, type VariableDefinitionNode } from 'graphql';
import { countBy } from 'es-toolkit';

type Nodes = readonly ASTNode[];

/** With several operations, the compiled one would always run, whichever one the request names. */
const hasSeveralOperations = (nodes: Nodes): boolean =>
  nodes.filter(({ kind }) => kind === Kind.OPERATION_DEFINITION).length > 1;

/** The compiler marks its own values with the prefix `__MAGIC_`, and would run a client's text with it as code. */
const hasCompilerMarker = (nodes: Nodes): boolean =>
  nodes.some((node) => node.kind === Kind.STRING && node.value.includes('__MAGIC_'));

const isRequired = ({ type }: VariableDefinitionNode): boolean => type.kind === Kind.NON_NULL_TYPE;

/** The compiler ignores the default in `$first: Int! = 10`. */
const hasRequiredVariableWithDefault = (nodes: Nodes): boolean =>
  nodes.some((node) => node.kind === Kind.VARIABLE_DEFINITION && isRequired(node) && node.defaultValue);

/** In `{ days: $days }`, the compiler takes a missing variable for null, and accepts null where a value is required. */
function hasOptionalVariableInsideValue(nodes: Nodes): boolean {
  const definitions = nodes.filter((node) => node.kind === Kind.VARIABLE_DEFINITION);
  const requiredNames = new Set(definitions.filter(isRequired).map(({ variable }) => variable.name.value));
  const fieldValues = nodes.filter((node) => node.kind === Kind.OBJECT_FIELD).map(({ value }) => value);
  const listItems = nodes.filter((node) => node.kind === Kind.LIST).flatMap(({ values }) => values);
  return [...fieldValues, ...listItems].some(
    (value) => value.kind === Kind.VARIABLE && !requiredNames.has(value.name.value),
  );
}

const responseKey = ({ alias, name }: FieldNode): string => (alias ?? name).value;

/** The compiler applies `@skip` and `@include` reliably only to a field that is selected in no other place. */
function hasSharedCondition(nodes: Nodes): boolean {
  const fields = nodes.filter((node) => node.kind === Kind.FIELD);
  const selectionsByKey = countBy(fields, responseKey);
  return nodes
    .filter((node) => 'directives' in node && node.directives?.length)
    .some((node) => node.kind !== Kind.FIELD || selectionsByKey[responseKey(node)] !== 1);
}

const obstacles = [
  hasSeveralOperations,
  hasCompilerMarker,
  hasRequiredVariableWithDefault,
  hasOptionalVariableInsideValue,
  hasSharedCondition,
];

function hasObstacle(document: DocumentNode): boolean {
  const nodes: ASTNode[] = [];
  visit(document, { enter: (node) => void nodes.push(node) });
  return obstacles.some((isFoundIn) => isFoundIn(nodes));
}

const compilableByDocument = new WeakMap<DocumentNode, boolean>();

/** Whether the compiled document gives the same answers as the interpreted one. */
export function isCompilable(document: DocumentNode): boolean {
  const verdict = compilableByDocument.get(document) ?? !hasObstacle(document);
  compilableByDocument.set(document, verdict);
  return verdict;
}
