// The pages that withdraw a delivery, an inspection or an invoice of a purchase.
import { Hidden, ReasonField } from '../../../components';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import { loadStaffData, type StaffPurchase } from '../staff/data';
import { validInvoices } from '../staff/invoices';
import { mendingPage } from './form-page';
import { mayWithdrawDelivery, mayWithdrawInspection, mayWithdrawInvoice } from './links';

export async function withdrawRecord(visit: MemberVisit, id: string, recordId = ''): Promise<PageContent | undefined> {
  const purchase = (await loadStaffData(visit, id))?.purchase;
  return purchase && (withdrawDelivery(visit, purchase, recordId) ?? withdrawInvoice(visit, purchase, recordId));
}

const buildTexts = ({ t }: MemberVisit, record: 'delivery' | 'inspection' | 'invoice', name: string) => ({
  title: t(`purchase.withdraw.${record}.title`, { name }),
  note: t(`purchase.withdraw.${record}.effect`),
  submit: t('mend.withdraw'),
  look: 'danger' as const,
});

function withdrawDelivery(visit: MemberVisit, purchase: StaffPurchase, corrects: string) {
  const delivery = purchase.deliveries?.find(({ id }) => id === corrects);
  if (!delivery || !mayWithdrawDelivery(purchase, delivery)) return undefined;
  const texts = buildTexts(visit, 'delivery', visit.format.quantity(delivery.quantity));
  const form = {
    mutation: 'recordDelivery',
    values: { corrects },
    done: visit.t('purchase.withdraw.delivery.done'),
  } as const;
  // A delivery is withdrawn by correcting its quantity to zero.
  const zeroQuantity = <Hidden values={{ 'quantity.value': '0', 'quantity.unit': purchase.item.unit }} />;
  return mendingPage(visit, purchase, { ...texts, ...form }, zeroQuantity);
}

/** A purchase whose terms state no rate keeps the rate of its first bills, until all its invoices are withdrawn. */
function hasOutdatedTax({ who }: MemberVisit, { terms, salesTax }: StaffPurchase): boolean {
  const followsRules = terms.taxRate === null && terms.buyerOfRecord === 'ASSOCIATION_AS_PRINCIPAL';
  return followsRules && Number(salesTax ?? 0) !== Number(who.association?.rules?.salesTax ?? 0);
}

function withdrawInvoice(visit: MemberVisit, purchase: StaffPurchase, invoiceId: string) {
  const invoice = validInvoices(purchase).find(({ id }) => id === invoiceId);
  if (!invoice || !mayWithdrawInvoice(purchase, invoice)) return undefined;
  const texts = buildTexts(visit, 'invoice', `${invoice.number}, ${visit.format.money(invoice.total)}`);
  const creditTexts = invoice.creditsId !== null && {
    note: visit.t(invoice.returned ? 'returns.withdraw' : 'purchase.withdraw.credit.effect'),
    done: visit.t('purchase.withdraw.credit.done'),
  };
  const note = hasOutdatedTax(visit, purchase)
    ? `${texts.note} ${visit.t('purchase.withdraw.invoice.newTax')}`
    : texts.note;
  return mendingPage(
    visit,
    purchase,
    { ...texts, note, ...creditTexts, mutation: 'voidInvoice', values: { invoiceId } },
    <ReasonField />,
  );
}

export async function withdrawInspection(visit: MemberVisit, id: string, deliveryId = '') {
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const delivery = purchase?.deliveries?.find((recorded) => recorded.id === deliveryId);
  if (!purchase || !delivery || !mayWithdrawInspection(purchase, delivery)) return undefined;
  const texts = buildTexts(visit, 'inspection', visit.format.quantity(delivery.quantity));
  return mendingPage(
    visit,
    purchase,
    { ...texts, mutation: 'withdrawInspection', values: { deliveryId } },
    <ReasonField />,
  );
}
