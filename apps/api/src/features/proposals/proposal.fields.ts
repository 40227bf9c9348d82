import { ArgsType } from '@nestjs/graphql';
import { uniq } from 'es-toolkit';
import { proposalKindSchema } from '@jointly/domain';
import { indexBy, sealedAt, type CommandId } from '@jointly/kernel';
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
import type { Answer } from '../../core/commands/handler';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { MutationPayload } from '../../core/graphql/types/mutation-payload';
import { JointAction } from '../../core/graphql/types/interfaces';
import { getEntityQuery } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { eventAt } from '../../core/queries/event-at';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { mayDecide, maySee, seenBy, withOwnInvolvement } from './rights';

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

export const waitingForViewer = defineField('Query', 'proposals', {
  description:
    'The proposals that wait for the viewer’s decision, the oldest first, 200 at most. Use `decide` to decide on them.',
  type: [proposalShape],
  args: WaitingArgs,
  cost: 500,
  waitsFor,
  async answer(viewer, { kinds }, models): Promise<ProposalDocument[]> {
    const only = kinds?.length ? uniq(kinds) : undefined;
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
 * `WORD` is what a signed paper says. About an asset or a sale, a delegate may have to stand in for an officer.
 */
const kindsFromLists = ['CONTACT', 'LOGIN', 'MANDATE', 'WORD'];

/** Without the proposals on which the viewer can't decide, as far as that is known without checking their rules. */
async function withoutImpossible(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  if (viewer.hasOfficeAnywhere) return proposals;
  const own = await viewer.ownEnterprises(models.directory);
  return proposals.filter(
    ({ kind, enterpriseId, assetId, saleId }) =>
      !kindsFromLists.includes(kind) || own.includes(enterpriseId!) || (assetId ?? saleId),
  );
}

/**
 * The proposals with these ids, in the same order. They are read from the latest state of the log, since somebody
 * decides by them.
 */
export const proposalsById = defineQuery({
  waitsFor,
  latest: true,
  async answer(viewer, ids: readonly string[], models): Promise<ProposalDocument[]> {
    const found = await withOwnInvolvement(await models.proposals.byIds(ids), viewer, models);
    const byId = indexBy(found, 'id');
    return ids
      .flatMap((id) => byId.get(id) ?? [])
      .map((one) => (one.kind === 'CHANGE' ? withReason(one, models) : one));
  },
});

/** The events that carry a change out record its proposer's reason. Only the server can open it. */
function withReason(change: ProposalDocument, models: ReadModels): ProposalDocument {
  const { event } = eventAt(change.since, models);
  const reason = event.data['reason'] && models.name(sealedAt(event.data['reason'], event));
  return reason ? { ...change, data: { ...change.data, reason } } : change;
}

/** The open proposals about a joint action, or about anything else with this id. */
export const actionProposals = defineField(JointAction, 'proposals', {
  description: 'The proposals that wait for another person here, as far as the viewer may see them.',
  type: [proposalShape],
  cost: 100,
  waitsFor,
  async answer(viewer, { id }, models): Promise<ProposalDocument[]> {
    const { entries } = await models.proposals.open({ first: maxProposals }, id);
    return seenBy(viewer, entries, models);
  },
});

/** The most rejected records from papers in an answer. */
const maxRejectedPapers = 20;

export const rejectedPapers = defineField(JointAction, 'rejectedPapers', {
  description:
    'What was recorded here from signed papers and another person rejected, with the reason, the latest first, 20 at most. Only what the viewer may see.',
  type: [proposalShape],
  cost: 100,
  waitsFor,
  async answer(viewer, { id }, models): Promise<ProposalDocument[]> {
    const found = await models.proposals.rejectedPapers(id);
    return (await seenBy(viewer, found, models)).slice(0, maxRejectedPapers);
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
    const [found = null] = await actionProposals.answer(viewer, { id: proposedAccount.paymentAccountId }, models);
    return found;
  },
});

/**
 * The proposals of a mutation, for the person who sent it. A member that gives a booking back does not see whose booking
 * can be approved because of that.
 */
export const proposalsByCommands = defineQuery({
  waitsFor,
  answer: async (viewer, commands: readonly CommandId[], models): Promise<ProposalDocument[]> =>
    filterAsync(await models.proposals.madeBy(commands), (one) => maySee(viewer, one, models)),
});

export const payloadProposals = defineField(MutationPayload, 'proposals', {
  description:
    'The proposals that now wait for another person because of this mutation. For `decide`, the proposals that it decided on.',
  type: [proposalShape],
  async resolve({ commands, decidedOn }: Answer, { ask }): Promise<object[]> {
    if (decidedOn?.length === 0) return [];
    if (decidedOn) return (await ask(getEntityQuery(proposalShape), decidedOn)).filter((one) => one !== null);
    return commands?.length ? ask(proposalsByCommands, commands) : [];
  },
});
