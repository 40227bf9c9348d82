import { Context, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import { offices } from '@jointly/domain';
import { proposals } from '@jointly/read-models';
import type { RequestContext } from '../../core/graphql/context';
import { EvidenceObject } from '../../core/graphql/evidence.graphql';
import { defineQuery, Queries } from '../../core/queries/queries';
import { isFull } from '../audit/inspect';
import { isOfSomebodyElse } from './first-citation';
import { EvidenceFiles, type Claimed } from './evidence-files';
import { isOnAccount, seesListOfPayments } from './payment-lists';

/** The person who sends or reads a paper, and whether they may look at lists that many members signed. */
export const evidenceAccess = defineQuery({
  waitsFor: [],
  answer: (viewer) =>
    Promise.resolve({
      reader: { association: viewer.association, person: viewer.person },
      // A signed list shows the telephone numbers of all who signed it. Only people who may confirm what it says can
      // look at it, and auditors who may read everything.
      seesLists:
        viewer.seesTotals || viewer.holds(...offices) || (viewer.permit !== undefined && isFull(viewer.permit.scope)),
    }),
});

/** The hash decides, so a member can't open a list by citing it as its own evidence. */
const isSignedByMany = defineQuery({
  waitsFor: [proposals.name],
  answer: async (_viewer, { sha256 }: Pick<Claimed, 'sha256'>, models) =>
    (await models.proposals.sharedPapers([sha256])).size > 0,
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
      'The path to GET it on this server, valid for an hour. Null if it is stored elsewhere, was erased, also shows other members, or belongs to somebody else who cited it first.',
  })
  async path(@Parent() evidence: Claimed, @Context() context: RequestContext) {
    const { reader, seesLists } = await this.queries.ask(context, evidenceAccess, {});
    const { sha256, uri } = evidence;
    if (uri && isOnAccount(uri.place) && this.papers.isList(evidence)) {
      const maySee = await this.queries.ask(context, seesListOfPayments, { ...uri.place, sha256 });
      return this.papers.addressOf(reader, evidence, maySee);
    }
    const path = this.papers.addressOf(reader, evidence, seesLists);
    if (path === null || seesLists) return path;
    if (await this.queries.ask(context, isSignedByMany, { sha256 })) return null;
    return (await this.queries.ask(context, isOfSomebodyElse, { sha256, eventId: uri!.place.eventId })) ? null : path;
  }
}
