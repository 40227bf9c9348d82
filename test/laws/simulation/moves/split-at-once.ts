// Splits under the rule `splitsAtOnce`. The moves of `split.ts` reach them too.
import { mapValues, omit } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { delegateOf, etb } from '@jointly/domain/testing';
import { money, type EnterpriseId } from '@jointly/kernel';
import { listSplits } from '../deeds/records';
import { NothingToDo } from '../dice';
import { members, officers } from '../founding';
import type { Play } from '../play';
import { reason, type Detours, type Moves } from './course';
import { recordOf } from './record';
import { confirmAll, givingUp, listOpenMemberDebts } from './repayments';
import { anySplit, sendSplit } from './split';

function anyDirectSplit(play: Play, author: EnterpriseId): domain.SplitInput {
  const { dice } = play;
  const split = omit(anySplit(play, author), ['payTo']);
  const rows = split.rows.map((row) => (row.amount ? row : { ...row, ...dice.maybe({ extra: money(3_33, 'ETB') }) }));
  return { ...split, rows, ...dice.maybe({ payTo: '+251911223344', showsReceipt: true }) };
}

function splitAtOnce(play: Play): string {
  play.officer(domain.ChangeRules, { splitsAtOnce: true });
  return sendSplit(play, anyDirectSplit(play, play.dice.pick(members)));
}

function findUnapproved(play: Play, recordId: string) {
  const { current } = recordOf(play, recordId);
  if (!current?.checksNeeded) throw new NothingToDo();
  return { ...current, author: current.splitBy! };
}

/** The first of the people who may check it does so. */
function check(play: Play, recordId: string, mayCount: boolean, people = play.dice.most(officers)): void {
  play.send(domain.CheckSplit, { recordId, version: findUnapproved(play, recordId).version, mayCount }, people);
}

function checkByAll(play: Play, recordId: string): void {
  for (const officer of officers) check(play, recordId, true, [officer]);
}

function reachSplit(play: Play): string {
  const splits = listSplits(play.world).filter(({ current }) => current?.checksNeeded);
  if (splits.length > 0 && !play.dice.oneIn(3)) return play.dice.pick(splits.toReversed()).recordId;
  const recordId = splitAtOnce(play);
  if (!play.dice.oneIn(4)) confirmAll(play, recordId);
  if (play.dice.oneIn(2)) checkByAll(play, recordId);
  return recordId;
}

function correct(play: Play, corrects: string, change: (split: domain.SplitInput) => object): void {
  const { author, version: keepsTextsOf } = findUnapproved(play, corrects);
  const split = anyDirectSplit(play, author);
  sendSplit(play, { ...split, ...change(split), corrects, keepsTextsOf });
}

const detours: Detours = {
  ...givingUp,
  'an officer checks it': (play, recordId) => check(play, recordId, true),
  'an officer leaves it out': (play, recordId) => check(play, recordId, false),
  'its author corrects only its figures': (play, recordId) => correct(play, recordId, () => ({})),
  'the shop refunds some or all': (play, recordId) =>
    correct(play, recordId, ({ paid }) => ({ refund: play.dice.pick([etb(7), paid]) })),
  'its author withdraws it': (play, recordId) => {
    const enterpriseId = findUnapproved(play, recordId).author;
    play.send(domain.WithdrawSplit, { recordId, enterpriseId, reason }, [delegateOf(enterpriseId)]);
  },
  'a debtor is reminded': (play, recordId) => {
    const { creditorId: enterpriseId, debtorId } = play.dice.pick(listOpenMemberDebts(play, recordId));
    play.send(domain.RemindDebtor, { enterpriseId, debtorId, recordId }, [delegateOf(enterpriseId)]);
  },
  'a member refuses its author’s splits, or takes them again': (play, recordId) => {
    const { author: payerId, parts } = findUnapproved(play, recordId);
    const { enterpriseId } = play.dice.pick(parts);
    for (const isRefused of play.dice.pick([[true, false], [true]]))
      play.send(domain.RefuseSplits, { enterpriseId, payerId, isRefused }, [delegateOf(enterpriseId)]);
  },
};

export const splitAtOnceMoves: Moves = {
  'a split needs no approval, and all confirm': (play) => confirmAll(play, splitAtOnce(play)),
  ...mapValues(detours, (detour) => (play: Play) => detour(play, reachSplit(play))),
};
