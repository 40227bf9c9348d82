// What stands in the way of closing an association: all that would cost a member money or its good record, once nothing
// can be recorded. A booking would count as missed, for example. Only the read models know all of these things.
import type { Static } from '@sinclair/typebox';
import { compact, mapAsync } from 'es-toolkit';
import { isLapsedNotice, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { enumSchema, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import {
  accounts,
  disputes,
  fundings,
  jointSales,
  sharedAssets,
  wholeList,
  type ItemDocument,
} from '@jointly/read-models';
import type { MutationContext } from '../../core/commands/handler';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { loadAsset, loadLeaving } from '../../core/queries/states';
import { listUnsharedSales } from '../archive/lists/proceeds';

/** Lists members' open debts or their credit, in all books. */
export async function listOpenOfMembers(inFavourOf: ItemDocument['inFavourOf'], models: ReadModels) {
  const { entries } = await models.accounts.items(wholeList, { open: true, inFavourOf });
  return entries.filter(({ partyId }) => partyId.startsWith('enterprise_'));
}

/** Whether members have credit or await the proceeds of a sale, and no archive was downloaded since the last posting. */
async function hasCreditOutsideArchive(models: ReadModels): Promise<boolean> {
  const credit = await listOpenOfMembers('PARTY', models);
  if (credit.length === 0 && (await listUnsharedSales(models)).length === 0) return false;
  const { archiveTakenAt = '' } = await loadLeaving(models);
  const { sequence } = await models.accounts.books();
  const lastPosting = sequence > 0 ? [eventAt(sequence, models).event] : [];
  return [...lastPosting, ...credit].some(({ recordedAt }) => recordedAt > archiveTakenAt);
}

async function hasOpenDisputes(models: ReadModels): Promise<boolean> {
  const waiting = await models.disputes.disputes({ status: 'OPENED' });
  const inMediation = await models.disputes.disputes({ status: 'MEDIATION' });
  return waiting.length + inMediation.length > 0;
}

/** A payment that a member has reported waits too. Its notice would lapse, and the member would count as late. */
async function hasWaitingEntries(models: ReadModels): Promise<boolean> {
  const entered = await models.accounts.items({ first: 1 }, { book: null, status: 'ENTERED' });
  if (entered.entries.length > 0) return true;
  const { entries: bills } = await models.accounts.items(wholeList, { book: null, open: true, isReportedPaid: true });
  return bills.some(({ paymentNotice }) => paymentNotice && !isLapsedNotice(paymentNotice, models.clock.now()));
}

/** Until the buyer has accepted or rejected all goods, the books don't say what the sellers are owed. */
async function awaitsDeliveries(models: ReadModels): Promise<boolean> {
  const { entries } = await models.jointSales.sales(wholeList);
  return entries.some(({ phase }) => phase === 'CONTRACTED' || phase === 'COLLECTING');
}

/** What members gave for a fair that is not settled, or a machine that is not bought, would go to the reserve in a move. */
async function holdsContributions(models: ReadModels): Promise<boolean> {
  const actions = (await models.fundings.reached()).map(({ action }) => action);
  if (actions.some(({ kind }) => kind === 'campaign')) return true;
  const assets = await models.sharedAssets.assetsById(actions.map(({ id }) => id));
  return assets.some(({ phase }) => phase === 'PROPOSED' || phase === 'FUNDING');
}

/** A use that is not billed yet would be in no archive, and its monthly invoice could be overdue when it is issued. */
async function hasUnbilledUses(models: ReadModels): Promise<boolean> {
  const returned = await models.bookings.bookings({ first: 1 }, { statuses: ['RETURNED'] });
  if (returned.entries.length > 0) return true;
  const { entries } = await models.sharedAssets.assets(wholeList);
  const assets = await mapAsync(entries, ({ id }) => loadAsset(id, models));
  return assets.some((asset) => asset.status !== 'ABSENT' && asset.uninvoiced?.length);
}

export const obstacleSchema = enumSchema('ClosingObstacle', 'What has to be done before an association can close.', {
  DISPUTES: 'Have the open disputes decided or withdrawn.',
  ENTRIES: 'Check the reported payments, and have waiting entries decided.',
  BOOKINGS: 'Have the equipment returned, and its bookings cancelled.',
  USES: 'Wait until the uses of equipment are billed.',
  DELIVERIES: 'Finish or cancel the sales that still wait for deliveries, or for the buyer’s result.',
  CREDIT: 'Pay out the members’ credit and proceeds, or download an archive that has them.',
  CONTRIBUTIONS: 'Finish or cancel the fairs and the purchases of equipment for which members have given money.',
});
type Obstacle = Static<typeof obstacleSchema>;

export const closingObstacles = defineQuery({
  waitsFor: [accounts, disputes, sharedAssets, jointSales, fundings],
  latest: true,
  async answer(_viewer, _args: object, models): Promise<Obstacle[]> {
    const booked = await models.bookings.bookings({ first: 1 }, { statuses: ['CONFIRMED', 'IN_USE'] });
    return compact<Obstacle | false>([
      (await hasOpenDisputes(models)) && 'DISPUTES',
      (await hasWaitingEntries(models)) && 'ENTRIES',
      booked.entries.length > 0 && 'BOOKINGS',
      (await hasUnbilledUses(models)) && 'USES',
      (await awaitsDeliveries(models)) && 'DELIVERIES',
      (await holdsContributions(models)) && 'CONTRIBUTIONS',
      (await hasCreditOutsideArchive(models)) && 'CREDIT',
    ]);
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
  const [obstacle] = await context.ask(closingObstacles, {});
  if (obstacle) throw new MalformedCommand([refusal('NOT_READY_TO_LEAVE', { step: obstacleSchema.words[obstacle] })]);
}
