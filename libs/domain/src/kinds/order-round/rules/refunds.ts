// Empties that come back after the billing are refunded apart from the bill. As a correction of the bill, the refund
// would be offset against what a dispute has taken off it. A wrong count is corrected where it was credited.
import { ifSet, sumMinor, type EnterpriseId } from '@jointly/kernel';
import type { RoundData } from '../events';
import type { MemberBill, Round } from '../state';

type MemberBilled = RoundData<'RoundMemberBilled'>;
type Document = MemberBilled['memberInvoice'];

function hasOnlyEmpties({ lines }: Document): boolean {
  const hasEmpties = lines.some(({ kind }) => kind === 'EMPTIES');
  return hasEmpties && lines.every(({ kind }) => kind === 'EMPTIES' || kind === 'SUPPLIER_TAX');
}

/** Whether a document with unlisted goods is a credit note only because of the empties that the member returned. */
function isCreditByEmpties({ extras }: Round, { lines, total }: Document): boolean {
  const hasEmpties = lines.some(({ kind }) => kind === 'EMPTIES');
  const charges = lines.filter(({ kind }) => kind !== 'EMPTIES' && kind !== 'SUPPLIER_TAX');
  const hasUnlistedGoods = charges.some(({ code = '' }) => extras?.has(code));
  return total.minor < 0 && hasEmpties && sumMinor(charges) >= 0 && hasUnlistedGoods;
}

/** Whether the document only replaces billed counts that were wrong. A count that falls was always wrong. */
function isRecount({ empties, bills }: Round, member: EnterpriseId, { lines, total }: Document): boolean {
  const wasBilled = (code: string) =>
    bills.get(member)?.lines.some((line) => line.kind === 'EMPTIES' && line.code === code);
  const isCorrected = (code = '') => wasBilled(code) && empties?.get(member)?.get(code)?.isCorrection;
  return total.minor > 0 || lines.every(({ kind, code }) => kind !== 'EMPTIES' || isCorrected(code));
}

/** Returns the fields that say how the empties of a member's next document are posted. */
export function classifyEmpties(
  round: Round,
  member: EnterpriseId,
  document: Document,
  rightLines: MemberBill['lines'],
): Pick<MemberBilled, 'isForEmpties' | 'recountsEmpties' | 'lowersRefund' | 'cancelsRefunds'> {
  const bill = round.bills.get(member);
  if (!bill) return {};
  if (rightLines.length === 0 && bill.refunds?.length && !hasOnlyEmpties(document))
    return { cancelsRefunds: [...bill.refunds] };
  if (isCreditByEmpties(round, document)) return { isForEmpties: true };
  if (!hasOnlyEmpties(document) || !isRecount(round, member, document)) return {};
  if (bill.refundedIn === undefined) return { recountsEmpties: true };
  return document.total.minor > 0 ? { lowersRefund: bill.refundedIn } : {};
}

/** Whether a document refunds empties or corrects such a refund, and leaves the member's bill as it is. */
export const isApartFromBill = ({ isForEmpties, recountsEmpties, memberInvoice }: MemberBilled): boolean =>
  isForEmpties ?? (hasOnlyEmpties(memberInvoice) && !recountsEmpties);

/** Returns the refunds that stand apart from a member's bill after this document. */
export function followRefunds(
  { bills, billing }: Round,
  data: MemberBilled,
): Pick<MemberBill, 'refundedIn' | 'refunds'> {
  if (data.cancelsRefunds) return {};
  const { billingId, total } = data.memberInvoice;
  const bill = bills.get(data.enterpriseId);
  const isRefund = isApartFromBill(data) && total.minor < 0;
  const refunds = (bill?.refunds ?? [])
    .map((refund) =>
      refund.billingId === data.lowersRefund ? { ...refund, minor: refund.minor - total.minor } : refund,
    )
    .filter(({ minor }) => minor > 0);
  if (isRefund && billing?.deposits) refunds.push({ billingId, minor: -total.minor });
  return { ...ifSet({ refundedIn: isRefund ? billingId : bill?.refundedIn }), ...(refunds.length > 0 && { refunds }) };
}
