// Usually one officer enters something and another approves it. If the entry concerns a firm for which officers act, a
// third person may be needed. This file lists those firms, so that a form can warn before it is filled in.
// A "draft" is the form's command with the ids that are known so far. These rules get special treatment here:
// - SAME_FIRM: all coordinators and treasurers have acted for one firm in this joint action.
// - NEXT_STEP: the same, but the third person takes the next step, and needs a role for it.
// - GAIN: the entry favours the firm of the other officers. With BOTH_GAIN, it favours the sender's firm too.
// - INVOICE: their firm is the supplier, and its invoice needs approval, as it does above the `tolerance`.
// - OWN_PAYMENT: it is a payment of the sender's firm. Two people are enough if another officer enters it.
// `thirdPersonRuleSchema` has all rules. A "stand-in" is another member's delegate, who approves where no officer can.
import { difference, flatMapAsync, isNotNil, uniq } from 'es-toolkit';
import {
  applyToFirm,
  associationBook,
  bookOf,
  bookkeepingRoles,
  consortiumStream,
  everMandated,
  haveAllActedFor,
  mayTakePart,
  ownsBook,
  type AnyAction,
  type ConsortiumState,
  type ThirdPersonRule,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { idFieldOf, listKindsWhere, type JsonObject } from '@jointly/kernel';
import { findIdsOfWhole } from '../../core/commands/parts';
import { loadEnterprise } from '../../core/queries/states';
import { actionStream } from '../../core/rights/permit';
import type { Viewer } from '../../core/rights/viewer';
import { lacksStandIn } from '../proposals/stand-ins';
import type { Draft } from './draft';

type OfficersFirms = Awaited<ReturnType<typeof loadOfficersFirms>>;

/**
 * Lists one case for each officer's firm to which the rule applies. `isNamed` says that the draft points to this firm
 * already, and `hasNobody` that no third person exists.
 */
export async function listFirmCases(rule: ThirdPersonRule, draft: Draft, viewer: Viewer, models: ReadModels) {
  const { definition, ids, about } = draft;
  const input: JsonObject = { ...ids, ...(await findIdsOfWhole(definition.type, ids, viewer, models)) };
  const book = bookOf((input['book'] as string | null | undefined) ?? about);
  const firms = await viewer.once(loadOfficersFirms, book, () => loadOfficersFirms(book, viewer, models));
  if (firms.length === 0) return [];
  const action = await loadAction(input, viewer, models);
  if (rule === 'SAME_FIRM' || rule === 'NEXT_STEP') return listSameFirmCases(rule, firms, action, viewer, models);
  if (rule === 'BOTH_GAIN' && !mayFavourSender(firms, action, viewer)) return [];
  const namedIds = [...Object.values(input), (input['party'] as JsonObject | undefined)?.['id']];
  const terms = rule === 'INVOICE' && { tolerance: viewer.rules.invoiceTolerance };
  return flatMapAsync(firms, async ({ enterpriseId, ...stake }) => {
    const appliedRule = applyToFirm(rule, viewer.person, stake);
    if (!appliedRule) return [];
    const hasOfficer = appliedRule === 'OWN_PAYMENT' || stake.helpers.length > 0;
    const hasNobody = !hasOfficer && (await lacksStandIn(viewer, models));
    const mayGain = (rule === 'GAIN' || rule === 'BOTH_GAIN') && mayTakePart(action, enterpriseId);
    const isNamed = mayGain || namedIds.includes(enterpriseId);
    return [{ rule: appliedRule, enterpriseId, isNamed, hasNobody, ...terms }];
  });
}

/** Whether a firm for which the viewer ever acted may take part in the joint action. */
function mayFavourSender(firms: OfficersFirms, action: AnyAction | undefined, { person }: Viewer): boolean {
  // A round's first bills lower nobody's debt.
  if (action && 'baskets' in action && action.bills.isEmpty()) return false;
  return firms.some(({ enterpriseId, impartial }) => !impartial.includes(person) && mayTakePart(action, enterpriseId));
}

/** Lists the firms for which all coordinators and treasurers have acted in this joint action. */
function listSameFirmCases(
  rule: ThirdPersonRule,
  firms: OfficersFirms,
  action: AnyAction | undefined,
  viewer: Viewer,
  models: ReadModels,
) {
  return flatMapAsync(firms, async ({ enterpriseId, keepers, helpers }) => {
    if (!haveAllActedFor(action, enterpriseId, keepers)) return [];
    const hasNobody =
      rule === 'NEXT_STEP'
        ? difference(viewer.officersAs(['INSPECTOR']), keepers).length === 0
        : helpers.length === 0 && (await lacksStandIn(viewer, models));
    return [{ rule, enterpriseId, isNamed: true, hasNobody }];
  });
}

const loadedKinds = listKindsWhere({
  bulkPurchase: true,
  orderRound: true,
  jointSale: true,
  sharedAsset: true,
  campaign: true,
  consortium: false,
  recordedAction: false,
});

/** The joint action that the input names, if the viewer keeps its books. */
async function loadAction(input: JsonObject, viewer: Viewer, models: ReadModels) {
  const id = loadedKinds.map((kind) => input[idFieldOf(kind)]).find(isNotNil) ?? input['markId'];
  if (typeof id !== 'string') return undefined;
  return viewer.once(loadAction, id, async () => {
    const stream = actionStream(viewer.association, id);
    if (!stream || !(await viewer.withRightsIn(id)).holds(...bookkeepingRoles)) return undefined;
    return (await models.load<AnyAction>(stream)).state;
  });
}

/**
 * Lists the firms for which the book's coordinators and treasurers (`keepers`) ever acted, except the consortium that
 * owns the book. It is empty unless the viewer is a keeper.
 * - `impartial` are the keepers who never acted for the firm.
 * - `helpers` are the association's other coordinators and treasurers who never did, and so can step in for a
 * consortium.
 */
async function loadOfficersFirms(book: string, viewer: Viewer, models: ReadModels) {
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
    const state = await loadEnterprise(enterpriseId, models);
    const impartial = keepers.filter((keeper) => !everMandated(state, keeper));
    if (impartial.length === keepers.length || (owner && ownsBook({ owner }, enterpriseId))) return [];
    const helpers = difference(viewer.bookkeepers, keepers).filter((helper) => !everMandated(state, helper));
    return [{ enterpriseId, keepers, impartial, helpers }];
  });
}
