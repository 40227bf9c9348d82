// Says which records of a purchase the viewer can correct or withdraw, and links to their forms.
import { maySend } from '../../../api/mutations';
import { present } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Baseline, Delivery, Invoice, Offer, OfPurchase, StaffPurchase } from '../staff/data';
import { validInvoices } from '../staff/invoices';

/** `viewerActions` judges a new entry. Some of its refusals don't apply to a correction. */
const isRefusedAtMostWith = ({ viewerActions }: StaffPurchase, mutation: string, ...codes: string[]): boolean =>
  viewerActions.some(({ command, refusal }) => command === mutation && (!refusal || codes.includes(refusal.code)));

export function mayCorrectBaseline(purchase: StaffPurchase, { schedule, status, corrects }: Baseline): boolean {
  const isLate = status === 'VERIFIED' || corrects !== null;
  const codes = isLate ? ['BASELINES_ARE_FIXED', ...(purchase.phase === 'CLOSED' ? ['PURCHASE_IS_OVER'] : [])] : [];
  return schedule !== null && isRefusedAtMostWith(purchase, 'declareBaseline', ...codes);
}

/** A supplier's sealed bid is its own word, and no offer may undercut one. What was entered from paper can be wrong. */
export function mayCorrectOffer(purchase: StaffPurchase, { id, isOnPaper }: Offer): boolean {
  const { offers, offerComparison, award, phase, confirmation, tender } = purchase;
  const hasBids = tender?.isSealed === true || offers.some(({ receivedAt, expired }) => receivedAt && !expired);
  const isValid = offerComparison?.offers.some(({ offerId }) => offerId === id) === true;
  const isOpen = !confirmation && (phase !== 'COMMITTING' || award?.offerId === id);
  const codes = ['ALREADY_AWARDED', ...(isOnPaper ? ['BIDS_WERE_OPENED'] : [])];
  return isValid && isOpen && (isOnPaper || !hasBids) && isRefusedAtMostWith(purchase, 'recordOffer', ...codes);
}

export const mayWithdrawDelivery = (purchase: StaffPurchase, { inspection }: Delivery): boolean =>
  maySend(purchase, 'recordDelivery') && !Number(inspection?.accepted.value);

export const mayWithdrawInspection = (purchase: StaffPurchase, { inspection }: Delivery): boolean =>
  inspection !== null && maySend(purchase, 'withdrawInspection');

export const mayCorrectInspection = ({ who }: MemberVisit, purchase: StaffPurchase, delivery: Delivery): boolean =>
  mayWithdrawInspection(purchase, delivery) && delivery.recordedBy?.id !== who.me?.person?.id;

/** Its credit notes build on an invoice, so they are withdrawn first. Coordinators can reject one that waits. */
export const mayWithdrawInvoice = (purchase: StaffPurchase, { id, awaitsApproval }: Invoice): boolean =>
  maySend(purchase, 'voidInvoice') &&
  (awaitsApproval || maySend(purchase, 'recordInvoice')) &&
  validInvoices(purchase).every(({ creditsId }) => creditsId !== id);

export const mayCorrectInvoice = (purchase: StaffPurchase, invoice: Invoice): boolean =>
  mayWithdrawInvoice(purchase, invoice) && maySend(purchase, 'recordInvoice');

interface MendLinksProps extends OfPurchase {
  readonly recordId: string;
  /** What the record is, for people who hear the links without their row. */
  readonly name: string;
  /** The page of each form that the viewer may use. */
  readonly correct?: 'correct' | 'inspection' | false;
  readonly withdraw?: 'withdraw' | 'withdraw-inspection' | false;
}

export function MendLinks({ purchase, recordId, name, correct, withdraw }: MendLinksProps) {
  const { t, linkTo } = useMemberVisit();
  const links = present([
    correct && ([correct, t('mend.correct')] as const),
    withdraw && ([withdraw, t('mend.withdraw')] as const),
  ]);
  return links.map(([part, text]) => (
    <>
      {' '}
      <a class="btn quiet" href={linkTo('purchases', purchase.id, part, recordId)} aria-label={`${text}: ${name}`}>
        {text}
      </a>
    </>
  ));
}
