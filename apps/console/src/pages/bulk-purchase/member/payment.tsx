// What a member has to pay for a purchase.
// `Parts` holds the data of the member's page. `purchase.part` is this member's share in the purchase.
import { Badge, Card, Figure, Row } from '../../../components';
import { InvoiceLinks } from '../invoice-links';
import type { Parts } from './member.query';
import { type MemberInvoice, hasBill } from '../outcome.query';
import { useVisit, useMemberVisit, type Visit } from '../../../visit';
import { isAboveZero, isZero, sum, unlessZero, withoutSign } from '../../../parts/money/amounts';
import { isPastDueDay } from '../../../parts/money/days-overdue';

interface Props extends Parts {
  /** Whether any of the member's debt was written off. A bill that is settled may then not have been paid. */
  readonly isWrittenOff: boolean;
}

/** The member's payment in advance, with a badge that says whether it is paid or when it is due. */
export function Prepayment({ purchase: { part, terms }, isWrittenOff }: Props) {
  const { t, format } = useVisit();
  if (!part?.prepayment || !terms.prepayment) return null;
  const { settled, amount, dueAt } = part.prepayment;
  const dueText = t('purchase.due', { day: format.lastDay(dueAt ?? terms.prepayment.dueAt) });
  // "Paid" would be misleading if the amount may have been written off.
  const showsBadge = !(settled && isWrittenOff);
  const badge = <Badge tone={settled ? 'good' : 'wait'}>{settled ? t('purchase.status.paid') : dueText}</Badge>;
  return (
    <Card title={t('purchase.prepayment.title')} action={showsBadge && badge}>
      <Figure value={amount} />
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
  return openParts.map((part) => ({ open: part.open, dueAt: part.dueAt ?? dueAt }));
}

/** What is left of the member's credit notes. They have neither settled a bill nor been paid out. */
function sumOpenCredits(bills: readonly Allocation[]) {
  const credits = bills.flatMap(({ amount, charge }) => (charge && Number(amount.amount) < 0 ? [charge] : []));
  return unlessZero(sum(credits.map(({ open }) => withoutSign(open))));
}

/** What the member owes after the costs are shared: the exact amount, the due date, and its invoices. */
export function Bill({
  firm,
  purchase,
  invoices,
  isWrittenOff,
}: Props & { readonly invoices: readonly MemberInvoice[] }) {
  const { t, format, linkAs } = useMemberVisit();
  const bills = purchase.part?.allocations ?? [];
  const openBills = bills.filter(({ settled }) => !settled).flatMap(listOpenAmounts);
  const latestBill = bills.at(-1);
  if (!latestBill) return null;
  // "All paid" would be misleading after a write-off, or if the bills add up to nothing.
  const wasSettledByPaying = !isWrittenOff && hasBill(bills);
  const settledTitle = wasSettledByPaying ? 'purchase.allPaid' : 'money.empty.payables';
  const credit = openBills.length === 0 && sumOpenCredits(bills);
  const titleWithoutDebt = credit ? 'purchase.dueBack' : settledTitle;
  const footer = (
    <>
      <a href={linkAs(firm.id, 'why', purchase.id)}>{t('purchase.explainSaving')}</a>
      {latestBill.charge && <a href={linkAs(firm.id, 'disputes', latestBill.charge.id)}>{t('dispute.title')}</a>}
    </>
  );
  return (
    <Card title={t(openBills.length > 0 ? 'purchase.toPay' : titleWithoutDebt)} footer={footer}>
      {credit && <Figure value={credit} />}
      {openBills.map(({ open, dueAt }) => (
        <Row>
          <Figure value={open} />
          <Badge tone={isPastDueDay(format, dueAt) ? 'bad' : 'wait'}>
            {t('purchase.due', { day: format.lastDay(dueAt) })}
          </Badge>
        </Row>
      ))}
      <InvoiceLinks of={invoices} />
    </Card>
  );
}
