// Who sees a proposal, and who may decide on it.
import { mapAsync } from 'es-toolkit';
import { allCommands, bookOfCommand, isRefusalOfPerson, offices } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, indexBy, type JsonObject } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow, type Who } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { disputesShownTo, findInvolvement } from '../dispute/dispute.fields';

/** The proposals with these ids that the viewer may see. */
export async function proposalsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  return seenBy(viewer, await models.proposals.byIds(ids), models);
}

export async function seenBy(viewer: Viewer, given: readonly ProposalDocument[], models: ReadModels) {
  const found = await withOwnInvolvement(given, viewer, models);
  return filterAsync(found, (proposal) => maySee(viewer, proposal, models));
}

/**
 * The kinds that officers who see totals may read, unless the proposal is about one enterprise. All other kinds are
 * closed to them, and so is every new kind.
 */
const kindsOfTotals: readonly ProposalDocument['kind'][] = [
  'AWARD',
  'BASELINE',
  'BUDGET',
  'GAIN',
  'INVOICE',
  'NETWORK',
  'PAYMENT_ACCOUNT',
  'ROLE',
  'RULES',
  'STAGE',
  'TENDER',
];

/** Roles that are limited to its joint action count, and so do offices in the consortium whose book it is in. */
export const withRightsFor = ({ assetId, roundId, subjectId, data }: ProposalDocument, viewer: Viewer) =>
  viewer.withRightsIn('book' in data ? bookOfCommand(data) : (assetId ?? roundId ?? subjectId));

/**
 * Whoever may not read a thing may not read the proposal of it. Besides, people see what they proposed, what they can
 * decide on now, and what they decided.
 */
export async function maySee(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { kind, enterpriseId, proposedById, decidedBy, status } = proposal;
  if (kind === 'DISPUTE') return (await disputesShownTo(viewer, [proposal.subjectId], models)).length > 0;
  if (viewer.seesMembers || [proposedById, decidedBy].includes(viewer.person)) return true;
  const there = await withRightsFor(proposal, viewer);
  const readsIt = enterpriseId ? await there.sees(enterpriseId) : there.seesTotals && kindsOfTotals.includes(kind);
  return readsIt || there.seesMembers || (status === 'OPEN' && mayDecide(viewer, proposal, models));
}

/**
 * Prepares proposals for a viewer: hides others' details, and adds the viewer's involvement to the input for deciding.
 */
export async function withOwnInvolvement(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  const shared = await models.proposals.sharedPapers(proposals.flatMap(({ evidence }) => evidence?.sha256 ?? []));
  return mapAsync(proposals, async (given) => {
    const proposal = await addInvolvement(viewer, given, models);
    const { contact, evidence, status } = proposal;
    const seesLists = Boolean(contact ?? evidence) && (await seesOthersIn(proposal, viewer, models));
    return {
      ...proposal,
      contact: seesLists && status === 'OPEN' ? contact : null,
      evidence: evidence && (seesLists || !shared.has(evidence.sha256)) ? { ...evidence, seesLists } : null,
    };
  });
}

/** Contacts, and papers that name other members, are for those who keep the books, and for an officer who has to compare them. */
async function seesOthersIn(proposal: ProposalDocument, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const there = await withRightsFor(proposal, viewer);
  if (there.isCoordinatorOrTreasurer) return true;
  return proposal.status === 'OPEN' && there.holds(...offices) && mayDecide(viewer, proposal, models);
}

/**
 * Adds to `data`, the input of the command that decides, the person's own enterprise or involvement. Members' delegates
 * can decide on some proposals, and people who are involved can't decide on others.
 */
export async function addInvolvement(
  viewer: Viewer,
  proposal: ProposalDocument,
  models: ReadModels,
): Promise<ProposalDocument> {
  const { kind, subjectId, data } = proposal;
  if (kind === 'DISPUTE')
    return { ...proposal, data: { ...(await findInvolvement(subjectId, viewer, models)), ...data } };
  const [memberId] = await viewer.ownEnterprises();
  return { ...proposal, data: { ...ifSet({ memberId }), ...data } };
}

const definitions = indexBy(allCommands, 'type');

/** The fields that this command accepts. */
export const fieldsAcceptedBy = (type: string, input: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(input).filter(([field]) => field in definitions.get(type)!.input.properties));

/**
 * Whether the viewer is asked to decide now on the proposal, to which their involvement was added. What a member ordered or promised is not put before an
 * officer who acts for another member, as long as a coordinator or a treasurer can decide.
 */
export async function mayDecide(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { kind, enterpriseId } = proposal;
  if (!(await rulesLetDecide(viewer, proposal, models))) return false;
  if (!enterpriseId || (kind !== 'WORD' && kind !== 'PHONE_ORDER')) return true;
  const isRival = (await viewer.ownEnterprises()).length > 0;
  if (!isRival || (await (await withRightsFor(proposal, viewer)).sees(enterpriseId))) return true;
  const { association, bookkeepers } = viewer;
  const instead = await filterAsync(bookkeepers, (person) => rulesLetDecide({ association, person }, proposal, models));
  return instead.length === 0;
}

export const requiresReason = (type: string): boolean =>
  definitions.get(type)?.input.required?.includes('reason') ?? false;

/** The refusal that the person would get now for this command on the proposal. */
export function refusalOfStep(who: Who, type: string, { data }: ProposalDocument, models: ReadModels) {
  return refusalNow(definitions.get(type)!, fieldsAcceptedBy(type, data), who, models);
}

/** These refusals of an approval pass by themselves, or say that the person has approved already. */
const passingRefusals = ['ALREADY_APPROVED', 'GAIN_OUTDATED', 'NOTICE_RUNS'];

/**
 * Whether the person can decide on the proposal now, by the rules of its commands. A proposal can become impossible
 * while it waits: a refund, if the money for it bounced, or a dispute's outcome, if its bill was entered again. Then it
 * can only be rejected, and those who would have approved it are asked to. A change is also impossible once its proposer
 * may not make it any more.
 */
export async function rulesLetDecide(who: Who, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { approve, reject, kind, proposedById } = proposal;
  const refused = await refusalOfStep(who, approve, proposal, models);
  if (!refused) return true;
  const isImpossible =
    kind === 'PAYMENT' || kind === 'CHANGE' || !(isRefusalOfPerson(refused) || passingRefusals.includes(refused.code));
  return isImpossible && proposedById !== who.person && !(await refusalOfStep(who, reject, proposal, models));
}

/** The command by which the person withdraws the proposal. Undefined unless they entered it. */
export async function findWithdrawal(who: Who, proposal: ProposalDocument, models: ReadModels) {
  const { withdraw, reject, proposedById } = proposal;
  if (proposedById !== who.person) return undefined;
  return withdraw && !(await refusalOfStep(who, withdraw, proposal, models)) ? withdraw : reject;
}
