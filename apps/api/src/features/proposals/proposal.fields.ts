import { ArgsType } from '@nestjs/graphql';
import { allCommands, offices, proposalKindSchema } from '@jointly/domain';
import type { CommandId, JsonObject } from '@jointly/kernel';
import {
  associationShape,
  directory,
  disputes,
  history,
  proposals,
  proposalShape,
  type ProposalDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Answer } from '../../core/commands/mutations.service';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { MutationPayload } from '../../core/graphql/types/mutation-payload';
import { JointAction } from '../../core/graphql/types/interfaces';
import { getEntityQuery } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { disputesShownTo, involvementIn } from '../dispute/dispute.fields';
import type { Viewer } from '../../core/rights/viewer';
import { refusalNow } from '../../core/queries/refusal';

/** Queries wait until these read models include what the client wrote before. */
export const waitsFor = [proposals, directory, disputes, history];
/** The most proposals in an answer, and on a page that is read for it. */
const maxProposals = 200;
/** The most pages of proposals that are read for a viewer who can decide on few of them. */
const maxPages = 10;

@ArgsType()
class WaitingArgs {
  @OptionalArg([proposalKindSchema], 'Only those of these kinds. Absent for all.')
  kinds?: ProposalDocument['kind'][] | null;
}

/** The proposals that the viewer can decide on now by the rules of the deciding commands, the oldest first. */
export const waitingForViewer = defineField('Query', 'proposals', {
  description:
    'The proposals that wait for the viewer’s decision, the oldest first, 200 at most. Use `decide` to decide on them.',
  type: [proposalShape],
  args: WaitingArgs,
  cost: 500,
  waitsFor,
  answer: async (viewer, { kinds }, models): Promise<ProposalDocument[]> => {
    const only = kinds?.length ? [...new Set(kinds)] : undefined;
    const found: ProposalDocument[] = [];
    for (let page = 0, after = 0; page < maxPages && found.length < maxProposals; page++) {
      const next = { first: maxProposals, after };
      const { entries, hasNextPage } = await models.proposals.openFor(viewer.person, next, only);
      const openProposals = await withOwnInvolvement(await withoutImpossible(entries, viewer, models), viewer, models);
      found.push(...(await filterAsync(openProposals, (proposal) => mayDecide(viewer, proposal, models))));
      if (!hasNextPage) break;
      after = entries.at(-1)!.since;
    }
    return found.slice(0, maxProposals);
  },
});

/**
 * A list of members leaves thousands of these. Only people with a role, or the enterprise's delegates, decide on them.
 * `WORD` is what a signed paper says.
 */
const fromLists = ['CONTACT', 'LOGIN', 'MANDATE', 'WORD'];

/** Without the proposals on which the viewer can't decide, as far as that is known without checking their rules. */
async function withoutImpossible(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  if (viewer.hasOffice) return proposals;
  const own = await viewer.ownEnterprises(models.directory);
  return proposals.filter(({ kind, enterpriseId }) => !fromLists.includes(kind) || own.includes(enterpriseId!));
}

/**
 * The proposals with these ids, in the same order. They are read from the latest state of the log, since somebody
 * decides by them.
 */
export const proposalsById = defineQuery({
  waitsFor,
  latest: true,
  answer: async (viewer, ids: readonly string[], models): Promise<ProposalDocument[]> => {
    const found = await withOwnInvolvement(await models.proposals.byIds(ids), viewer, models);
    const byId = new Map(found.map((one) => [one.id, one]));
    return ids.flatMap((id) => byId.get(id) ?? []);
  },
});

/**
 * The proposals with these ids that the viewer may see. People with a role see all, except a member's sales, which only
 * people who may see each member's figures see. Others see their own proposals, those about their enterprises, and
 * those that they can decide on.
 */
export async function proposalsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  return seenBy(viewer, await models.proposals.byIds(ids), models);
}

async function seenBy(viewer: Viewer, given: readonly ProposalDocument[], models: ReadModels) {
  const found = await withOwnInvolvement(given, viewer, models);
  return filterAsync(found, (proposal) => maySee(viewer, proposal, models));
}

