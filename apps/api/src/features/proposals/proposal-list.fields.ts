// The list of open and decided proposals.
import { ArgsType } from '@nestjs/graphql';
import { uniq } from 'es-toolkit';
import { proposalShape, proposalStatusSchema, type ProposalDocument, type ProposalStatus } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import { matchingPage } from '../../core/lists/search';
import { waitsFor } from './proposal.fields';
import { maySee, withOwnInvolvement } from './rights';

@ArgsType()
class ProposalsArgs extends PageArgs {
  @OptionalArg([proposalStatusSchema], 'Only those with one of these statuses.')
  statuses?: ProposalStatus[] | null;

  @OptionalArg(Boolean, 'True for the viewer’s own proposals only.')
  mine?: boolean | null;
}

export const allProposals = defineField('Query', 'allProposals', {
  description:
    'Open and decided proposals, the newest first. People get those that they proposed or decided, and those about things that they may read.',
  type: connectionType(proposalShape),
  args: ProposalsArgs,
  cost: 1_000,
  waitsFor,
  async answer(viewer, { statuses, mine, ...args }, models) {
    const own = await viewer.ownEnterprises(models.directory);
    const status = statuses?.length ? uniq(statuses) : undefined;
    const fits = (one: ProposalDocument): boolean | Promise<boolean> => {
      if (mine) return one.proposedById === viewer.person;
      // This is cheap to check, and leaves few proposals of a member for the full rules.
      const isInvolved = [one.proposedById, one.decidedBy].includes(viewer.person) || own.includes(one.enterpriseId!);
      return (isInvolved || viewer.hasOfficeAnywhere) && maySee(viewer, one, models);
    };
    const list = async (page: PageArgs) => connectionOf(await models.proposals.list(pageRequest(page), status));
    const { nodes, pageInfo } = await matchingPage(list, args, fits);
    return {
      ...connectionOf({ entries: await withOwnInvolvement(nodes, viewer, models), hasNextPage: false }),
      pageInfo,
    };
  },
});
