// The forms that mend a funding and its grants.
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

const closed = 'FUNDING_CLOSED';

/** The forms about the funding as a whole. */
export function wholeFundingForms(visit: MemberVisit, action: Funded, funding: Funding): Some<RowForm> {
  const { target, closesAt, outcome } = funding;
  const { t } = visit;
  const { id: actionId, currency } = action;
  const holding = action.fundings.findLast((one) => !one.outcome || one.outcome === 'REACHED');
  return [
    !outcome &&
      maySend(action, 'moveFundingDeadline') && {
        ...mendingWords(visit, 'moveDate', t('funding.lastDay')),
        mutation: 'moveFundingDeadline',
        note: t('funding.moveHelp'),
        values: { actionId },
        fields: <Input name="closesAt" day="end" label={t('funding.lastDay')} value={closesAt} />,
      },
    (!outcome || ((outcome === 'REACHED' || outcome === 'SPENT') && funding === action.fundings.at(-1))) &&
      maySend(action, 'correctFundingTarget') && {
        ...mendingWords(visit, 'correct', t('funding.target')),
        mutation: 'correctFundingTarget',
        note: t(outcome ? 'funding.targetHelpAfterCall' : 'funding.targetHelp'),
        values: { actionId },
        fields: (
          <CorrectedInput
            name="target"
            label={t('funding.targetIn', { currency })}
            currency={currency}
            value={target}
          />
        ),
      },
    maySend(action, 'cancelFunding') &&
      (holding || (outcome === 'CANCELLED' && wasCalled(funding))) && {
        ...mendingWords(visit, 'callOff', t('equipment.tabs.funding')),
        ...(!holding && { label: t('funding.recountLoss'), title: t('funding.recountLoss') }),
        mutation: 'cancelFunding',
        note: t(outcome ? 'funding.callOffRaisedHelp' : 'funding.callOffHelp'),
        values: { actionId, fundingId: holding?.id },
        fields: <ReasonField />,
      },
  ];
}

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
  const planned = action.fundings.at(-1)?.target;
  return (
    <>
      <Input name="grantor" label={t('funding.grantor')} />
      <Input name="amount" currency={action.currency} />
      {planned && <Planned name="amount" amount={planned} />}
      <RepaymentField value="FIRST" />
      <GrantorField suppliers={suppliers} />
      <Input name="evidence" label={t('funding.grantLetter')} />
    </>
  );
}

/** Adds a grant that was left out before the call. */
export const lateGrantForm = (visit: MemberVisit, action: Funded, suppliers: readonly Named[]): RowForm | false =>
  isStaff(visit) &&
  maySend(action, 'addLateGrant') && {
    mutation: 'addLateGrant',
    label: visit.t('funding.addGrant'),
    title: visit.t('funding.addGrant'),
    note: visit.t('funding.follows.lateGrant'),
    values: { actionId: action.id },
    submit: visit.t('common.sendForApproval'),
    fields: (
      <GrantFields action={action} suppliers={suppliers.map((supplier) => ({ ...supplier, status: 'ACTIVE' }))} />
    ),
  };

export function grantForms(visit: MemberVisit, action: Funded, funding: Funding, grant: Grant): Some<RowForm> {
  const { t, format } = visit;
  const { id: grantId, amount, goesBack, isPaid, borne } = grant;
  if (!isStaff(visit) || !hasRightTo(action, 'recordGrant', closed)) return [];
  const name = format.name({ name: grant.grantor });
  const follows = t(funding.outcome ? 'funding.follows.calledGrant' : 'funding.follows.grant');
  return [
    canChange(action, funding) && {
      ...mendingWords(visit, 'correct', name),
      mutation: 'correctGrant',
      values: { grantId },
      fields: (
        <>
          <Input name="grantor" label={t('funding.grantor')} value={grant.grantor} required={grant.grantor !== null} />
          <CorrectedInput name="amount" currency={amount.currency} value={amount} follows={follows} />
          <RepaymentField value={goesBack} />
        </>
      ),
    },
    !isPaid &&
      !(borne && isZero(borne)) && {
        ...mendingWords(visit, 'withdraw', name),
        mutation: 'withdrawGrant',
        note: t('funding.withdrawGrantHelp'),
        values: { grantId },
        fields: <ReasonField />,
      },
  ];
}

/** The suppliers that can give or advance a grant. They are loaded only for those forms. */
export const loadAdvancers = async (visit: MemberVisit): Promise<readonly Named[]> =>
  isStaff(visit) && (isOpened(visit, 'bridgeGrant') || isOpened(visit, 'addLateGrant'))
    ? loadActiveSuppliers(visit)
    : [];

/** Officers record that a supplier or nobody advances a grant. Only a member's own delegate offers the member's money. */
export function advanceForm(
  visit: MemberVisit,
  action: Funded,
  grant: Grant,
  advancers: readonly Named[],
): RowForm | false {
  const { t, format, firm } = visit;
  const { id: grantId, party, bridge, isPaid, borne } = grant;
  if (!party || isPaid || (borne && isZero(borne))) return false;
  const title = t('funding.advanceOf', { grantor: format.name({ name: grant.grantor }) });
  const form = { mutation: 'bridgeGrant', title, note: t('funding.advanceHelp'), submit: t('common.save') } as const;
  const letter = <Input name="evidence" label={t('funding.grantLetter')} />;
  if (isStaff(visit) && hasRightTo(action, 'recordGrant', closed)) {
    const chooser = <Input name="partyId" options={advancers} blank={t('funding.nobody')} value={bridge?.id} />;
    return { ...form, label: t('field.partyId'), values: { grantId }, fields: [chooser, letter] };
  }
  if (!firm || bridge || !hasRightTo(action, 'pledge', closed)) return false;
  return { ...form, label: t('funding.advance'), values: { grantId, partyId: firm.id }, fields: letter };
}
