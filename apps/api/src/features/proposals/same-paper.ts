// How far a second person has come with the proposals from one signed list.
import { Context, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { described } from '@jointly/kernel';
import { defineDocument, proposals, proposalShape, type ProposalDocument } from '@jointly/read-models';
import type { RequestContext } from '../../core/graphql/context';
import { objectType } from '../../core/graphql/output';
import { defineQuery, Queries } from '../../core/queries/queries';

const SamePaper = objectType(
  defineDocument('ProposalsFromPaper', 'The proposals of one kind that have the same signed paper.', {
    total: described(Type.Integer(), 'How many there are, open or not.'),
    open: described(Type.Integer(), 'How many of them still wait for a decision.'),
  }),
);

const counts = defineQuery({
  waitsFor: [proposals.name],
  answer: async (viewer, { paper, kind }: { paper: string; kind: ProposalDocument['kind'] }, models) =>
    viewer.hasOffice ? models.proposals.countsOfPaper(paper, kind) : null,
});

@Resolver(() => objectType(proposalShape))
export class SamePaperOfProposal {
  constructor(private readonly queries: Queries) {}

  @ResolveField(() => SamePaper, {
    nullable: true,
    description:
      'How far the decisions are on all proposals of its kind from its signed paper, such as the mandates of a list of members. Null if it has no paper, and for people without a role.',
  })
  async samePaper(
    @Parent() { evidence, kind }: ProposalDocument,
    @Context() context: RequestContext,
  ): Promise<object | null> {
    return evidence ? this.queries.ask(context, counts, { paper: evidence.sha256, kind }) : null;
  }
}
