// Records for which members paid the supplier. All other moves of records happen to them too.
import { mapValues, omit } from 'es-toolkit';
import { listPayers, type RecordInput } from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import { money } from '@jointly/kernel';
import { isOutlay, listDebts } from '../books';
import type { Play } from '../play';
import { advance, listActions, type Detours, type Moves } from './course';
import { withAnyPayers } from './outlays';
import { pay } from './payments';
import { correcting, enterRecord, findVersion, otherSettlement, record, scaleAmounts } from './record';
import { anyStatement } from './record-statements';
import { givingUp, repayments } from './repayments';

type Settlement = RecordInput['settlement'];

export const kindsWithPayers = ['PURCHASE', 'CAMPAIGN', 'MACHINE'] as const;

export function recordWithPayers(play: Play, settlement: Settlement): string {
  const statement = omit(anyStatement(play, play.dice.pick(kindsWithPayers)), ['paidBy']);
  const settled = settlement === 'BILLED' ? { ...statement, evidence: paper } : omit(statement, ['grant']);
  return advance(play, record, enterRecord(play, withAnyPayers({ ...settled, settlement }, play.dice)));
}

function reachRecord(play: Play, settlement: Settlement): string {
  const ids = listActions(play, record.kind).filter((id) => {
    const version = findVersion(play, id);
    return version?.settlement === settlement && listPayers(version).length > 0;
  });
  return ids.length > 0 ? play.dice.pick(ids) : recordWithPayers(play, settlement);
}

const onRecords = (settlements: readonly Settlement[], detours: Detours): Moves =>
  mapValues(detours, (detour) => (play: Play) => detour(play, reachRecord(play, play.dice.pick(settlements))));

function refund(play: Play, recordId: string): void {
  const outlay = play.dice.pick(listDebts(play.world).filter((item) => isOutlay(item) && item.action?.id === recordId));
  pay(play, outlay, { amount: money(play.dice.typed(outlay.open), 'ETB') });
}

export const correctPayers = correcting((old, { dice }) => withAnyPayers(old, dice));

export const payerMoves: Moves = {
  ...onRecords(['OUTSIDE'], { ...repayments, ...givingUp }),
  ...onRecords(['BILLED'], {
    'a payer is refunded': refund,
    'the wrong payer is refunded': (play, recordId) => {
      refund(play, recordId);
      correctPayers(play, recordId);
    },
  }),
  ...onRecords(['BILLED', 'OUTSIDE'], {
    'others have paid': correctPayers,
    'they paid another amount': correcting((old, { dice }) => ({
      ...old,
      ...scaleAmounts(old, dice.pick([0.3, 1.2])),
    })),
    'no member has paid': correcting((old) => ({ ...old, paidBy: [] })),
    'they are repaid in the other way': correcting((old) => ({ ...old, ...otherSettlement(old), evidence: paper })),
  }),
};
