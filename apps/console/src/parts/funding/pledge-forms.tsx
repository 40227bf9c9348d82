// The forms with which a coordinator corrects, withdraws or adds a member's pledge, based on a paper that the member
// signed. A funding has no `outcome` while it is open. Once it succeeds, its pledges are called: members must pay them.
import { uniqBy } from 'es-toolkit';
import { Checkbox, Hidden, Input, type Some } from '../../components';
import { isCoordinator, isStaff, useVisit, type MemberVisit } from '../../visit';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { isOpened, mendingWords, type RowForm } from '../corrections/row-forms';
import { membersByName } from '../pickers/members-by-name';
import type { Named } from '../pickers/parties';
import { canChange, type Funded, type Funding, type Pledge } from './query';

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
  return <Hidden values={{ afterEnded: `${endedFundings.length} ${withdrawnPledges.length}` }} />;
}

function SignedPledge() {
  return <Input name="evidence" label={useVisit().t('funding.signedPledge')} required />;
}

/** The forms that correct or withdraw a pledge. A coordinator gets none for the pledge of their own enterprise. */
export function pledgeForms(
  visit: MemberVisit,
  action: Funded,
  funding: Funding,
  pledge: Pledge,
  members: readonly Named[],
): Some<RowForm> {
  const { t, format, who } = visit;
  const { enterprise, amount } = pledge;
  const isOwn = who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  if (!enterprise || isOwn || !mayMend(visit, action, funding)) return [];
  const note = t('step.pledge.help');
  const values = { actionId: action.id, enterpriseId: enterprise.id };
  const correction = { note, ...mendingWords(visit, 'correct', format.name(enterprise)) };
  const amountProps = { name: 'amount', currency: amount.currency, value: amount };
  // While the funding is open, a new pledge replaces the wrong one.
  const correctOpenPledge = (): RowForm => ({
    ...correction,
    mutation: 'pledge',
    values,
    fields: [<CorrectedInput {...amountProps} />, <Planned name="amount" amount={funding.target} />, <SignedPledge />],
  });
  // Once the funding is closed, the correction can also move the pledge to another member.
  const correctCalledPledge = (): RowForm => ({
    ...correction,
    mutation: 'correctPledge',
    values: { actionId: action.id, corrects: pledge.id },
    fields: [
      <Input
        name="enterpriseId"
        label={t('common.member')}
        hint={t('funding.rightMemberHelp')}
        options={uniqBy([...members, enterprise], ({ id }) => id)}
        value={enterprise.id}
      />,
      <CorrectedInput {...amountProps} follows={t('funding.follows.pledge')} />,
      <SignedPledge />,
    ],
  });
  const isLatestFunding = funding === action.fundings.at(-1);
  return [
    funding.outcome ? correctCalledPledge() : correctOpenPledge(),
    isLatestFunding && {
      ...mendingWords(visit, 'withdraw', format.name(enterprise)),
      mutation: 'withdrawPledge',
      note: funding.outcome ? t('funding.withdrawCalledHelp') : note,
      values,
      fields: <Input name="evidence" label={t('funding.withdrawalPaper')} required />,
    },
  ];
}

/** The form that adds a forgotten pledge after the funding was closed. */
export function latePledgeForm(visit: MemberVisit, action: Funded, members: readonly Named[]): RowForm | false {
  const { t } = visit;
  const funding = action.fundings.at(-1);
  if (!funding?.outcome || funding.outcome === 'CANCELLED' || !mayMend(visit, action, funding)) return false;
  return {
    mutation: 'correctPledge',
    label: t('funding.addPledge'),
    title: t('funding.addPledge'),
    note: t('funding.follows.pledge'),
    values: { actionId: action.id },
    submit: t('common.sendForApproval'),
    fields: [
      <Input name="enterpriseId" label={t('common.member')} options={members} blank="" required />,
      <Input name="amount" currency={action.currency} />,
      funding.outcome === 'SPENT' && <Checkbox name="onlyPaid">{t('funding.onlyPaid')}</Checkbox>,
      <SignedPledge />,
    ],
  };
}
