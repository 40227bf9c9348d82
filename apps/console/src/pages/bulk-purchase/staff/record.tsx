import { Card, Timeline } from '../../../components';
import type { OfPurchase } from './data';
import { useMemberVisit } from '../../../visit';
import { validInvoices } from './invoices';

/** The supplier's invoices, the deliveries, the order and the opening of a purchase, the latest first. */
export function PurchaseRecord({ purchase }: OfPurchase) {
  const { t, format, linkTo } = useMemberVisit();
  const { deliveries, confirmation, award, openedAt, previous } = purchase;
  const supplier = format.name(award?.supplier);
  const billed = validInvoices(purchase).map(({ number, total, allocationId, awaitsApproval, creditsId }) => ({
    text: `${t(creditsId ? 'purchase.history.creditNote' : 'purchase.history.invoice', { number })}: ${format.money(total)}`,
    note: awaitsApproval
      ? t('common.awaitingApproval')
      : t(allocationId ? 'purchase.history.shared' : 'purchase.history.notShared'),
  }));
  const delivered = (deliveries ?? []).map(({ quantity, recordedAt, inspection }) => ({
    text: t('purchase.history.delivered', { quantity: format.quantity(quantity) }),
    at: recordedAt,
    note: inspection
      ? t('purchase.history.accepted', { amount: format.quantity(inspection.accepted) })
      : t('purchase.history.notInspected'),
  }));
  const opened = {
    text: t('purchase.history.opened'),
    at: openedAt,
    note: previous?.purchase && <a href={linkTo('purchases', previous.purchase.id)}>{t('purchase.history.repeats')}</a>,
  };
  const ordered = confirmation && { text: t('purchase.history.ordered', { supplier }) };
  return (
    <Card title={t('purchase.history.title')}>
      <Timeline entries={[opened, ordered, ...delivered, ...billed].reverse()} />
    </Card>
  );
}