async function maySee(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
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

/** The open proposals about a joint action, or about anything else with this id. */
export const proposalsIn = defineField(JointAction, 'proposals', {
  description: 'The proposals that wait for another person here, as far as the viewer may see them.',
  type: [proposalShape],
  cost: 100,
  waitsFor,
  answer: async (viewer, { id }, models): Promise<ProposalDocument[]> => {
    const { entries } = await models.proposals.open({ first: maxProposals }, id);
    return seenBy(viewer, entries, models);
  },
});

/** The most rejected records from papers in an answer. */
const maxRejectedPapers = 20;

/** What another person rejected here of what was recorded from signed papers, for whoever recorded it. */
export const rejectedPapersIn = defineField(JointAction, 'rejectedPapers', {
  description:
    'What was recorded here from signed papers and another person rejected, with the reason, the latest first, 20 at most. Only what the viewer may see.',
  type: [proposalShape],
  cost: 100,
  waitsFor,
  answer: async (viewer, { id }, models): Promise<ProposalDocument[]> => {
    const found = await models.proposals.rejectedPapers(id);
    return (await seenBy(viewer, found, models)).slice(0, maxRejectedPapers);
  },
});

/** The account for members’ payments that waits for a second person, if the viewer may see it. */
export const proposedPaymentAccount = defineField(associationShape, 'proposedPaymentAccount', {
  description: 'An account for members’ payments that waits for a second person. Only for people with a role.',
  type: proposalShape,
  nullable: true,
  waitsFor,
  answer: async (viewer, _args, models): Promise<ProposalDocument | null> => {
    const { proposedAccount } = (await models.directory.association()) ?? {};
    if (!proposedAccount) return null;
    const [found = null] = await proposalsIn.answer(viewer, { id: proposedAccount.paymentAccountId }, models);
    return found;
  },
});

/**
 * The proposals of a mutation, for the person who sent it. A member that gives a booking back does not see whose booking
 * can be approved because of that.
 */
export const proposalsOf = defineQuery({
  waitsFor,
  answer: async (viewer, commands: readonly CommandId[], models): Promise<ProposalDocument[]> =>
    filterAsync(
      await models.proposals.madeBy(commands),
      async (one) => one.proposedById === viewer.person || (await maySee(viewer, one, models)),
    ),
});

async function withOwnInvolvement(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  const found = await withoutOthersDetails(proposals, viewer, models);
  return Promise.all(found.map((one) => withInvolvementOf(viewer, one, models)));
}

/**
 * Adds to `data`, the input of the command that decides, the person's own enterprise or involvement. Members' delegates
 * can decide on some proposals, and people who are involved can't decide on others.
 */
export async function withInvolvementOf(
  viewer: Viewer,
  proposal: ProposalDocument,
  models: ReadModels,
): Promise<ProposalDocument> {
  const { kind, subjectId, data } = proposal;
  if (kind === 'DISPUTE')
    return { ...proposal, data: { ...(await involvementIn(subjectId, viewer, models)), ...data } };
  const [memberId] = await viewer.ownEnterprises(models.directory);
  return { ...proposal, data: { ...(memberId !== undefined && { memberId }), ...data } };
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

const definitions = new Map(allCommands.map((definition) => [definition.type, definition]));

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
  const input = { ...data, ...(kind === 'DISPUTE' && (await involvementIn(subjectId, who, models))) };
  const may = async (type: string): Promise<boolean> =>
    !(await refusalNow(definitions.get(type)!, fieldsAcceptedBy(type, input), who, models));
  const canOnlyReject = kind === 'PAYMENT' && reject !== undefined && proposedById !== who.person;
  return (await may(approve)) || (canOnlyReject && may(reject));
}

export const payloadProposals = defineField(MutationPayload, 'proposals', {
  description:
    'The proposals that now wait for another person because of this mutation. For `decide`, the proposals that it decided on.',
  type: [proposalShape],
  async resolve({ commands, decidedOn }: Answer, { ask }): Promise<object[]> {
    if (decidedOn?.length === 0) return [];
    if (decidedOn) return (await ask(getEntityQuery(proposalShape), decidedOn)).filter((one) => one !== null);
    return commands?.length ? ask(proposalsOf, commands) : [];
  },
});
