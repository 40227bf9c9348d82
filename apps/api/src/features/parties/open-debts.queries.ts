// Finds what members still owe each other, as after one of them has paid a shared bill. Whoever approves the erasure of
// a member's data or the closing of the association must see these debts first.
//
// In a proposal's event, `said` is the input of the command that waits for approval.
import { groupBy, isEqual, sumBy } from 'es-toolkit';
import { CloseAssociation, EraseEntry, keyOfPair, listChanges, refusal, type FieldChange } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { money, orThrow, type JsonObject, type RecordedEvent } from '@jointly/kernel';
import { recordedActions } from '@jointly/read-models';
import type { MutationContext } from '../../core/commands/handler';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { loadEnterprise } from '../../core/queries/states';

/** Adds up the debts for each pair of debtor and creditor. Debts to an erased member are left out. */
export function listOpenMemberDebts(
  debts: Awaited<ReturnType<ReadModels['recordedActions']['openDebts']>>,
  models: ReadModels,
) {
  const sums = Object.values(groupBy(debts, keyOfPair)).map((ofPair) => {
    const { debtorId, creditorId, currency } = orThrow(ofPair[0], 'a debt');
    const minor = sumBy(ofPair, ({ open }) => open);
    return { debtorId, creditorId, amount: money(minor, currency) };
  });
  const isOwed = async ({ creditorId, amount }: (typeof sums)[number]) =>
    amount.minor > 0 && (await loadEnterprise(creditorId, models)).status !== 'ERASED';
  return filterAsync(sums, isOwed);
}

/**
 * Lists the debts that prevent a member's erasure. It checks no rights, so a handler may show the answer only to
 * somebody who is allowed to send the command.
 *
 * One kind of debt does not count. A payer could name any member in a split, mark its share as repaid and withdraw the
 * split. The payer would then owe that member money, and block its erasure. So a payer's debt counts only if the other
 * member has confirmed the split.
 */
export const openDebtsOfMember = defineQuery({
  waitsFor: [recordedActions],
  latest: true,
  async answer(_viewer, { id }: { readonly id: string }, models) {
    const open = (await models.recordedActions.debtsOfMember(id)).filter((debt) => debt.open > 0);
    const confirmed = await filterAsync(open, async ({ recordedActionId, debtorId, creditorId }) => {
      const [record] = await models.recordedActions.recordsById([recordedActionId]);
      const isOwedByPayer = record?.split?.by === debtorId;
      // `linkedFirms` has an entry for each member that has confirmed the split.
      const hasCreditorConfirmed = record?.linkedFirms?.[creditorId] !== undefined;
      return !isOwedByPayer || hasCreditorConfirmed;
    });
    return listOpenMemberDebts(confirmed, models);
  },
});

/** The proposal of an erasure lists the debts that it waives. This refuses the approval if another debt is open now. */
export async function requireSameDebts(context: MutationContext, step: { readonly type: string }, input: JsonObject) {
  const { repeated } = await context.rehearsed().send(step, input);
  const { id, memberDebts } = input['said'] as { readonly id: string; readonly memberDebts: JsonObject[] };
  const isWaived = (debt: object) => memberDebts.some((waived) => isEqual(waived, debt));
  if (!repeated && !(await context.ask(openDebtsOfMember, { id })).every(isWaived))
    throw new MalformedCommand([refusal('FIGURES_CHANGED')]);
}

/** Whoever approves the closing of the association sees the debts that outlast it. */
export async function debtsAtClosing({ data }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (data['command'] !== CloseAssociation.type) return [];
  const memberDebts = await listOpenMemberDebts(await models.recordedActions.openDebts(), models);
  return memberDebts.length > 0 ? listChanges({}, { memberDebts }, {}) : [];
}

/**
 * Adds the firm to what the approver of an erasure is shown, and removes the reason, which is only an internal code.
 */
export function nameErasedFirm(changes: FieldChange[], { data }: RecordedEvent): FieldChange[] {
  if (data['command'] !== EraseEntry.type) return changes;
  const firm = listChanges({}, { enterpriseId: (data['said'] as JsonObject)['id'] ?? null }, {});
  return [...firm, ...changes.filter(({ field }) => field !== 'reason')];
}
