// Who sees a proposal, and who may decide on it.
import { mapAsync } from 'es-toolkit';
import { allCommands, bookOfCommand, isRefusalOfPerson, offices } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, indexBy, orThrow, type JsonObject } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow, type Who } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { disputesShownTo, findInvolvement } from '../dispute/dispute.fields';

/** The proposals with these ids that the viewer may see. */
export async function proposalsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  return seenBy(viewer, await models.proposals.byIds(ids), models);
}

/** Keeps the proposals that the viewer may see, and prepares them for the viewer. */
export async function seenBy(viewer: Viewer, proposals: readonly ProposalDocument[], models: ReadModels) {
  const prepared = await withOwnInvolvement(proposals, viewer, models);
  return filterAsync(prepared, (proposal) => maySee(viewer, proposal, models));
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

/**
 * The viewer with their rights where the proposal belongs. Roles that are limited to its joint action count, and so do
 * offices in the consortium whose book it is in.
 */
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
  const viewerWithRights = await withRightsFor(proposal, viewer);
  const readsSubject = enterpriseId
    ? await viewerWithRights.sees(enterpriseId)
    : viewerWithRights.seesTotals && kindsOfTotals.includes(kind);
  return readsSubject || viewerWithRights.seesMembers || (status === 'OPEN' && mayDecide(viewer, proposal, models));
}

/**
 * Prepares proposals for a viewer: hides others' details, and adds the viewer's involvement to the input for deciding.
 */
export async function withOwnInvolvement(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  const sharedPapers = await models.proposals.sharedPapers(proposals.flatMap(({ evidence }) => evidence?.sha256 ?? []));
  return mapAsync(proposals, async (stored) => {
    const proposal = await addInvolvement(viewer, stored, models);
    const { contact, evidence, status } = proposal;
    const seesLists = Boolean(contact ?? evidence) && (await seesContactsAndLists(proposal, viewer, models));
    return {
      ...proposal,
      contact: seesLists && status === 'OPEN' ? contact : null,
      evidence: evidence && (seesLists || !sharedPapers.has(evidence.sha256)) ? { ...evidence, seesLists } : null,
    };
  });
}

/** Contacts, and papers that name other members, are for bookkeepers, and for an officer who has to compare them. */
async function seesContactsAndLists(proposal: ProposalDocument, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const viewerWithRights = await withRightsFor(proposal, viewer);
  if (viewerWithRights.isCoordinatorOrTreasurer) return true;
  return proposal.status === 'OPEN' && viewerWithRights.holds(...offices) && mayDecide(viewer, proposal, models);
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

const requireDefinition = (type: string) => orThrow(definitions.get(type), 'the command that decides on a proposal');

/** Keeps the fields of the input that this command accepts. */
export function fieldsAcceptedBy(type: string, input: JsonObject): JsonObject {
  const { properties } = requireDefinition(type).input;
  return Object.fromEntries(Object.entries(input).filter(([field]) => field in properties));
}

/**
 * Whether the viewer is asked to decide on the proposal now. Their involvement must have been added to it. What a
 * member ordered or promised is not put before an officer who acts for another member, as long as a coordinator or a
 * treasurer can decide.
 */
export async function mayDecide(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { kind, enterpriseId } = proposal;
  if (!(await rulesLetDecide(viewer, proposal, models))) return false;
  if (!enterpriseId || (kind !== 'WORD' && kind !== 'PHONE_ORDER')) return true;
  const isRival = (await viewer.ownEnterprises()).length > 0;
  if (!isRival) return true;
  const viewerWithRights = await withRightsFor(proposal, viewer);
  if (await viewerWithRights.sees(enterpriseId)) return true;
  const { association, bookkeepers } = viewer;
  const otherDeciders = await filterAsync(bookkeepers, (person) =>
    rulesLetDecide({ association, person }, proposal, models),
  );
  return otherDeciders.length === 0;
}

export const requiresReason = (type: string): boolean =>
  definitions.get(type)?.input.required?.includes('reason') ?? false;

/** The refusal that the person would get now for this command on the proposal. */
export function refusalOfStep(sender: Who, type: string, { data }: ProposalDocument, models: ReadModels) {
  return refusalNow(requireDefinition(type), fieldsAcceptedBy(type, data), sender, models);
}

/** These refusals of an approval pass by themselves, or say that the person has approved already. */
const passingRefusals = ['ALREADY_APPROVED', 'GAIN_OUTDATED', 'NOTICE_RUNS'];

/**
 * Whether the person can decide on the proposal now, by the rules of its commands. A proposal can become impossible
 * while it waits: a refund, if the money for it bounced, or a dispute's outcome, if its bill was entered again. Then it
 * can only be rejected, and those who would have approved it are asked to. A change is also impossible once its proposer
 * may not make it any more.
 */
export async function rulesLetDecide(sender: Who, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { approve, reject, kind, proposedById } = proposal;
  const refused = await refusalOfStep(sender, approve, proposal, models);
  if (!refused) return true;
  const isImpossible =
    kind === 'PAYMENT' || kind === 'CHANGE' || !(isRefusalOfPerson(refused) || passingRefusals.includes(refused.code));
  if (!isImpossible || proposedById === sender.person) return false;
  const refusalToReject = await refusalOfStep(sender, reject, proposal, models);
  return !refusalToReject;
}

/** The command by which the person withdraws the proposal. Undefined unless they entered it. */
export async function findWithdrawal(sender: Who, proposal: ProposalDocument, models: ReadModels) {
  const { withdraw, reject, proposedById } = proposal;
  if (proposedById !== sender.person) return undefined;
  return withdraw && !(await refusalOfStep(sender, withdraw, proposal, models)) ? withdraw : reject;
}
