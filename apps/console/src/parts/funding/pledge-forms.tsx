// The forms with which a coordinator corrects, withdraws or adds a member's pledge, based on a paper that the member
// signed. A funding has no `outcome` while it is open. Once it succeeds, its pledges are called: members must pay them.
import { uniqBy } from 'es-toolkit';
import { Checkbox, Hidden, Input, isOpened, MenuForm } from '../../components';
import { isCoordinator, isStaff, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { membersByName } from '../pickers/members-by-name';
import type { Named } from '../pickers/parties';
import { canChange, type Funded, type Funding, type FundingProps, type Pledge } from './query';

const mayMend = (visit: MemberVisit, action: Funded, funding: Funding): boolean =>
  canChange(action, funding) && isStaff(visit) && isCoordinator(visit);

/** Loads the members to choose from in the form `correctPledge`. The list is empty unless that form is open. */
export const loadPledgers = async (visit: MemberVisit): Promise<readonly Named[]> =>
  isCoordinator(visit) && isOpened(visit, 'correctPledge') ? membersByName(visit) : [];

/**
 * A hidden field that changes when a funding ends or a pledge is withdrawn. A form with the same values is then a new
 * request, and is not taken for a repeat of the earlier one.
 */
export function SinceLastChange({ action: { fundings } }: { readonly action: Funded }) {
  const withdrawnPledges = fundings.at(-1)?.pledges.filter(({ status }) => status === 'WITHDRAWN') ?? [];
  const endedFundings = fundings.filter(({ outcome }) => outcome);
  return (
    <Hidden
      values={{ afterEnded: `${endedFundings.length} ${withdrawnPledges.length} ${withdrawnPledges.at(-1)?.id ?? ''}` }}
    />
  );
}

function SignedPledge() {
  return <Input name="evidence" label={useVisit().t('funding.signedPledge')} required />;
}

interface PledgeProps extends FundingProps {
  readonly pledge: Pledge;
  readonly members: readonly Named[];
}

/** The entries that correct or withdraw a pledge. A coordinator gets none for the pledge of their own enterprise. */
export function MendPledge(props: PledgeProps) {
  const visit = useMemberVisit();
  const { t, who } = visit;
  const { action, funding, pledge } = props;
  const { enterprise } = pledge;
  const isOwn = who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  if (!enterprise || isOwn || !mayMend(visit, action, funding)) return null;
  const isLatestFunding = funding === action.fundings.at(-1);
  return (
    <>
      <CorrectPledge {...props} enterprise={enterprise} />
      {isLatestFunding && (
        <MenuForm
          title={t('mend.withdraw')}
          note={t(funding.outcome ? 'funding.withdrawCalledHelp' : 'step.pledge.help')}
          mutation="withdrawPledge"
          row={pledge.id}
          values={{ actionId: action.id, enterpriseId: enterprise.id }}
          isDangerous
        >
          <Input name="evidence" label={t('funding.withdrawalPaper')} required />
        </MenuForm>
      )}
    </>
  );
}

/** While the funding is open, a new pledge replaces the wrong one. Later, the pledge can also move to another member. */
function CorrectPledge({ action, funding, pledge, members, enterprise }: PledgeProps & { readonly enterprise: Named }) {
  const { t } = useVisit();
  const entry = { title: t('mend.correct'), note: t('step.pledge.help'), row: pledge.id };
  const amountProps = { name: 'amount', currency: pledge.amount.currency, value: pledge.amount };
  if (!funding.outcome && funding.fixedPledge) return null;
  if (!funding.outcome)
    return (
      <MenuForm {...entry} mutation="pledge" values={{ actionId: action.id, enterpriseId: enterprise.id }}>
        <CorrectedInput {...amountProps} />
        <Planned name="amount" amount={funding.target} />
        <SignedPledge />
      </MenuForm>
    );
  return (
    <MenuForm {...entry} mutation="correctPledge" values={{ actionId: action.id, corrects: pledge.id }}>
      <Input
        name="enterpriseId"
        label={t('common.member')}
        hint={t('funding.rightMemberHelp')}
        options={uniqBy([...members, enterprise], ({ id }) => id)}
        value={enterprise.id}
      />
      <CorrectedInput {...amountProps} follows={t('funding.follows.pledge')} />
      <SignedPledge />
    </MenuForm>
  );
}

/** The form that adds a forgotten pledge after the funding was closed. */
export function AddLatePledge({ action, members }: Pick<PledgeProps, 'action' | 'members'>) {
  const visit = useMemberVisit();
  const { t } = visit;
  const funding = action.fundings.at(-1);
  if (!funding?.outcome || funding.outcome === 'CANCELLED' || !mayMend(visit, action, funding)) return null;
  return (
    <MenuForm
      title={t('funding.addPledge')}
      note={t('funding.follows.pledge')}
      mutation="correctPledge"
      row={action.id}
      values={{ actionId: action.id }}
      submit={t('common.sendForApproval')}
    >
      <Input name="enterpriseId" label={t('common.member')} options={members} blank="" required />
      <Input name="amount" currency={action.currency} value={funding.fixedPledge} />
      {funding.outcome === 'SPENT' && <Checkbox name="onlyPaid">{t('funding.onlyPaid')}</Checkbox>}
      <SignedPledge />
    </MenuForm>
  );
}
