// Usually one officer enters something and another approves it. This file finds the cases in which a command would need
// a third person, so that a form can warn before it is filled in. A "draft" is such a command with the ids known so
// far. In each case, `isNamed` says that the draft points to it already, and `hasNobody` that no third person exists. A
// "stand-in" is another member's delegate, who approves where no officer can.
import { difference, flatMapAsync } from 'es-toolkit';
import {
  actsFor,
  associationBook,
  bookOf,
  bookkeepingRoles,
  everMandated,
  findLeaderId,
  jointSaleStream,
  listThirdPersonRules,
  networkStream,
  offices,
  type JointSaleState,
  type NetworkState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import { loadEnterprise, loadPurchase } from '../../core/queries/states';
import { loadHeldOffices } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { lacksAwardApprovers, lacksStandIn } from '../proposals/stand-ins';
import type { Draft } from './draft';
import { listFirmCases } from './firm-cases';

/** The answer says who acts for which firm. So only those who keep the book get one about other firms. */
export async function listThirdPersons(draft: Draft, viewer: Viewer, models: ReadModels) {
  const ids = { ...draft.ids, ...(await findConcernedIds(draft, viewer, models)) };
  const rules = listThirdPersonRules(draft.definition, ids);
  if (rules.length === 0) return [];
  if (rules.includes('SPLIT')) return listSplitCases(draft, viewer, models);
  if (!viewer.isCoordinatorOrTreasurer && (await loadHeldOffices(viewer, models)).length === 0) return [];
  return flatMapAsync(rules, async (rule): Promise<object[]> => {
    if (rule === 'ROLE') return listOfficersWithoutApprover(ids['personId'], viewer, models);
    if (rule === 'MANDATE') return listMandateCases(draft, viewer, models);
    if (rule === 'COSTS') return listCostCases(draft, viewer, models);
    if (rule === 'ABOVE_LIMIT') return listAwardCases(draft, viewer);
    return listFirmCases(rule, { ...draft, ids }, viewer, models);
  });
}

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
    const state = await loadPurchase(purchaseId, models);
    return state.status === 'ABSENT' ? {} : ifSet({ supplierMemberId: state.knownPrice?.supplierMemberId });
  }
  if (!networkId || type !== 'DismissLeader') return {};
  const { state } = await models.load<NetworkState>(networkStream(association, networkId));
  return ifSet({ personId: findLeaderId(state) });
}

/**
 * If one of two officers makes the other a delegate of the sender's own firm, neither can confirm that. It then takes a
 * further delegate of the firm.
 */
async function listMandateCases({ ids: { enterpriseId } }: Draft, viewer: Viewer, models: ReadModels) {
  const officers = viewer.officersAs(offices);
  if (!enterpriseId || officers.length !== 2) return [];
  const state = await loadEnterprise(enterpriseId, models);
  if (state.status !== 'REGISTERED' || !everMandated(state, viewer.person)) return [];
  const hasNobody = state.mandates.every(
    ({ personId }) => officers.includes(personId) || !actsFor(state, personId, models.clock.now()),
  );
  return [{ rule: 'MANDATE', enterpriseId, isNamed: true, hasNobody }];
}

/**
 * A member's split of an expense needs a third person if all coordinators and treasurers ever acted for that member.
 */
async function listSplitCases({ ids: { enterpriseId } }: Draft, viewer: Viewer, models: ReadModels) {
  if (!enterpriseId) return [];
  const state = await loadEnterprise(enterpriseId, models);
  if (!actsFor(state, viewer.person, models.clock.now())) return [];
  if (viewer.bookkeepers.some((officer) => !everMandated(state, officer))) return [];
  return [{ rule: 'SPLIT', enterpriseId, isNamed: true, hasNobody: await lacksStandIn(viewer, models) }];
}

/** If both officers record large costs of a sale, neither can share its proceeds. This warns once the other has any. */
async function listCostCases({ ids: { saleId } }: Draft, viewer: Viewer, models: ReadModels) {
  if (!saleId) return [];
  const keepers = (await viewer.withRightsIn(saleId)).officersAs(bookkeepingRoles);
  if (keepers.length !== 2 || !keepers.includes(viewer.person)) return [];
  const { state } = await models.load<JointSaleState>(jointSaleStream(viewer.association, saleId));
  if (state.status === 'ABSENT' || state.costs.every(({ by }) => !by || by === viewer.person)) return [];
  return [{ rule: 'COSTS', limit: viewer.rules.costLimit, isNamed: true, hasNobody: true }];
}

/** The association's rules can ask for several approvals of an award above a limit. */
function listAwardCases({ ids, about }: Draft, viewer: Viewer) {
  const { awardApprovals, directAwardLimit: limit } = viewer.rules;
  if (awardApprovals === 1 || bookOf(ids['book'] ?? ids['purchaseId'] ?? about) !== associationBook) return [];
  return [{ rule: 'ABOVE_LIMIT', limit, isNamed: true, hasNobody: lacksAwardApprovers(viewer) }];
}

/** With only two coordinators and treasurers, the other one can't approve a change of their own role. */
async function listOfficersWithoutApprover(namedId: string | undefined, viewer: Viewer, models: ReadModels) {
  const { bookkeepers, officers, person } = viewer;
  if (bookkeepers.length !== 2 || !bookkeepers.includes(person)) return [];
  const others = difference(bookkeepers, [person]);
  const hasNobody = officers.length === 2 && (await lacksStandIn(viewer, models));
  return others.map((personId) => ({ rule: 'ROLE', personId, isNamed: personId === namedId, hasNobody }));
}
