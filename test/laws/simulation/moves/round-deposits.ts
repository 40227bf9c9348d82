// What becomes of the deposits on empties that stand in the store.
import * as domain from '@jointly/domain';
import { etb, paper, price } from '@jointly/domain/testing';
import { buyerId, members } from '../founding';
import { created, type Play } from '../play';
import { reason, type Detours } from './course';
import { billRound } from './round-billing';
import { billing } from './round-settling';

function refundCrates(play: Play, roundId: string): void {
  const byDeposit = { deposit: price('3'), quantity: 4 };
  play.officer(domain.RecordRoundEmpties, { roundId, enterpriseId: play.dice.pick(members), byDeposit });
  billRound(play, roundId);
}

/** The round's own supplier may still have to invoice its goods, so another one takes the crates. */
function creditCrates(play: Play, roundId: string): void {
  const birr = play.dice.pick([12, 5, 20]);
  const line = { name: 'Crates', amount: etb(-birr), taxRate: '0', borneBy: 'ASSOCIATION' as const };
  const freeLines = [{ ...line, isRebate: play.dice.oneIn(4) }];
  const number = `crates-${play.ids(roundId, 'invoiceId').length}`;
  const note = { roundId, supplierId: buyerId, number, lines: [], freeLines, freight: etb(0) };
  play.officer(domain.RecordRoundInvoice, { ...note, total: etb(birr), evidence: paper });
}

function takeOutDeposits(play: Play, roundId: string, to: 'LOSS' | 'CASH'): string {
  refundCrates(play, roundId);
  const amount = etb(play.dice.pick([6, 12]));
  return created(play.officer(domain.EnterTransfer, { from: 'EMPTIES', to, amount, reason }), 'itemId');
}

export const withDeposits: Detours = {
  'the supplier credits crates': billing(creditCrates),
  'crates are paid for in cash': (play, roundId) => takeOutDeposits(play, roundId, 'CASH'),
  'crates are given up': (play, roundId) => takeOutDeposits(play, roundId, 'LOSS'),
  'crates are given up by mistake': (play, roundId) => {
    const itemId = takeOutDeposits(play, roundId, 'LOSS');
    play.officer(domain.ReverseItem, { party: { kind: 'BOOK', id: domain.associationBook }, itemId, reason });
  },
};
