// Finds out what a request selects below a field.
import { Kind, type FieldNode, type GraphQLResolveInfo, type SelectionSetNode } from 'graphql';
import { oncePerState } from '@jointly/kernel';

type Fragments = GraphQLResolveInfo['fragments'];

/**
 * Whether a selection set contains the field `id`. `oncePerState` caches the result for each set, so that nested
 * fragments don't make the search expensive.
 */
const selectsId = oncePerState((set: SelectionSetNode, fragments: Fragments): boolean =>
  set.selections.some((selection) => {
    if (selection.kind === Kind.FIELD) return selection.name.value === 'id';
    const fragment = selection.kind === Kind.FRAGMENT_SPREAD ? fragments[selection.name.value] : selection;
    return fragment !== undefined && selectsId(fragment.selectionSet, fragments);
  }),
);

/** Whether the request names the `id` of the field's value: directly, under an alias or in a fragment. */
export const asksForId = ({ fieldNodes, fragments }: GraphQLResolveInfo): boolean =>
  fieldNodes.some(({ selectionSet }: FieldNode) => selectionSet !== undefined && selectsId(selectionSet, fragments));
