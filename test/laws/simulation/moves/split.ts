// A member splits what it paid. Other moves pick a split only once it is billed, so that they make the same choices
// when law 15 plays the history without splits.
import { mapValues } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { delegateOf, etb, oilCluster, paper } from '@jointly/domain/testing';
import { daysBefore, money, parseStreamId, type EnterpriseId } from '@jointly/kernel';
import { listSplits } from '../deeds/records';
import { NothingToDo } from '../dice';
import { members, officers } from '../founding';
import type { Play } from '../play';
import { advance, type Detours, type Moves } from './course';
import { correctPayers } from './payers';
import { answers, correcting, corrections, record, recordOf, withdrawRecord } from './record';
import { confirmAll, repayments } from './repayments';

export function anySplit({ dice, now, world }: Play, author: EnterpriseId): domain.SplitInput {
  const rows = dice.most(members.slice(0, 4)).map((enterpriseId) => ({
    enterpriseId,
    ...dice.maybe(dice.pick([{ quantity: '2.5' }, { amount: etb(11) }])),
  }));
  const { happenedAt } = domain.withWholeDays(
    { happenedAt: daysBefore(now, dice.pick([0, 26, 89])), rows },
    world.timeZone,
  );
  return {
    enterpriseId: author,
    clusterId: oilCluster,
    title: 'Boxes',
    happenedAt,
    paid: money(dice.typed(99_98), 'ETB'),
    rows,
    ...(!dice.oneIn(2) && { shopPrice: etb(dice.pick([150, 80])) }),
    ...dice.maybe({ tax: money(13_01, 'ETB') }),
    ...(!dice.oneIn(3) && { evidence: paper, partyName: 'The market', payTo: 'Account 1234' }),
  };
}

/** Numbers a new split, as the API does. Each gets its own title, so the API would not take it for a repeat. */
function withNumber({ world }: Play, split: domain.SplitInput): domain.SplitInput {
  if (split.corrects) return split;
  const splitNumber = domain.findFreeSplitNumber(split.enterpriseId, (id) => {
    const earlier = listSplits(world).find(({ recordId }) => recordId === id);
    if (earlier?.current) return domain.isUnanswered(earlier.current, world.now);
    return earlier && earlier.versionCount === 0 && Object.keys(earlier.changes ?? {}).length > 0;
  });
  return { ...split, splitNumber, title: `${split.title} ${splitNumber}` };
}

/** Sometimes the author is an officer who acts for the firm. @returns the id of the split */
export function sendSplit(play: Play, split: domain.SplitInput): string {
  const people = [...(play.dice.oneIn(3) ? officers : []), delegateOf(split.enterpriseId)];
  const [proposed] = play.intercept(domain.SplitExpense, split, (sent) =>
    play.send(domain.SplitExpense, withNumber(play, sent), people),
  ).events;
  if (!proposed) throw new NothingToDo();
  return parseStreamId(proposed.stream).id;
}

export const splitNew = (play: Play): string => sendSplit(play, anySplit(play, play.dice.pick(members)));

function reachSplit(play: Play): string {
  const splits = listSplits(play.world).filter(({ current }) => current?.splitBy);
  if (splits.length > 0) return play.dice.pick(splits.toReversed()).recordId;
  const recordId = splitNew(play);
  if (play.dice.oneIn(2)) confirmAll(play, recordId);
  return recordId;
}

const bill = correcting((old) => ({ ...old, settlement: 'BILLED', evidence: paper }));

/** Of the moves in this file, only this one may touch the books. */
export const billingOfSplit = 'officers turn it into bills';

const detours: Detours = {
  ...answers,
  ...repayments,
  'its author corrects it': (play, corrects) =>
    sendSplit(play, { ...anySplit(play, recordOf(play, corrects).split!.by), corrects }),
  'officers correct it': (play, recordId) =>
    play.dice.pick([...Object.values(corrections), correctPayers])(play, recordId),
  [billingOfSplit]: (play, recordId) => bill(play, advance(play, record, recordId)),
  'officers withdraw it': withdrawRecord,
};

export const splitMoves: Moves = {
  ...mapValues(detours, (detour) => (play: Play) => detour(play, reachSplit(play))),
  'its author takes it back, if it waits': (play) => {
    const waitingCount = play.waiting.length;
    splitNew(play);
    for (const proposal of play.waiting.splice(waitingCount)) play.withdraw(proposal);
  },
  'a member splits an expense, and all confirm': (play) => confirmAll(play, splitNew(play)),
};
