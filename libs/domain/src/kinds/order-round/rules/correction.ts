// A member's correction takes back each line that changed, and states it again as it is now.
import { uniq } from 'es-toolkit';
import { indexBy } from '@jointly/kernel';
import { computeTaxes, type BilledLine, type BilledTax } from '../../../invoices/content';

const keyOf = ({ kind, code = '' }: BilledLine): string => `${kind} ${code}`;

const isSame = (one: BilledLine, other: BilledLine | undefined): boolean =>
  other !== undefined &&
  one.minor === other.minor &&
  one.quantity === other.quantity &&
  one.unitPrice === other.unitPrice &&
  one.taxRate === other.taxRate;

const byKey = (lines: readonly BilledLine[]) => new Map(lines.map((line) => [keyOf(line), line]));

/** The line with the opposite sign. `0 - minor` avoids the negative zero that `-minor` would give. */
const takenBack = (line: BilledLine): BilledLine => ({
  ...line,
  minor: 0 - line.minor,
  ...(line.quantity !== undefined && { quantity: `-${line.quantity}` }),
});

const isTakenBack = ({ minor, quantity }: BilledLine): boolean => minor < 0 || quantity?.startsWith('-') === true;

/** The lines of the document that leads from what was billed to what is right. Empty if nothing changed. */
export function correctingLines(billed: readonly BilledLine[], right: readonly BilledLine[]): readonly BilledLine[] {
  if (billed.length === 0) return right;
  const [before, after] = [byKey(billed), byKey(right)];
  return uniq([...before.keys(), ...after.keys()]).flatMap((key) => {
    const [billedLine, rightLine] = [before.get(key), after.get(key)];
    return billedLine && isSame(billedLine, rightLine)
      ? []
      : [...(billedLine ? [takenBack(billedLine)] : []), ...(rightLine ? [rightLine] : [])];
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
  const result = byKey(billed);
  for (const line of lines)
    if (isTakenBack(line)) result.delete(keyOf(line));
    else result.set(keyOf(line), line);
  return [...result.values()];
}
