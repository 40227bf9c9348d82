// The list of proposals: those that wait for the viewer, or all that they may see. A proposal is an entry that takes
// effect only once a second person has approved it.
import { ID } from '@nestjs/graphql';
import { flatMapAsync, partition, sortBy, uniq } from 'es-toolkit';
import { proposalKindSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import { proposalShape, proposalStatusSchema, type ProposalDocument, type ProposalStatus } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest, upToPage, withNodes, type ListPage } from '../../core/lists/paging';
import { matchingPage } from '../../core/lists/search';
import { filterAsync } from '../../core/queries/filter-async';
import { hasRoleOrOfficeAnywhere, reachOfOffices } from '../../core/rights/offices';
import { Viewer } from '../../core/rights/viewer';
import { createNeedFilter } from './needing-others';
import { waitsFor } from './proposal.fields';
import { mayDecide, maySee, withOwnInvolvement } from './rights';
import { createRecordFilter, isAboutRecord } from './waiting-records';
import { dormancy } from './who-may-decide.fields';

class ProposalsArgs implements ListPage {
  first?: number | null;

  @OptionalArg([proposalKindSchema], 'Only those of these kinds. Absent for all.')
  kinds?: ProposalDocument['kind'][] | null;

  @OptionalArg([proposalStatusSchema], 'Only those with one of these statuses.')
  statuses?: ProposalStatus[] | null;

  @OptionalArg(Boolean, 'True for the viewer’s own proposals only.')
  mine?: boolean | null;

  @OptionalArg(
    ID,
    'Only those about this joint action, agreement or dispute. It needs `statuses`, `mine` or `aboutRecords`.',
  )
  about?: string | null;

  @OptionalArg(Boolean, 'True for only those about recorded actions, and false for all others.')
  aboutRecords?: boolean | null;

  @OptionalArg(Boolean, 'True to list as many about recorded actions as a page holds, and not only 50.')
  allRecords?: boolean | null;

  @OptionalArg(Boolean, 'True to leave out the checks of savings that hold nothing up, and that nobody can do now.')
  withoutDormant?: boolean | null;

  @OptionalArg(
    Boolean,
    'With `statuses: [OPEN]`: true for only those that no coordinator or treasurer can decide on, with at most 50 about recorded actions.',
  )
  needsOthers?: boolean | null;
}

class AllProposalsArgs extends PageArgs {
  @OptionalArg([proposalStatusSchema], 'Only those with one of these statuses.')
  statuses?: ProposalStatus[] | null;

  @OptionalArg(Boolean, 'True for the viewer’s own proposals only.')
  mine?: boolean | null;
}

/** The most proposals in an answer, and on a page that is read for it. */
export const maxProposals = 200;

/** An empty list filters nothing, like an absent one. */
const toFilter = <Value>(values: readonly Value[] | null | undefined) => (values?.length ? uniq(values) : undefined);

export const proposalList = defineField('Query', 'proposals', {
  description:
    'The proposals that wait for the viewer’s decision, the oldest first, with at most 50 about recorded actions. Use `decide` to decide on them. With `statuses` or `mine`: all that the viewer proposed or decided, or that are about things that they may read, the newest first.',
  type: [proposalShape],
  args: ProposalsArgs,
  pageSize: maxProposals,
  cost: 500,
  waitsFor,
  async answer(viewer, args, models): Promise<ProposalDocument[]> {
    const isSearch = Boolean(args.statuses?.length) || args.mine;
    const readPage = isSearch
      ? await createSearchReader(args, viewer, models)
      : createWaitingReader(args, viewer, models);
    const proposals: ProposalDocument[] = [];
    const wantedCount = upToPage(args).first;
    // The cursor is the number of the event that made the last proposal of the previous page (its `since`).
    let after: number | undefined;
    // Pages are read until enough proposals have passed the checks of the viewer's rights.
    while (proposals.length < wantedCount) {
      const page = await readPage({ first: maxProposals, ...ifSet({ after }) });
      proposals.push(...page.visible);
      if (!page.hasNextPage) break;
      after = page.entries.at(-1)?.since;
    }
    return proposals;
  },
});

/**
 * Returns the ids of people and enterprises by which the database narrows a search: a proposal has to name one of them.
 * Returns undefined if all proposals are searched. Without this filter, filling a member's short page could read all
 * proposals of the association.
 */
async function listIdsToMatch(viewer: Viewer, { mine }: ProposalsArgs, models: ReadModels) {
  const ownEnterprises = await viewer.ownEnterprises();
  const isOfficer = await hasRoleOrOfficeAnywhere(viewer, models);
  if (mine) return [viewer.person];
  return isOfficer ? undefined : [viewer.person, ...ownEnterprises];
}

type ProposalPageRequest = { readonly first: number; readonly after?: number };

/** Returns a function that reads a page of open and decided proposals. `visible` has those listed for the viewer. */
async function createSearchReader(args: ProposalsArgs, viewer: Viewer, models: ReadModels) {
  const namedIds = await listIdsToMatch(viewer, args, models);
  const keepNeedingOthers = args.needsOthers && (await createNeedFilter(viewer, models));
  const filter = { status: toFilter(args.statuses), kind: toFilter(args.kinds), about: args.about ?? undefined };
  return async (request: ProposalPageRequest) => {
    const page = await models.proposals.list(request, filter, namedIds);
    const asked = filterByAboutRecords(page.entries, args.aboutRecords);
    const listed = await filterAsync(keepNeedingOthers ? await keepNeedingOthers(asked) : asked, async (proposal) => {
      if (!(await isListed(proposal, args, viewer, models))) return false;
      return !args.withoutDormant || !(await dormancy.answer(viewer, proposal, models));
    });
    return { ...page, visible: await withOwnInvolvement(listed, viewer, models) };
  };
}

