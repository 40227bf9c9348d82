// A member's correction takes back each line that changed, and states it again as it is now.
import { uniq, compact } from 'es-toolkit';
import { Decimal, groupBy, indexBy, orThrow, sumMinor } from '@jointly/kernel';
import { computeTaxes, type BilledLine, type BilledTax } from '../../../invoices/content';

/** Two lines with the same key bill the same thing. Shared lines and reliefs have no article code. */
const buildLineKey = ({ kind, code, name, taxRate }: BilledLine): string =>
  kind === 'OTHER' || kind === 'RELIEF' ? `${kind} ${taxRate} ${name}` : `${kind} ${code}`;

/**
 * Adds up shared lines of the same name, so that a correction can tell all lines apart. Charges of zero are left out.
 */
export const mergeBilledLines = (lines: readonly BilledLine[]): BilledLine[] =>
  [...groupBy(lines, buildLineKey).values()]
    .map((group) => ({ ...orThrow(group[0], 'the first line of a group'), minor: sumMinor(group) }))
    .filter(({ kind, minor }) => minor !== 0 || kind === 'GOODS');

const isSame = (billed: BilledLine, right: BilledLine): boolean =>
  billed.name === right.name &&
  billed.unit === right.unit &&
  billed.minor === right.minor &&
  billed.quantity === right.quantity &&
  billed.unitPrice === right.unitPrice &&
  billed.taxRate === right.taxRate;

const indexLines = (lines: readonly BilledLine[]) => new Map(lines.map((line) => [buildLineKey(line), line]));

/** The line with the opposite sign. `0 - minor` avoids the negative zero that `-minor` would give. */
export const reverseBilledLine = (line: BilledLine): BilledLine => ({
  ...line,
  minor: 0 - line.minor,
  ...(line.quantity !== undefined && { quantity: new Decimal(line.quantity).neg().toFixed() }),
});

/** The lines of the document that leads from what was billed to what is right. Empty if nothing changed. */
export function correctingLines(billed: readonly BilledLine[], right: readonly BilledLine[]): readonly BilledLine[] {
  if (billed.length === 0) return right;
  const before = indexLines(billed);
  const after = indexLines(right);
  return uniq([...before.keys(), ...after.keys()]).flatMap((key) => {
    const billedLine = before.get(key);
    const rightLine = after.get(key);
    if (billedLine && rightLine && isSame(billedLine, rightLine)) return [];
    return compact([billedLine && reverseBilledLine(billedLine), rightLine]);
  });
}

/** The change of the tax at each rate. So the documents of a member always add up to one right invoice. */
export function correctingTaxes(billed: readonly BilledLine[], right: readonly BilledLine[]): BilledTax[] {
  const changes = indexBy(computeTaxes(right), 'rate');
  for (const { rate, net, tax } of computeTaxes(billed)) {
    const change = changes.get(rate) ?? { net: 0, tax: 0 };
    changes.set(rate, { rate, net: change.net - net, tax: change.tax - tax });
  }
  return [...changes.values()].filter(({ net, tax }) => net !== 0 || tax !== 0);
}

/** What is billed after a document with these lines. */
export function afterCorrection(billed: readonly BilledLine[], lines: readonly BilledLine[]): readonly BilledLine[] {
  if (billed.length === 0) return lines;
  const result = indexLines(billed);
  // A line that was billed is always taken back before it is stated again.
  for (const line of lines) {
    const key = buildLineKey(line);
    if (result.has(key)) result.delete(key);
    else result.set(key, line);
  }
  return [...result.values()];
}
