// Goods that go back to the supplier, and goods that come for free.
import * as domain from '@jointly/domain';
import { etb, kg, paper, supplierId } from '@jointly/domain/testing';
import { created, type Play } from '../play';
import type { Detours } from './course';
import { purchaseOf } from './purchase-settling';
import { billing, roundOf } from './round-settling';

/** Mostly one member gives goods back. Sometimes all do, or the goods are leftovers. */
function pickHolders<Id>({ dice }: Play, buyers: readonly Id[]): { enterpriseId?: Id }[] {
  const all = buyers.map((enterpriseId) => ({ enterpriseId }));
  return all.length === 0 ? [{}] : dice.pick([all.slice(-1), all.slice(0, 1), all, [{}]]);
}

const newNote = ({ world }: Play) => ({ number: `return-${world.log.length}`, evidence: paper });

export const purchaseReturns: Detours = {
  'goods go back': (play, purchaseId) => {
    const { accepted, invoices } = purchaseOf(play, purchaseId);
    const credits = invoices.findKey(
      ({ voided, total, lines }) => !voided && total.minor > 0 && lines[0]?.kind === 'GOODS',
    );
    if (!credits) return;
    const quantity = play.dice.pick([10, 4, 40]);
    const returned = pickHolders(play, [...(accepted?.keys() ?? [])]).map((holder) => ({
      ...holder,
      quantity: kg(quantity),
    }));
    const amount = etb(returned.length * quantity * play.dice.pick([8, 6, 9]));
    const lines = [{ kind: 'GOODS' as const, amount, ...play.dice.maybe({ taxRate: '0.15' }) }];
    play.officer(domain.RecordInvoice, { purchaseId, supplierId, credits, returned, lines, ...newNote(play) });
  },
  'free goods come': (play, purchaseId) => {
    const quantity = kg(play.dice.pick([10, 7]));
    const delivery = play.officer(domain.RecordDelivery, { purchaseId, quantity, freeQuantity: quantity });
    const inspection = { deliveryId: created(delivery, 'deliveryId'), accepted: quantity, rejected: kg(0) };
    play.officer(domain.InspectDelivery, { purchaseId, ...inspection, isLast: true });
  },
};

export const roundReturns: Detours = {
  'goods go back': billing((play, roundId) => {
    const round = roundOf(play, roundId);
    const credits = round.invoices.find(({ lines }) => lines.length > 0)?.owed.invoiceId;
    if (!credits) return;
    const buyers = domain.listCountingBaskets(round).map(({ enterpriseId }) => enterpriseId);
    const quantity = play.dice.pick([2, 5, 10]);
    const returned = pickHolders(play, buyers).map((holder) => ({
      ...holder,
      article: 'FLOUR',
      quantity: String(quantity),
    }));
    const total = etb(returned.length * quantity * play.dice.pick([8, 6, 10]));
    play.officer(domain.RecordRoundInvoice, { roundId, credits, returned, lines: [], total, ...newNote(play) });
  }),
  'free goods come': billing((play, roundId) => {
    const round = roundOf(play, roundId);
    if (!round.receipt) return;
    const free = play.dice.pick([10, 3]);
    const counts = round.receipt.differences.set(
      'FLOUR',
      String(Number(domain.getPayableQuantity(round, 'FLOUR')) + free),
    );
    const lines = [...counts].map(([article, quantity]) => ({ article, quantity }));
    play.officer(domain.RecordRoundReceipt, {
      roundId,
      lines,
      freeGoods: [{ article: 'FLOUR', quantity: String(free) }],
    });
  }),
};
