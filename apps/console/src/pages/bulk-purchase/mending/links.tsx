// Says which records of a purchase the viewer can correct or withdraw, and links to their forms.
import { maySend } from '../../../api/mutations';
import { MenuLink } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Baseline, Delivery, Invoice, Offer, OfPurchase, StaffPurchase } from '../staff/data';
import { validInvoices } from '../staff/invoices';

/**
 * Whether the viewer may send the mutation as a correction. `viewerActions` says whether a new entry would be refused.
 * Some of these refusals don't apply to a correction, and the caller names them in `ignoredRefusals`.
 */
function maySendCorrection({ viewerActions }: StaffPurchase, mutation: string, ignoredRefusals: string[]): boolean {
  return viewerActions.some(
    ({ command, refusal }) => command === mutation && (!refusal || ignoredRefusals.includes(refusal.code)),
  );
}

/**
 * Whether the viewer may correct a baseline, which is the price of buying alone. Only a baseline with a price list
 * (`schedule`) can be corrected here. If it is verified, or is itself a correction, it can be corrected even when the
 * purchase accepts no new baselines.
 */
export function mayCorrectBaseline(purchase: StaffPurchase, { schedule, status, corrects }: Baseline): boolean {
  if (schedule === null) return false;
  const ignoredRefusals: string[] = [];
  const isCorrection = corrects !== null;
  if (status === 'VERIFIED' || isCorrection) {
    ignoredRefusals.push('BASELINES_ARE_FIXED');
    if (purchase.phase === 'CLOSED') ignoredRefusals.push('PURCHASE_IS_OVER');
  }
  return maySendCorrection(purchase, 'declareBaseline', ignoredRefusals);
}

/**
 * Whether the viewer may correct an offer. The offer must be valid, must not have lost to another one, and the goods
 * must not be ordered yet. Once suppliers send sealed bids, no officer may change a bid or undercut it with another
 * offer. Only an offer that was entered from paper can then be corrected, since it may have been mistyped.
 */
export function mayCorrectOffer(purchase: StaffPurchase, { id, isOnPaper }: Offer): boolean {
  const { offers, offerComparison, award, phase, confirmation, tender } = purchase;
  const isUnexpiredBid = ({ receivedAt, expired }: Offer) => Boolean(receivedAt) && !expired;
  const hasBids = tender?.isSealed === true || offers.some(isUnexpiredBid);
  const validOffers = offerComparison?.offers ?? [];
  const isValid = validOffers.some(({ offerId }) => offerId === id);
  const hasLost = phase === 'COMMITTING' && award?.offerId !== id;
  const areGoodsOrdered = Boolean(confirmation);
  if (!isValid || areGoodsOrdered || hasLost) return false;
  if (isOnPaper) return maySendCorrection(purchase, 'recordOffer', ['ALREADY_AWARDED', 'BIDS_WERE_OPENED']);
  return !hasBids && maySendCorrection(purchase, 'recordOffer', ['ALREADY_AWARDED']);
}

/** A delivery can be withdrawn as long as no inspection has accepted any of its goods. */
export function mayWithdrawDelivery(purchase: StaffPurchase, { inspection }: Delivery): boolean {
  if (!maySend(purchase, 'recordDelivery')) return false;
  const acceptedQuantity = Number(inspection?.accepted.value ?? 0);
  return acceptedQuantity === 0;
}

export const mayWithdrawInspection = (purchase: StaffPurchase, { inspection }: Delivery): boolean =>
  inspection !== null && maySend(purchase, 'withdrawInspection');

/** The person who recorded a delivery may not correct its inspection. */
export const mayCorrectInspection = ({ who }: MemberVisit, purchase: StaffPurchase, delivery: Delivery): boolean =>
  mayWithdrawInspection(purchase, delivery) && delivery.recordedBy?.id !== who.me?.person?.id;

/**
 * An invoice can be withdrawn only after its credit notes. An invoice that awaits approval can also be rejected by a
 * coordinator, who need not be allowed to record one.
 */
export function mayWithdrawInvoice(purchase: StaffPurchase, { id, awaitsApproval }: Invoice): boolean {
  if (!maySend(purchase, 'voidInvoice')) return false;
  if (!awaitsApproval && !maySend(purchase, 'recordInvoice')) return false;
  const hasCreditNote = validInvoices(purchase).some(({ creditsId }) => creditsId === id);
  return !hasCreditNote;
}

export const mayCorrectInvoice = (purchase: StaffPurchase, invoice: Invoice): boolean =>
  mayWithdrawInvoice(purchase, invoice) && maySend(purchase, 'recordInvoice');

interface MendLinksProps extends OfPurchase {
  readonly recordId: string;
  /** The subpages that the two links lead to. Without a subpage, the link is left out. */
  readonly correct?: 'correct' | 'inspection' | false;
  readonly withdraw?: 'withdraw' | 'withdraw-inspection' | false;
}

/** The entries "Correct" and "Withdraw" of a record's menu. */
export function MendLinks({ purchase, recordId, correct, withdraw }: MendLinksProps) {
  const { t, linkTo } = useMemberVisit();
  const linkToForm = (page: string) => linkTo('purchases', purchase.id, page, recordId);
  return (
    <>
      {correct && <MenuLink href={linkToForm(correct)} label={t('mend.correct')} />}
      {withdraw && <MenuLink href={linkToForm(withdraw)} label={t('mend.withdraw')} isDangerous />}
    </>
  );
}
