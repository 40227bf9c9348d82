// The bank returns a member's payment, or a payment shows that a write-off was a mistake.
import * as domain from '@jointly/domain';
import { money } from '@jointly/kernel';
import type { AccountItem } from '../books';
import { created, type Play } from '../play';
import { reason, type Moves } from './course';
import { anyBill, movedPayment, payRest, waitPastDue } from './lateness';
import { pay } from './payments';

const payShare = (play: Play, bill: AccountItem, share: number, details: { replaces?: string } = {}) =>
  created(pay(play, bill, { amount: money(Math.ceil(bill.open * share), 'ETB'), ...details }), 'itemId');

const reverse = (play: Play, { whose }: AccountItem, itemId: string, answer: { isReturned?: boolean } = {}) =>
  created(play.officer(domain.ReverseItem, { ...whose, itemId, reason, ...answer }), 'itemId');

/** Begins a story shortly before or after the due day of a new bill, and usually ends it with the member's money. */
const aroundDueDay = (story: (play: Play, bill: AccountItem) => void) => (play: Play) => {
  const bill = anyBill(play);
  waitPastDue(play, bill, [-2, -12, 3]);
  story(play, bill);
  payRest(play, bill);
};

function bounceOften(play: Play, bill: AccountItem): void {
  for (const share of [1, 1, play.dice.pick([1, 0.4])]) {
    const paymentId = payShare(play, bill, share);
    play.wait(play.dice.pick([20, 3]));
    reverse(play, bill, paymentId, { isReturned: true });
    play.wait(play.dice.pick([5, 9]));
  }
}

function mendAnswer(play: Play, bill: AccountItem): void {
  const isReturned = play.dice.pick([true, false]);
  const paymentId = payShare(play, bill, play.dice.pick([1, 0.4]));
  play.wait(play.dice.pick([20, 3]));
  const wrongId = reverse(play, bill, paymentId, { isReturned: !isReturned });
  play.wait(play.dice.pick([2, 12]));
  if (play.dice.oneIn(3)) payRest(play, bill);
  const restoringId = reverse(play, bill, wrongId);
  if (play.dice.oneIn(4)) reverse(play, bill, restoringId);
  else reverse(play, bill, paymentId, { isReturned });
}

function bounceAfterCorrection(play: Play, bill: AccountItem): void {
  const replaces = payShare(play, bill, play.dice.pick([1, 0.4]));
  play.wait(15);
  const paymentId = payShare(play, bill, play.dice.pick([0.6, 1]), { replaces });
  play.wait(play.dice.pick([10, 2]));
  reverse(play, bill, paymentId, { isReturned: true });
}

function bounceBesideSlip(play: Play, bill: AccountItem): void {
  const correct = movedPayment(play, bill, Math.floor(bill.open * 0.4));
  const paymentId = payShare(play, bill, 0.6);
  const endings = [correct, () => reverse(play, bill, paymentId, { isReturned: true })];
  for (const end of play.dice.oneIn(2) ? endings.toReversed() : endings) {
    play.wait(play.dice.pick([15, 2]));
    end();
  }
}

function withdrawPaidWriteOff(play: Play, bill: AccountItem): void {
  const { whose, itemId: billId } = bill;
  const writeOff = play.officer(domain.WriteOff, { ...whose, itemId: billId, reason, beforeDue: true });
  const asMistake = { ...whose, reason, datedAt: play.now };
  play.wait(play.dice.pick([90, 3]));
  payShare(play, bill, play.dice.pick([1, 0.4]));
  play.wait(5);
  const withdrawal = play.officer(domain.ReverseItem, { ...asMistake, itemId: created(writeOff, 'itemId') });
  if (play.dice.oneIn(3)) play.officer(domain.ReverseItem, { ...asMistake, itemId: created(withdrawal, 'itemId') });
}

export const returnedPaymentMoves: Moves = {
  'a payment bounces three times': aroundDueDay(bounceOften),
  'a reversal gives the wrong cause, and is mended': aroundDueDay(mendAnswer),
  'a corrected payment bounces': aroundDueDay(bounceAfterCorrection),
  'a payment bounces, and another was the wrong member’s': aroundDueDay(bounceBesideSlip),
  'a write-off is paid, and then withdrawn as a mistake': aroundDueDay(withdrawPaidWriteOff),
};
