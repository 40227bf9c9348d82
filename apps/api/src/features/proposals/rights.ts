// Who sees a proposal, and who may decide on it. A proposal is an entry that waits for a second person. It names the
// commands that `approve`, `reject` or `withdraw` it, and keeps their input in `data`. To find out whether somebody may
// decide, such a command is tried for that person against the present state, and nothing is recorded.
import { mapAsync } from 'es-toolkit';
import { allCommands, bookOfCommand, isRefusalOfPerson, offices } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, indexBy, orThrow, type JsonObject, type Refusal } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow, type Who } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { disputesShownTo, findInvolvement } from '../dispute/dispute.fields';
import { listSignedInDelegates } from '../joining/signing-in';
import { seesWholeRecord } from './record-changes';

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
 * An officer who sees only totals may read proposals of these kinds, unless the proposal is about one enterprise. A
 * kind that is not listed here is hidden from such an officer.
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
export const withRightsFor = ({ assetId, roundId, subjectId, data }: ProposalDocument, viewer: Viewer) => {
  // A book is the set of accounts of the association or of a consortium.
  if ('book' in data) return viewer.withRightsIn(bookOfCommand(data));
  const jointActionOrSubjectId = assetId ?? roundId ?? subjectId;
  return viewer.withRightsIn(jointActionOrSubjectId);
};

/**
 * Whether the viewer may see the proposal. People see a proposal if they may read the thing that it is about. They also
 * see what they proposed, what they can decide on now, and what they decided.
 */
export async function maySee(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { kind, enterpriseId, proposedById, decidedBy, status } = proposal;
  if (kind === 'DISPUTE') {
    const visibleDisputes = await disputesShownTo(viewer, [proposal.subjectId], models);
    return visibleDisputes.length > 0;
  }
  const hasProposedOrDecided = [proposedById, decidedBy].includes(viewer.person);
  if (viewer.seesMembers || hasProposedOrDecided) return true;
  const viewerWithRights = await withRightsFor(proposal, viewer);
  const readsSubject = enterpriseId
    ? await viewerWithRights.sees(enterpriseId)
    : viewerWithRights.seesTotals && kindsOfTotals.includes(kind);
  if (readsSubject || viewerWithRights.seesMembers) return true;
  return status === 'OPEN' && mayDecide(viewer, proposal, models);
}

/**
 * Prepares proposals for a viewer. Each gets the viewer's involvement (see `addInvolvement`). Its contact is removed
 * unless the viewer may see contacts and the proposal is open. A paper that several proposals share is a list that
 * names other members, and is removed unless the viewer may see such lists. So is the text of a split bank row.
 */
export async function withOwnInvolvement(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  // A paper is an uploaded photo or PDF. A proposal names it by its hash, in `evidence`.
  const paperHashes = proposals
    .flatMap(({ evidence, comparisonEvidence, costEvidence = [] }) => [evidence, comparisonEvidence, ...costEvidence])
    .flatMap((paper) => paper?.sha256 ?? []);
  const sharedPapers = await models.proposals.sharedPapers(paperHashes);
  return mapAsync(proposals, async (stored) => {
    const { comparisonEvidence, costEvidence, reference, ...proposal } = await addInvolvement(viewer, stored, models);
    const { contact, evidence, status, recordedActionId } = proposal;
    const hasContactOrPaper = Boolean(contact ?? evidence ?? comparisonEvidence ?? costEvidence);
    const seesLists = hasContactOrPaper && (await seesContactsAndLists(proposal, viewer, models));
    const seesContact = seesLists && status === 'OPEN';
    const showPaper = (paper: ProposalDocument['evidence'] | undefined) =>
      paper && (seesLists || !sharedPapers.has(paper.sha256)) ? { ...paper, seesLists } : undefined;
    const isOwnSplit = proposal.mutation === 'splitExpense' && proposal.proposedById === viewer.person;
    const seesAmount = !recordedActionId || isOwnSplit || (await withRightsFor(proposal, viewer)).seesTotals;
    const seesReference = !proposal.isPartOfRow || (await withRightsFor(proposal, viewer)).seesMembers;
    return {
      ...proposal,
      amount: seesAmount ? proposal.amount : null,
      contact: seesContact ? contact : null,
      evidence: showPaper(evidence) ?? null,
      ...ifSet({
        reference: seesReference ? reference : undefined,
        comparisonEvidence: showPaper(comparisonEvidence),
        costEvidence: costEvidence?.flatMap((paper) => showPaper(paper) ?? []),
      }),
    };
  });
}

/**
 * Whether the viewer may see the proposal's contact, and a paper that names other members. Coordinators and treasurers
 * may. Another officer may only while they can decide on the proposal.
 */
