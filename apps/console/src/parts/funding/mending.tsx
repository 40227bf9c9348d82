// The forms that mend a funding, its grants and its pledges.
import { maySend } from '../../api/mutations';
import { Input, ReasonField, SignedPaperInput, type Some } from '../../components';
import { isCoordinator, isStaff, useVisit, type MemberVisit } from '../../visit';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { isOpened, mendingWords, type RowForm } from '../corrections/row-forms';
import { isZero } from '../money/amounts';
import { loadActiveSuppliers, type Named } from '../pickers/parties';
import type { Funded, Funding, Grant, Pledge } from './query';
import { hasRightTo } from './rights';

const closed = 'FUNDING_CLOSED';

/** The forms about the funding as a whole. */
export function wholeFundingForms(
  visit: MemberVisit,
  action: Funded,
  { target, closesAt, outcome }: Funding,
): Some<RowForm> {
  const { t } = visit;
  const { id: actionId, currency } = action;
  const holding = action.fundings.findLast((funding) => !funding.outcome || funding.outcome === 'REACHED');
  return [
    !outcome &&
      maySend(action, 'moveFundingDeadline') && {
        ...mendingWords(visit, 'moveDate', t('funding.lastDay')),
        mutation: 'moveFundingDeadline',
        note: t('funding.moveHelp'),
        values: { actionId },
        fields: <Input name="closesAt" day="end" label={t('funding.lastDay')} value={closesAt} />,
      },
    !outcome &&
      maySend(action, 'correctFundingTarget') && {
        ...mendingWords(visit, 'correct', t('funding.target')),
        mutation: 'correctFundingTarget',
        note: t('funding.targetHelp'),
        values: { actionId },
        fields: (
          <Input
            name="target"
            label={t('funding.targetIn', { currency })}
            currency={currency}
            value={target}
            expected={null}
          />
        ),
      },
    maySend(action, 'cancelFunding') &&
      (holding || (outcome === 'CANCELLED' && wasCalled(action))) && {
        ...mendingWords(visit, 'callOff', t('equipment.tabs.funding')),
        ...(!holding && { label: t('funding.recountLoss'), title: t('funding.recountLoss') }),
        mutation: 'cancelFunding',
        note: t('funding.callOffHelp'),
        values: { actionId, fundingId: holding?.id },
        fields: <ReasonField />,
      },
  ];
}

const wasCalled = ({ fundings }: Funded): boolean => fundings.at(-1)?.pledges.some(({ called }) => called) ?? false;

/** What was called for a consortium has become shares. */
const canChange = ({ id }: Funded, { outcome }: Funding): boolean =>
  !outcome || (outcome === 'REACHED' && !id.startsWith('consortium_'));

export function RepaymentField({ value }: { readonly value: Grant['goesBack'] }) {
  const { t } = useVisit();
  const options = t.labels('funding.repayments', ['FIRST', 'ALIKE', 'NEVER']);
  return <Input name="goesBack" type="radio" label={t('funding.goesBack')} value={value} options={options} />;
}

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

/** The suppliers that can advance a grant. They are loaded only for that form. */
export const loadAdvancers = async (visit: MemberVisit): Promise<readonly Named[]> =>
  isStaff(visit) && isOpened(visit, 'bridgeGrant') ? loadActiveSuppliers(visit) : [];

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

/** A coordinator mends a pledge by the member's signed paper. Members mend their own on their card. */
export function pledgeForms(visit: MemberVisit, action: Funded, funding: Funding, pledge: Pledge): Some<RowForm> {
  const { t, format, who } = visit;
  const { enterprise, amount } = pledge;
  const isOwn = who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  const isLatest = funding === action.fundings.at(-1);
  if (!enterprise || isOwn || !isLatest || !canChange(action, funding) || !isStaff(visit) || !isCoordinator(visit))
    return [];
  const form = { note: t('step.pledge.help'), values: { actionId: action.id, enterpriseId: enterprise.id } };
  const correction = { ...form, ...mendingWords(visit, 'correct', format.name(enterprise)) };
  const figure = { name: 'amount', currency: amount.currency, value: amount };
  const paper = <Input name="evidence" label={t('funding.signedPledge')} required />;
  if (funding.outcome) {
    const field = <CorrectedInput {...figure} follows={t('funding.follows.pledge')} />;
    return [{ ...correction, mutation: 'correctPledge', fields: [field, paper] }];
  }
  const fields = [<Input {...figure} expected={null} />, <Planned name="amount" amount={funding.target} />, paper];
  const withdrawal = { ...form, ...mendingWords(visit, 'withdraw', format.name(enterprise)) };
  return [
    { ...correction, mutation: 'pledge', fields },
    { ...withdrawal, mutation: 'withdrawPledge', fields: <SignedPaperInput /> },
  ];
}
