// What the page of requests to join says about requests that are no longer on its list.
import { difference } from 'es-toolkit';
import { Card, Form, Notice } from '../../../components';
import { readText } from '../../../forms/form-text';
import { loadOwnTasks } from '../../../parts/tasks/own';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { numberRow, type Request } from './query';

/** If one number of a form is wrong, the others still let their people in. This says how many. */
export function PeopleLetIn({ allRequests }: { readonly allRequests: readonly Request[] }) {
  const { t, refused } = useMemberVisit();
  if (!refused) return null;
  const { form, reasons } = refused;
  const typed = [...form.keys()].filter((name) => name.endsWith('.number') && readText(form, name).trim());
  const listed = allRequests.map((request) => `each.decisions.${numberRow(request)}.number`);
  // A request also leaves the list with its fifth wrong number, and then has a refusal.
  const count = Math.min(difference(typed, listed).length, typed.length - reasons.length);
  return count > 0 ? <Notice tone="good">{t('joinRequests.approve.some', { count })}</Notice> : null;
}

/**
 * Finds the proposals for which the viewer has a task although their request is gone, as after a restore. Without its
 * number, such a proposal can only be rejected.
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
