// Corrects income, an expense, a transfer, a write-off, or a line of dues or of an opening list.
import { Input } from '../../../components';
import type { MemberVisit } from '../../../visit';
import { listCategories } from '../categories';
import { listTransferAccounts } from '../payments/transfer';
import { TillField } from '../till';
import { ownDate, type CorrectedProps } from './correct.query';
import { CorrectionForm, previewed } from './correction-form';

export function correctOwnEntry(visit: MemberVisit, { book, item }: CorrectedProps) {
  const { t } = visit;
  const { id: replaces, categoryAccount, party, dueAt, through } = item;
  const account = categoryAccount ?? '';
  // `through` is the till that the money went through. An unpaid bill has none.
  // A bill in the party's favour is money that goes out, and a payment in its favour is money that came in.
  const isIn = (item.inFavourOf === 'PARTY') === Boolean(through);
  const isRefund = account.startsWith('expense') === isIn;
  const unpaidValues = !through && { isUnpaid: 'true', supplierId: party?.id, dueAt: dueAt ?? undefined };
  // The category can change only within its side. The account begins with it: "expense" or "revenue".
  const side = account.slice(0, 'expense'.length);
  const categories = { [account]: book.nameCategory(account), ...listCategories(visit, book, side) };
  const listAffected = (readField: (name: string) => string) => {
    const category = [categories[readField('account')] ?? '', isRefund ? -1 : 1] as const;
    if (!through) return [category, [t(isIn ? 'money.tabs.receivables' : 'money.tabs.payables'), 1]] as const;
    const till = t.optional(`money.till.${readField('through')}`) ?? '';
    return [category, [till, isIn ? 1 : -1]] as const;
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
      {through && <TillField name="through" label={t('money.transfer.account')} value={through} {...previewed} />}
      <Input name="account" label={t('money.category')} options={categories} value={account} {...previewed} />
      <Input name="reason" label={t('money.own.purpose')} value={item.reason} />
      <Input name="reference" label={t('money.own.voucher')} value={item.reference} size={24} />
    </CorrectionForm>
  );
}

export function correctTransfer(visit: MemberVisit, { book, item }: CorrectedProps) {
  const { t } = visit;
  const from = item.fromAccount?.toUpperCase() ?? '';
  const to = item.toAccount?.toUpperCase() ?? '';
  // The API also takes accounts that the form for a new transfer does not offer.
  const recorded = Object.fromEntries([from, to].map((account) => [account, t.optional(`code.${account}`) ?? account]));
  const accounts: Readonly<Record<string, string>> = { ...recorded, ...listTransferAccounts(visit) };
  // These are sources of money: they grow with a transfer from them.
  const getSign = (account: string) => (['RESERVE', 'LOAN', 'EQUITY', 'TAX'].includes(account) ? -1 : 1);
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
        [accounts[readField('from')] ?? '', -getSign(readField('from'))],
        [accounts[readField('to')] ?? '', getSign(readField('to'))],
      ]}
    >
      <Input name="from" label={t('money.transfer.from')} options={accounts} value={from} {...previewed} />
      <Input name="to" label={t('money.transfer.to')} options={accounts} value={to} {...previewed} />
      <Input name="reason" value={item.reason} />
    </CorrectionForm>
  );
}

export function correctWriteOff({ t, format }: MemberVisit, { book, item }: CorrectedProps) {
  const stillOpen = t(item.inFavourOf === 'PARTY' ? 'money.tabs.receivables' : 'money.tabs.payables');
  return (
    <CorrectionForm
      mutation="writeOff"
      values={{ itemId: item.settles?.id, replaces: item.id, beforeDue: 'true' }}
      then={book.linkTo()}
      amount={item.amount}
      // The write-off of next year's dues has their date, which nobody can enter yet.
      day={ownDate(item) <= format.now ? { field: 'datedAt', moment: ownDate(item) } : undefined}
      affects={() => [
        [t('money.entryKinds.WRITE_OFF'), 1],
        [stillOpen, -1],
      ]}
    >
      <Input name="reason" value={item.reason} />
    </CorrectionForm>
  );
}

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
      affects={() => [[label, 1]]}
    >
      <Input name="reason" />
    </CorrectionForm>
  );
}
