// Prepares the query `results`. `permitQuestion` checks the viewer's rights and works out the scope and the period.
// `readSheet` then reads the lines that all totals and breakdowns are added up from.
import { memoize, once } from 'es-toolkit';
import { associationBook, bookOf } from '@jointly/domain';
import { kindOfAction, type Period, type ResultSheet } from '@jointly/indicators';
import { earliest, idsOf, later, type ActionRef, type EnterpriseId } from '@jointly/kernel';
import { wholeList, type EnterpriseDocument, type Scope } from '@jointly/read-models';
import { badInput, notFound } from '../../core/http/fault';
import { listMonthEnds, requirePeriod } from '../../core/lists/period';
import { listMembersDuring, withEarlierAdmissions } from '../../core/queries/members-during';
import { loadConsortium, requireAssociation } from '../../core/queries/states';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { withinPermit } from '../accounts/book-rights';
import { findClusterScope, requireCluster } from '../programme/cluster-actions';
import { chooseTimes, type ResultTimes } from './results-period';
import { maxYears, type ResultsArgs } from './results.args';

const onlyOfficers =
  'Only coordinators and treasurers can see the results of a period. For your own figures, give your enterpriseId.';

/**
 * Returns the times unchanged for a coordinator or a treasurer, and limits them to the permit for an auditor. Every
 * filter narrows the answer, so the viewer needs rights only in the narrowest filter: joint action, book or cluster.
 * @throws Fault
 */
async function limitTimesToPermit(person: Viewer, args: ResultsArgs, times: ResultTimes): Promise<ResultTimes> {
  const { actionId, book, clusterId, enterpriseId } = args;
  // Roles that are limited to other clusters do not count. Without a filter, no limited role counts.
  const narrowestFilter = actionId ?? book ?? clusterId ?? '';
  const viewer = await person.withRightsIn(narrowestFilter);
  if (viewer.isCoordinatorOrTreasurer) return times;
  return withinPermit(
    person,
    { ...times, book: actionId ?? book ?? null, partyId: enterpriseId ?? null },
    onlyOfficers,
  );
}

/** Turns the filters into a scope: the enterprise and the joint actions that count. @throws Fault NOT_FOUND */
async function findScope(person: Viewer, args: ResultsArgs, models: ReadModels): Promise<Scope> {
  const { clusterId, book, kind, actionId, enterpriseId } = args;
  const memberScope = enterpriseId ? { enterprise: enterpriseId as EnterpriseId } : {};
  const filtersActions = Boolean(clusterId ?? book ?? kind ?? actionId);
  if (!filtersActions) return memberScope;
  if (clusterId) await requireCluster(clusterId, models);
  const cluster = clusterId ? await findClusterScope(await person.within(clusterId), clusterId, models) : {};
  const matchesFilters = (action: ActionRef): boolean => {
    const isJointAction = kindOfAction(action) !== null;
    if (!isJointAction) return false;
    if (kind && kindOfAction(action) !== kind) return false;
    if (book && bookOf(action.id) !== book) return false;
    return !actionId || action.id === actionId;
  };
  const candidates = await models.results.actions(cluster.action);
  return { ...memberScope, action: idsOf(candidates.filter(matchesFilters)) };
}

/**
 * Lists the enterprises that participation is measured against. In a consortium, each is a member while it has shares.
 * @throws Fault
 */
export async function listEnterprises(args: ResultsArgs, models: ReadModels): Promise<readonly EnterpriseDocument[]> {
  const { clusterId, actionId, enterpriseId } = args;
  const book = args.book ?? (actionId && bookOf(actionId));
  const consortium = book && book !== associationBook ? await loadConsortium(book, models) : undefined;
  if (consortium?.status === 'ABSENT') throw notFound('consortium');
  const enterprises = enterpriseId
    ? await models.directory.enterprisesById([enterpriseId])
    : (await models.directory.enterprises(wholeList, clusterId ? { clusterId } : {})).entries;
  if (enterpriseId && enterprises.length === 0) throw notFound('enterprise');
  if (!book || !consortium) return withEarlierAdmissions(enterprises, models, args.asOf ?? undefined);
  const memberships = await models.consortia.memberships(book);
  return enterprises.map((enterprise) => ({ ...enterprise, memberships: memberships.get(enterprise.id) ?? [] }));
}

