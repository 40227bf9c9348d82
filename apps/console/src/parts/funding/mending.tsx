// The forms that change a funding and its grants afterwards. A funding raises money for a joint action, from members'
// pledges and from grants. When it is closed with its target reached, the pledges are called: members must pay them.
// A funding has no `outcome` while it is open. A form that the viewer is not offered is `false`.
import { maySend } from '../../api/mutations';
import { Input, ReasonField, type Some } from '../../components';
import { isStaff, useVisit, type MemberVisit } from '../../visit';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { isOpened, mendingWords, type RowForm } from '../corrections/row-forms';
import { isZero } from '../money/amounts';
import { loadActiveSuppliers, type Named } from '../pickers/parties';
import { GrantorField, type Suppliers } from './creditor';
import { canChange, wasCalled, type Funded, type Funding, type Grant } from './query';
import { hasRightTo } from './rights';

/** A command that is refused only with this code is one that the viewer has the right to send. */
const fundingClosedCode = 'FUNDING_CLOSED';

/** The forms about the funding as a whole. */
export const wholeFundingForms = (visit: MemberVisit, action: Funded, funding: Funding): Some<RowForm> => [
  deadlineForm(visit, action, funding),
  targetForm(visit, action, funding),
  callOffForm(visit, action, funding),
];

function deadlineForm(visit: MemberVisit, action: Funded, { outcome, closesAt }: Funding): RowForm | false {
  const { t } = visit;
  if (outcome || !maySend(action, 'moveFundingDeadline')) return false;
  return {
    ...mendingWords(visit, 'moveDate', t('funding.lastDay')),
    mutation: 'moveFundingDeadline',
    note: t('funding.moveHelp'),
    values: { actionId: action.id },
    fields: <Input name="closesAt" day="end" label={t('funding.lastDay')} value={closesAt} />,
  };
}

/** The form that corrects the target. It is offered for an open funding, and for the latest one if it has succeeded. */
function targetForm(visit: MemberVisit, action: Funded, funding: Funding): RowForm | false {
  const { t } = visit;
  const { currency } = action;
  const { target, outcome } = funding;
  const hasSucceeded = outcome === 'REACHED' || outcome === 'SPENT';
  const isOpen = !outcome;
  const isLatest = funding === action.fundings.at(-1);
  const isCorrectable = isOpen || (hasSucceeded && isLatest);
  if (!isCorrectable || !maySend(action, 'correctFundingTarget')) return false;
  return {
    ...mendingWords(visit, 'correct', t('funding.target')),
    mutation: 'correctFundingTarget',
    note: t(isOpen ? 'funding.targetHelp' : 'funding.targetHelpAfterCall'),
    values: { actionId: action.id },
    fields: (
      <CorrectedInput name="target" label={t('funding.targetIn', { currency })} currency={currency} value={target} />
    ),
  };
}

/**
 * The form that cancels the latest funding that is open or still holds its money. If there is no such funding, the same
 * mutation recalculates the members' losses in a funding that was cancelled after they were asked to pay.
 */
function callOffForm(visit: MemberVisit, action: Funded, funding: Funding): RowForm | false {
  const { t } = visit;
  if (!maySend(action, 'cancelFunding')) return false;
  const activeFunding = action.fundings.findLast(({ outcome }) => !outcome || outcome === 'REACHED');
  const form: RowForm = {
    ...mendingWords(visit, 'callOff', t('equipment.tabs.funding')),
    mutation: 'cancelFunding',
    note: t(funding.outcome ? 'funding.callOffRaisedHelp' : 'funding.callOffHelp'),
    values: { actionId: action.id, fundingId: activeFunding?.id },
    fields: <ReasonField />,
  };
  if (activeFunding) return form;
  const mayHaveLoss = funding.outcome === 'CANCELLED' && wasCalled(funding);
  return mayHaveLoss && { ...form, label: t('funding.recountLoss'), title: t('funding.recountLoss') };
}

/** Asks whether and when money that is not spent goes back to the grantor. */
function RepaymentField({ value }: { readonly value: Grant['goesBack'] }) {
  const { t } = useVisit();
  const options = t.labels('funding.repayments', ['FIRST', 'ALIKE', 'NEVER']);
  return <Input name="goesBack" type="radio" label={t('funding.goesBack')} value={value} options={options} />;
}

