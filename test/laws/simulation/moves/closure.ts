// The association is closed around the due day of a member's bill, and reopened.
import { uniqBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { ifSet, money } from '@jointly/kernel';
import { listItems } from '../books';
import type { Play } from '../play';
import type { Moves } from './course';
import { anyBill, billOfRecord, memberOf, movedPayment, payRest, waitPastDue } from './lateness';
import { pay } from './payments';

/** As in the API, the debtors include a member that only has to return a payout, or whose debt is written off. */
function closeAndReopen(play: Play): void {
  const debts = listItems(play.world).filter(
    ({ whose, minor, open, lost }) => whose.party.kind === 'MEMBER' && minor > 0 && open + lost > 0,
  );
  const owners = debts.map((debt) => ({ enterpriseId: memberOf(debt), ...ifSet({ book: debt.whose.book }) }));
  const debtors = uniqBy(owners, (owner) => JSON.stringify(owner));
  play.officer(domain.CloseAssociation, {});
  play.wait(play.dice.pick([90, 3, 20, 0.1]));
  play.officer(domain.ReopenAssociation, { debtors });
}

function closeAroundDueDay(play: Play, bill = anyBill(play)): void {
  waitPastDue(play, bill, [3, -5, 0, 1, 40]);
  if (play.dice.oneIn(3)) pay(play, bill, { amount: money(Math.ceil(bill.open * 0.4), 'ETB') });
  closeAndReopen(play);
  play.wait(play.dice.pick([2, 0, 9]));
  if (play.dice.oneIn(3)) closeAndReopen(play);
  payRest(play, bill);
}

function closeInExtraWeek(play: Play): void {
  const bill = anyBill(play);
  const correct = movedPayment(play, bill, Math.ceil(bill.open * play.dice.pick([0.4, 1])));
  waitPastDue(play, bill, [10]);
  correct();
  play.wait(play.dice.pick([2, 7, 9]));
  closeAndReopen(play);
  payRest(play, bill);
}

export const closureMoves: Moves = {
  'it is closed around a due day': closeAroundDueDay,
  'it is closed while a reopened bill has its week': closeInExtraWeek,
  'it is closed while a recorded bill has no answer': (play) => closeAroundDueDay(play, billOfRecord(play)),
};
