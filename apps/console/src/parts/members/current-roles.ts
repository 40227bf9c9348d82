import type { Visit } from '../../visit';

/**
 * Lists the association's roles that have not ended. The API also returns a role whose `end` has passed. A role that
 * still `awaits` a second person's approval stays in the list.
 */
export const listCurrentRoles = <Role extends { readonly end: string | null }>(
  { format }: Visit,
  association: { readonly roles: readonly Role[] } | null,
): Role[] => association?.roles?.filter(({ end }) => !end || end > format.now) ?? [];
