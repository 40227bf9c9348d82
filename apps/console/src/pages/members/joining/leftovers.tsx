// Two notices on the page of requests to join, about requests that are no longer on its list: those that were just
// approved, and those that were lost when a backup was restored.
import { difference } from 'es-toolkit';
import { Card, Form, Notice } from '../../../components';
import { readText } from '../../../forms/form-text';
import { loadOwnTasks } from '../../../parts/tasks/own';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { toRowIndex, type Request } from './query';

/**
 * An officer approves several requests in one form, by typing each person's four digits. If some are wrong, the form
 * comes back with errors, but the other people are let in. This notice says how many.
 */
export function PeopleLetIn({ allRequests }: { readonly allRequests: readonly Request[] }) {
  const { t, refused } = useMemberVisit();
  if (!refused) return null;
  const { form, reasons } = refused;
  const typed = [...form.keys()].filter((name) => name.endsWith('.number') && readText(form, name).trim());
  const listed = allRequests.map((request) => `each.decisions.${toRowIndex(request)}.number`);
  // A request that has left the list was approved, unless it got its fifth wrong number. That one has an error.
  const count = Math.min(difference(typed, listed).length, typed.length - reasons.length);
  return count > 0 ? <Notice tone="good">{t('joinRequests.approve.some', { count })}</Notice> : null;
}

/**
 * Finds the approvals that still wait for the viewer although their request is gone, as after a restore. The person's
 * four digits are gone with it, so these can only be rejected.
 */
export async function findLostRequests(visit: MemberVisit, allRequests: readonly Request[]): Promise<string[]> {
  const { waiting } = await loadOwnTasks(visit);
  const proposalIds = waiting.flatMap(({ subject }) =>
    subject?.__typename === 'Proposal' && subject.kind === 'JOIN_REQUEST' ? subject.id : [],
  );
  return difference(
    proposalIds,
    allRequests.map(({ match }) => match?.id),
  ) as string[];
}

export function LostRequests({ proposalIds }: { readonly proposalIds: readonly string[] }) {
  const { t } = useMemberVisit();
  if (proposalIds.length === 0) return null;
  const fields = proposalIds.flatMap((id, index) => [
    [`decisions.${index}.proposalId`, id] as const,
    [`decisions.${index}.verdict`, 'AGAINST'] as const,
  ]);
  return (
    <Card>
      <Form
        mutation="decide"
        values={Object.fromEntries(fields)}
        submit={t('decision.reject')}
        done={t('decision.rejected')}
      >
        <p>{t('joinRequests.lost', { count: proposalIds.length })}</p>
      </Form>
    </Card>
  );
}
