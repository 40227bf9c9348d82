// Corrects a payment: its amount, its day, its account of money, or its party.
import { Hidden, Input } from '../../../components';
import { loadActiveSuppliers, loadMembers, type Named } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import { toPaymentValues } from '../payments/pay';
import { TillField, nameTill } from '../till';
import { ownDate, type CorrectedProps } from './correct.query';
import { CorrectionForm, previewed } from './correction-form';
import { mayChangeAccount } from './offer';
import { getReference, noReference } from '../../../parts/money/reference';

/** `enterPayments` takes a list, and this form fills in its first payment. */
const prefix = 'payments.0.';

/**
 * Loads the parties that the form offers: first the recorded party, and then those to which the payment can be moved. A
 * payment in another currency can't be moved.
 */
async function loadParties(visit: MemberVisit, { book, item }: CorrectedProps, recordedParty: Named): Promise<Named[]> {
  if (item.foreignAmount) return [recordedParty];
  const isForSupplier = item.party ? item.party.__typename === 'Supplier' : item.inFavourOf === 'ASSOCIATION';
  const parties = await (isForSupplier ? loadActiveSuppliers(visit) : loadMembers(visit));
  const otherParties = parties.filter((party) => party.id !== recordedParty.id && party.name !== null);
  return [recordedParty, ...otherParties.filter((party) => mayChangeAccount(visit, book, party))];
}

/** Returns the fields that a correction keeps: the payment's bills, its payer, and the joint action of an advance. */
function getKeptFields({ settles, furtherBills, payer, payingBook, action }: CorrectedProps['item']) {
  return {
    obligationId: settles?.id,
    ...Object.fromEntries(furtherBills.map(({ id }, index) => [`furtherObligationIds.${index}`, id])),
    ...(payer && { 'payer.id': payer.id, 'payer.kind': payer.__typename === 'Supplier' ? 'SUPPLIER' : 'MEMBER' }),
    ...(payingBook && { 'payer.id': payingBook, 'payer.kind': 'BOOK' }),
    'advanceFor.id': action?.id,
    // The type "BulkPurchase" is the kind "bulkPurchase".
    'advanceFor.kind': action?.__typename.replace(/^./, (letter) => letter.toLowerCase()),
  };
}

export async function correctPayment(visit: MemberVisit, props: CorrectedProps) {
  const { t, format } = visit;
  const { book, item } = props;
  const isMoneyIn = item.inFavourOf === 'PARTY';
  const payment = toPaymentValues(book, item.party, isMoneyIn ? 'IN' : 'OUT', getKeptFields(item));
  const { [`${prefix}party.id`]: partyId = '', ...hiddenValues } = payment;
  const parties = await loadParties(visit, props, item.party ?? { id: partyId, name: t('money.correct.noParty') });
  const getPartyName = (id: string) => format.name(parties.find((party) => party.id === id));
  // `through` is the till: bank, cash or mobile money. A payment without a till is tax that was withheld.
  const through = item.bankAccount ?? item.through;
  const { foreignAmount } = item;
  // Lists the figures that the amount raises (1) or lowers (-1), for the preview of what the correction changes.
  const listAffected = (readField: (name: string) => string) => {
    const till = nameTill(visit, book, readField(`${prefix}through`)) ?? t('code.TAX');
    const name = getPartyName(readField(`${prefix}party.id`));
    const paidByOrTo = t(isMoneyIn ? 'money.correct.paidBy' : 'money.correct.paidTo', { name });
    return [
      [till, isMoneyIn ? 1 : -1],
      [paidByOrTo, 1],
    ] as const;
  };
  return (
    <CorrectionForm
      mutation="enterPayments"
      values={{ [`${prefix}replaces`]: item.id }}
      then={book.linkTo()}
      prefix={prefix}
      amount={item.amount}
      day={{ field: `${prefix}paidAt`, moment: ownDate(item) }}
      paper={item.evidence}
      choices={{ [`${prefix}party.id`]: partyId, [`${prefix}through`]: through ?? 'TAX' }}
      affects={listAffected}
    >
      {foreignAmount && (
        <Input
          name={`${prefix}foreignAmount`}
          label={t('money.foreign.sent', { currency: foreignAmount.currency })}
          currency={foreignAmount.currency}
          value={foreignAmount}
          expected={null}
          size={14}
          required
        />
      )}
      <Input
        name={`${prefix}party.id`}
        label={t('money.columns.party')}
        options={parties}
        value={partyId}
        required
        {...previewed}
      />
      {through ? (
        <TillField book={book} name={`${prefix}through`} value={through} {...previewed} />
      ) : (
        <Hidden values={{ [`${prefix}through`]: 'TAX' }} />
      )}
      <Input name={`${prefix}reference`} label={t('money.referenceIfAny')} value={getReference(item)} size={24} />
      <Hidden values={{ ...hiddenValues, recordedPartyId: partyId, [`else.${prefix}reference`]: noReference }} />
    </CorrectionForm>
  );
}
