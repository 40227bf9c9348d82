// Law 15, for a debt that is never paid. One record is entered twice. In one copy, members repay its payer, who gives
// a debt up. In the other they are billed, and that bill is written off. Only who bears the loss may differ, also after
// the debtor has left and is erased.
import { omit } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import { addUpResults, type ResultLine } from '@jointly/indicators';
import type { EnterpriseId } from '@jointly/kernel';
import { isMembersBill, isOutlay, listDebts } from '../books';
import { withFigures } from '../figures';
import { members } from '../founding';
import { hasStepsOn } from '../history';
import { reason } from '../moves/course';
import { withAnyPayers } from '../moves/outlays';
import { kindsWithPayers } from '../moves/payers';
import { enterRecord, findVersion } from '../moves/record';
import { anyStatement } from '../moves/record-statements';
import { confirmAll, giveUp, listOpenMemberDebts } from '../moves/repayments';
import { NothingToDo } from '../dice';
import type { Play } from '../play';
import { requireSame, type Law } from './law';

interface Copies {
  readonly outsideId: string;
  readonly billedId: string;
  readonly debtorId: EnterpriseId;
}

/** Only bills have a fee, the association's own tax, or a grant beside payers. */
function enterAndLose(play: Play): Copies {
  const drawn = omit(anyStatement(play, play.dice.pick(kindsWithPayers)), [
    'paidBy',
    'grant',
    'purchaseFee',
    'salesTax',
  ]);
  const statement = withAnyPayers({ ...drawn, evidence: paper }, play.dice);
  const outsideId = enterRecord(play, { ...statement, settlement: 'OUTSIDE', reference: 'Copy 9100' });
  const billedId = enterRecord(play, { ...statement, settlement: 'BILLED', reference: 'Copy 9101' });
  for (const id of [outsideId, billedId]) confirmAll(play, id);
  const debts = listOpenMemberDebts(play, outsideId);
  const { debtorId } = play.dice.pick(debts.filter((debt) => !domain.listPayers(statement).includes(debt.debtorId)));
  const { amount, tax } = findVersion(play, outsideId)!.parts.find(({ enterpriseId }) => enterpriseId === debtorId)!;
  const bill = listDebts(play.world).find(
    (item) =>
      item.action?.id === billedId && item.whose.party.id === debtorId && isMembersBill(item) && !isOutlay(item),
  );
  // Credit of the debtor may have settled a part of its bill.
  if (bill?.open !== amount.minor + tax.minor) throw new NothingToDo();
  play.officer(domain.WriteOff, { ...bill.whose, itemId: bill.itemId, reason, beforeDue: true });
  for (const debt of debts) if (debt.debtorId === debtorId) giveUp(play, outsideId, debt);
  if (listDebts(play.world).some(({ itemId }) => itemId === bill.itemId)) throw new NothingToDo();
  if (listOpenMemberDebts(play, outsideId).some((debt) => debt.debtorId === debtorId)) throw new NothingToDo();
  return { outsideId, billedId, debtorId };
}

function leaveAndErase(play: Play, id: EnterpriseId): void {
  play.officer(domain.EndMembership, { enterpriseId: id, reason });
  play.officer(domain.EraseEntry, { id, reason: 'NO_LONGER_NEEDED' });
}

/** The figures of the group, and those of each member that paid for nobody. */
function readFigures(lines: readonly ResultLine[], recordId: string, payers: readonly string[]) {
  const addUp = (isMeant: (line: ResultLine) => boolean) => {
    const own = lines.filter((line) => line.action.id === recordId && isMeant(line));
    const { saved, softSaved, participants } = addUpResults(own, 'ETB');
    return [saved.minor, softSaved.minor, participants.k].join();
  };
  const others = members.filter((id) => !payers.includes(id));
  return {
    group: addUp(() => true),
    ...Object.fromEntries(others.map((id) => [id, addUp((line) => line.enterprise === id)])),
  };
}

export const givenUp: Law = {
  title: 'Law 15, a debt that is given up counts like a bill that is written off',
  async check({ history, play, onNothingToCheck }) {
    if (!hasStepsOn(history, 'record', 'payers', 'split')) return onNothingToCheck?.();
    const sequel = play.fork();
    const played: Copies[] = [];
    sequel.step('a debt is given up, and its twin written off', () => played.push(enterAndLose(sequel)), history.seed);
    if (!played[0]) return onNothingToCheck?.();
    const { outsideId, billedId, debtorId } = played[0];
    if (history.seed % 2 === 0) sequel.step('the debtor leaves', () => leaveAndErase(sequel, debtorId));
    const lines = await withFigures(sequel.world, ({ results }) => results.lines());
    const payers = domain.listPayers(findVersion(sequel, outsideId));
    requireSame('The results', readFigures(lines, outsideId, payers), readFigures(lines, billedId, payers), sequel);
  },
};