export function GrantFields({
  action,
  suppliers,
}: {
  readonly action: Funded;
  readonly suppliers?: Suppliers | undefined;
}) {
  const { t } = useVisit();
  const target = action.fundings.at(-1)?.target;
  return (
    <>
      <Input name="grantor" label={t('funding.grantor')} />
      <Input name="amount" currency={action.currency} />
      {target && <Planned name="amount" amount={target} />}
      <RepaymentField value="FIRST" />
      <GrantorField suppliers={suppliers} />
      <Input name="evidence" label={t('funding.grantLetter')} />
    </>
  );
}

/** The form that adds a grant after the funding was closed. */
export function lateGrantForm(visit: MemberVisit, action: Funded, suppliers: readonly Named[]): RowForm | false {
  if (!isStaff(visit) || !maySend(action, 'addLateGrant')) return false;
  // Only active suppliers were loaded, but `GrantFields` expects each to have its status.
  const activeSuppliers = suppliers.map((supplier) => ({ ...supplier, status: 'ACTIVE' }));
  return {
    mutation: 'addLateGrant',
    label: visit.t('funding.addGrant'),
    title: visit.t('funding.addGrant'),
    note: visit.t('funding.follows.lateGrant'),
    values: { actionId: action.id },
    submit: visit.t('common.sendForApproval'),
    fields: <GrantFields action={action} suppliers={activeSuppliers} />,
  };
}

/** Whether the viewer is an officer with the right to record grants, whether or not the funding is still open. */
const managesGrants = (visit: MemberVisit, action: Funded): boolean =>
  isStaff(visit) && hasRightTo(action, 'recordGrant', fundingClosedCode);

/** Whether the grantor still has something to pay: it has not paid, and its final share, `borne`, is not zero. */
const isOutstanding = ({ isPaid, borne }: Grant): boolean => !isPaid && !(borne && isZero(borne));

export function grantForms(visit: MemberVisit, action: Funded, funding: Funding, grant: Grant): Some<RowForm> {
  const { t, format } = visit;
  const { id: grantId, amount, goesBack } = grant;
  if (!managesGrants(visit, action)) return [];
  const name = format.name({ name: grant.grantor });
  const consequenceText = t(funding.outcome ? 'funding.follows.calledGrant' : 'funding.follows.grant');
  return [
    canChange(action, funding) && {
      ...mendingWords(visit, 'correct', name),
      mutation: 'correctGrant',
      values: { grantId },
      fields: (
        <>
          <Input name="grantor" label={t('funding.grantor')} value={grant.grantor} required={grant.grantor !== null} />
          <CorrectedInput name="amount" currency={amount.currency} value={amount} follows={consequenceText} />
          <RepaymentField value={goesBack} />
        </>
      ),
    },
    isOutstanding(grant) && {
      ...mendingWords(visit, 'withdraw', name),
      mutation: 'withdrawGrant',
      note: t('funding.withdrawGrantHelp'),
      values: { grantId },
      fields: <ReasonField />,
    },
  ];
}

/** The suppliers that can give or advance a grant. They are loaded only for those forms. */
export async function loadAdvancers(visit: MemberVisit): Promise<readonly Named[]> {
  const formNeedsSuppliers = isOpened(visit, 'bridgeGrant') || isOpened(visit, 'addLateGrant');
  return isStaff(visit) && formNeedsSuppliers ? loadActiveSuppliers(visit) : [];
}

/**
 * The form that says who advances a grant's money until the grantor pays. Officers can choose a supplier or nobody.
 * Only a member's own delegate can offer the member's money. The form needs a grantor with an account.
 */
export function advanceForm(
  visit: MemberVisit,
  action: Funded,
  grant: Grant,
  advancers: readonly Named[],
): RowForm | false {
  const { t, format, firm } = visit;
  const { id: grantId, party: grantorWithAccount, bridge: currentAdvancer } = grant;
  if (!grantorWithAccount || !isOutstanding(grant)) return false;
  const title = t('funding.advanceOf', { grantor: format.name({ name: grant.grantor }) });
  const form = { mutation: 'bridgeGrant', title, note: t('funding.advanceHelp'), submit: t('common.save') } as const;
  const letter = <Input name="evidence" label={t('funding.grantLetter')} />;
  if (managesGrants(visit, action)) {
    const chooser = (
      <Input name="partyId" options={advancers} blank={t('funding.nobody')} value={currentAdvancer?.id} />
    );
    return { ...form, label: t('field.partyId'), values: { grantId }, fields: [chooser, letter] };
  }
  if (!firm || currentAdvancer || !hasRightTo(action, 'pledge', fundingClosedCode)) return false;
  return { ...form, label: t('funding.advance'), values: { grantId, partyId: firm.id }, fields: letter };
}
