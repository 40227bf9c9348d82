import { MenuForm } from '../../components';
import { useVisit } from '../../visit';
import { Changes } from './changes';
import { RejectForm, type Proposal } from './decisions';

interface WithdrawProps {
  readonly proposal: Proposal & { readonly mayWithdraw: boolean; readonly mayReject: boolean };
  /** The entry's text for the person who made the proposal. */
  readonly title: string;
}

/** The menu entry that ends a waiting proposal, for a viewer who can't approve it. */
export function WithdrawOrReject({ proposal, title }: WithdrawProps) {
  const { t } = useVisit();
  const { id, mayWithdraw, mayReject } = proposal;
  const values = { 'decisions.0.proposalId': id, 'decisions.0.verdict': 'WITHDRAW' };
  if (mayWithdraw)
    return (
      <MenuForm title={title} mutation="decide" values={values} done={t('ownEntries.withdrawn')} isDangerous>
        <Changes of={proposal} />
      </MenuForm>
    );
  if (!mayReject) return null;
  return (
    <RejectForm id={id} title={t('decision.rejectRequest')}>
      <Changes of={proposal} />
    </RejectForm>
  );
}
