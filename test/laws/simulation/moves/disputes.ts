import { sortBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { treasurer } from '@jointly/domain/testing';
import { money, type EnterpriseId, type RecordedEvent } from '@jointly/kernel';
import { isMembersBill, listItems, type AccountItem } from '../books';
import { NothingToDo } from '../dice';
import { created, type Play } from '../play';
import { reason, type Moves } from './course';

/** A member disputes a bill of this joint action, or any bill. */
export function dispute(play: Play, actionId?: string) {
  const items = listItems(play.world).filter(({ action }) => actionId === undefined || action?.id === actionId);
  const bills = items.filter((item) => isMembersBill(item) && item.left > 0 && !item.disputed);
  // The plainest choice is a bill that mediators have not seen yet.
  const sorted = sortBy(bills, [({ decidedBy = [] }) => decidedBy.length]);
  return disputeBill(play, play.dice.pick(sorted));
}

export function disputeBill(play: Play, { whose, itemId: lineId, action, dues, left }: AccountItem) {
  if (!action) throw new NothingToDo();
  const enterpriseId = whose.party.id as EnterpriseId;
  // The API finds this in the log.
  const line = { action, dueAt: dues.at(-1)?.dueAt ?? play.now, handledBy: [treasurer] };
  const claim = {
    enterpriseId,
    lineId,
    line,
    reason: play.dice.pick(['WRONG_FIGURE', 'NOT_OURS'] as const),
    statement: reason,
  };
  return { enterpriseId, action, left, disputeId: created(play.member(domain.OpenDispute, claim), 'disputeId') };
}

export function lowerBill(play: Play, { left, ...disputed }: ReturnType<typeof dispute>): void {
  const amount = money(Math.round(left * play.dice.pick([0.5, 0, 0.9])), 'ETB');
  play.officer(domain.ProposeDisputeOutcome, { ...disputed, amount, grounds: reason });
}

/** Mediators decide on a dispute that was opened or decided earlier, whatever happened to its bill meanwhile. */
function returnToDispute(play: Play): void {
  const openings = (play.world.log as RecordedEvent<domain.DisputeEvent>[]).flatMap((event) =>
    event.type === 'DisputeOpened' ? event.data : [],
  );
  const { disputeId, enterpriseId, action, amount } = play.dice.pick(openings.toReversed());
  const disputed = { disputeId, enterpriseId, action };
  if (amount && play.dice.pick([true, false])) lowerBill(play, { ...disputed, left: Math.abs(amount.minor) });
  else play.officer(domain.ProposeDisputeOutcome, { ...disputed, grounds: reason });
}

export const disputeMoves: Moves = {
  'mediators lower a bill': (play) => lowerBill(play, dispute(play)),
  'mediators decide twice': (play) => {
    const disputed = dispute(play);
    lowerBill(play, disputed);
    lowerBill(play, disputed);
  },
  'a bill is disputed': dispute,
  'mediators return to a dispute': returnToDispute,
  'a dispute is withdrawn': (play) => {
    const { enterpriseId, disputeId } = dispute(play);
    play.member(domain.AddDisputeStatement, { enterpriseId, disputeId, statement: reason });
    play.member(domain.WithdrawDispute, { enterpriseId, disputeId });
  },
  'mediators uphold a bill': (play) => {
    const { left: _, ...disputed } = dispute(play);
    play.officer(domain.ProposeDisputeOutcome, { ...disputed, ...play.dice.maybe({ excused: true }), grounds: reason });
  },
};
