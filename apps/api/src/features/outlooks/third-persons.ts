// Finds the officers and their firms for which a command would need a third person.
import { difference, flatMapAsync, uniq } from 'es-toolkit';
import {
  applyToFirm,
  associationBook,
  bookOf,
  bookkeepingRoles,
  consortiumStream,
  enterpriseStream,
  everMandated,
  findThirdPersonRule,
  ownsBook,
  type ConsortiumState,
  type EnterpriseState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { JsonObject } from '@jointly/kernel';
import { findIdsOfWhole } from '../../core/commands/parts';
import { loadHeldOffices } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { hasStandIn } from '../proposals/stand-ins';
import type { Draft } from './draft';

/** Only those who keep the book get an answer, since it says who acts for which firm. */
export async function listThirdPersons({ definition, ids, about }: Draft, viewer: Viewer, models: ReadModels) {
  const ownerId = await findConcernedOwner(definition.type, ids['assetId'], models);
  const rule = findThirdPersonRule(definition, { ...ids, ...(ownerId && { ownerId }) });
  if (!rule) return [];
  if (!viewer.isCoordinatorOrTreasurer && (await loadHeldOffices(viewer, models)).length === 0) return [];
  if (rule === 'ROLE') return listOfficersWithoutApprover(ids['personId'], viewer, models);

  const input: JsonObject = { ...ids, ...(await findIdsOfWhole(definition.type, ids, viewer, models)) };
  const book = bookOf((input['book'] as string | null | undefined) ?? about);
  const stakes = await viewer.once(loadStakes, book, () => loadStakes(book, viewer, models));
  const namedIds = [...Object.values(input), (input['party'] as JsonObject | undefined)?.['id'], ownerId];
  return flatMapAsync(stakes, async ({ enterpriseId, ...stake }) => {
    const appliedRule = applyToFirm(rule, viewer.person, stake);
    if (!appliedRule) return [];
    const hasOfficer = appliedRule === 'OWN_PAYMENT' || stake.helpers.length > 0;
    const hasNobody = !hasOfficer && (await lacksStandIn(viewer, models));
    return [{ rule: appliedRule, enterpriseId, isNamed: namedIds.includes(enterpriseId), hasNobody }];
  });
}

const lacksStandIn = async (viewer: Viewer, models: ReadModels): Promise<boolean> =>
  !(await viewer.once(hasStandIn, viewer.association, () => hasStandIn(viewer, models)));

/** A tariff or a use concerns the member that owns the machine. */
async function findConcernedOwner(command: string, assetId: string | undefined, models: ReadModels) {
  if (!assetId || !['SetTariff', 'RecordPastUse'].includes(command)) return undefined;
  return (await models.sharedAssets.asset(assetId))?.owner.enterpriseId;
}

async function listOfficersWithoutApprover(namedId: string | undefined, viewer: Viewer, models: ReadModels) {
  const { bookkeepers, officers, person } = viewer;
  if (bookkeepers.length !== 2 || !bookkeepers.includes(person)) return [];
  const others = difference(bookkeepers, [person]);
  const hasNobody = officers.length === 2 && (await lacksStandIn(viewer, models));
  return others.map((personId) => ({ rule: 'ROLE', personId, isNamed: personId === namedId, hasNobody }));
}

/** The firms for which the book's coordinators and treasurers ever acted, except the consortium that owns the book. */
async function loadStakes(book: string, viewer: Viewer, models: ReadModels) {
  const viewerInBook = await viewer.withRightsIn(book);
  const keepers = viewerInBook.officersAs(bookkeepingRoles);
  if (!keepers.includes(viewer.person)) return [];
  const mandates = await flatMapAsync(keepers, async (keeper) => [
    ...(await models.directory.mandatesOfPerson(keeper)),
  ]);
  const owner =
    book !== associationBook && (await models.load<ConsortiumState>(consortiumStream(viewer.association, book)));
  const firmIds = uniq(mandates.map(({ enterpriseId }) => enterpriseId));
  return flatMapAsync(firmIds, async (enterpriseId) => {
    const { state } = await models.load<EnterpriseState>(enterpriseStream(viewer.association, enterpriseId));
    const impartial = keepers.filter((keeper) => !everMandated(state, keeper));
    if (impartial.length === keepers.length || (owner && ownsBook({ owner }, enterpriseId))) return [];
    const helpers = difference(viewer.bookkeepers, keepers).filter((helper) => !everMandated(state, helper));
    return [{ enterpriseId, impartial, helpers }];
  });
}
