// Limits the cost of a GraphQL request.
import { orThrow } from '@jointly/kernel';
import {
  getNamedType,
  GraphQLError,
  isCompositeType,
  isInterfaceType,
  isObjectType,
  Kind,
  type ASTVisitor,
  type DocumentNode,
  type FieldNode,
  type GraphQLNamedType,
  type SelectionSetNode,
  type ValidationContext,
} from 'graphql';

/** The cost of one millisecond of one core. For comparison, a plain field costs 1, not counting its subfields. */
export const costOfMillisecond = 100;

/**
 * The cost of reading a text or a file that somebody sends, by its length. The longest list costs half of the largest
 * work budget that a person can save up.
 */
export const costOfList = (length: number): number => length / 80;

const longestPage = 100;
const costs = new WeakMap<DocumentNode, number>();

/** The cost of running a valid document. */
export const costOfDocument = (document: DocumentNode): number => costs.get(document) ?? 1;

/** The text from which a document was parsed. */
export const textOf = ({ loc }: DocumentNode): string => orThrow(loc, 'the text of a document').source.body;

/** The cost of parsing and checking a new document. At worst, each character takes as long as a plain field. */
export const costOfParsing = (document: DocumentNode): number => textOf(document).length;

/**
 * Refuses a document that could cost more than `limit`. The cost of a page is multiplied by its size, or by 100 if
 * that is a variable. So the cost depends on the document alone and can be stored with it.
 */
export const costRule =
  (limit: number) =>
  (context: ValidationContext): ASTVisitor => ({
    OperationDefinition(operation) {
      const root = context.getSchema().getRootType(operation.operation);
      const cost = new CostCounter(context).costOfSelection(operation.selectionSet, root);
      const document = context.getDocument();
      costs.set(document, Math.max(cost, costs.get(document) ?? 0));
      if (cost <= limit) return;
      const message = `This request could cost ${cost}, and the maximum is ${limit}. Ask for fewer fields or smaller pages.`;
      context.reportError(new GraphQLError(message, { nodes: operation }));
    },
  });

type Type = GraphQLNamedType | null | undefined;

/** Computes the cost of a document. */
class CostCounter {
  private readonly fragments = new Map<string, number>();

  constructor(private readonly context: ValidationContext) {}

  costOfSelection(set: SelectionSetNode, type: Type): number {
    let cost = 0;
    for (const selection of set.selections) {
      if (selection.kind === Kind.FIELD) {
        cost += this.costOfField(selection, type);
      } else if (selection.kind === Kind.FRAGMENT_SPREAD) {
        cost += this.costOfFragment(selection.name.value);
      } else {
        const inlineFragmentType = this.findType(selection.typeCondition?.name.value) ?? type;
        cost += this.costOfSelection(selection.selectionSet, inlineFragmentType);
      }
    }
    return cost;
  }

  private costOfField(field: FieldNode, type: Type): number {
    const definition = isObjectType(type) || isInterfaceType(type) ? type.getFields()[field.name.value] : undefined;
    const ownCost = (definition?.extensions['cost'] as number | undefined) ?? 1;
    if (!field.selectionSet) return ownCost;
    // A page of a plain list costs as much as the whole list.
    const isPlainList = definition?.args.some(({ name }) => name === 'skip');
    const size = isPlainList ? 1 : pageSize(field);
    const costOfEntry = this.costOfSelection(field.selectionSet, definition && getNamedType(definition.type));
    return ownCost + costOfSorting(field) + size * costOfEntry;
  }

  /**
   * The cost of a fragment is added at each use, but computed only once, so that nested fragments do not make the
   * counting expensive.
   */
  private costOfFragment(name: string): number {
    const cachedCost = this.fragments.get(name);
    if (cachedCost !== undefined) return cachedCost;
    const fragment = this.context.getFragment(name);
    if (!fragment) return 0;
    this.fragments.set(name, 0); // stops at a cycle, which another rule refuses
    const cost = this.costOfSelection(fragment.selectionSet, this.findType(fragment.typeCondition.name.value));
    this.fragments.set(name, cost);
    return cost;
  }

  private findType(name: string | undefined): Type {
    const type = name === undefined ? undefined : this.context.getSchema().getType(name);
    return isCompositeType(type) ? type : undefined;
  }
}

/** The most entries that a field returns: its argument `first` or `last`, or 1 if it has neither. */
function pageSize({ arguments: args = [] }: FieldNode): number {
  const sizes = args
    .filter(({ name }) => name.value === 'first' || name.value === 'last')
    .map(({ value }) => (value.kind === Kind.INT ? Math.min(longestPage, Number(value.value)) : longestPage));
  return Math.max(1, ...sizes);
}

/**
 * The extra cost of a field with `orderBy`, since the whole list is read in order to sort it. `memberStatement` has no
 * extra cost, because the database can read it in both of its orders.
 */
const costOfSorting = ({ name: field, arguments: args = [] }: FieldNode): number =>
  field.value !== 'memberStatement' && args.some(({ name }) => name.value === 'orderBy') ? 1_000 : 0;
