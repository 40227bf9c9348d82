// Decides which forms the page of an item offers. It takes account of entries that wait for approval, so that nothing
// is entered twice. If a bill of 100 has a waiting payment of 60, the form proposes to pay the "uncovered" 40. The item
// can be corrected only if no entry waits.
import { MenuLink, Notice } from '../../../components';
import { isAboveZero, less } from '../../../parts/money/amounts';
import type { Money } from '../../../texts/formatter';
import { useMemberVisit } from '../../../visit';
import { mayChangeAccount, mayCorrect } from '../correct/offer';
import type { Debt } from './debt';
import { CurrencyOfPayment, ForeignPayForm } from './foreign-payment';
import { PayForm, WithdrawLineForm, WriteOffForm, type ItemProps } from './item-forms';
import { isCredit } from './item-words';
import type { Item } from './items.query';
import { ReverseForm } from './reverse-form';
import type { Waiting } from './waiting';

interface OfferedFormsProps extends ItemProps {
  /** The whole debt that the item belongs to. A bill of 100 and its later increase of 20 are one debt of 120. */
  readonly debt: Debt;
  /** What a write-off of the item covers. For an increase, that is only the increase. Otherwise it equals `debt`. */
  readonly namedDebt: Debt;
  /** Set if the item is a line of a run of dues or of an opening list. */
  readonly line: { readonly party: { readonly id: string } | null } | null;
  /** The entries about this item that wait for a second person's approval. */
  readonly waiting: readonly Waiting[];
  /** What is open of a bill in another currency, in that currency. */
  readonly foreignOpen: Money | null;
}

export function OfferedForms({ waiting: waitingEntries, foreignOpen, line: batchLine, ...props }: OfferedFormsProps) {
  const visit = useMemberVisit();
  const { book, item, debt, namedDebt } = props;
  const uncoveredAmount = calculateUncovered(debt, waitingEntries);
  const hasUncovered = Number(uncoveredAmount) > 0;
  const mayChange = waitingEntries.length === 0 && mayChangeAccount(visit, book, item.party);
  const canBeWrittenOff = isAboveZero(namedDebt.open) && !isReservedCredit(item) && !item.undoes;
  // A party can still pay a debt that was written off.
  const canBePaidLate =
    !hasUncovered && waitingEntries.length === 0 && item.inFavourOf === 'ASSOCIATION' && isAboveZero(debt.writtenOff);
  return (
    <>
      {hasUncovered && <PaymentForms {...props} uncoveredAmount={uncoveredAmount} foreignOpen={foreignOpen} />}
      {canBePaidLate && <PayForm {...props} amount={debt.writtenOff.amount} />}
      {mayChange && <CorrectionForms {...props} line={batchLine} canBeWrittenOff={canBeWrittenOff} />}
    </>
  );
}

/** What stays open of the debt if all waiting entries are approved. */
function calculateUncovered(debt: Debt, waitingEntries: readonly Waiting[]): string {
  let remainingAmount = debt.open.amount;
  for (const { amount, foreignAmount } of waitingEntries) {
    // A payment in another currency is taken to cover all that is open.
    const coveredAmount = foreignAmount ? remainingAmount : amount.amount;
    remainingAmount = less(remainingAmount, coveredAmount);
  }
  return remainingAmount;
}

/** Whether the item is money that a party paid ahead and that is reserved for a joint action. It can't be refunded. */
const isReservedCredit = (item: Item): boolean => item.isReserved && isCredit(item);

type PaymentFormsProps = ItemProps & Pick<OfferedFormsProps, 'foreignOpen'> & { readonly uncoveredAmount: string };

function PaymentForms({ uncoveredAmount, foreignOpen, ...props }: PaymentFormsProps) {
  const { t, address } = useMemberVisit();
  const { item } = props;
  if (isReservedCredit(item)) return <Notice>{t('money.reservedFor', { action: item.action?.title ?? '' })}</Notice>;
  if (item.kind !== 'INVOICE') return <PayForm {...props} amount={uncoveredAmount} />;
  // A supplier's invoice can be paid in another currency. The parameter `paid` in the address chooses the form. Without
  // it, an invoice in another currency gets the form for that currency.
  const chosenCurrency = address.searchParams.get('paid') ?? (foreignOpen ? 'foreign' : 'own');
  const isForeign = chosenCurrency === 'foreign';
  return (
    <>
      {isForeign ? <ForeignPayForm {...props} open={foreignOpen} /> : <PayForm {...props} amount={uncoveredAmount} />}
      <CurrencyOfPayment {...props} isForeign={isForeign} />
    </>
  );
}

/** Whether the item can be reversed on its own page. */
function isReversible({ id, kind, paidAt, categoryAccount, batch, party, action, fromAccount }: Item): boolean {
  const isPayment = Boolean(paidAt);
  if (isPayment) return true;
  // A payment's difference is reversed with the payment.
  const isDifference = id.endsWith('_diff');
  const isOwnIncomeOrExpense = categoryAccount && !batch && !isDifference;
  if (isOwnIncomeOrExpense) return true;
  // A batch's entry without a party is changed only with its batch.
  const isBoundToBatch = batch && !party;
  if (kind === 'WRITE_OFF' || kind === 'REVERSAL') return !isDifference && !isBoundToBatch;
  // A joint action's transfer is corrected in that action. The exception is one that gave up deposits on empties, such
  // as crates.
  return kind === 'TRANSFER' && (!action || fromAccount === 'empties');
}

type CorrectionFormsProps = ItemProps &
  Pick<OfferedFormsProps, 'line' | 'namedDebt'> & { readonly canBeWrittenOff: boolean };

function CorrectionForms({ line: batchLine, canBeWrittenOff, ...props }: CorrectionFormsProps) {
  const visit = useMemberVisit();
  const { book, item } = props;
  const canBeReversed = isReversible(item);
  const canBeTakenBack = canBeReversed || batchLine;
  const offersCorrection = canBeTakenBack && mayCorrect(visit, book, item);
  return (
    <>
      {offersCorrection && (
        <MenuLink href={visit.linkTo('money', 'items', item.id, 'correct')} label={visit.t('mend.correct')} />
      )}
      {canBeWrittenOff && <WriteOffForm {...props} debt={props.namedDebt} />}
      {batchLine && <WithdrawLineForm {...props} partyId={batchLine.party?.id} />}
      {canBeReversed && <ReverseForm {...props} />}
    </>
  );
}
