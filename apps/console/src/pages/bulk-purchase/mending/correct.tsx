// The pages that correct a recorded figure of a purchase. Each page has a note that says what the correction changes.
// In the mutations, `corrects` is the id of the wrong record.
import { maySend } from '../../../api/mutations';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import { loadStaffData, type Baseline, type Offer, type StaffData, type StaffPurchase } from '../staff/data';
import { BaselineFields, DeliveryFields, InspectionFields, RecordedOfferFields } from '../staff/figure-fields';
import { mendingPage } from './form-page';
import { correctInvoice } from './invoice';
import { mayCorrectBaseline, mayCorrectInspection, mayCorrectOffer } from './links';

/** The page that corrects the baseline, offer, delivery or invoice with this id. */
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

/** Chooses the note on the effect of a corrected baseline, which is the price of buying alone. */
function chooseBaselineEffect(purchase: StaffPurchase, baseline: Baseline) {
  if (purchase.offers.length > 0) return 'afterOffer';
  return baseline.status === 'VERIFIED' ? 'verified' : 'waiting';
}

/** Chooses the note on the effect of a corrected offer. */
function chooseOfferEffect(purchase: StaffPurchase, offer: Offer) {
  if (offer.isOnPaper) return 'onPaper';
  return purchase.award?.offerId === offer.id ? 'awarded' : 'open';
}

function correctBaseline(visit: MemberVisit, { purchase }: StaffData, corrects: string) {
  const { t } = visit;
  const baseline = purchase.baselines.find(({ id }) => id === corrects);
  if (!baseline || !mayCorrectBaseline(purchase, baseline)) return undefined;
  const effect = chooseBaselineEffect(purchase, baseline);
  const texts = { title: t('purchase.correct.baseline.title'), note: t(`purchase.correct.baseline.${effect}`) };
  const form = { mutation: 'declareBaseline', values: { corrects }, done: t('purchase.correct.done') } as const;
  return mendingPage(
    visit,
    purchase,
    { ...texts, ...form },
    <BaselineFields purchase={purchase} baseline={baseline} />,
  );
}

function correctOffer(visit: MemberVisit, data: StaffData, corrects: string) {
  const { t } = visit;
  const { purchase } = data;
  const offer = purchase.offers.find(({ id }) => id === corrects);
  if (!offer || !mayCorrectOffer(purchase, offer)) return undefined;
  const effect = chooseOfferEffect(purchase, offer);
  const texts = { title: t('purchase.correct.offer.title'), note: t(`purchase.correct.offer.${effect}`) };
  const form = { mutation: 'recordOffer', values: { corrects }, done: t('purchase.correct.done') } as const;
  return mendingPage(visit, purchase, { ...texts, ...form }, <RecordedOfferFields {...data} offer={offer} />);
}

function correctDelivery(visit: MemberVisit, { purchase }: StaffData, corrects: string) {
  const { t, format } = visit;
  const delivery = purchase.deliveries?.find(({ id }) => id === corrects);
  if (!delivery || !maySend(purchase, 'recordDelivery')) return undefined;
  const quantity = format.quantity(delivery.quantity);
  const note = t(`purchase.correct.delivery.${delivery.inspection ? 'inspected' : 'open'}`, { quantity });
  const texts = { title: t('round.receipt.correct'), note };
  const form = { mutation: 'recordDelivery', values: { corrects }, done: t('purchase.correct.done') } as const;
  return mendingPage(
    visit,
    purchase,
    { ...texts, ...form },
    <DeliveryFields purchase={purchase} delivery={delivery} />,
  );
}

export async function correctInspection(visit: MemberVisit, id: string, deliveryId = '') {
  const { t, format } = visit;
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const delivery = purchase?.deliveries?.find((recorded) => recorded.id === deliveryId);
  if (!purchase || !delivery || !mayCorrectInspection(visit, purchase, delivery)) return undefined;
  const note = t('purchase.correct.inspection.effect', { quantity: format.quantity(delivery.quantity) });
  const texts = { title: t('purchase.correct.inspection.title'), note };
  const form = {
    mutation: 'inspectDelivery',
    values: { isCorrection: 'true' },
    done: t('purchase.correct.done'),
  } as const;
  return mendingPage(
    visit,
    purchase,
    { ...texts, ...form },
    <InspectionFields purchase={purchase} delivery={delivery} />,
  );
}
