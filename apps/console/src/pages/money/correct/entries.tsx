// Corrects income, an expense, a transfer, a write-off, or a line of dues or of an opening list.
import { Input } from '../../../components';
import type { MemberVisit } from '../../../visit';
import { listCategories } from '../categories';
import { getTransferSign, listTransferAccounts, nameChangedAccount } from '../payments/transfer';
import { TillField, nameTill, toTill } from '../till';
import { ownDate, type CorrectedProps } from './correct.query';
import { isSignedKind } from '../dues-and-opening-lists/opening-lines';
import { CorrectionForm, previewed } from './correction-form';

/** The form that corrects an income or an expense of the book itself. */
export function correctOwnEntry(visit: MemberVisit, { book, item }: CorrectedProps) {
  const { t } = visit;
  const { id: replaces, categoryAccount, party, dueAt } = item;
  const through = item.bankAccount ?? item.through;
  const account = categoryAccount ?? '';
  // `through` is the till that the money went through: bank, cash or mobile money. An unpaid bill has no till.
  const isPaid = Boolean(through);
  const isInPartysFavour = item.inFavourOf === 'PARTY';
  // Money comes in with a payment in the party's favour, and with an unpaid bill in the book's favour.
  const isMoneyIn = isPaid ? isInPartysFavour : !isInPartysFavour;
  const isExpense = account.startsWith('expense');
  const isRefund = isExpense ? isMoneyIn : !isMoneyIn;
  const unpaidValues = !isPaid && { isUnpaid: 'true', supplierId: party?.id, dueAt: dueAt ?? undefined };
  // An expense stays an expense, and income stays income.
  const side = isExpense ? 'expense' : 'revenue';
  const categories = { [account]: book.nameCategory(account), ...listCategories(visit, book, side) };
  // Lists the figures that the amount raises (1) or lowers (-1), for the preview of what the correction changes.
  const listAffected = (readField: (name: string) => string) => {
    const category = [categories[readField('account')] ?? '', isRefund ? -1 : 1] as const;
    if (!isPaid) {
      const openItemsLabel = t(isMoneyIn ? 'money.tabs.receivables' : 'money.tabs.payables');
      return [category, [openItemsLabel, 1]] as const;
    }
    const till = nameTill(visit, book, readField('through')) ?? '';
    return [category, [till, isMoneyIn ? 1 : -1]] as const;
  };
  return (
    <CorrectionForm
      mutation="enterIncomeOrExpense"
      values={{ book: book.consortium, replaces, isRefund: isRefund ? 'true' : undefined, ...unpaidValues }}
      then={book.linkTo()}
      amount={item.amount}
      day={{ field: 'paidAt', moment: ownDate(item) }}
      paper={item.evidence}
      choices={{ account, through: through ?? '' }}
      affects={listAffected}
    >
      {through && (
        <TillField book={book} name="through" label={t('money.transfer.account')} value={through} {...previewed} />
      )}
      <Input name="account" label={t('money.category')} options={categories} value={account} {...previewed} />
      <Input name="reason" label={t('money.own.purpose')} value={item.reason} />
      <Input name="reference" label={t('money.own.voucher')} value={item.reference} size={24} />
    </CorrectionForm>
  );
}

export function correctTransfer(visit: MemberVisit, { book, item }: CorrectedProps) {
  const { t } = visit;
  const from = toTill(item.fromAccount ?? '');
  const to = toTill(item.toAccount ?? '');
  // The API also takes accounts that the form for a new transfer does not offer.
  const recordedAccounts = Object.fromEntries(
    [from, to].map((account) => [account, nameTill(visit, book, account) ?? nameChangedAccount(visit, account)]),
  );
  const accounts: Readonly<Record<string, string>> = { ...recordedAccounts, ...listTransferAccounts(visit, book) };
  const options = 'TAX' in accounts ? { ...accounts, TAX: t('money.transfer.TAX') } : accounts;
  return (
    <CorrectionForm
      mutation="enterTransfer"
      values={{ book: book.consortium, replaces: item.id }}
      then={book.linkTo()}
      amount={item.amount}
      day={{ field: 'datedAt', moment: ownDate(item) }}
      paper={item.evidence}
      choices={{ from, to }}
      affects={(readField) => [
        [accounts[readField('from')] ?? '', getTransferSign('from', readField('from'))],
        [accounts[readField('to')] ?? '', getTransferSign('to', readField('to'))],
      ]}
    >
      <Input name="from" label={t('money.transfer.from')} options={options} value={from} {...previewed} />
      <Input name="to" label={t('money.transfer.to')} options={options} value={to} {...previewed} />
      <Input name="reason" value={item.reason} />
    </CorrectionForm>
  );
}

export function correctWriteOff({ t, format }: MemberVisit, { book, item }: CorrectedProps) {
  const openItemsLabel = t(item.inFavourOf === 'PARTY' ? 'money.tabs.receivables' : 'money.tabs.payables');
  return (
    <CorrectionForm
      mutation="writeOff"
      values={{ itemId: item.settles?.id, replaces: item.id, beforeDue: 'true' }}
      then={book.linkTo()}
      amount={item.amount}
      // The write-off of next year's dues is dated in the future. Nobody can enter such a date, so it gets no field.
      day={ownDate(item) <= format.now ? { field: 'datedAt', moment: ownDate(item) } : undefined}
      affects={() => [
        [t('money.entryKinds.WRITE_OFF'), 1],
        [openItemsLabel, -1],
      ]}
    >
      <Input name="reason" value={item.reason} />
    </CorrectionForm>
  );
}

/** The form that corrects the amount of one line of a batch, which is a run of dues or an opening list. */
export function correctBatchLine({ t, format, linkTo }: MemberVisit, { item }: CorrectedProps) {
  const { batch, batchLine } = item;
  if (!batch || !batchLine) return undefined;
  const { kind, party, amount } = batchLine;
  const kindName = t(`code.kind.${kind}`);
  const label = party ? `${kindName}, ${format.name(party)}` : kindName;
  return (
    <CorrectionForm
      mutation="reverseBatch"
      values={{ batchId: batch.id, itemId: item.id, partyId: party?.id }}
      then={linkTo('money', 'batches', batch.id)}
      amount={amount}
      isSigned={isSignedKind(kind)}
      affects={() => [[label, 1]]}
    >
      <Input name="reason" />
    </CorrectionForm>
  );
}
