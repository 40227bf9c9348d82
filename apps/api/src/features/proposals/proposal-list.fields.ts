// The list of proposals: those that wait for the viewer, or all that they may see.
import { ID } from '@nestjs/graphql';
import { flatMapAsync, uniq } from 'es-toolkit';
import { proposalKindSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import { proposalShape, proposalStatusSchema, type ProposalDocument, type ProposalStatus } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { connectionOf, pageRequest, upToPage, withNodes, type ListPage } from '../../core/lists/paging';
import { matchingPage } from '../../core/lists/search';
import { filterAsync } from '../../core/queries/filter-async';
import { hasRoleOrOfficeAnywhere, reachOfOffices } from '../../core/rights/offices';
import { Viewer } from '../../core/rights/viewer';
import { waitsFor } from './proposal.fields';
import { mayDecide, maySee, withOwnInvolvement } from './rights';

class ProposalsArgs implements ListPage {
  first?: number | null;

  @OptionalArg([proposalKindSchema], 'Only those of these kinds. Absent for all.')
  kinds?: ProposalDocument['kind'][] | null;

  @OptionalArg([proposalStatusSchema], 'Only those with one of these statuses.')
  statuses?: ProposalStatus[] | null;

  @OptionalArg(Boolean, 'True for the viewer’s own proposals only.')
  mine?: boolean | null;

  @OptionalArg(ID, 'With `statuses` or `mine`: only those about this joint action, agreement or dispute.')
  about?: string | null;
}

class AllProposalsArgs extends PageArgs {
  @OptionalArg([proposalStatusSchema], 'Only those with one of these statuses.')
  statuses?: ProposalStatus[] | null;

  @OptionalArg(Boolean, 'True for the viewer’s own proposals only.')
  mine?: boolean | null;
}

/** The most proposals in an answer, and on a page that is read for it. */
export const maxProposals = 200;

/** An empty filter is none. */
const oneOf = <Value>(values: readonly Value[] | null | undefined) => (values?.length ? uniq(values) : undefined);

export const proposalList = defineField('Query', 'proposals', {
  description:
    'The proposals that wait for the viewer’s decision, the oldest first. Use `decide` to decide on them. With `statuses` or `mine`: all that the viewer proposed or decided, or that are about things that they may read, the newest first.',
  type: [proposalShape],
  args: ProposalsArgs,
  pageSize: maxProposals,
  cost: 500,
  waitsFor,
  async answer(viewer, args, models): Promise<ProposalDocument[]> {
    const kinds = oneOf(args.kinds);
    const statuses = oneOf(args.statuses);
    const isSearch = statuses ?? args.mine;
    // The database leaves out what can't be the viewer's, so that a short page does not read all proposals.
    const own = await viewer.ownEnterprises();
    const isOfficer = await hasRoleOrOfficeAnywhere(viewer, models);
    const naming = args.mine ? [viewer.person] : isOfficer ? undefined : [viewer.person, ...own];
    const found: ProposalDocument[] = [];
    for (let after: number | undefined, hasMore = true; hasMore && found.length < upToPage(args).first;) {
      const page = { first: maxProposals, ...ifSet({ after }) };
      const { entries, hasNextPage } = await (isSearch
        ? models.proposals.list(page, { status: statuses, kind: kinds, about: args.about ?? undefined }, naming)
        : models.proposals.openFor(viewer.person, page, kinds));
      const kept = isSearch
        ? withOwnInvolvement(await filterAsync(entries, (one) => isListed(one, args, viewer, models)), viewer, models)
        : keepDecidable(entries, viewer, models);
      found.push(...(await kept));
      [after, hasMore] = [entries.at(-1)?.since, hasNextPage];
    }
    return found;
  },
});

/**
 * A list of members leaves thousands of these. Only people with a role, or the enterprise's delegates, decide on them.
 * `WORD` is what a signed paper says. A delegate may have to stand in for an officer, if the paper is about an asset, a
 * sale or an officer's own firm.
 */
const kindsFromLists = ['CONTACT', 'LOGIN', 'MANDATE', 'WORD'];

/** The officers' firms. They are looked up only if there is a paper that could be about one. */
async function findOfficersFirms(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  if (viewer.hasOfficeAnywhere || !proposals.some(({ kind }) => kind === 'WORD')) return new Set<string | undefined>();
  const firms = await flatMapAsync(viewer.officers, async (one) => (await Viewer.of(one, models)).ownEnterprises());
  return new Set<string | undefined>(firms);
}

async function keepDecidable(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  if (proposals.length === 0) return [];
  const own = await viewer.ownEnterprises();
  const isInReach = await reachOfOffices(viewer, models);
  const officersFirms = await findOfficersFirms(proposals, viewer, models);
  const mayNeedStandIn = ({ kind, enterpriseId, assetId, saleId, terms }: ProposalDocument) =>
    assetId ??
    saleId ??
    (kind === 'WORD' && [enterpriseId, ...terms.map(({ value }) => value)].some((id) => officersFirms.has(id)));
  // This is cheap to check, and leaves few proposals of a member for the full rules.
  const possible = proposals.filter(
    (proposal) =>
      isInReach(proposal.subjectId) ||
      !kindsFromLists.includes(proposal.kind) ||
      own.includes(proposal.enterpriseId!) ||
      mayNeedStandIn(proposal),
  );
  return filterAsync(await withOwnInvolvement(possible, viewer, models), (one) => mayDecide(viewer, one, models));
}

async function isListed(one: ProposalDocument, { mine }: ProposalsArgs, viewer: Viewer, models: ReadModels) {
  if (mine) return one.proposedById === viewer.person;
  const own = await viewer.ownEnterprises();
  const isInvolved = [one.proposedById, one.decidedBy].includes(viewer.person) || own.includes(one.enterpriseId!);
  return (isInvolved || (await hasRoleOrOfficeAnywhere(viewer, models))) && maySee(viewer, one, models);
}

export const allProposals = defineField('Query', 'allProposals', {
  description:
    'Open and decided proposals, the newest first. People get those that they proposed or decided, and those about things that they may read.',
  deprecationReason: 'Use `proposals` with `statuses` or `mine`.',
  type: connectionType(proposalShape),
  args: AllProposalsArgs,
  cost: 1_000,
  waitsFor,
  async answer(viewer, args, models) {
    const list = async (page: PageArgs) =>
      connectionOf(await models.proposals.list(pageRequest(page), { status: oneOf(args.statuses) }));
    const page = await matchingPage(list, args, (one) => isListed(one, args, viewer, models));
    return withNodes(page, await withOwnInvolvement(page.nodes, viewer, models));
  },
});
