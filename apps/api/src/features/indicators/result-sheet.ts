// Prepares the query `results`. `permitQuestion` checks the viewer's rights and works out the scope and the period.
// `readSheet` then reads the lines that all totals and breakdowns are added up from.
import { memoize, once } from 'es-toolkit';
import { associationBook, bookOf } from '@jointly/domain';
import { kindOfAction, type ResultSheet } from '@jointly/indicators';
import { earliest, idsOf, later, type ActionRef, type EnterpriseId, type Instant } from '@jointly/kernel';
import { wholeList, type EnterpriseDocument, type Scope } from '@jointly/read-models';
import { badInput, notFound } from '../../core/http/fault';
import { listMonthEnds, requirePeriod } from '../../core/lists/period';
import { listMembersBefore } from '../../core/queries/members-before';
import { loadConsortium, requireAssociation } from '../../core/queries/states';
import type { ReadModels } from '@jointly/installation';
import { actionStream } from '../../core/rights/permit';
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
  const viewer = await person.withRightsIn(actionId ?? book ?? clusterId ?? '');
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
  if (!(clusterId ?? book ?? kind ?? actionId)) return memberScope;
  if (clusterId) await requireCluster(clusterId, models);
  if (actionId) await requireAction(actionId, models);
  const cluster = clusterId ? await findClusterScope(await person.within(clusterId), clusterId, models) : {};
  const matchesFilters = (action: ActionRef): boolean =>
    kindOfAction(action) !== null &&
    (!kind || kindOfAction(action) === kind) &&
    (!book || bookOf(action.id) === book) &&
    (!actionId || action.id === actionId);
  return { ...memberScope, action: idsOf((await models.results.actions(cluster.action)).filter(matchesFilters)) };
}

async function requireAction(id: string, { association, load }: ReadModels): Promise<void> {
  const stream = actionStream(association, id);
  if (!stream || (await load(stream)).revision < 0) throw notFound('joint action');
}

/**
 * Lists the enterprises that participation is measured against. For a consortium, these are its present shareholders.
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
  return consortium ? enterprises.filter(({ id }) => consortium.shares.has(id)) : enterprises;
}

/**
 * Works out the scope and the period of a request, as far as the viewer may see them. `period` limits when something
 * happened, and `asOf` limits when it was recorded. `args.end` sets both: what was recorded after it does not count.
 * @throws Fault
 */
export async function permitQuestion(viewer: Viewer, args: ResultsArgs, models: ReadModels) {
  const { timeZone, currency } = await requireAssociation(models);
  const isOwnEnterprise = args.enterpriseId && (await viewer.actsFor(args.enterpriseId));
  const permitEnd = viewer.isCoordinatorOrTreasurer || isOwnEnterprise ? undefined : viewer.permit?.scope.end;
  // The default period is the 12 months up to `now`. For an auditor, `now` is at most the last moment of the permit.
  // The end of a permit is exclusive, so its last moment is a millisecond earlier.
  const now = permitEnd ? earliest(later(permitEnd, -1), models.clock.now()) : models.clock.now();
  const times = await limitTimesToPermit(viewer, args, chooseTimes(args, timeZone, now));
  const { periodStartsAt: start, periodEndsAt: end } = times;
  // A period that lies wholly outside the permit has shrunk to a single moment.
  if (viewer.permit && start === end)
    throw badInput('An auditor must ask within the permit’s period.', { field: args.end ? 'end' : 'periodEndsAt' });
  const { from, until } = requirePeriod({ start, end, isAsRecorded: Boolean(args.end) }, maxYears * 366);
  return {
    scope: await findScope(viewer, args, models),
    enterprises: await listEnterprises(args, models),
    period: { from, until },
    asOf: args.end ? later(until, -1) : times.asOf,
    // The months of ten years take long to list, and few questions need them.
    listMonthEnds: once(() => [...listMonthEnds(from, until, timeZone)]),
    currency,
    permitEnd,
  };
}
export type ResultsQuestion = Awaited<ReturnType<typeof permitQuestion>>;

/**
 * Reads the result lines. An auditor sees the lines of joint actions with all that was recorded later, but sees dues
 * only as they stood at the end of the permit.
 */
async function readLines({ scope, period, asOf, permitEnd }: ResultsQuestion, { results }: ReadModels) {
  const lines = await results.lines(scope, { period, asOf });
  if (!permitEnd) return lines;
  const linesAtPermitEnd = await results.lines(scope, { period, asOf: earliest(asOf ?? permitEnd, permitEnd) });
  // Lines without a kind of joint action are those of dues.
  return [
    ...lines.filter(({ action }) => kindOfAction(action)),
    ...linesAtPermitEnd.filter(({ action }) => !kindOfAction(action)),
  ];
}

export async function readSheet(question: ResultsQuestion, models: ReadModels): Promise<ResultSheet> {
  const { enterprises, asOf } = question;
  return {
    ...question,
    get monthEnds() {
      return question.listMonthEnds();
    },
    lines: await readLines(question, models),
    membersBefore: memoize((end: Instant) =>
      listMembersBefore(enterprises, asOf ? earliest(end, later(asOf, 1)) : end),
    ),
  };
}
