// Finds the officers and their firms for which a command would need a third person.
import { difference, flatMapAsync, uniq } from 'es-toolkit';
import {
  actsFor,
  applyToFirm,
  associationBook,
  bookOf,
  bookkeepingRoles,
  bulkPurchaseStream,
  consortiumStream,
  enterpriseStream,
  everMandated,
  findLeaderId,
  jointSaleStream,
  listThirdPersonRules,
  networkStream,
  offices,
  ownsBook,
  type BulkPurchaseState,
  type ConsortiumState,
  type EnterpriseState,
  type JointSaleState,
  type NetworkState,
  type ThirdPersonRule,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, type JsonObject } from '@jointly/kernel';
import { findIdsOfWhole } from '../../core/commands/parts';
import { loadHeldOffices } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { hasStandIn } from '../proposals/stand-ins';
import type { Draft } from './draft';

/** Only those who keep the book get an answer, since it says who acts for which firm. */
export async function listThirdPersons(draft: Draft, viewer: Viewer, models: ReadModels) {
  const ids = { ...draft.ids, ...(await findConcernedIds(draft, viewer, models)) };
  const rules = listThirdPersonRules(draft.definition, ids);
  if (rules.length === 0) return [];
  if (!viewer.isCoordinatorOrTreasurer && (await loadHeldOffices(viewer, models)).length === 0) return [];
  return flatMapAsync(rules, async (rule): Promise<object[]> => {
    if (rule === 'ROLE') return listOfficersWithoutApprover(ids['personId'], viewer, models);
    if (rule === 'MANDATE') return listMandateCases(draft, viewer, models);
    if (rule === 'COSTS') return listCostCases(draft, viewer, models);
    if (rule === 'ABOVE_LIMIT') return listAwardCases(draft, viewer);
    return listFirmCases(rule, { ...draft, ids }, viewer, models);
  });
}

async function listFirmCases(
  rule: ThirdPersonRule,
  { definition, ids, about }: Draft,
  viewer: Viewer,
  models: ReadModels,
) {
  const input: JsonObject = { ...ids, ...(await findIdsOfWhole(definition.type, ids, viewer, models)) };
  const book = bookOf((input['book'] as string | null | undefined) ?? about);
  const stakes = await viewer.once(loadStakes, book, () => loadStakes(book, viewer, models));
  const namedIds = [...Object.values(input), (input['party'] as JsonObject | undefined)?.['id']];
  const terms = rule === 'INVOICE' && { tolerance: viewer.rules.invoiceTolerance };
  return flatMapAsync(stakes, async ({ enterpriseId, ...stake }) => {
    const appliedRule = applyToFirm(rule, viewer.person, stake);
    if (!appliedRule) return [];
    const hasOfficer = appliedRule === 'OWN_PAYMENT' || stake.helpers.length > 0;
    const hasNobody = !hasOfficer && (await lacksStandIn(viewer, models));
    return [{ rule: appliedRule, enterpriseId, isNamed: namedIds.includes(enterpriseId), hasNobody, ...terms }];
  });
}

const lacksStandIn = async (viewer: Viewer, models: ReadModels): Promise<boolean> =>
  !(await viewer.once(hasStandIn, viewer.association, () => hasStandIn(viewer, models)));

/** Finds whom the input concerns without naming them: a machine's owner, a supplying member or a network's leader. */
async function findConcernedIds(
  { definition: { type }, ids }: Draft,
  { association }: Viewer,
  models: ReadModels,
): Promise<Draft['ids']> {
  const { assetId, purchaseId, networkId } = ids;
  if (assetId && ['CommissionAsset', 'SetTariff', 'RecordPastUse'].includes(type)) {
    const asset = await models.sharedAssets.asset(assetId);
    const isSetUp = type === 'CommissionAsset' && asset?.phase === 'ACQUIRED';
    return isSetUp ? {} : ifSet({ ownerId: asset?.owner.enterpriseId });
  }
  if (purchaseId && type === 'RecordInvoice') {
    const { state } = await models.load<BulkPurchaseState>(bulkPurchaseStream(association, purchaseId));
    return state.status === 'ABSENT' ? {} : ifSet({ supplierMemberId: state.knownPrice?.supplierMemberId });
  }
  if (!networkId || type !== 'DismissLeader') return {};
  const { state } = await models.load<NetworkState>(networkStream(association, networkId));
  return ifSet({ personId: findLeaderId(state) });
}

/** Only a further officer or the firm's own delegate can confirm a mandate. */
async function listMandateCases({ ids: { enterpriseId } }: Draft, viewer: Viewer, models: ReadModels) {
  const officers = viewer.officersAs(offices);
  if (!enterpriseId || officers.length !== 2) return [];
  const { state } = await models.load<EnterpriseState>(enterpriseStream(viewer.association, enterpriseId));
  if (state.status !== 'REGISTERED' || !everMandated(state, viewer.person)) return [];
  const hasNobody = state.mandates.every(
    ({ personId }) => officers.includes(personId) || !actsFor(state, personId, models.clock.now()),
  );
  return [{ rule: 'MANDATE', enterpriseId, isNamed: true, hasNobody }];
}

async function listCostCases({ ids: { saleId } }: Draft, viewer: Viewer, models: ReadModels) {
  if (!saleId) return [];
  const keepers = (await viewer.withRightsIn(saleId)).officersAs(bookkeepingRoles);
  if (keepers.length !== 2 || !keepers.includes(viewer.person)) return [];
  const { state } = await models.load<JointSaleState>(jointSaleStream(viewer.association, saleId));
  if (state.status === 'ABSENT' || state.costs.every(({ by }) => by === viewer.person)) return [];
  return [{ rule: 'COSTS', limit: viewer.rules.costLimit, isNamed: true, hasNobody: true }];
}

function listAwardCases({ ids, about }: Draft, viewer: Viewer) {
  const { awardApprovals, directAwardLimit: limit } = viewer.rules;
  if (awardApprovals === 1 || bookOf(ids['book'] ?? ids['purchaseId'] ?? about) !== associationBook) return [];
  const approvers = difference(viewer.officersAs([...bookkeepingRoles, 'AWARD_COMMITTEE']), [viewer.person]);
  return [{ rule: 'ABOVE_LIMIT', limit, isNamed: true, hasNobody: approvers.length < awardApprovals }];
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
