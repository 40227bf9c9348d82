// What a member has to pay for a purchase.
import { Badge, Card, Figure, Row } from '../../../components';
import { InvoiceLinks } from '../invoice-links';
import type { Parts } from './member.query';
import { type MemberInvoice, hasBill } from '../outcome.query';
import { useVisit, useMemberVisit, type Visit } from '../../../visit';
import { isAboveZero, isZero } from '../../../parts/money/amounts';

interface Props extends Parts {
  /** Something was written off, so what is settled may not have been paid. */
  readonly isWrittenOff: boolean;
}

export function Prepayment({ purchase: { part, terms }, isWrittenOff }: Props) {
  const { t, format } = useVisit();
  if (!part?.prepayment || !terms.prepayment) return null;
  const { settled, amount, dueAt } = part.prepayment;
  const due = t('purchase.due', { day: format.lastDay(dueAt ?? terms.prepayment.dueAt) });
  const badge = <Badge tone={settled ? 'good' : 'wait'}>{settled ? t('purchase.status.paid') : due}</Badge>;
  return (
    <Card title={t('purchase.prepayment.title')} action={!(settled && isWrittenOff) && badge}>
      <Figure value={amount} />
    </Card>
  );
}

/** What the member would pay ahead by its order, and what its record has to do with that. */
export function prepaymentTerms({ t, format }: Visit, quoted: NonNullable<Parts['quote']>['prepayment']): string[] {
  if (!quoted) return [];
  const { amount, allowance, dueAt } = quoted;
  const asked = t('purchase.prepayment.forMember', { amount: format.money(amount), day: format.lastDay(dueAt) });
  if (!allowance) return [asked];
  if (isZero(allowance)) return [asked, t('purchase.prepayment.noAllowance')];
  const waived = t('purchase.prepayment.allowance', { amount: format.money(allowance) });
  return isAboveZero(amount) ? [waived, asked] : [waived];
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
  // A bill that was issued again can have parts with different due dates.
  const openBills = bills
    .filter(({ settled }) => !settled)
    .flatMap(({ amount, charge, dueAt }) =>
      charge
        ? [charge, ...charge.furtherParts]
            .filter(({ open }) => !isZero(open))
            .map((part) => ({ open: part.open, dueAt: part.dueAt ?? dueAt }))
        : { open: amount, dueAt },
    );
  const latestBill = bills.at(-1);
  if (!latestBill) return null;
  const settledTitle = isWrittenOff || !hasBill(bills) ? 'money.empty.payables' : 'purchase.allPaid';
  const footer = (
    <>
      <a href={linkAs(firm.id, 'why', purchase.id)}>{t('purchase.explainSaving')}</a>
      {latestBill.charge && <a href={linkAs(firm.id, 'disputes', latestBill.charge.id)}>{t('dispute.title')}</a>}
    </>
  );
  return (
    <Card title={t(openBills.length > 0 ? 'purchase.toPay' : settledTitle)} footer={footer}>
      {openBills.map(({ open, dueAt }) => (
        <Row>
          <Figure value={open} />
          <Badge tone={dueAt > format.now ? 'wait' : 'bad'}>{t('purchase.due', { day: format.lastDay(dueAt) })}</Badge>
        </Row>
      ))}
      <InvoiceLinks of={invoices} />
    </Card>
  );
}