/**
 * Works out the scope and the period of a request, as far as the viewer may see them. `period` limits when something
 * happened, and `asOf` limits when it was recorded. `args.end` sets both: what was recorded after it does not count.
 * @throws Fault
 */
export async function permitQuestion(viewer: Viewer, args: ResultsArgs, models: ReadModels) {
  const { timeZone, currency } = await requireAssociation(models);
  const isOwnEnterprise = args.enterpriseId && (await viewer.actsFor(args.enterpriseId));
  const needsNoPermit = viewer.isCoordinatorOrTreasurer || isOwnEnterprise;
  const permitEnd = needsNoPermit ? undefined : viewer.permit?.scope.end;
  // The default period is the 12 months up to `now`. For an auditor, `now` is at most the last moment of the permit.
  // The end of a permit is exclusive, so its last moment is a millisecond earlier.
  const lastPermittedMoment = permitEnd ? later(permitEnd, -1) : undefined;
  const now = lastPermittedMoment ? earliest(lastPermittedMoment, models.clock.now()) : models.clock.now();
  const times = await limitTimesToPermit(viewer, args, chooseTimes(args, timeZone, now));
  const { periodStartsAt: start, periodEndsAt: end } = times;
  // A period that lies wholly outside the permit has shrunk to a single moment.
  if (viewer.permit && start === end)
    throw badInput('An auditor must ask within the permit’s period.', { field: args.end ? 'end' : 'periodEndsAt' });
  const isAsRecorded = Boolean(args.end);
  const maxDays = maxYears * 366;
  const { from, until } = requirePeriod({ start, end, isAsRecorded }, maxDays);
  const lastMomentOfPeriod = later(until, -1);
  const asOf = isAsRecorded ? lastMomentOfPeriod : times.asOf;
  return {
    scope: await findScope(viewer, args, models),
    enterprises: await listEnterprises({ ...args, asOf: asOf ?? null }, models),
    period: { from, until },
    asOf,
    // The months of ten years take long to list, and few questions need them.
    listMonthEnds: once(() => [...listMonthEnds(from, until, timeZone)]),
    timeZone,
    currency,
    permitEnd,
    version: args.formulaVersion ?? undefined,
  };
}
export type ResultsQuestion = Awaited<ReturnType<typeof permitQuestion>>;

/**
 * Reads the result lines. An auditor sees the lines of joint actions with all that was recorded later, but sees dues
 * only as they stood at the end of the permit.
 */
async function readLines({ scope, period, asOf, permitEnd, version }: ResultsQuestion, { results }: ReadModels) {
  const lines = await results.lines(scope, { period, asOf, version });
  if (!permitEnd) return lines;
  const linesAtPermitEnd = await results.lines(scope, { period, asOf: earliest(asOf ?? permitEnd, permitEnd) });
  // Lines without a kind of joint action are those of dues.
  const linesOfJointActions = lines.filter(({ action }) => kindOfAction(action));
  const linesOfDues = linesAtPermitEnd.filter(({ action }) => !kindOfAction(action));
  return [...linesOfJointActions, ...linesOfDues];
}

export type Sheet = ResultSheet & Pick<ResultsQuestion, 'timeZone'>;

export async function readSheet(question: ResultsQuestion, models: ReadModels): Promise<Sheet> {
  const { enterprises, asOf } = question;
  return {
    ...question,
    get monthEnds() {
      return question.listMonthEnds();
    },
    lines: await readLines(question, models),
    membersDuring: memoize((period: Period) => listMembersDuring(enterprises, period, asOf)),
  };
}
