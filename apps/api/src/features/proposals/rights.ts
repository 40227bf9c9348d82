// Who sees a proposal, and who may decide on it.
import { mapAsync } from 'es-toolkit';
import { allCommands, offices } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, indexBy, type JsonObject } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { disputesShownTo, findInvolvement } from '../dispute/dispute.fields';

/**
 * The proposals with these ids that the viewer may see. People with a role see all, except a member's sales, which only
 * people who may see each member's figures see. Others see their own proposals, those about their enterprises, and
 * those that they can decide on.
 */
export async function proposalsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  return seenBy(viewer, await models.proposals.byIds(ids), models);
}

export async function seenBy(viewer: Viewer, given: readonly ProposalDocument[], models: ReadModels) {
  const found = await withOwnInvolvement(given, viewer, models);
  return filterAsync(found, (proposal) => maySee(viewer, proposal, models));
}

export async function maySee(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  // A role alone does not allow somebody to see what a member disputes.
  if (proposal.kind === 'DISPUTE') return (await disputesShownTo(viewer, [proposal.subjectId], models)).length > 0;
  return (
    viewer.seesMembers ||
    (viewer.hasOffice && proposal.approve !== 'VerifyCampaignSales') ||
    proposal.proposedById === viewer.person ||
    (proposal.enterpriseId !== undefined && (await viewer.actsFor(proposal.enterpriseId))) ||
    (await mayDecide(viewer, proposal, models))
  );
}

/**
 * Prepares proposals for a viewer: hides others' details, and adds the viewer's involvement to the input for deciding.
 */
export async function withOwnInvolvement(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  const found = await withoutOthersDetails(proposals, viewer, models);
  return mapAsync(found, (one) => addInvolvement(viewer, one, models));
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
  const [memberId] = await viewer.ownEnterprises(models.directory);
  return { ...proposal, data: { ...ifSet({ memberId }), ...data } };
}

/** For people without an office: without the phone numbers of others, and without documents that name other members. */
async function withoutOthersDetails(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  // Unlike `viewer.hasOffice`, this is false for roles that only allow reading.
  const hasOffice = viewer.holds(...offices);
  const hashes = hasOffice ? [] : proposals.flatMap(({ evidence }) => evidence?.sha256 ?? []);
  const shared = await models.proposals.sharedPapers(hashes);
  return proposals.map(({ contact, evidence, ...one }) => ({
    ...one,
    contact: hasOffice && one.status === 'OPEN' ? contact : null,
    evidence: evidence && shared.has(evidence.sha256) ? null : evidence,
  }));
}

const definitions = indexBy(allCommands, 'type');

/** The fields that this command accepts. */
export const fieldsAcceptedBy = (type: string, input: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(input).filter(([field]) => field in definitions.get(type)!.input.properties));

/**
 * Whether the person can decide on the proposal now, by the rules of the command that approves it. A change of an account
 * can become impossible while it waits: a refund, if the money for it bounced. Then it can only be rejected, and has to
 * be, since it keeps reserving the party's credit.
 */
export async function mayDecide(
  who: Pick<Viewer, 'association' | 'person'>,
  { approve, reject, data, kind, subjectId, proposedById }: ProposalDocument,
  models: ReadModels,
): Promise<boolean> {
  const input = { ...data, ...(kind === 'DISPUTE' && (await findInvolvement(subjectId, who, models))) };
  const may = async (type: string): Promise<boolean> =>
    !(await refusalNow(definitions.get(type)!, fieldsAcceptedBy(type, input), who, models));
  const canOnlyReject = kind === 'PAYMENT' && reject !== undefined && proposedById !== who.person;
  return (await may(approve)) || (canOnlyReject && may(reject));
}
