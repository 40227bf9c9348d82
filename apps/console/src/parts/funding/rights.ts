import type { Mutation } from '../../api/mutations';

export interface WithViewerActions {
  readonly viewerActions: readonly { readonly command: string; readonly refusal: { readonly code: string } | null }[];
}

/**
 * `viewerActions` has no commands on a single row. They are for the same people as another command, which may be refused
 * only for one of these reasons.
 */
export const hasRightTo = ({ viewerActions }: WithViewerActions, mutation: Mutation, ...reasons: string[]): boolean =>
  viewerActions.some(({ command, refusal }) => command === mutation && (!refusal || reasons.includes(refusal.code)));
