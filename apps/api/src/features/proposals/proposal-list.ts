// The list of open and decided proposals.
import { ArgsType, Field } from '@nestjs/graphql';
import { proposalShape, proposalStatusSchema, type ProposalDocument, type ProposalStatus } from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { enumOf } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { PageArgs } from '../../core/queries/arguments.graphql';
import { queryField } from '../../core/queries/fields';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { matchingPage } from '../../core/queries/search';
import { proposalsShownTo, waitsFor } from './proposal.queries';

@ArgsType()
class ProposalsArgs extends PageArgs {
  @Field(() => [enumOf(proposalStatusSchema)], {
    nullable: true,
    description: 'Only those with one of these statuses.',
  })
  statuses?: ProposalStatus[] | null;

  @Field(() => Boolean, { nullable: true, description: 'True for the viewer’s own proposals only.' })
  mine?: boolean | null;
}

const allProposals = defineQuery({
  waitsFor,
  answer: async (viewer, { statuses, mine, ...args }: ProposalsArgs, models) => {
    const own = await viewer.ownEnterprises(models.directory);
    const status = statuses?.length ? [...new Set(statuses)] : undefined;
    // This is cheap to check. The full rules on who sees what are applied to the page that is left.
    const concernsViewer = ({ proposedById, enterpriseId }: ProposalDocument): boolean =>
      proposedById === viewer.person || (!mine && (viewer.hasOffice || own.includes(enterpriseId!)));
    const list = async (page: PageArgs) => connectionOf(await models.proposals.list(pageRequest(page), status));
    const { nodes, pageInfo } = await matchingPage(list, args, concernsViewer);
    const ids = nodes.map(({ id }) => id);
    const shown = new Map((await proposalsShownTo(viewer, ids, models)).map((one) => [one.since, one]));
    const entries = nodes.flatMap(({ since }) => shown.get(since) ?? []);
    return { ...connectionOf({ entries, hasNextPage: false }), pageInfo };
  },
});

export const proposalList = queryField('allProposals', allProposals, {
  type: connectionType(objectType(proposalShape), 'Proposal'),
  args: ProposalsArgs,
  cost: 1_000,
  description:
    'Open and decided proposals, the newest first. People without a role get their own and those about their enterprises.',
});
