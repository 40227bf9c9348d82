import type { Mutation } from '../../api/mutations';

export interface WithViewerActions {
  readonly viewerActions: readonly { readonly command: string; readonly refusal: { readonly code: string } | null }[];
}

/**
 * Whether the viewer has the right to send a command: it is offered, or refused only for one of these reasons.
 *
 * `viewerActions` does not say for which row, such as a grant, a command is possible. So a page asks about a command
 * that the same people may send, such as recording a grant, and ignores refusals that don't apply to the row.
 */
export const hasRightTo = ({ viewerActions }: WithViewerActions, mutation: Mutation, ...reasons: string[]): boolean =>
  viewerActions.some(({ command, refusal }) => command === mutation && (!refusal || reasons.includes(refusal.code)));
