// Members repay those who paid for a record or a split, outside the books.
import * as domain from '@jointly/domain';
import { money } from '@jointly/kernel';
import type { Play } from '../play';
import type { Detours } from './course';
import { findVersion, recordOf } from './record';

export function confirmAll(play: Play, recordId: string): void {
  for (const { enterpriseId } of findVersion(play, recordId)?.parts ?? [])
    play.member(domain.ConfirmRecordedAction, { recordId, enterpriseId });
}

function listDebts(play: Play, recordId: string): domain.MemberDebt[] {
  const { current, repayments } = recordOf(play, recordId);
  return domain.listMemberDebts(current, repayments);
}

function mark(play: Play, recordId: string, { creditorId, debtorId }: domain.MemberDebt, minor: number): void {
  const repayments = [{ debtorId, total: money(minor, 'ETB') }];
  play.member(domain.MarkRepaid, { recordId, enterpriseId: creditorId, repayments });
}

export const listOpenMemberDebts = (play: Play, recordId: string) =>
  listDebts(play, recordId).filter(({ open }) => open > 0);

export function repayAll(play: Play, recordId: string): void {
  for (const debt of listOpenMemberDebts(play, recordId)) mark(play, recordId, debt, debt.repaid + debt.open);
}

export function confirmAndRepay(play: Play, recordId: string): void {
  confirmAll(play, recordId);
  repayAll(play, recordId);
}

function repayOne(play: Play, recordId: string): domain.MemberDebt {
  const debt = play.dice.pick(listDebts(play, recordId));
  play.member(domain.ConfirmRecordedAction, { recordId, enterpriseId: debt.debtorId });
  mark(play, recordId, debt, play.dice.typed(debt.repaid + debt.open + debt.unconfirmed));
  return debt;
}

export function giveUp(play: Play, recordId: string, debt: domain.MemberDebt, minor = debt.givenUp + debt.open): void {
  const repayments = [{ debtorId: debt.debtorId, total: money(debt.repaid, 'ETB'), givenUp: money(minor, 'ETB') }];
  play.member(domain.MarkRepaid, { recordId, enterpriseId: debt.creditorId, repayments });
}

function giveUpOne(play: Play, recordId: string): domain.MemberDebt {
  confirmAll(play, recordId);
  const debt = play.dice.pick(listOpenMemberDebts(play, recordId));
  giveUp(play, recordId, debt, Math.ceil(debt.open / play.dice.pick([1, 1, 3])));
  return debt;
}

export const givingUp: Detours = {
  'a debt is given up': giveUpOne,
  'a debt is given up, and claimed again': (play, recordId) => giveUp(play, recordId, giveUpOne(play, recordId), 0),
};

export const repayments: Detours = {
  'a repayment is marked, and that is undone': (play, recordId) => mark(play, recordId, repayOne(play, recordId), 0),
  'a member repays': repayOne,
  'all confirm and repay': confirmAndRepay,
};
