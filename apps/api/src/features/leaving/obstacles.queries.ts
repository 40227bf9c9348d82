// What stands in the way of closing an association. Only the read models know all its disputes and accounts.
import { refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import type { AnyCommandDefinition, JsonObject } from '@jointly/kernel';
import { accounts, disputes, wholeList, type ItemDocument } from '@jointly/read-models';
import type { MutationContext } from '../../core/commands/handler';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { loadLeaving } from '../../core/queries/states';

/** Lists members' open debts or their credit, in all books. */
export async function listOpenOfMembers(inFavourOf: ItemDocument['inFavourOf'], models: ReadModels) {
  const { entries } = await models.accounts.items(wholeList, { open: true, inFavourOf });
  return entries.filter(({ partyId }) => partyId.startsWith('enterprise_'));
}

/** An archive has the members' credit if nothing was posted since it was downloaded. */
async function hasCreditOutsideArchive(models: ReadModels): Promise<boolean> {
  const credit = await listOpenOfMembers('PARTY', models);
  if (credit.length === 0) return false;
  const { archiveTakenAt = '' } = await loadLeaving(models);
  const { sequence } = await models.accounts.books();
  const lastPosting = sequence > 0 ? [eventAt(sequence, models).event] : [];
  return [...lastPosting, ...credit].some(({ recordedAt }) => recordedAt > archiveTakenAt);
}

export const closingObstacles = defineQuery({
  waitsFor: [accounts, disputes],
  latest: true,
  async answer(_viewer, _args: object, models) {
    const waiting = await models.disputes.disputes({ status: 'OPENED' });
    const inMediation = await models.disputes.disputes({ status: 'MEDIATION' });
    return {
      openDisputes: waiting.length + inMediation.length,
      hasCreditOutsideArchive: await hasCreditOutsideArchive(models),
    };
  },
});

/**
 * Refuses to propose or approve a closing while something stands in its way. The dry run comes first, so that only
 * officers learn what it is.
 */
export async function requireClosable(
  context: MutationContext,
  command: Pick<AnyCommandDefinition, 'type'>,
  data: JsonObject,
): Promise<void> {
  const { repeated } = await context.rehearsed().send(command, data);
  if (repeated) return;
  const obstacles = await context.ask(closingObstacles, {});
  const refuseUntil = (step: string) => new MalformedCommand([refusal('NOT_READY_TO_LEAVE', { step })]);
  if (obstacles.openDisputes > 0) throw refuseUntil('have the open disputes decided or withdrawn');
  if (obstacles.hasCreditOutsideArchive)
    throw refuseUntil('pay out the members’ credit, or download an archive that has it');
}
