// The list of open and decided proposals.
import { ArgsType } from '@nestjs/graphql';
import { uniq } from 'es-toolkit';
import { indexBy } from '@jointly/kernel';
import { proposalShape, proposalStatusSchema, type ProposalDocument, type ProposalStatus } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import { matchingPage } from '../../core/lists/search';
import { waitsFor } from './proposal.fields';
import { proposalsShownTo } from './rights';

@ArgsType()
class ProposalsArgs extends PageArgs {
  @OptionalArg([proposalStatusSchema], 'Only those with one of these statuses.')
  statuses?: ProposalStatus[] | null;

  @OptionalArg(Boolean, 'True for the viewer’s own proposals only.')
  mine?: boolean | null;
}

export const allProposals = defineField('Query', 'allProposals', {
  description:
    'Open and decided proposals, the newest first. People without a role get their own and those about their enterprises.',
  type: connectionType(proposalShape),
  args: ProposalsArgs,
  cost: 1_000,
  waitsFor,
  async answer(viewer, { statuses, mine, ...args }, models) {
    const own = await viewer.ownEnterprises(models.directory);
    const status = statuses?.length ? uniq(statuses) : undefined;
    // This is cheap to check. The full rules on who sees what are applied to the page that is left.
    const concernsViewer = ({ proposedById, enterpriseId }: ProposalDocument): boolean =>
      proposedById === viewer.person || (!mine && (viewer.hasOffice || own.includes(enterpriseId!)));
    const list = async (page: PageArgs) => connectionOf(await models.proposals.list(pageRequest(page), status));
    const { nodes, pageInfo } = await matchingPage(list, args, concernsViewer);
    const ids = nodes.map(({ id }) => id);
    const shown = indexBy(await proposalsShownTo(viewer, ids, models), 'since');
    const entries = nodes.flatMap(({ since }) => shown.get(since) ?? []);
    return { ...connectionOf({ entries, hasNextPage: false }), pageInfo };
  },
});
