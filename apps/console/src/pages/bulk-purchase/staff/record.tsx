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
  const invoiceEntries = validInvoices(purchase).map((invoice) => buildInvoiceEntry(visit, purchase, invoice));
  const deliveryEntries = (deliveries ?? []).map((delivery) => buildDeliveryEntry(visit, purchase, delivery));
  const openingEntry = {
    text: t('purchase.history.opened'),
    at: openedAt,
    note: previous?.purchase && <a href={linkTo('purchases', previous.purchase.id)}>{t('purchase.history.repeats')}</a>,
  };
  const orderEntry = confirmation && { text: t('purchase.history.ordered', { supplier }) };
  return (
    <Card title={t('purchase.history.title')}>
      <Timeline entries={[openingEntry, orderEntry, ...deliveryEntries, ...invoiceEntries].reverse()} />
    </Card>
  );
}

/** Builds an invoice's entry, with the links "Correct" and "Withdraw" (`MendLinks`) where the viewer may use them. */
function buildInvoiceEntry({ t, format }: MemberVisit, purchase: StaffPurchase, invoice: Invoice) {
  const { id, number, total, allocationId, awaitsApproval, creditsId } = invoice;
  // An invoice has an `allocationId` once its costs were shared out among the members.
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
  const deliveryText = t('purchase.history.delivered', { quantity: format.quantity(quantity) });
  const inspectionText = inspection
    ? t('purchase.history.accepted', { amount: format.quantity(inspection.accepted) })
    : t('purchase.history.notInspected');
  return {
    text: (
      <>
        {deliveryText}
        <MendLinks
          purchase={purchase}
          recordId={recordId}
          name={deliveryText}
          correct={maySend(purchase, 'recordDelivery') && 'correct'}
          withdraw={mayWithdrawDelivery(purchase, delivery) && 'withdraw'}
        />
      </>
    ),
    at: recordedAt,
    note: (
      <>
        {inspectionText}
        <MendLinks
          purchase={purchase}
          recordId={recordId}
          name={inspectionText}
          correct={mayCorrectInspection(visit, purchase, delivery) && 'inspection'}
          withdraw={mayWithdrawInspection(purchase, delivery) && 'withdraw-inspection'}
        />
      </>
    ),
  };
}
