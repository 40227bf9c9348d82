// Decides how the deposits on returned crates and bottles ("empties") are posted. A "document" is a member's invoice or
// credit note, and `rightBill` is the member's whole bill as it should be now.
//
// Empties that come back after the billing are refunded apart from the bill. As a correction of the bill, the refund
// would be offset against what a dispute has taken off it. A wrong count is corrected where it was credited.
import { ifSet, sumMinor, type EnterpriseId } from '@jointly/kernel';
import type { BilledLine } from '../../../invoices/content';
import type { RoundData } from '../events';
import type { MemberBill, Round } from '../state';

type MemberBilled = RoundData<'RoundMemberBilled'>;
type Document = MemberBilled['memberInvoice'];
type RightBill = Pick<MemberBill, 'lines' | 'sums'>;

export const isCharge = ({ kind }: BilledLine): boolean => kind !== 'EMPTIES' && kind !== 'SUPPLIER_TAX';

const hasEmpties = (lines: readonly BilledLine[]): boolean => lines.some(({ kind }) => kind === 'EMPTIES');

const hasOnlyEmpties = ({ lines }: Document): boolean => hasEmpties(lines) && !lines.some(isCharge);

/** Whether a document with unlisted goods is a credit note only because of the empties that the member returned. */
function isCreditByEmpties({ extras }: Round, { lines, total }: Document): boolean {
  const charges = lines.filter(isCharge);
  const hasUnlistedGoods = charges.some(({ code = '' }) => extras?.has(code));
  return total.minor < 0 && hasEmpties(lines) && sumMinor(charges) >= 0 && hasUnlistedGoods;
}

/** Whether the document only replaces billed counts that were wrong. A count that falls was always wrong. */
function isRecount({ empties, bills }: Round, member: EnterpriseId, { lines, total }: Document): boolean {
  const wasBilled = (code: string) =>
    bills.get(member)?.lines.some((line) => line.kind === 'EMPTIES' && line.code === code);
  const isCorrected = (code = '') => wasBilled(code) && empties?.get(member)?.get(code)?.isCorrection;
  return total.minor > 0 || lines.every(({ kind, code }) => kind !== 'EMPTIES' || isCorrected(code));
}

/**
 * If a bill loses all its charges, its refunds are cancelled too, the oldest first. What the member is still owed for
 * empties stays. Of refunds of 4 and 6, with 5 still owed, 4 and 1 are cancelled.
 */
function listCancelledRefunds({ refunds = [] }: MemberBill, rightBill: RightBill) {
  const keptCredit = -rightBill.sums.total;
  return refunds
    .map(({ billingId, minor }, index) => ({
      billingId,
      minor: Math.min(minor, sumMinor(refunds.slice(index)) - keptCredit),
    }))
    .filter(({ minor }) => minor > 0);
}

/**
 * Says how the empties of a member's next document are posted. At most one field is set:
 * - `cancelsRefunds`: the whole bill is taken back, and these refunds with it.
 * - `isForEmpties`: the document counts as a refund although it has goods, such as goods for 3 and empties for 5.
 * - `recountsEmpties`: it corrects a count that was deducted on the bill itself.
 * - `lowersRefund`: it corrects a count that was too high in the latest refund, whose billing is `refundedIn`.
 *
 * Without a field, a document that has only empties is a new refund, and any other belongs to the bill.
 */
export function classifyEmpties(
  round: Round,
  member: EnterpriseId,
  document: Document,
  rightBill: RightBill,
): Pick<MemberBilled, 'isForEmpties' | 'recountsEmpties' | 'lowersRefund' | 'cancelsRefunds'> {
  const bill = round.bills.get(member);
  if (!bill) return {};
  const losesAllCharges = bill.lines.some(isCharge) && !rightBill.lines.some(isCharge);
  const cancelsRefunds = losesAllCharges ? listCancelledRefunds(bill, rightBill) : [];
  if (cancelsRefunds.length > 0) return { cancelsRefunds };
  if (isCreditByEmpties(round, document)) return { isForEmpties: true };
  if (!hasOnlyEmpties(document) || !isRecount(round, member, document)) return {};
  if (bill.refundedIn === undefined) return { recountsEmpties: true };
  return document.total.minor > 0 ? { lowersRefund: bill.refundedIn } : {};
}

/** Whether a document refunds empties or corrects such a refund, and leaves the member's bill as it is. */
export const isApartFromBill = ({ isForEmpties, recountsEmpties, memberInvoice }: MemberBilled): boolean =>
  isForEmpties ?? (hasOnlyEmpties(memberInvoice) && !recountsEmpties);

/** What a document takes back of the refund of an earlier billing. */
function sumTakenBack({ lowersRefund, cancelsRefunds = [], memberInvoice }: MemberBilled, refundedIn: string): number {
  if (lowersRefund === refundedIn) return memberInvoice.total.minor;
  return sumMinor(cancelsRefunds.filter(({ billingId }) => billingId === refundedIn));
}

/** Returns the refunds that stand apart from a member's bill after this document. */
export function followRefunds({ bills }: Round, data: MemberBilled): Pick<MemberBill, 'refundedIn' | 'refunds'> {
  const { billingId, total } = data.memberInvoice;
  const bill = bills.get(data.enterpriseId);
  const refunds = (bill?.refunds ?? [])
    .map((refund) => ({ ...refund, minor: refund.minor - sumTakenBack(data, refund.billingId) }))
    .filter(({ minor }) => minor > 0);
  if (isApartFromBill(data) && total.minor < 0)
    return { refundedIn: billingId, refunds: [...refunds, { billingId, minor: -total.minor }] };
  const refundedIn = data.cancelsRefunds ? refunds.at(-1)?.billingId : bill?.refundedIn;
  return { ...ifSet({ refundedIn }), ...(refunds.length > 0 && { refunds }) };
}
