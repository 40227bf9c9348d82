import { Card, Timeline } from '../../../components';
import { type OfPurchase, type Delivery, type Invoice, type StaffPurchase } from './data';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { validInvoices } from './invoices';
import { maySend } from '../../../api/mutations';
import {
  mayCorrectInspection,
  mayCorrectInvoice,
  mayWithdrawDelivery,
  mayWithdrawInspection,
  mayWithdrawInvoice,
  MendLinks,
} from '../mending/links';

/** The supplier's invoices, the deliveries, the order and the opening of a purchase, the latest first. */
export function PurchaseRecord({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { deliveries, confirmation, award, openedAt, previous } = purchase;
  const supplier = format.name(award?.supplier);
  const billed = validInvoices(purchase).map((invoice) => buildInvoiceEntry(visit, purchase, invoice));
  const delivered = (deliveries ?? []).map((delivery) => buildDeliveryEntry(visit, purchase, delivery));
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

function buildInvoiceEntry({ t, format }: MemberVisit, purchase: StaffPurchase, invoice: Invoice) {
  const { id, number, total, allocationId, awaitsApproval, creditsId } = invoice;
  const sharingNote = t(allocationId ? 'purchase.history.shared' : 'purchase.history.notShared');
  const name = t(creditsId ? 'purchase.history.creditNote' : 'purchase.history.invoice', { number });
  return {
    text: (
      <>
        {`${name}: ${format.money(total)}`}
        <MendLinks
          purchase={purchase}
          recordId={id}
          name={name}
          correct={mayCorrectInvoice(purchase, invoice) && 'correct'}
          withdraw={mayWithdrawInvoice(purchase, invoice) && 'withdraw'}
        />
      </>
    ),
    note: awaitsApproval ? t('common.awaitingApproval') : sharingNote,
  };
}

function buildDeliveryEntry(visit: MemberVisit, purchase: StaffPurchase, delivery: Delivery) {
  const { t, format } = visit;
  const { id: recordId, quantity, recordedAt, inspection } = delivery;
  const delivered = t('purchase.history.delivered', { quantity: format.quantity(quantity) });
  const accepted = inspection
    ? t('purchase.history.accepted', { amount: format.quantity(inspection.accepted) })
    : t('purchase.history.notInspected');
  return {
    text: (
      <>
        {delivered}
        <MendLinks
          purchase={purchase}
          recordId={recordId}
          name={delivered}
          correct={maySend(purchase, 'recordDelivery') && 'correct'}
          withdraw={mayWithdrawDelivery(purchase, delivery) && 'withdraw'}
        />
      </>
    ),
    at: recordedAt,
    note: (
      <>
        {accepted}
        <MendLinks
          purchase={purchase}
          recordId={recordId}
          name={accepted}
          correct={mayCorrectInspection(visit, purchase, delivery) && 'inspection'}
          withdraw={mayWithdrawInspection(purchase, delivery) && 'withdraw-inspection'}
        />
      </>
    ),
  };
}
