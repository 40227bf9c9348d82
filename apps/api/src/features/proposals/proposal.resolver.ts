// The API’s queries on proposals that wait for a second person.
import { ArgsType, Context, Field, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import { proposalKindSchema } from '@jointly/domain';
import { personShape, proposalShape, type ProposalDocument } from '@jointly/read-models';
import type { Answer } from '../../core/commands/mutations';
import type { RequestContext } from '../../core/graphql/context';
import { Costs } from '../../core/graphql/cost';
import { enumOf } from '../../core/graphql/fields';
import { MutationPayload } from '../../core/graphql/mutation.graphql';
import { objectType, entityType } from '../../core/graphql/output';
import { Association } from '../parties/association.resolver';
import { fieldOf, queryField } from '../../core/queries/fields';
import { Queries } from '../../core/queries/queries';
import { entitiesByIds } from '../../core/queries/register-entities';
import { changeShape } from './change-shapes';
import { changesShown } from './changes';
import { Decide } from './decide';
import {
  proposalsOf,
  proposedPaymentAccount,
  waitingForViewer,
  proposalsIn,
  rejectedPapersIn,
  type WaitingAsked,
} from './proposal.queries';
import { SamePaperOfProposal } from './same-paper';
import { whoMayDecide } from './who-may-decide';

const Action = entityType('JointAction');
const Proposal = objectType(proposalShape);
const ProposalChange = objectType(changeShape);

@ArgsType()
class WaitingArgs implements WaitingAsked {
  @Field(() => [enumOf(proposalKindSchema)], {
    nullable: true,
    description: 'Only those of these kinds. Absent for all.',
  })
  kinds?: ProposalDocument['kind'][] | null;
}

@Resolver(() => MutationPayload)
class ProposalsInPayload {
  constructor(private readonly queries: Queries) {}

  @ResolveField(() => [Proposal], {
    description:
      'The proposals that now wait for another person because of this mutation. For `decide`, the proposals that it decided on.',
  })
  async proposals(@Parent() { commands, decidedOn }: Answer, @Context() context: RequestContext): Promise<object[]> {
    if (decidedOn?.length === 0) return [];
    if (decidedOn)
      return (await this.queries.ask(context, entitiesByIds('Proposal'), decidedOn)).filter((one) => one !== null);
    return commands?.length ? this.queries.ask(context, proposalsOf, commands) : [];
  }
}

@Resolver(() => Proposal)
class ChangesOfProposal {
  constructor(private readonly queries: Queries) {}

  @ResolveField(() => [ProposalChange], {
    nullable: true,
    description:
      'Every field that takes effect if it is approved, with its old and its new value. Show all of them to the person who decides. Null unless the viewer proposed it, can decide on it now, or is a coordinator or a treasurer.',
  })
  @Costs(200)
  changes(@Parent() proposal: ProposalDocument, @Context() context: RequestContext): Promise<object[] | null> {
    return this.queries.ask(context, changesShown, { proposal });
  }
}

export const proposalResolvers = [
  Decide,
  ChangesOfProposal,
  ProposalsInPayload,
  SamePaperOfProposal,
  queryField('proposals', waitingForViewer, {
    type: [Proposal],
    args: WaitingArgs,
    cost: 500,
    description:
      'The proposals that wait for the viewer’s decision, the oldest first, 200 at most. Use `decide` to decide on them.',
  }),
  fieldOf(Association, 'proposedPaymentAccount', proposedPaymentAccount, {
    type: Proposal,
    nullable: true,
    description: 'An account for members’ payments that waits for a second person. Only for people with a role.',
  }),
  fieldOf(Proposal, 'waitsFor', whoMayDecide, {
    type: [objectType(personShape)],
    cost: 100,
    description:
      'The people who can decide on it now. Empty once it is decided. Members’ delegates are listed only if no officer can decide. Of them, only coordinators and treasurers see others than themselves, 100 at most.',
  }),
  fieldOf(Action, 'proposals', proposalsIn, {
    type: [Proposal],
    cost: 100,
    description: 'The proposals that wait for another person here, as far as the viewer may see them.',
  }),
  fieldOf(Action, 'rejectedPapers', rejectedPapersIn, {
    type: [Proposal],
    cost: 100,
    description:
      'What was recorded here from signed papers and another person rejected, with the reason, the latest first, 20 at most. Only what the viewer may see.',
  }),
];
