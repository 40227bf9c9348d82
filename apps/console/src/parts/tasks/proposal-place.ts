// Where a proposal belongs.
import type { ResultOf } from 'gql.tada';
import { isSupplyTerms } from '../approvals/proposal';
import type { proposalTaskFields } from './to-do.query';

type Proposal = ResultOf<typeof proposalTaskFields>;

/** The joint action or quality mark that a proposal is about. */
export const titleAbout = ({ purchase, round, sale, consortium, campaign, asset, mark }: Proposal) =>
  (purchase ?? round ?? sale ?? consortium ?? campaign ?? asset ?? mark)?.title;

/** The path of the page on which a proposal is decided: of its joint action, mark or dispute, or else `tasks`. */
export function getDecisionPath({
  kind,
  purchase,
  round,
  sale,
  consortium,
  campaign,
  asset,
  mark,
  subject,
}: Proposal): readonly string[] {
  if (subject?.__typename === 'Batch') return ['money', 'batches', subject.id];
  const subjectsByPage = {
    purchases: purchase,
    rounds: round ?? (isSupplyTerms({ subject }) ? subject : null),
    sales: sale,
    consortia: consortium,
    campaigns: campaign,
    marks: mark,
    equipment: asset,
    disputes: kind === 'DISPUTE' ? subject : null,
  };
  const [path = ['tasks']] = Object.entries(subjectsByPage).flatMap(([page, one]) => (one ? [[page, one.id]] : []));
  return path;
}
