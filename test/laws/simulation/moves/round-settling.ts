// An order round after its order.
import * as domain from '@jointly/domain';
import { etb, paper, price } from '@jointly/domain/testing';
import { money } from '@jointly/kernel';
import { members } from '../founding';
import { created, type Play } from '../play';
import { reason, type Detours } from './course';
import { enterAgain } from './entering-again';
import { settleAction } from './payments';
import { articlesOf, billRound, roundOf } from './round-billing';
import { correctReceiptDay } from './corrected-days';

export { roundOf };

export function receive(play: Play, roundId: string): void {
  const round = roundOf(play, roundId);
  if (!round.order) return;
  const arrived = Math.floor(
    Number(domain.getOrderedQuantity(round, 'FLOUR')) * play.dice.pick([1, 1, 1, 0.6, 1.3, 0]),
  );
  const arrivedAt = play.now;
  if (!round.receipt) play.wait(play.dice.pick([0, 0, 6]));
  play.officer(
    domain.RecordRoundReceipt,
    { roundId, lines: [{ article: 'FLOUR', quantity: String(arrived) }] },
    arrivedAt,
  );
}

/** Records an invoice at this price of flour, or a credit note that lowers an invoice to it. */
function invoice(play: Play, roundId: string, flourPrice: string, credited?: domain.Round['invoices'][number]): void {
  const round = roundOf(play, roundId);
  if (!round.receipt) return;
  const articles = articlesOf(play, roundId);
  const pallet = { name: 'Pallet', amount: etb(15), taxRate: '0', borneBy: play.dice.pick(['MEMBERS', 'ASSOCIATION']) };
  const lines = [{ article: 'FLOUR', unitPrice: price(flourPrice) }];
  const stated = { lines, freeLines: play.dice.oneIn(5) ? [pallet] : [] };
  const after = domain.applyStatedFigures(round, articles, credited ?? domain.uninvoiced(round, articles), stated);
  const minor =
    domain.calculateInvoiceGross(round, after) - (credited ? domain.calculateInvoiceGross(round, credited) : 0);
  // With its quantities and its freight, the same input means the same paper after a later receipt or another invoice.
  const quantityOf = (code: string) => after.lines.find(({ article }) => article === code)?.quantity ?? '0';
  const otherLines = [...(round.order?.lines.keys() ?? [])].flatMap((article) =>
    article === 'FLOUR' ? [] : { article },
  );
  const spelledOut = {
    lines: [...lines, ...otherLines].map((line) => ({ ...line, quantity: quantityOf(line.article) })),
    freight: money(after.freight, 'ETB'),
  };
  const number = `${round.reference}/${play.ids(roundId, 'invoiceId').length}`;
  const head = { roundId, number, total: money(Math.abs(minor), 'ETB'), evidence: paper };
  play.officer(domain.RecordRoundInvoice, {
    ...head,
    ...stated,
    ...spelledOut,
    ...(credited && { credits: credited.owed.invoiceId }),
  });
}

/** The treasurer mostly bills at once what has changed. */
export const billing =
  (change: Detours[string]): Detours[string] =>
  (play, roundId) => {
    change(play, roundId);
    if (!play.dice.oneIn(8)) billRound(play, roundId);
  };

export const invoiceAndBill = billing((play, roundId) => invoice(play, roundId, play.dice.pick(['8', '12', '7.5'])));

/** One member takes less, and another may take the rest. Mostly nobody signs for that. */
export function handOut(play: Play, roundId: string): void {
  const buyers = domain.listCountingBaskets(roundOf(play, roundId)).map(({ enterpriseId }) => enterpriseId);
  const takes = (among: typeof members, quantities: readonly string[]) => {
    const lines = [{ article: 'FLOUR', quantity: play.dice.pick(quantities) }];
    return { roundId, members: [{ enterpriseId: play.dice.pick(among), lines }] };
  };
  play.officer(domain.RecordRoundHandOut, takes(buyers, ['2', '0']));
  play.officer(domain.RecordRoundHandOut, {
    ...takes([...buyers.toReversed(), ...members], ['5']),
    isAdded: true,
    ...play.dice.maybe({ evidence: paper }),
  });
}

/** If nobody ordered oil, a case of it came all the same. */
function returnEmpties(play: Play, roundId: string): void {
  const round = roundOf(play, roundId);
  const enterpriseId = play.dice.pick(members);
  const oil = (quantity: string) => [{ article: 'OIL', quantity }];
  if (!round.order?.lines.has('OIL')) {
    const flour = { article: 'FLOUR', quantity: domain.getReceivedQuantity(round, 'FLOUR') };
    play.officer(domain.RecordRoundReceipt, { roundId, lines: [flour, ...oil('6')] });
    play.officer(domain.RecordRoundHandOut, { roundId, members: [{ enterpriseId, lines: oil('6') }], evidence: paper });
  }
  const lines = oil(play.dice.pick(['4', '3']));
  play.officer(domain.RecordRoundEmpties, { roundId, enterpriseId, lines, isFromEarlierRounds: true });
}

function confirmHandOut(play: Play, roundId: string): void {
  handOut(play, roundId);
  const entries = [...roundOf(play, roundId).handOuts].flatMap(([enterpriseId, lines]) =>
    [...lines].flatMap(([article, { quantity, by }]) => (by ? { enterpriseId, article, quantity } : [])),
  );
  if (entries.length > 0) play.officer(domain.ConfirmRoundHandOuts, { roundId, entries: entries.slice(0, 1) });
}

function moveBasket(play: Play, roundId: string): void {
  const buyers = domain.listCountingBaskets(roundOf(play, roundId)).map(({ enterpriseId }) => enterpriseId);
  const enterpriseId = play.dice.pick(members.filter((id) => !buyers.includes(id)).toReversed());
  const fromEnterpriseId = play.dice.pick(buyers.toReversed());
  play.officer(domain.MoveRoundBasket, { roundId, fromEnterpriseId, enterpriseId, evidence: paper });
}

export const afterReceipt: Detours = {
  'members take other quantities': handOut,
  'another person confirms a hand-out': confirmHandOut,
  'a basket is moved to another member': moveBasket,
  'members are billed before the invoice': billRound,
};

export const afterBilling: Detours = {
  'an invoice is voided and entered again': enterAgain,
  'a hand-out is corrected': billing(handOut),
  'a basket is moved after the bills': billing(moveBasket),
  'the receipt is corrected': billing(receive),
  'the day of the receipt is corrected': correctReceiptDay,
  'a member returns empties': billing(returnEmpties),
  'the supplier sends a credit note': billing((play, roundId) =>
    invoice(play, roundId, '6', play.dice.pick(roundOf(play, roundId).invoices)),
  ),
  'an invoice is voided': billing((play, roundId) =>
    play.officer(domain.VoidRoundInvoice, { roundId, invoiceId: play.anyId(roundId, 'invoiceId'), reason }),
  ),
  'another invoice arrives': invoiceAndBill,
  'an approved invoice is voided': billing((play, roundId) => {
    const freeLines = [{ name: 'Storage', amount: etb(900), taxRate: '0', borneBy: 'ASSOCIATION' as const }];
    const storage = { roundId, number: `storage-${play.world.log.length}`, lines: [], freeLines, total: etb(900) };
    const invoiceId = created(play.officer(domain.RecordRoundInvoice, { ...storage, evidence: paper }), 'invoiceId');
    play.officer(domain.VoidRoundInvoice, { roundId, invoiceId, reason });
  }),
  'everybody pays': settleAction,
};
