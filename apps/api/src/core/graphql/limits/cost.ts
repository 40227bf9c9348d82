// Limits the cost of a GraphQL request.
import { orThrow } from '@jointly/kernel';
import {
  getOperationAST,
  GraphQLError,
  print,
  valueFromASTUntyped,
  type ASTVisitor,
  type DocumentNode,
  type ExecutionArgs,
  type GraphQLSchema,
  type OperationDefinitionNode,
  type ValidationContext,
} from 'graphql';
import { CostCounter } from './cost-counter';

/** The cost of one millisecond of one core. For comparison, a plain field costs 1, not counting its subfields. */
export const costOfMillisecond = 100;

/**
 * The cost of reading a text or a file that somebody sends, by its length. The longest list costs half of the largest
 * work budget that a person can save up.
 */
export const costOfList = (length: number): number => length / 80;

/** The text from which a document was parsed. */
export const textOf = ({ loc }: DocumentNode): string => orThrow(loc, 'the text of a document').source.body;

/** The cost of parsing and checking a new document. At worst, each character takes as long as a plain field. */
export const costOfParsing = (document: DocumentNode): number => textOf(document).length;

type Variables = Readonly<Record<string, unknown>>;

/** The cost of each valid operation, by the values of its variables. */
const prices = new WeakMap<OperationDefinitionNode, (variables: Variables) => number>();

/** The cost of running a request whose document is valid. */
export function costOfRequest({ document, operationName, variableValues }: ExecutionArgs): number {
  const operation = getOperationAST(document, operationName);
  return (operation && prices.get(operation)?.(variableValues ?? {})) ?? 1;
}

export const describeExcess = (cost: number, limit: number): string =>
  `This request could cost ${cost}, and the maximum is ${limit}. Ask for fewer fields or smaller pages. The fields of a page count once for each entry.`;

/**
 * Refuses an operation that costs more than `limit` even with the smallest pages that its variables can ask for.
 * Whoever runs a request has to compare `costOfRequest` with the limit too.
 */
export const costRule =
  (limit: number) =>
  (context: ValidationContext): ASTVisitor => ({
    OperationDefinition(operation) {
      const price = createPrice(context.getSchema(), context.getDocument(), operation);
      const smallestPages = Object.fromEntries(listIntVariables(operation).map(({ name }) => [name, 1]));
      const cost = price(smallestPages);
      prices.set(operation, price);
      if (cost > limit) context.reportError(new GraphQLError(describeExcess(cost, limit), { nodes: operation }));
    },
  });

/** Only these variables can be the size of a page. */
const listIntVariables = ({ variableDefinitions = [] }: OperationDefinitionNode) =>
  variableDefinitions
    .filter(({ type }) => /^Int!?$/.test(print(type)))
    .map(({ variable, defaultValue }) => ({
      name: variable.name.value,
      defaultValue: defaultValue && valueFromASTUntyped(defaultValue),
    }));

/** The returned function remembers its last result, since an app asks for the same sizes again and again. */
function createPrice(schema: GraphQLSchema, document: DocumentNode, operation: OperationDefinitionNode) {
  const intVariables = listIntVariables(operation);
  let last: { readonly key: string; readonly cost: number } | undefined;
  return (variables: Variables): number => {
    const sizes = intVariables.map(({ name, defaultValue }) => [name, variables[name] ?? defaultValue] as const);
    const key = JSON.stringify(sizes);
    if (last?.key !== key) last = { key, cost: new CostCounter(schema, document, new Map(sizes)).costOf(operation) };
    return last.cost;
  };
}
