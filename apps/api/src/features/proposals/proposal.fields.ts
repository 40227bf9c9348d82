// Queries and fields that lead to proposals: by their ids, from a joint action, and from the payload of a mutation. A
// proposal is an entry that waits for a second person's approval.
import { ID } from '@nestjs/graphql';
import { personalInput, type PersonalValue } from '@jointly/domain';
import { ifSet, indexBy, isSealed, sealedAt, type CommandId, type JsonObject } from '@jointly/kernel';
import {
  associationShape,
  directory,
  disputes,
  history,
  proposals,
  proposalShape,
  wholeList,
  type ProposalDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Answer } from '../../core/commands/handler';
import { MutationPayload } from '../../core/graphql/types/mutation-payload';
import { JointAction } from '../../core/graphql/types/interfaces';
import { getEntityQuery } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { eventAt } from '../../core/queries/event-at';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { maySee, seenBy, withOwnInvolvement } from './rights';

export const waitsFor = [proposals, directory, disputes, history];

/**
 * The proposals with these ids, in the same order. Decisions are based on this answer, so `latest` makes the query wait
 * until the read models contain the whole log.
 */
export const proposalsById = defineQuery({
  waitsFor,
  latest: true,
  async answer(viewer, ids: readonly string[], models): Promise<ProposalDocument[]> {
    const stored = await models.proposals.byIds(ids);
    const byId = indexBy(await withOwnInvolvement(stored, viewer, models), 'id');
    return ids
      .flatMap((id) => byId.get(id) ?? [])
      .map((proposal) => (proposal.kind === 'CHANGE' ? withOpenedInput(proposal, models) : proposal));
  },
});

/**
 * Returns a proposed change whose input (`data`) also has the proposer's reason, notes and paper in plain text, in the
 * field `opened`. The proposal's event has these values encrypted, and only the server can decrypt them. The command
 * that approves the change needs them, because its events record them again.
 */
function withOpenedInput(change: ProposalDocument, models: ReadModels): ProposalDocument {
  const { event } = eventAt(change.since, models);
  const decrypt = (sealed: unknown): string | undefined => {
    const text = isSealed(sealed) ? models.name(sealedAt(sealed, event)) : null;
    return text || undefined;
  };
  const paper = event.data['evidence'] as { readonly uri: unknown; readonly sha256: string } | undefined;
  const uri = decrypt(paper?.uri);
  const texts = Object.fromEntries(personalInput.map((field) => [field, decrypt(event.data[field])]));
  const decryptedPaper = paper && uri ? { ...paper, uri } : undefined;
  const sealedValues = event.data['personalValues'] as readonly PersonalValue[] | undefined;
  const personalValues = sealedValues?.map(({ path, text }) => ifSet({ path, text: decrypt(text) }));
  // `ifSet` leaves out the fields that have no value.
  const opened = ifSet({ ...texts, evidence: decryptedPaper, personalValues });
  return { ...change, data: { ...change.data, ...ifSet({ reason: texts['reason'] }), opened } };
}

const recordFields = ['corrects', 'lotId', 'costId', 'grantId', 'bookingId', 'runId'];

const recordOfEvent = defineQuery({
  waitsFor,
  async answer(_viewer, { since }: { readonly since: number }, models) {
    const { data } = eventAt(since, models).event;
    // If the event holds a command that waits, `said` has the input of that command.
    const input = (data['said'] ?? data) as JsonObject;
    return { id: recordFields.map((field) => input[field]).find((value) => typeof value === 'string') ?? null };
  },
});

export const proposalRecordId = defineField(proposalShape, 'recordId', {
  description:
    'The entry that it corrects, or else the lot, cost, grant, booking or run that it is about. Null if it names none.',
  type: ID,
  nullable: true,
  resolve: async ({ since }: ProposalDocument, { ask }) => (await ask(recordOfEvent, { since })).id,
});

/** The open proposals about a joint action, or about anything else with this id. */
export const actionProposals = defineField(JointAction, 'proposals', {
  description: 'The proposals that wait for another person here, as far as the viewer may see them.',
  type: [proposalShape],
  cost: 100,
  waitsFor,
  async answer(viewer, { id }, models): Promise<ProposalDocument[]> {
    const { entries } = await models.proposals.open(wholeList, id);
    return seenBy(viewer, entries, models);
  },
});

export const rejectedPapers = defineField(JointAction, 'rejectedPapers', {
  description:
    'What was recorded here from signed papers and another person rejected, with the reason, the latest first. Only what the viewer may see.',
  type: [proposalShape],
  pageSize: 20,
  cost: 100,
  waitsFor,
  async answer(viewer, { id }, models): Promise<ProposalDocument[]> {
    return seenBy(viewer, await models.proposals.rejectedPapers(id), models);
  },
});

export const proposedPaymentAccount = defineField(associationShape, 'proposedPaymentAccount', {
  description:
    'An account for members’ payments that waits for a second person. Only for officers who see totals, and for those who can decide on it.',
  type: proposalShape,
  nullable: true,
  waitsFor,
  async answer(viewer, _args, models): Promise<ProposalDocument | null> {
    const { proposedAccount } = (await models.directory.association()) ?? {};
    if (!proposedAccount) return null;
    const [proposal = null] = await actionProposals.answer(viewer, { id: proposedAccount.paymentAccountId }, models);
    return proposal;
  },
});

/**
 * The proposals that these commands created, as far as the viewer may see them. For example, a member that releases a
 * booking does not see the proposal for the other member's booking that gets the free time.
 */
export const proposalsByCommands = defineQuery({
  waitsFor,
  answer: async (viewer, commands: readonly CommandId[], models): Promise<ProposalDocument[]> =>
    filterAsync(await models.proposals.madeBy(commands), (proposal) => maySee(viewer, proposal, models)),
});

export const payloadProposals = defineField(MutationPayload, 'proposals', {
  description:
    'The proposals that now wait for another person because of this mutation. For `decide`, the proposals that it decided on.',
  type: [proposalShape],
  async resolve({ commands, decidedOn }: Answer, { ask }): Promise<object[]> {
    // Mutations about a list set `decidedOn` to the ids of their proposals.
    if (!decidedOn) return commands?.length ? ask(proposalsByCommands, commands) : [];
    if (decidedOn.length === 0) return [];
    const decidedProposals = await ask(getEntityQuery(proposalShape), decidedOn);
    return decidedProposals.filter((proposal) => proposal !== null);
  },
});
