import { Context, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import { offices } from '@jointly/domain';
import type { RequestContext } from '../../core/graphql/context';
import { EvidenceObject } from '../../core/graphql/evidence.graphql';
import { defineQuery, Queries } from '../../core/queries/queries';
import { EvidenceFiles, type Claimed } from './evidence-files';

/** The person who sends or reads a paper, and whether they may look at lists that many members signed. */
export const evidenceAccess = defineQuery({
  waitsFor: [],
  answer: (viewer) =>
    Promise.resolve({
      reader: { association: viewer.association, person: viewer.person },
      // A signed list shows the telephone numbers of all who signed it. Only people who may confirm what it says can
      // look at it.
      seesLists: viewer.seesTotals || viewer.holds(...offices),
    }),
});

@Resolver(() => EvidenceObject)
export class EvidenceResolver {
  constructor(
    private readonly papers: EvidenceFiles,
    private readonly queries: Queries,
  ) {}

  @ResolveField(() => String, {
    nullable: true,
    description:
      'The path to GET it on this server, valid for an hour. Null if it is stored elsewhere, was erased, or also shows other members.',
  })
  async path(@Parent() evidence: Claimed, @Context() context: RequestContext) {
    const { reader, seesLists } = await this.queries.ask(context, evidenceAccess, {});
    return this.papers.addressOf(reader, evidence, seesLists);
  }
}