async function seesContactsAndLists(proposal: ProposalDocument, viewer: Viewer, models: ReadModels): Promise<boolean> {
  const viewerWithRights = await withRightsFor(proposal, viewer);
  if (viewerWithRights.isCoordinatorOrTreasurer) return true;
  if (proposal.recordedActionId) return seesWholeRecord(proposal, viewerWithRights, models);
  return proposal.status === 'OPEN' && viewerWithRights.holds(...offices) && mayDecide(viewer, proposal, models);
}

/**
 * Returns the proposal with the viewer's involvement added to `data`, the input of the command that decides. The
 * involvement is a member for which the viewer acts (`memberId`). In a dispute, it can also be that the viewer recorded
 * something about the disputed item. The rules need this to admit delegates and to refuse involved people. For a request
 * to join, they also need to know whether a delegate can refuse it.
 */
export async function addInvolvement(
  viewer: Viewer,
  proposal: ProposalDocument,
  models: ReadModels,
): Promise<ProposalDocument> {
  const { kind, subjectId, data } = proposal;
  if (kind === 'DISPUTE') {
    const involvement = await findInvolvement(subjectId, viewer, models);
    return { ...proposal, data: { ...involvement, ...data } };
  }
  const [memberId] = await viewer.ownEnterprises();
  const { enterpriseId, personId, status } = proposal;
  const isOpenRequest = kind === 'JOIN_REQUEST' && status === 'OPEN' && enterpriseId && personId;
  const delegates = isOpenRequest ? await listSignedInDelegates({ enterpriseId, personId }, viewer, models) : [];
  const delegateField = delegates.length > 0 && { hasSignedInDelegate: true };
  return { ...proposal, data: { ...ifSet({ memberId }), ...delegateField, ...data } };
}

const definitions = indexBy(allCommands, 'type');

const requireDefinition = (type: string) => orThrow(definitions.get(type), 'the command that decides on a proposal');

/** Keeps the fields of the input that this command accepts. */
export function fieldsAcceptedBy(type: string, input: JsonObject): JsonObject {
  const { properties } = requireDefinition(type).input;
  return Object.fromEntries(Object.entries(input).filter(([field]) => field in properties));
}

/**
 * Whether the viewer is asked to decide on the proposal now. The proposal must have passed through `addInvolvement`.
 * The rules of the command decide, with one exception. A member's signed paper (WORD) or order by phone is kept from an
 * officer who acts for another member, as long as a coordinator or a treasurer can decide on it.
 */
export async function mayDecide(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { kind, enterpriseId } = proposal;
  if (!(await rulesLetDecide(viewer, proposal, models))) return false;
  const isEnteredForMember = kind === 'WORD' || kind === 'PHONE_ORDER';
  if (!enterpriseId || !isEnteredForMember) return true;
  const actsForMember = (await viewer.ownEnterprises()).length > 0;
  if (!actsForMember) return true;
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

/** These refusals of an approval are temporary, or say that the person has approved already. */
const temporaryRefusalCodes = ['ALREADY_APPROVED', 'GAIN_OUTDATED', 'NOTICE_RUNS'];

/**
 * Whether the rules let the person decide on the proposal now. That is so if the person could approve it.
 * It is also so if the proposal has become impossible while it waited, and the person could reject it. A refund becomes
 * impossible if the money for it bounced, and a change if its proposer has lost the right to make it.
 */
export async function rulesLetDecide(sender: Who, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  const { approve, reject, kind, proposedById } = proposal;
  const refusal = await refusalOfStep(sender, approve, proposal, models);
  if (!refusal) return true;
  if (proposedById === sender.person) return false;
  if (!showsImpossibility(refusal, kind)) return false;
  const refusalToReject = await refusalOfStep(sender, reject, proposal, models);
  return refusalToReject === undefined;
}

/**
 * Whether this refusal of an approval counts as a sign that the proposal has become impossible. For a payment or a
 * change, every refusal does, unless the person gave a payment's first approval. For other kinds, a refusal does not if
 * it is temporary or only about who approves.
 */
function showsImpossibility(refusal: Refusal, kind: ProposalDocument['kind']): boolean {
  if (kind === 'PAYMENT') return refusal.code !== 'ALREADY_APPROVED';
  if (kind === 'CHANGE') return true;
  return !isRefusalOfPerson(refusal) && !temporaryRefusalCodes.includes(refusal.code);
}

/**
 * Returns the type of the command by which the proposer withdraws the proposal, and undefined for anybody else. If the
 * proposal has no `withdraw` command, or that command would be refused, the proposer withdraws by rejecting.
 */
export async function findWithdrawal(sender: Who, proposal: ProposalDocument, models: ReadModels) {
  const { withdraw, reject, proposedById } = proposal;
  if (proposedById !== sender.person) return undefined;
  if (!withdraw) return reject;
  const refusalToWithdraw = await refusalOfStep(sender, withdraw, proposal, models);
  return refusalToWithdraw ? reject : withdraw;
}
