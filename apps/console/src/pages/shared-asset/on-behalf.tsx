// A coordinator can book a shared asset for a member, from a paper that the member signed. This file has the choice of
// that member, and the list of such entries that wait for approval.
import { Badge, Field, LinkButton, Row, Task, TaskCard } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { withParameter, isCoordinator, type Firm, type MemberVisit } from '../../visit';
import { termsInWords } from '../../parts/approvals/decisions';
import { membersByName } from '../../parts/pickers/members-by-name';
import type { Asset } from './asset.query';
import { useAssetVisit } from './asset-visit';

interface ChoiceProps {
  readonly members: readonly Named[] | undefined;
}

/**
 * Loads the members that a coordinator can book for, once the coordinator asks for the list. The address then has the
 * parameter `member`, which is empty until a member is chosen.
 */
export const loadMembersToBookFor = async (visit: MemberVisit): Promise<ChoiceProps['members']> =>
  visit.address.searchParams.has('member') && isCoordinator(visit) ? membersByName(visit) : undefined;

/** Finds the member that the address names. */
export function findChosenMember(visit: MemberVisit, members: ChoiceProps['members']): Firm | undefined {
  const member = members?.find(({ id }) => id === visit.address.searchParams.get('member'));
  return member && { id: member.id, name: visit.format.name(member) };
}

/**
 * Lets the coordinator choose the member to book for, such as a member without a phone. Until the members are loaded,
 * it shows only a link that loads them.
 */
export function ChooseMember({ members }: ChoiceProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  if (!members)
    return (
      <Row>
        <LinkButton href={withParameter(visit, 'member', '')}>{t('equipment.onBehalf.title')}</LinkButton>
      </Row>
    );
  return (
    <form method="get" class="inline">
      <Field name="member" label={t('common.member')} options={members} value={findChosenMember(visit, members)?.id} />
      <button>{t('equipment.onBehalf.choose')}</button>
    </form>
  );
}

interface WaitingProps {
  readonly asset: Asset;
  /** The proposals on which the viewer can decide. The page shows them elsewhere. */
  readonly toDecide: readonly { readonly id: string }[];
}

/** Lists the entries from signed papers that wait for a second person's approval, so that nobody enters them again. */
export function WaitingOnPaper({ asset, toDecide }: WaitingProps) {
  const visit = useAssetVisit();
  const { t, format } = visit;
  // A proposal of the kind `WORD` is a member's command that was entered from a signed paper.
  const waitingProposals = asset.proposals.filter(
    ({ id, kind }) => kind === 'WORD' && !toDecide.some((proposal) => proposal.id === id),
  );
  return (
    <TaskCard empty={false}>
      {waitingProposals.map(({ enterprise, terms }) => (
        <Task title={format.name(enterprise)} note={termsInWords(visit, terms)}>
          <Badge tone="wait">{t('equipment.statuses.REQUESTED')}</Badge>
        </Task>
      ))}
    </TaskCard>
  );
}
