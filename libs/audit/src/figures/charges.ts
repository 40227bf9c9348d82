import type { AllocatedLine, RoundData } from '@jointly/domain';
import { formatFigure, formatMoney, money, withUnit, type RecordedEvent } from '@jointly/kernel';

/** Writes how a member's charge was calculated, with one text for each invoice line. Other events give no texts. */
export function explainCharge({ type, data }: RecordedEvent): string[] {
  if (type === 'RoundMemberBilled') return billedLines(data as unknown as RoundData<'RoundMemberBilled'>);
  if (type !== 'MemberCostAllocated') return [];
  return (data['lines'] as unknown as AllocatedLine[]).map(
    ({ kind, weight, totalWeight, amount, lineAmount }) =>
      `${kind}: ${weight} of ${totalWeight}, so ${formatMoney(amount)} of ${formatFigure(lineAmount)}`,
  );
}

/** The lines of a member's invoice in a round, and how its saving follows from them. */
function billedLines({ memberInvoice: { lines, total }, sums }: RoundData<'RoundMemberBilled'>): string[] {
  const amount = (minor: number): string => formatFigure(money(minor, total.currency));
  // `covered` is the value of the goods whose price of buying alone is known. `alone` is what they would have cost
  // alone.
  const { alone, covered, goods, saving } = sums;
  const freightAndFee = alone - covered - saving;
  const savingLine = [
    `SAVING: ${amount(alone)} alone`,
    `less ${amount(covered)} of goods for ${amount(goods)}`,
    `less their part of freight and fee, ${amount(freightAndFee)}`,
    `so ${amount(saving)}`,
  ].join(', ');
  const invoiceLines = lines.map(({ kind, code, name, quantity, freeQuantity, unit, unitPrice, minor }) => {
    if (code === undefined) return `${name ?? kind}: ${amount(minor)}`;
    const label = kind === 'GOODS' ? code : `${kind} ${code}`;
    // The schema lets a line have a code without a quantity or a unit. Such a log is still explained.
    const billedQuantity = withUnit(String(quantity), String(unit));
    const freePart = freeQuantity ? ` (${freeQuantity} free)` : '';
    return `${label}: ${billedQuantity}${freePart} at ${unitPrice}, so ${amount(minor)}`;
  });
  return covered > 0 ? [...invoiceLines, savingLine] : invoiceLines;
}
