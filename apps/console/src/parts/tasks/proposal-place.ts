// Finds what a proposal is about, and the page on which it is decided.
import type { ResultOf } from 'gql.tada';
import { folders } from '../joint-actions/folders';
import type { proposalTaskFields } from './to-do.query';

type Proposal = ResultOf<typeof proposalTaskFields>;

/** A proposal about a funding names the funded asset, campaign or consortium only in its `subject`. */
function findFunded(subject: Proposal['subject']) {
  const canBeFunded =
    subject?.__typename === 'SharedAsset' || subject?.__typename === 'Campaign' || subject?.__typename === 'Consortium';
  return canBeFunded ? subject : null;
}

/** The joint action or quality mark that a proposal is about. */
const findAction = ({ purchase, round, sale, consortium, campaign, asset, mark, recordedAction, subject }: Proposal) =>
  purchase ?? round ?? sale ?? consortium ?? campaign ?? asset ?? mark ?? recordedAction ?? findFunded(subject);

interface Titled {
  readonly title: string;
  readonly book?: { readonly title: string } | null;
}

/** "Oilseed (Export plc)" for a joint action in a consortium's book. */
export const titleWithBook = ({ title, book }: Titled): string => (book ? `${title} (${book.title})` : title);

export function titleAbout(proposal: Proposal): string | undefined {
  const action = findAction(proposal);
  return action ? titleWithBook(action) : undefined;
}

/** The path of the page on which a proposal is decided: of its joint action, mark or dispute, or else `tasks`. */
export function getDecisionPath(proposal: Proposal): readonly string[] {
  const { kind, subject } = proposal;
  if (kind === 'JOIN_REQUEST') return ['members', 'requests'];
  if (subject?.__typename === 'Batch') return ['money', 'batches', subject.id];
  const action = findAction(proposal);
  if (action) return [folders[action.__typename], action.id];
  if (subject?.__typename === 'SupplyAgreement') return ['rounds', subject.id];
  return subject && kind === 'DISPUTE' ? ['disputes', subject.id] : ['tasks'];
}

/** The path of the page that shows the approval to whoever may give it. Payments and lists need more than a card. */
export function getApprovalPath(proposal: Proposal & { readonly id: string }): readonly string[] {
  const { id, kind, subject } = proposal;
  if (kind === 'PAYMENT') return ['money', 'confirm'];
  const isList = subject?.__typename === 'Batch' || subject?.__typename === 'SupplyAgreement';
  return isList || kind === 'JOIN_REQUEST' ? getDecisionPath(proposal) : ['tasks', id];
}
