// Corrects a payment: its amount, its day, its account of money, or its party.
import { Hidden, Input } from '../../../components';
import { loadActiveSuppliers, loadMembers, type Named } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import { noReference, toPaymentValues } from '../payments/pay';
import { getReference } from '../payments/payments';
import { TillField } from '../till';
import { ownDate, type CorrectedProps } from './correct.query';
import { CorrectionForm, previewed } from './correction-form';
import { mayChangeAccount } from './offer';

const at = 'payments.0.';

/** The parties to which the payment can move, after its own. A payment in another currency stays with its bill. */
async function loadParties(visit: MemberVisit, { book, item }: CorrectedProps, present: Named): Promise<Named[]> {
  if (item.foreignAmount) return [present];
  const isForSupplier = item.party ? item.party.__typename === 'Supplier' : item.inFavourOf === 'ASSOCIATION';
  const parties = await (isForSupplier ? loadActiveSuppliers : loadMembers)(visit);
  const others = parties.filter((party) => party.id !== present.id && party.name !== null);
  return [present, ...others.filter((party) => mayChangeAccount(visit, book, party))];
}

/** The bills that it names, its payer, and the joint action that it is an advance for. A kind begins with a small letter. */
function listPurposes({ settles, furtherBills, payer, payingBook, action }: CorrectedProps['item']) {
  return {
    obligationId: settles?.id,
    ...Object.fromEntries(furtherBills.map(({ id }, place) => [`furtherObligationIds.${place}`, id])),
    ...(payer && { 'payer.id': payer.id, 'payer.kind': payer.__typename === 'Supplier' ? 'SUPPLIER' : 'MEMBER' }),
    ...(payingBook && { 'payer.id': payingBook, 'payer.kind': 'BOOK' }),
    'advanceFor.id': action?.id,
    'advanceFor.kind': action?.__typename.replace(/^./, (letter) => letter.toLowerCase()),
  };
}

export async function correctPayment(visit: MemberVisit, props: CorrectedProps) {
  const { t, format } = visit;
  const { book, item } = props;
  const sign = item.inFavourOf === 'PARTY' ? 1 : -1;
  const payment = toPaymentValues(book, item.party, sign > 0 ? 'IN' : 'OUT', listPurposes(item));
  const { [`${at}party.id`]: partyId = '', ...hidden } = payment;
  const parties = await loadParties(visit, props, item.party ?? { id: partyId, name: t('money.correct.noParty') });
  const nameOf = (id: string) => format.name(parties.find((party) => party.id === id));
  const { foreignAmount, through } = item;
  return (
    <CorrectionForm
      mutation="enterPayments"
      values={{ [`${at}replaces`]: item.id }}
      then={book.linkTo()}
      at={at}
      amount={item.amount}
      day={[`${at}paidAt`, ownDate(item)]}
      paper={item.evidence}
      choices={{ [`${at}party.id`]: partyId, [`${at}through`]: through ?? 'TAX' }}
      affects={(valueOf) => [
        [t.optional(`money.till.${valueOf(`${at}through`)}`) ?? t('code.TAX'), sign],
        [t(sign > 0 ? 'money.correct.paidBy' : 'money.correct.paidTo', { name: nameOf(valueOf(`${at}party.id`)) }), 1],
      ]}
    >
      {foreignAmount && (
        <Input
          name={`${at}foreignAmount`}
          label={t('money.foreign.sent', { currency: foreignAmount.currency })}
          currency={foreignAmount.currency}
          value={foreignAmount}
          expected={null}
          size={14}
          required
        />
      )}
      <Input
        name={`${at}party.id`}
        label={t('money.columns.party')}
        options={parties}
        value={partyId}
        required
        {...previewed}
      />
      {through ? (
        <TillField name={`${at}through`} value={through} {...previewed} />
      ) : (
        <Hidden values={{ [`${at}through`]: 'TAX' }} />
      )}
      <Input name={`${at}reference`} label={t('money.referenceIfAny')} value={getReference(item)} size={24} />
      <Hidden values={{ ...hidden, recordedPartyId: partyId, [`else.${at}reference`]: noReference }} />
    </CorrectionForm>
  );
}
