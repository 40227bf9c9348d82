// Calculates the document that corrects a member's bill. The document takes back each line that changed, and states the
// line again with its right figures. If 5 kg were billed and the member took 4 kg, it has a line of -5 kg and a line of
// 4 kg.
import { partition, uniq, compact } from 'es-toolkit';
import { Decimal, groupBy, indexBy, orThrow, sumMinor } from '@jointly/kernel';
import { computeTaxes, type BilledLine, type BilledTax } from '../invoices/content';

/**
 * Builds a key that is equal for two lines that bill the same thing. A share of a supplier's charge (OTHER) and a
 * reduction to the basket's limit (RELIEF) have no article code, so their key has their rate of tax and their name.
 */
const buildLineKey = ({ kind, code, name, taxRate }: BilledLine): string =>
  kind === 'OTHER' || kind === 'RELIEF' ? `${kind} ${taxRate} ${name}` : `${kind} ${code}`;

/**
 * Adds up lines with the same key, so that a correction can tell all lines apart. Lines of zero are left out. Goods
 * come first and stay as they are, since a bill has each article once.
 */
export function mergeBilledLines(lines: readonly BilledLine[]): BilledLine[] {
  const [goods, charges] = partition(lines, ({ kind }) => kind === 'GOODS');
  const mergedCharges = [...groupBy(charges, buildLineKey).values()]
    .map((group) => ({ ...orThrow(group[0], 'the first line of a group'), minor: sumMinor(group) }))
    .filter(({ minor }) => minor !== 0);
  return goods.concat(mergedCharges);
}

/** Adds up the lines of one kind with the same price and rate, and drops those that cancel out. */
export function sumLines(lines: readonly BilledLine[]): BilledLine[] {
  const groups = groupBy(lines, ({ kind, unitPrice, taxRate }) => `${kind} ${unitPrice} ${taxRate}`);
  return [...groups.values()].flatMap((group) => {
    const latest = group.at(-1);
    const minor = sumMinor(group);
    const quantity = Decimal.sum(...group.map((line) => line.quantity ?? 0));
    if (!latest || (minor === 0 && quantity.isZero())) return [];
    return { ...latest, minor, ...(latest.quantity && { quantity: quantity.toFixed() }) };
  });
}

const isSame = (billedLine: BilledLine, rightLine: BilledLine): boolean =>
  billedLine.name === rightLine.name &&
  billedLine.unit === rightLine.unit &&
  billedLine.minor === rightLine.minor &&
  billedLine.quantity === rightLine.quantity &&
  billedLine.freeQuantity === rightLine.freeQuantity &&
  billedLine.unitPrice === rightLine.unitPrice &&
  billedLine.taxRate === rightLine.taxRate;

const haveSameLines = (earlierLines: readonly BilledLine[], rightLines: readonly BilledLine[]): boolean =>
  earlierLines.length === rightLines.length &&
  earlierLines.every((line, index) => {
    const rightLine = rightLines[index];
    return rightLine?.kind === line.kind && rightLine.code === line.code && isSame(line, rightLine);
  });

const indexLines = (lines: readonly BilledLine[]) => new Map(lines.map((line) => [buildLineKey(line), line]));

/** The line with the opposite sign. `0 - minor` avoids the negative zero that `-minor` would give. */
export const reverseBilledLine = (line: BilledLine): BilledLine => ({
  ...line,
  minor: 0 - line.minor,
  ...(line.freeQuantity !== undefined && { freeQuantity: new Decimal(line.freeQuantity).neg().toFixed() }),
  ...(line.quantity !== undefined && { quantity: new Decimal(line.quantity).neg().toFixed() }),
});

/** The lines of the document that leads from what was billed to what is right. Empty if nothing changed. */
export function correctingLines(
  earlierLines: readonly BilledLine[],
  rightLines: readonly BilledLine[],
): readonly BilledLine[] {
  if (earlierLines.length === 0) return rightLines;
  if (haveSameLines(earlierLines, rightLines)) return [];
  const before = indexLines(earlierLines);
  const after = indexLines(rightLines);
  return uniq([...before.keys(), ...after.keys()]).flatMap((key) => {
    const billedLine = before.get(key);
    const rightLine = after.get(key);
    if (billedLine && rightLine && isSame(billedLine, rightLine)) return [];
    return compact([billedLine && reverseBilledLine(billedLine), rightLine]);
  });
}

/** Calculates the change of the tax at each rate, so that a member's documents always add up to one right invoice. */
export function correctingTaxes(earlierLines: readonly BilledLine[], rightLines: readonly BilledLine[]): BilledTax[] {
  const changes = indexBy(computeTaxes(rightLines), 'rate');
  for (const { rate, net, tax } of computeTaxes(earlierLines)) {
    const change = changes.get(rate) ?? { net: 0, tax: 0 };
    changes.set(rate, { rate, net: change.net - net, tax: change.tax - tax });
  }
  return [...changes.values()].filter(({ net, tax }) => net !== 0 || tax !== 0);
}

/** Applies the lines of a correcting document to the lines that were billed, and returns the member's whole bill. */
export function afterCorrection(
  earlierLines: readonly BilledLine[],
  lines: readonly BilledLine[],
): readonly BilledLine[] {
  if (earlierLines.length === 0) return lines;
  const result = indexLines(earlierLines);
  // A line that was billed is always taken back before it is stated again.
  for (const line of lines) {
    const key = buildLineKey(line);
    if (result.has(key)) result.delete(key);
    else result.set(key, line);
  }
  return [...result.values()];
}