/** Returns a function that reads a page of open proposals. `visible` has those on which the viewer can decide. */
function createWaitingReader(
  { kinds, about, aboutRecords, allRecords }: ProposalsArgs,
  viewer: Viewer,
  models: ReadModels,
) {
  // Every page counts the viewer's tasks, and trying the rules for 50 imported records would take most of its time. So
  // once a coordinator or treasurer can decide on one record, similar records skip the rules. `withOwnInvolvement`
  // drops no proposal: it only prepares each one for the viewer.
  const keepForViewer = (proposals: readonly ProposalDocument[], hasSimilarPassed?: boolean) =>
    hasSimilarPassed && viewer.isCoordinatorOrTreasurer
      ? withOwnInvolvement(proposals, viewer, models)
      : keepDecidable(proposals, viewer, models);
  const keepRecordsForViewer = createRecordFilter(keepForViewer, models, !allRecords);
  return async (request: ProposalPageRequest) => {
    const page =
      aboutRecords && about
        ? await models.proposals.open(request, about)
        : await models.proposals.openFor(viewer.person, request, toFilter(kinds));
    const [records, others] = partition(filterByAboutRecords(page.entries, aboutRecords), isAboutRecord);
    return {
      ...page,
      visible: sortBy([...(await keepForViewer(others)), ...(await keepRecordsForViewer(records))], ['since']),
    };
  };
}

const filterByAboutRecords = (proposals: readonly ProposalDocument[], aboutRecords: ProposalsArgs['aboutRecords']) =>
  typeof aboutRecords === 'boolean' ? proposals.filter((entry) => isAboutRecord(entry) === aboutRecords) : proposals;

/**
 * An imported list of members can create thousands of proposals of these kinds. `WORD` is a command that an officer
 * entered from a member's signed paper. Only officers, or the delegates of the enterprise concerned, decide on these
 * kinds. Another member's delegate may stand in for an officer if the proposal is about an asset, a sale or an
 * officer's own firm.
 */
const kindsFromLists = ['CONTACT', 'LOGIN', 'MANDATE', 'WORD'];

/**
 * Returns the ids of the enterprises for which officers act. The set is empty where it is not needed: if the viewer is
 * an officer, or if no proposal comes from a signed paper.
 */
async function findOfficersFirms(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  const isAnyFromSignedPaper = proposals.some(({ kind }) => kind === 'WORD');
  if (viewer.hasOfficeAnywhere || !isAnyFromSignedPaper) return new Set<string | undefined>();
  const firms = await flatMapAsync(viewer.officers, async (officer) =>
    (await Viewer.of(officer, models)).ownEnterprises(),
  );
  return new Set<string | undefined>(firms);
}

/** Keeps the proposals on which the viewer can decide now. */
async function keepDecidable(proposals: readonly ProposalDocument[], viewer: Viewer, models: ReadModels) {
  if (proposals.length === 0) return [];
  const ownEnterprises = await viewer.ownEnterprises();
  const isOfficerFor = await reachOfOffices(viewer, models);
  const officersFirms = await findOfficersFirms(proposals, viewer, models);
  const isAboutOfficersFirm = ({ enterpriseId, terms }: ProposalDocument) =>
    [enterpriseId, ...terms.map(({ value }) => value)].some((id) => officersFirms.has(id));
  const mayNeedSubstitute = (proposal: ProposalDocument): boolean => {
    const assetOrSaleId = proposal.assetId ?? proposal.saleId;
    if (assetOrSaleId) return true;
    return proposal.kind === 'WORD' && isAboutOfficersFirm(proposal);
  };
  // Running the rules for every proposal would be slow. This cheap test first drops most of those that a member can't
  // decide on.
  const isWorthChecking = (proposal: ProposalDocument): boolean => {
    if (isOfficerFor(proposal.subjectId)) return true;
    if (!kindsFromLists.includes(proposal.kind)) return true;
    const isAboutOwnEnterprise = ownEnterprises.some((id) => id === proposal.enterpriseId);
    return isAboutOwnEnterprise || mayNeedSubstitute(proposal);
  };
  const candidates = await withOwnInvolvement(proposals.filter(isWorthChecking), viewer, models);
  return filterAsync(candidates, (proposal) => mayDecide(viewer, proposal, models));
}

/**
 * Whether a search lists the proposal: it must involve the viewer unless they are an officer, and be visible to them.
 */
async function isListed(proposal: ProposalDocument, { mine }: ProposalsArgs, viewer: Viewer, models: ReadModels) {
  if (mine) return proposal.proposedById === viewer.person;
  const ownEnterprises = await viewer.ownEnterprises();
  const isInvolved =
    [proposal.proposedById, proposal.decidedBy].includes(viewer.person) ||
    ownEnterprises.some((id) => id === proposal.enterpriseId);
  const isInvolvedOrOfficer = isInvolved || (await hasRoleOrOfficeAnywhere(viewer, models));
  if (!isInvolvedOrOfficer) return false;
  return maySee(viewer, proposal, models);
}

export const allProposals = defineField('Query', 'allProposals', {
  description:
    'Open and decided proposals, the newest first. People get those that they proposed or decided, and those about things that they may read.',
  type: connectionType(proposalShape),
  args: AllProposalsArgs,
  cost: 1_000,
  waitsFor,
  async answer(viewer, args, models) {
    const namedIds = await listIdsToMatch(viewer, args, models);
    const list = async (page: PageArgs) =>
      pageToConnection(await models.proposals.list(pageRequest(page), { status: toFilter(args.statuses) }, namedIds));
    const page = await matchingPage(list, args, (proposal) => isListed(proposal, args, viewer, models));
    return withNodes(page, await withOwnInvolvement(page.nodes, viewer, models));
  },
});
