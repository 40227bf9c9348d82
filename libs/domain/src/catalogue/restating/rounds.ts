// These commands replace a supplier's terms, or an order round's count of goods or invoice. If one of the `fields` is
// left out, as by an older program, it keeps the value that `findEarlier` finds. `adjust` then fits the rest to it.
// "Free goods" cost nothing, whereas "free lines" are the lines of an invoice that name no article.
import { omit, pick } from 'es-toolkit';
import { Decimal } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { ProposeSupplyTerms, RecordRoundInvoice, RecordRoundReceipt } from '../../kinds/order-round';
import { findInvoice } from '../../kinds/order-round/commands/deciding-invoices';
import type { Count } from '../../kinds/order-round/commands/goods';
import type { InvoiceInput } from '../../kinds/order-round/commands/invoice-input';
import { resolveAliases } from '../../kinds/order-round/commands/round-command';
import type { ArticleQuantity } from '../../kinds/order-round/events/billing';
import { getOrderedQuantity, getReceivedQuantity } from '../../kinds/order-round/rules/quantities';
import type { Round, SupplierInvoice } from '../../kinds/order-round/state';
import { ifExisting, keeps } from './keeping';

/**
 * Returns the quantity of an article that the new count does not list. It arrived as ordered, plus any free goods that
 * came on top. If 10 were ordered, and the earlier count had 13 with 2 of them free, it is 12.
 */
function countUnlisted(round: Round, { article, quantity: free }: ArticleQuantity): string {
  const ordered = getOrderedQuantity(round, article);
  return new Decimal(getReceivedQuantity(round, article)).clamp(ordered, Decimal.sum(ordered, free)).toFixed();
}

/** Gives each article with free goods a line. No more of it stays free than has arrived. */
function fitFreeGoods(round: Round, count: Count) {
  const lines = [...count.lines];
  const freeGoods: ArticleQuantity[] = [];
  for (const free of count.freeGoods ?? []) {
    const statedLine = lines.find(({ article }) => article === free.article);
    const line = statedLine ?? { ...free, quantity: countUnlisted(round, free) };
    if (!statedLine) lines.push(line);
    freeGoods.push({ ...free, quantity: Decimal.min(free.quantity, line.quantity).toFixed() });
  }
  return { lines, freeGoods };
}

/**
 * Whether a correction states other figures than the credit note (`paper`) that it corrects. A credit note has either
 * such figures or returned goods, so the goods are then not kept.
 */
function hasOwnFigures({ lines, freight, freeLines = [] }: InvoiceInput, paper: SupplierInvoice): boolean {
  const isRepeated = ({ article, quantity, unitPrice, taxRate }: InvoiceInput['lines'][number]) => {
    const line = paper.lines.find((earlier) => earlier.article === article);
    if (!line) return false;
    const hasSamePrice = !unitPrice || unitPrice.amount === line.unitPrice.amount;
    return hasSamePrice && (quantity ?? line.quantity) === line.quantity && (taxRate ?? line.taxRate) === line.taxRate;
  };
  const changesFreight = freight !== undefined && freight.minor !== paper.freight;
  return changesFreight || freeLines.length > 0 || !lines.every(isRepeated);
}

export const ofRounds = [
  keeps(ProposeSupplyTerms, {
    fields: ['terms.slipFrom'],
    findEarlier: (agreement) => ifExisting(agreement)?.proposed ?? ifExisting(agreement)?.approved,
  }),
  keeps(RecordRoundReceipt, {
    fields: ['freeGoods'],
    findEarlier(round) {
      const free = ifExisting(round)?.receipt?.free;
      return free && { freeGoods: [...free].map(([article, { quantity }]) => ({ article, quantity })) };
    },
    adjust: (data, round, known) => ({ ...data, ...fitFreeGoods(requireExisting(round), resolveAliases(data, known)) }),
  }),
  keeps(RecordRoundInvoice, {
    fields: ['returned', 'freeLines.*.isRebate'],
    findEarlier(round, { data }, known) {
      const paper = round.status === 'ABSENT' ? undefined : findInvoice(round, data.corrects ?? '');
      const findLine = (name: string) => paper?.freeLines?.findLast((line) => line.name === name);
      if (data.freeLines?.length) return { freeLines: data.freeLines.map(({ name }) => findLine(name)) };
      if (!paper?.returned || !data.credits || hasOwnFigures(resolveAliases(data, known), paper)) return undefined;
      return { returned: paper.returned.map((goods) => pick(goods, ['enterpriseId', 'article', 'quantity'])) };
    },
    // If the returned goods are kept, the repeated lines and freight are dropped.
    adjust: (data) => (data.freeLines?.length ? data : { ...omit(data, ['freight']), lines: [] }),
  }),
];
