// Shares the free lines of an invoice among the members, by the value of their goods on that invoice.
import { xor } from 'es-toolkit';
import { allocate, Decimal, sumMinor } from '@jointly/kernel';
import type { BilledLine } from '../../../invoices/content';
import type { RoundData } from '../events';
import type { FreeLine } from '../events/billing';
import type { Round, SupplierInvoice } from '../state';
import { standingPapers, type Invoiced } from './invoice';

type InvoiceWeights = NonNullable<RoundData<'RoundBilled'>['invoiceWeights']>;

export const sharedLinesOf = ({ freeLines = [] }: Pick<Invoiced, 'freeLines'>): FreeLine[] =>
  freeLines.filter(({ borneBy }) => borneBy === 'MEMBERS');

const articlesOn = ({ lines }: Invoiced): string[] => lines.map(({ article }) => article);

/** Makes the function that gives the value of a member's goods on an invoice. An invoice without goods is about all. */
function valueOn(invoice: Invoiced): (goods: readonly BilledLine[]) => number {
  const codes = new Set(articlesOn(invoice));
  return (goods) => sumMinor(goods.filter(({ code }) => codes.size === 0 || codes.has(code!)));
}

/** The weights that an earlier billing gave this invoice, or a voided one of the same supplier for the same articles. */
function findEarlierWeights({ billing, voidedSharings = [] }: Round, invoiceId: string, invoice: SupplierInvoice) {
  const isReplaced = ({ paper }: (typeof voidedSharings)[number]): boolean =>
    paper.owed.supplierId === invoice.owed.supplierId && xor(articlesOn(paper), articlesOn(invoice)).length === 0;
  const sharing = billing?.invoiceWeights?.find((billed) => billed.invoiceId === invoiceId);
  return (sharing ?? voidedSharings.findLast(isReplaced))?.weights.slice();
}

/**
 * The weights of each invoice with shared lines. Later billings keep them, as they keep those of the freight.
 * @param goods the members' goods by the numbers of their baskets
 */
export function invoiceWeightsIn(round: Round, goods: ReadonlyMap<number, readonly BilledLine[]>): InvoiceWeights {
  return [...standingPapers(round)].flatMap(([invoiceId, paper]) => {
    if (sharedLinesOf(paper).length === 0) return [];
    const valueOf = valueOn(paper);
    const kept = findEarlierWeights(round, invoiceId, paper);
    const weights = kept ?? Array.from({ length: round.numbered }, (_, at) => valueOf(goods.get(at + 1) ?? []));
    return weights.some((weight) => weight > 0) ? { invoiceId, weights } : [];
  });
}

/** Makes the function that gives a basket's parts of the shared lines. They fall if it takes less than at first. */
export function lineSharer(round: Round, invoiceWeights: InvoiceWeights = []) {
  const papers = standingPapers(round);
  const sharings = invoiceWeights.flatMap(({ invoiceId, weights }) => {
    const paper = papers.get(invoiceId)!;
    const shares = weights.map((weight, at) => ({ id: String(at + 1), weight: new Decimal(weight) }));
    return sharedLinesOf(paper).map(({ name, amount, taxRate }) => {
      const parts = allocate(amount, shares, { action: String(round.number), line: name });
      return { name, taxRate, parts, weights, valueOf: valueOn(paper) };
    });
  });
  return (number: number, goods: readonly BilledLine[]): BilledLine[] =>
    sharings.flatMap(({ name, taxRate, parts, weights, valueOf }) => {
      const weight = weights[number - 1];
      if (!weight) return [];
      const part = new Decimal(parts.get(String(number))!.minor).times(Math.min(weight, valueOf(goods))).div(weight);
      return { kind: 'OTHER', name, minor: part.round().toNumber(), taxRate };
    });
}
