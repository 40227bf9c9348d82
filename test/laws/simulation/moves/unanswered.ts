// Matters that nobody answers for a year.
import * as domain from '@jointly/domain';
import { delegateOf, paper } from '@jointly/domain/testing';
import { money } from '@jointly/kernel';
import type { AccountItem } from '../books';
import type { Play } from '../play';
import { reason, type Moves } from './course';
import { disputeBill } from './disputes';
import { anyBill, billOfRecord, memberOf, payRest, waitPastDue } from './lateness';

type Matter = (play: Play, bill: AccountItem) => unknown;

const object: Matter = (play, bill) =>
  play.member(domain.ObjectToRecordedAction, { recordId: bill.action!.id, enterpriseId: memberOf(bill), reason });

const confirmAndObject: Matter = (play, bill) => {
  play.member(domain.ConfirmRecordedAction, { recordId: bill.action!.id, enterpriseId: memberOf(bill) });
  object(play, bill);
};

const reportPayment: Matter = (play, bill) => {
  const notice = { amount: money(bill.open, 'ETB'), paidAt: play.now, through: 'BANK', evidence: paper };
  play.send(domain.ReportPayment, { ...bill.whose, itemId: bill.itemId, ...notice }, [delegateOf(memberOf(bill))]);
};

const leftForAYear = (issue: typeof anyBill, matters: readonly Matter[]) => (play: Play) => {
  const bill = issue(play);
  waitPastDue(play, bill, [-3, 20]);
  play.dice.pick(matters)(play, bill);
  play.wait(366);
  payRest(play, bill);
};

export const unansweredMoves: Moves = {
  'nobody answers an objection for a year': leftForAYear(billOfRecord, [object, confirmAndObject]),
  'nobody answers a dispute or a notice of payment for a year': leftForAYear(anyBill, [disputeBill, reportPayment]),
};
