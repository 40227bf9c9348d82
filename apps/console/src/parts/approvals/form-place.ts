// Finds the form with which a proposal was entered, so that its proposer can enter it again with corrections.
import type { ResultOf } from 'gql.tada';
import { withQuery } from '../../address/with-query';
import { draftId } from '../../components/draft';
import type { MemberVisit } from '../../visit';
import { getDecisionPath } from '../tasks/proposal-place';
import type { proposalTaskFields } from '../tasks/to-do.query';

type Entry = ResultOf<typeof proposalTaskFields> & {
  readonly id: string;
  readonly mutation: string | null;
  readonly isCorrection: boolean;
};

/**
 * Returns the address of the entry's form. The parameter `again` makes the page fill the form with the entry's values.
 * Returns undefined if the form declares no path. It does so for a correction too, because the ordinary form would
 * add a second record. A correction is entered again on the row of the record that it corrects.
 */
export function linkToForm({ linkTo, linkAs, forms }: MemberVisit, entry: Entry): string | undefined {
  if (entry.mutation === 'recordJointAction' && entry.recordedAction?.phase !== 'RECORDED')
    return withQuery(linkTo('recorded', 'new'), { corrects: entry.recordedAction?.id ?? '' });
  if (entry.mutation === 'splitExpense' && entry.recordedAction?.splitBy)
    return withQuery(linkAs(entry.recordedAction.splitBy, 'splits', 'new'), { corrects: entry.recordedAction.id });
  if (entry.isCorrection) return undefined;
  const form = forms?.get(entry.mutation ?? '');
  const actionPath = getDecisionPath(entry);
  const pathBelowAction = form?.pathInAction;
  // A proposal without a joint action has the path `['tasks']`.
  const isInAction = pathBelowAction && actionPath.length > 1;
  const path = isInAction ? [...actionPath, ...pathBelowAction] : form?.path;
  if (!path) return undefined;
  return `${withQuery(linkTo(...path), { again: entry.id })}#${draftId}`;
}
