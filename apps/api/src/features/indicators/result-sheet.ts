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

/** Every filter narrows the answer, so the rights in the narrowest one are enough. @throws Fault */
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

/** @throws Fault NOT_FOUND */
async function findScope(person: Viewer, args: ResultsArgs, models: ReadModels): Promise<Scope> {
  const { clusterId, book, kind, actionId, enterpriseId } = args;
  const memberScope = enterpriseId ? { enterprise: enterpriseId as EnterpriseId } : {};
  if (!(clusterId ?? book ?? kind ?? actionId)) return memberScope;
  if (clusterId) await requireCluster(clusterId, models);
  if (actionId) await requireAction(actionId, models);
  const cluster = clusterId ? await findClusterScope(await person.within(clusterId), clusterId, models) : {};
  const fits = (action: ActionRef): boolean =>
    kindOfAction(action) !== null &&
    (!kind || kindOfAction(action) === kind) &&
    (!book || bookOf(action.id) === book) &&
    (!actionId || action.id === actionId);
  return { ...memberScope, action: idsOf((await models.results.actions(cluster.action)).filter(fits)) };
}

async function requireAction(id: string, { association, load }: ReadModels): Promise<void> {
  const stream = actionStream(association, id);
  if (!stream || (await load(stream)).revision < 0) throw notFound('joint action');
}

/** The enterprises that participation is measured against. Those of a consortium hold its shares now. @throws Fault */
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

/** What was asked for, as far as the viewer may see it. @throws Fault */
export async function permitQuestion(viewer: Viewer, args: ResultsArgs, models: ReadModels) {
  const { timeZone, currency } = await requireAssociation(models);
  const isOwn = args.enterpriseId && (await viewer.actsFor(args.enterpriseId));
  const permitEnd = viewer.isCoordinatorOrTreasurer || isOwn ? undefined : viewer.permit?.scope.end;
  // An auditor's last 12 months are those of the permit.
  // The end of a permit is exclusive, so its last moment is a millisecond earlier.
  const now = permitEnd ? earliest(later(permitEnd, -1), models.clock.now()) : models.clock.now();
  const times = await limitTimesToPermit(viewer, args, chooseTimes(args, timeZone, now));
  const { periodStartsAt: start, periodEndsAt: end } = times;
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

/** A permit opens its joint actions from beginning to end, but dues only as they stood at its own end. */
async function readLines({ scope, period, asOf, permitEnd }: ResultsQuestion, { results }: ReadModels) {
  const lines = await results.lines(scope, { period, asOf });
  if (!permitEnd) return lines;
  const atEnd = await results.lines(scope, { period, asOf: earliest(asOf ?? permitEnd, permitEnd) });
  // Lines without a kind of joint action are those of dues.
  return [
    ...lines.filter(({ action }) => kindOfAction(action)),
    ...atEnd.filter(({ action }) => !kindOfAction(action)),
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
