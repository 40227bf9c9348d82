// Writes what members owe each other into an archive, as a list of past actions that another installation can import.
// The creditor stands under "Paid by". The kind "Open debt" counts in no results, since savings.ts lists those already.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, sumBy } from 'es-toolkit';
import { maxRecordRows, type MemberDebt } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { groupBy } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { pastActionLimits, type SheetRow } from '@jointly/tables';
import { loadLeaving } from '../../../core/queries/states';
import type { ArchiveLists } from './lists';

const head = ['Date', 'Kind', 'Title', 'Member', 'Member number', 'Amount', 'Paid by'];

/** Unconfirmed debts have their own records, so that a member can confirm the others alone. */
const titles = { open: 'Earlier debts', unconfirmed: 'Unconfirmed debts' };

export async function addDebtsBetweenMembers(lists: ArchiveLists, models: ReadModels): Promise<void> {
  const { closed } = await loadLeaving(models);
  // Each download after the closing has the same day, so importing a second one adds nothing.
  const day = lists.day(closed?.at ?? models.clock.now());
  const records: SheetRow[][] = [];
  for (const { id, name } of (await models.directory.enterprises(wholeList)).entries) {
    // Nothing is owed to an erased member, since it can't be paid.
    if (!models.name(name)) continue;
    const debts = await nextTurn(await models.recordedActions.debtsOfMember(id));
    for (const part of ['open', 'unconfirmed'] as const)
      for (const rows of chunk(listClaims(id, debts, part, lists), maxRecordRows))
        records.push(rows.map((row) => [day, 'Open debt', `${titles[part]} ${records.length + 1}`, ...row]));
  }
  await lists.add('debts-between-members', head, records, pastActionLimits.rows);
}

/** Lists one sum for each member that owes the creditor. */
function listClaims(creditorId: string, debts: readonly MemberDebt[], part: keyof typeof titles, lists: ArchiveLists) {
  const claims = debts.filter((debt) => debt.creditorId === creditorId && debt[part] > 0);
  return [...groupBy(claims, ({ debtorId }) => debtorId)].map(([debtorId, own]) => {
    const [name, number] = lists.party(creditorId);
    return [...lists.party(debtorId), lists.amount(sumBy(own, (debt) => debt[part])), `${name} (${number})`];
  });
}
