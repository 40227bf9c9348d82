// Decides which forms the page of an item offers. Nothing is offered twice: a payment only for what no waiting entry
// covers, and a correction only if no entry waits.
import { Card, Notice } from '../../../components';
import { less } from '../../../parts/money/amounts';
import type { Money } from '../../../texts/formatter';
import { useMemberVisit } from '../../../visit';
import { CorrectButton, mayChangeAccount, mayCorrect } from '../correct/offer';
import { CurrencyOfPayment, ForeignPayForm } from './foreign-payment';
import { PayForm, ReverseForm, WithdrawLineForm, WriteOffForm, type ItemProps } from './item-forms';
import { isCredit } from './item-words';
import type { Item } from './items.query';
import type { Waiting } from './waiting';

interface OfferedFormsProps extends ItemProps {
  /** Set if the item is a line of a run of dues or of an opening list. */
  readonly line: { readonly party: { readonly id: string } | null } | null;
  /** The entries about this item that wait for a second person's approval. */
  readonly waiting: readonly Waiting[];
  /** What is open of a bill in another currency, in that currency. */
  readonly foreignOpen: Money | null;
}

export function OfferedForms({ waiting, foreignOpen, line, ...props }: OfferedFormsProps) {
  const visit = useMemberVisit();
  const { book, item } = props;
  const uncovered = calculateUncovered(item, waiting);
  const hasUncovered = Number(uncovered) > 0;
  const mayChange = waiting.length === 0 && mayChangeAccount(visit, book, item.party);
  const canBeWrittenOff = hasUncovered && !isReservedCredit(item) && !item.undoes;
  return (
    <>
      {hasUncovered && <PaymentForms {...props} uncovered={uncovered} foreignOpen={foreignOpen} />}
      {mayChange && <CorrectionForms {...props} line={line} canBeWrittenOff={canBeWrittenOff} />}
    </>
  );
}

/** What stays open of the item if all waiting entries are approved. */
function calculateUncovered(item: Item, waiting: readonly Waiting[]): string {
  let open = item.open.amount;
  for (const { amount, foreignAmount } of waiting) {
    // A payment in another currency is taken to cover all that is open.
    const covered = foreignAmount ? open : amount.amount;
    open = less(open, covered);
  }
  return open;
}

/** Money that a party paid ahead can't be refunded while it is reserved for a joint action. */
const isReservedCredit = (item: Item): boolean => item.isReserved && isCredit(item);

type PaymentFormsProps = ItemProps & Pick<OfferedFormsProps, 'foreignOpen'> & { readonly uncovered: string };

function PaymentForms({ uncovered, foreignOpen, ...props }: PaymentFormsProps) {
  const { t, address } = useMemberVisit();
  const { item } = props;
  if (isReservedCredit(item)) return <Notice>{t('money.reservedFor', { action: item.action?.title ?? '' })}</Notice>;
  if (item.kind !== 'INVOICE') return <PayForm {...props} amount={uncovered} />;
  // A supplier's invoice can be paid in another currency. The address says so, or else the invoice's own currency.
  const chosenCurrency = address.searchParams.get('paid') ?? (foreignOpen ? 'foreign' : 'own');
  const isForeign = chosenCurrency === 'foreign';
  return (
    <>
      {isForeign ? <ForeignPayForm {...props} open={foreignOpen} /> : <PayForm {...props} amount={uncovered} />}
      <CurrencyOfPayment {...props} isForeign={isForeign} />
    </>
  );
}

/** Whether the item can be reversed on its own page. */
function isReversible({ id, kind, paidAt, categoryAccount, batch, party, action }: Item): boolean {
  if (paidAt) return true;
  // A payment's difference is reversed with the payment.
  const isDifference = id.endsWith('_diff');
  const isOwnIncomeOrExpense = categoryAccount && !batch && !isDifference;
  if (isOwnIncomeOrExpense) return true;
  // A batch's entry without a party is changed only with its batch.
  if (kind === 'WRITE_OFF' || kind === 'REVERSAL') return !isDifference && !(batch && !party);
  // A joint action's transfer is corrected in that action.
  return kind === 'TRANSFER' && !action;
}

type CorrectionFormsProps = ItemProps & Pick<OfferedFormsProps, 'line'> & { readonly canBeWrittenOff: boolean };

function CorrectionForms({ line, canBeWrittenOff, ...props }: CorrectionFormsProps) {
  const visit = useMemberVisit();
  const { book, item } = props;
  const canBeReversed = isReversible(item);
  if (!canBeWrittenOff && !canBeReversed && !line) return null;
  return (
    <Card>
      {(canBeReversed || line) && mayCorrect(visit, book, item) && <CorrectButton itemId={item.id} />}
      {canBeWrittenOff && <WriteOffForm {...props} />}
      {line && <WithdrawLineForm {...props} partyId={line.party?.id} />}
      {canBeReversed && <ReverseForm {...props} />}
    </Card>
  );
}
