// Plays on after a history, with what decides participation and kept commitments but seldom happens by chance.
import { sortBy } from 'es-toolkit';
import { EndMembership, RecordSaleDelivery } from '@jointly/domain';
import { kg, paper, supplierId } from '@jointly/domain/testing';
import { later, money } from '@jointly/kernel';
import { listDebts, type AccountItem } from '../books';
import type { Dice } from '../dice';
import { members } from '../founding';
import { playHistory } from '../history';
import { advance } from '../moves/course';
import { pay } from '../moves/payments';
import { sale } from '../moves/sale';
import type { Play } from '../play';
import { countsForTrust } from './debts';
import { findMidnight } from './due-days';

/** Each scene is a subject with some of its moves. */
const scenes = [
  [
    'machine',
    'members share a run',
    'members share a run',
    'shares are issued and passed on',
    'a booking is released late, while another member waits',
    'a member stays away',
    'a use is withdrawn',
  ],
  [
    'machine',
    'members share a run',
    'the absentees and the supplier of a run are corrected',
    'an officer’s firm stays away and is excused',
    'a running booking is extended',
    'a use was that of another member',
    'hours are billed as booked',
  ],
  ['purchase', 'a part arrives early', 'an invoice is corrected in one step', 'members took other quantities'],
  ['consortium', 'a member sells shares', 'its guarantee for a member is called'],
  ['disputes', 'mediators uphold a bill', 'mediators uphold a bill'],
] as const;

export function playSequel(play: Play, dice: Dice): Play {
  const chosenScenes = scenes.filter(() => dice.oneIn(2));
  const steps = chosenScenes.flatMap(([subject, ...moves]) =>
    moves.map((move) => [subject, move, dice.below(999_999), 'plainly'] as const),
  );
  return playHistory({ seed: 0, steps }, play.fork())
    .step('a sale gets some goods too late', deliverLate, dice.below(999_999))
    .step('a member leaves for good', leave, dice.below(999_999))
    .step('bills are paid around the end of their due day', payAroundMidnight, dice.below(999_999));
}

const leave = (play: Play) =>
  play.officer(EndMembership, { enterpriseId: play.dice.pick(members), reason: 'It moves away.' });

function deliverLate(play: Play): void {
  if (play.dice.oneIn(2)) return;
  const stagesUpToDelivery = 3;
  const saleId = advance(play, sale, sale.open(play), stagesUpToDelivery);
  play.wait(61);
  const delivery = { saleId, grade: 'ordinary', quantity: kg(100), weighedAt: play.now, evidence: paper };
  for (const enterpriseId of play.dice.most(members)) play.officer(RecordSaleDelivery, { ...delivery, enterpriseId });
  advance(play, sale, saleId);
}

const usualPaymentCount = 10;

function payAroundMidnight(play: Play): void {
  const openBills = listDebts(play.world).filter(countsForTrust);
  const bills = openBills.filter(() => play.dice.below(openBills.length) < usualPaymentCount);
  const payments = bills.map((bill) => ({ bill, ...choosePayment(bill, play) }));
  for (const { bill, ...payment } of sortBy(payments, ['paidAt'])) {
    play.world.passTime(payment.paidAt);
    pay(play, bill, payment);
  }
}

/** A payment comes in the last minute, or a minute late, or in part, or from a guarantor, or without evidence. */
function choosePayment({ dues, open }: AccountItem, { dice, world }: Play) {
  const midnight = findMidnight(dues.at(-1)!.dueAt, world.timeZone);
  const inTime = { paidAt: later(midnight, -60_000), evidence: paper };
  return dice.pick([
    inTime,
    { ...inTime, paidAt: later(midnight, 60_000) },
    { ...inTime, amount: money(Math.ceil(open / 2), 'ETB') },
    { ...inTime, payer: { kind: 'SUPPLIER', id: supplierId } },
    { paidAt: inTime.paidAt },
  ]);
}
