// Loads the comparisons for the review of a period's money, as far as the viewer's audit permit covers them.
import { associationBook, momentBefore } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { earliest, idsOf, later, latest, type Instant } from '@jointly/kernel';
import { listOverdue, wholeList, type BookMembership } from '@jointly/read-models';
import { findVisibleScope } from '../../core/rights/inspect';
import { listLateSequences, withLateEvents } from '../../core/rights/late-entries';
import type { Viewer } from '../../core/rights/viewer';
import { toStoredBook } from '../accounts/book.args';
import { withinPermit } from '../accounts/book-rights';
import { LoadedEvents } from '../audit/log-entries';
import type { RequestedPeriod } from './load-review';

async function loadMemberships(book: string, { directory, consortia }: ReadModels): Promise<BookMembership[]> {
  const spansByMember =
    book === associationBook
      ? (await directory.enterprises(wholeList)).entries.map(({ id, memberships }) => [id, memberships] as const)
      : [...(await consortia.memberships(book))];
  return spansByMember.flatMap(([enterprise, spans]) => spans.map((span) => ({ book, enterprise, ...span })));
}

/**
 * Finds which events the comparisons may use (`knowledge`), and the time that counts as `now`. An auditor may use the
 * events up to the permit's end, and the "late entries": those recorded afterwards that belong to the permit's period.
 * `lateSequences` has their numbers in the log. If a permit ends with December and its last late entry was recorded on
 * 20 January, `now` is 20 January. A viewer without such an end gets all events and the present time.
 */
async function findAuditCutOff(viewer: Viewer, models: ReadModels) {
  const scope = findVisibleScope(viewer);
  const now = models.clock.now();
  if (!scope?.end) return { knowledge: {}, now };
  const lateSequences = listLateSequences(await withLateEvents(scope, models));
  const lastSequence = lateSequences.reduce((last, sequence) => Math.max(last, sequence), 0);
  const lastAt = lastSequence > 0 ? new LoadedEvents(models).get(lastSequence).recordedAt : scope.end;
  return { knowledge: { end: scope.end, lateSequences }, now: earliest(now, latest(lastAt, scope.end)) };
}

const mostOpenItems = 20_000;

/** Loads members' overdue bills in all books. Like `debtsByAge`, it goes by accounting dates. */
async function loadOverdue(periodEndsAt: Instant | null, { accounts, consortia, clock }: ReadModels) {
  const asOf = periodEndsAt ? earliest(momentBefore(periodEndsAt), clock.now()) : clock.now();
  const dueClock = await accounts.dueClock(asOf);
  const consortiumIds = idsOf((await consortia.consortia(wholeList)).entries);
  const bills = [];
  let isComplete = true;
  for (const book of [associationBook, ...consortiumIds]) {
    const items = await accounts.yearsOfBook(toStoredBook(book)).openBefore(later(asOf, 1), mostOpenItems + 1);
    isComplete &&= items.length <= mostOpenItems;
    const debts = items.filter((item) => item.inFavourOf === 'ASSOCIATION' && item.partyId.startsWith('enterprise_'));
    for (const debt of debts)
      for (const amount of listOverdue(debt, dueClock))
        bills.push({ book, enterprise: debt.partyId, actionId: debt.actionId ?? book, ...amount });
  }
  return { asOf, bills, isComplete };
}

/** @throws Fault FORBIDDEN */
export async function loadComparisons(viewer: Viewer, requestedPeriod: RequestedPeriod, models: ReadModels) {
  const period = await withinPermit(viewer, requestedPeriod);
  const { isComplete, ...overdue } = await loadOverdue(period.periodEndsAt, models);
  const comparisons = await models.comparisons.ofPeriod({
    period,
    overdue,
    ...(await findAuditCutOff(viewer, models)),
    mandates: await models.directory.mandates(),
    loadMemberships: (book) => loadMemberships(book, models),
  });
  return { ...comparisons, isComplete: isComplete && comparisons.isComplete };
}
