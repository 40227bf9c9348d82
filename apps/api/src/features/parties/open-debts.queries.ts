// What members still owe each other. An erasure and a closing must not overlook it.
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

/** Lists one sum for each two members. Nothing is owed to an erased member. */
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
 * The debts that prevent an erasure. For handlers, which show the answer only to those whom the command accepts.
 * A payer can't make itself the debtor of a member that never confirmed its split, by marking and withdrawing it.
 */
export const openDebtsOfMember = defineQuery({
  waitsFor: [recordedActions],
  latest: true,
  async answer(_viewer, { id }: { readonly id: string }, models) {
    const open = (await models.recordedActions.debtsOfMember(id)).filter((debt) => debt.open > 0);
    const confirmed = await filterAsync(open, async ({ recordedActionId, debtorId, creditorId }) => {
      const [record] = await models.recordedActions.recordsById([recordedActionId]);
      return record?.split?.by !== debtorId || record.linkedFirms?.[creditorId] !== undefined;
    });
    return listOpenMemberDebts(confirmed, models);
  },
});

/** Refuses to approve an erasure if its debts are no longer those that were proposed to be waived. */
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

/** Names the firm that an erasure is about. The code of the reason means nothing to its approver. */
export function nameErasedFirm(changes: FieldChange[], { data }: RecordedEvent): FieldChange[] {
  if (data['command'] !== EraseEntry.type) return changes;
  const firm = listChanges({}, { enterpriseId: (data['said'] as JsonObject)['id'] ?? null }, {});
  return [...firm, ...changes.filter(({ field }) => field !== 'reason')];
}
