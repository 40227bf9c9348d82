// Estimates the cost of a GraphQL operation before it runs, so that one that is too expensive can be refused. A field
// costs what it declares, or else 1. What is selected inside a page counts once for each entry that is asked for, so
// with `first: 20` it counts 20 times.
import {
  getNamedType,
  isCompositeType,
  isInterfaceType,
  isObjectType,
  Kind,
  type DocumentNode,
  type FieldNode,
  type FragmentDefinitionNode,
  type GraphQLField,
  type GraphQLNamedType,
  type GraphQLSchema,
  type OperationDefinitionNode,
  type SelectionSetNode,
} from 'graphql';

const longestPage = 100;

type Type = GraphQLNamedType | null | undefined;

export class CostCounter {
  private readonly fragments = new Map<string, FragmentDefinitionNode>();
  private readonly costsOfFragments = new Map<string, number>();

  /** @param variables the values of the variables that can be the size of a page */
  constructor(
    private readonly schema: GraphQLSchema,
    { definitions }: DocumentNode,
    private readonly variables: ReadonlyMap<string, unknown>,
  ) {
    for (const definition of definitions)
      if (definition.kind === Kind.FRAGMENT_DEFINITION) this.fragments.set(definition.name.value, definition);
  }

  costOf({ selectionSet, operation }: OperationDefinitionNode): number {
    return this.costOfSelection(selectionSet, this.schema.getRootType(operation));
  }

  private costOfSelection(set: SelectionSetNode, type: Type): number {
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
    // A list with the argument `skip` is loaded whole and cut afterwards, so `first` does not change its cost.
    const isPlainList = definition?.args.some(({ name }) => name === 'skip');
    const size = isPlainList ? 1 : this.pageSize(field, definition);
    const costOfEntry = this.costOfSelection(field.selectionSet, definition && getNamedType(definition.type));
    return ownCost + costOfSorting(field) + size * costOfEntry;
  }

  /** The most entries that a field returns: its argument `first` or `last`, or 1 if it has neither. */
  private pageSize({ arguments: args = [] }: FieldNode, definition?: GraphQLField<unknown, unknown>): number {
    const sizes = args
      .filter(({ name }) => name.value === 'first' || name.value === 'last')
      .map(({ name, value }) => {
        if (value.kind === Kind.INT) return Number(value.value);
        if (value.kind !== Kind.VARIABLE) return longestPage;
        const defaultOfField = definition?.args.find((arg) => arg.name === name.value)?.defaultValue;
        const size = this.variables.get(value.name.value) ?? defaultOfField ?? 1;
        return typeof size === 'number' ? size : longestPage;
      });
    return Math.min(longestPage, Math.max(1, ...sizes));
  }

  /**
   * The cost of a fragment is added at each use, but computed only once, so that nested fragments do not make the
   * counting expensive.
   */
  private costOfFragment(name: string): number {
    const cachedCost = this.costsOfFragments.get(name);
    if (cachedCost !== undefined) return cachedCost;
    const fragment = this.fragments.get(name);
    if (!fragment) return 0;
    this.costsOfFragments.set(name, 0); // stops at a cycle, which another rule refuses
    const cost = this.costOfSelection(fragment.selectionSet, this.findType(fragment.typeCondition.name.value));
    this.costsOfFragments.set(name, cost);
    return cost;
  }

  private findType(name: string | undefined): Type {
    const type = name === undefined ? undefined : this.schema.getType(name);
    return isCompositeType(type) ? type : undefined;
  }
}

/**
 * The extra cost of a field with `orderBy`, since the whole list is read in order to sort it. `memberStatement` has no
 * extra cost, because the database can read it in both of its orders.
 */
const costOfSorting = ({ name: field, arguments: args = [] }: FieldNode): number =>
  field.value !== 'memberStatement' && args.some(({ name }) => name.value === 'orderBy') ? 1_000 : 0;
