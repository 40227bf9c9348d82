// The pages that correct a recorded figure of a purchase. Each says what follows.
import { maySend } from '../../../api/mutations';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import { loadStaffData, type StaffData } from '../staff/data';
import { BaselineFields, DeliveryFields, InspectionFields, RecordedOfferFields } from '../staff/figure-fields';
import { mendingPage } from './form-page';
import { correctInvoice } from './invoice';
import { mayCorrectBaseline, mayCorrectInspection, mayCorrectOffer } from './links';

export async function correctRecord(visit: MemberVisit, id: string, recordId = ''): Promise<PageContent | undefined> {
  const data = await loadStaffData(visit, id);
  if (!data) return undefined;
  return (
    correctBaseline(visit, data, recordId) ??
    correctOffer(visit, data, recordId) ??
    correctDelivery(visit, data, recordId) ??
    correctInvoice(visit, data.purchase, recordId)
  );
}

function correctBaseline(visit: MemberVisit, { purchase }: StaffData, corrects: string) {
  const { t } = visit;
  const baseline = purchase.baselines.find(({ id }) => id === corrects);
  if (!baseline || !mayCorrectBaseline(purchase, baseline)) return undefined;
  const effect = purchase.offers.length > 0 ? 'afterOffer' : baseline.status === 'VERIFIED' ? 'verified' : 'waiting';
  const words = { title: t('purchase.correct.baseline.title'), note: t(`purchase.correct.baseline.${effect}`) };
  const form = { mutation: 'declareBaseline', values: { corrects }, done: t('purchase.correct.done') } as const;
  return mendingPage(
    visit,
    purchase,
    { ...words, ...form },
    <BaselineFields purchase={purchase} baseline={baseline} />,
  );
}

function correctOffer(visit: MemberVisit, data: StaffData, corrects: string) {
  const { t } = visit;
  const { purchase } = data;
  const offer = purchase.offers.find(({ id }) => id === corrects);
  if (!offer || !mayCorrectOffer(purchase, offer)) return undefined;
  const effect = offer.isOnPaper ? 'onPaper' : purchase.award?.offerId === corrects ? 'awarded' : 'open';
  const words = { title: t('purchase.correct.offer.title'), note: t(`purchase.correct.offer.${effect}`) };
  const form = { mutation: 'recordOffer', values: { corrects }, done: t('purchase.correct.done') } as const;
  return mendingPage(visit, purchase, { ...words, ...form }, <RecordedOfferFields {...data} offer={offer} />);
}

function correctDelivery(visit: MemberVisit, { purchase }: StaffData, corrects: string) {
  const { t, format } = visit;
  const delivery = purchase.deliveries?.find(({ id }) => id === corrects);
  if (!delivery || !maySend(purchase, 'recordDelivery')) return undefined;
  const quantity = format.quantity(delivery.quantity);
  const note = t(`purchase.correct.delivery.${delivery.inspection ? 'inspected' : 'open'}`, { quantity });
  const words = { title: t('round.receipt.correct'), note };
  const form = { mutation: 'recordDelivery', values: { corrects }, done: t('purchase.correct.done') } as const;
  return mendingPage(
    visit,
    purchase,
    { ...words, ...form },
    <DeliveryFields purchase={purchase} delivery={delivery} />,
  );
}

export async function correctInspection(visit: MemberVisit, id: string, deliveryId = '') {
  const { t, format } = visit;
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const delivery = purchase?.deliveries?.find((recorded) => recorded.id === deliveryId);
  if (!purchase || !delivery || !mayCorrectInspection(visit, purchase, delivery)) return undefined;
  const note = t('purchase.correct.inspection.effect', { quantity: format.quantity(delivery.quantity) });
  const words = { title: t('purchase.correct.inspection.title'), note };
  const form = {
    mutation: 'inspectDelivery',
    values: { isCorrection: 'true' },
    done: t('purchase.correct.done'),
  } as const;
  return mendingPage(
    visit,
    purchase,
    { ...words, ...form },
    <InspectionFields purchase={purchase} delivery={delivery} />,
  );
}
