// What a member has to pay for a purchase.
// `Parts` holds the data of the member's page. `purchase.part` is this member's share in the purchase.
import { Badge, Card, Figure, Row } from '../../../components';
import { InvoiceLinks } from '../invoice-links';
import type { Parts } from './member.query';
import { type MemberInvoice, hasBill } from '../outcome.query';
import { useVisit, useMemberVisit, type MemberVisit, type Visit } from '../../../visit';
import { isAboveZero, isBelowZero, isZero, sum } from '../../../parts/money/amounts';
import { findDeadline, isPastDueDay } from '../../../parts/money/days-overdue';
import { loadOpenDebts } from '../../../parts/money/open-debts';
import type { Money } from '../../../texts/formatter';

interface Props extends Parts {
  /** Whether any of the member's debt was written off. A bill that is settled may then not have been paid. */
  readonly isWrittenOff: boolean;
}

/** The member's payment in advance, with a badge that says whether it is paid or when it is due. */
export function Prepayment({ purchase: { part, terms }, isWrittenOff }: Props) {
  const { t, format } = useVisit();
  if (!part?.prepayment || !terms.prepayment) return null;
  const { settled, amount, dueAt } = part.prepayment;
  const unpaidRest = settled || part.allocations.length > 0 ? undefined : part.debt?.open;
  const dueText = t('purchase.due', { day: format.lastDay(dueAt ?? terms.prepayment.dueAt) });
  // "Paid" would be misleading if the amount may have been written off.
  const showsBadge = !(settled && isWrittenOff);
  const badge = <Badge tone={settled ? 'good' : 'wait'}>{settled ? t('purchase.status.paid') : dueText}</Badge>;
  return (
    <Card title={t('purchase.prepayment.title')} action={showsBadge && badge}>
      <Figure value={unpaidRest ?? amount} />
    </Card>
  );
}

/**
 * The sentences about what the member would pay in advance if it ordered. `allowance` is the amount that it need not
 * pay in advance because of its good record.
 */
export function listPrepaymentTerms(
  { t, format }: Visit,
  prepayment: NonNullable<Parts['quote']>['prepayment'],
): string[] {
  if (!prepayment) return [];
  const { amount, allowance, dueAt } = prepayment;
  const paymentTerm = t('purchase.prepayment.forMember', { amount: format.money(amount), day: format.lastDay(dueAt) });
  if (!allowance) return [paymentTerm];
  if (isZero(allowance)) return [paymentTerm, t('purchase.prepayment.noAllowance')];
  const allowanceTerm = t('purchase.prepayment.allowance', { amount: format.money(allowance) });
  return isAboveZero(amount) ? [allowanceTerm, paymentTerm] : [allowanceTerm];
}

/** An allocation is the member's share of the purchase's costs. Its `charge` is the debt on the member's account. */
type Allocation = NonNullable<Parts['purchase']['part']>['allocations'][number];

/** Lists a bill's unpaid amounts with their due dates. A bill that was issued again can have several due dates. */
function listOpenAmounts({ amount, charge, dueAt }: Allocation) {
  if (!charge) return [{ open: amount, dueAt }];
  const openParts = [charge, ...charge.furtherParts].filter(({ open }) => !isZero(open));
  return openParts.map((part) => ({ open: part.open, dueAt: findDeadline(part) ?? dueAt }));
}

/** What the member has paid too much after a bill was lowered. The credit is on a payment, which may name no action. */
export async function loadCredit(visit: MemberVisit, { firm, purchase }: Parts) {
  const wasLowered = purchase.part?.allocations.some(({ amount }) => isBelowZero(amount));
  if (!wasLowered) return undefined;
  const credits = await loadOpenDebts(visit, {
    partyId: firm.id,
    inFavourOf: 'PARTY',
    book: visit.book?.id ?? null,
  });
  const overpayments = credits.filter(({ action, kind }) =>
    action ? action.id === purchase.id : kind === 'PAYMENT_IN',
  );
  return sum(overpayments.map(({ open }) => open));
}

/** What the member owes after the costs are shared: the exact amount, the due date, and its invoices. */
export function Bill({
  firm,
  purchase,
  invoices,
  credit,
  isWrittenOff,
}: Props & { readonly invoices: readonly MemberInvoice[]; readonly credit: Money | undefined }) {
  const { t, format, linkAs } = useMemberVisit();
  const bills = purchase.part?.allocations ?? [];
  const openBills = bills.filter(({ settled }) => !settled).flatMap(listOpenAmounts);
  const latestBill = bills.at(-1);
  if (!latestBill) return null;
  // "All paid" would be misleading after a write-off, or if the bills add up to nothing.
  const wasSettledByPaying = !isWrittenOff && hasBill(bills);
  const settledTitle = wasSettledByPaying ? 'purchase.allPaid' : 'money.empty.payables';
  const titleWithoutDebt = credit ? 'purchase.dueBack' : settledTitle;
  // The link for a complaint names the first bill. A dispute about a later increase would cover only that increase.
  const firstBill = latestBill.charge?.debt.bills.find(({ amount }) => isAboveZero(amount)) ?? latestBill.charge;
  const footer = (
    <>
      <a href={linkAs(firm.id, 'why', purchase.id)}>{t('purchase.explainSaving')}</a>
      {firstBill && <a href={linkAs(firm.id, 'disputes', firstBill.id)}>{t('dispute.title')}</a>}
    </>
  );
  return (
    <Card title={t(openBills.length > 0 ? 'purchase.toPay' : titleWithoutDebt)} footer={footer}>
      {openBills.length === 0 && credit && <Figure value={credit} />}
      {openBills.map(({ open, dueAt }) => (
        <Row>
          <Figure value={open} />
          <Badge tone={isPastDueDay(format, dueAt) ? 'bad' : 'wait'}>
            {t('purchase.due', { day: format.lastDay(dueAt) })}
          </Badge>
        </Row>
      ))}
      {openBills.length > 0 && <a href={linkAs(firm.id, 'money')}>{t('task.howToPay')}</a>}
      <InvoiceLinks of={invoices} />
    </Card>
  );
}
