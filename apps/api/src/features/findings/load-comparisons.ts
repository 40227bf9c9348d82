// Loads the comparisons of the review, as far as the viewer's permit covers them.
import { associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { earliest, latest } from '@jointly/kernel';
import { wholeList, type BookMembership } from '@jointly/read-models';
import { findVisibleScope } from '../../core/rights/inspect';
import { listLateSequences, withLateEvents } from '../../core/rights/late-entries';
import type { Viewer } from '../../core/rights/viewer';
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

/** An auditor can't know of later bills. So its `now` is the permit's end, or the last late entry that it covers. */
async function findKnowledge(viewer: Viewer, models: ReadModels) {
  const scope = findVisibleScope(viewer);
  const now = models.clock.now();
  if (!scope?.end) return { knowledge: {}, now };
  const lateSequences = listLateSequences(await withLateEvents(scope, models));
  const lastSequence = lateSequences.reduce((last, sequence) => Math.max(last, sequence), 0);
  const lastAt = lastSequence > 0 ? new LoadedEvents(models).get(lastSequence).recordedAt : scope.end;
  return { knowledge: { end: scope.end, lateSequences }, now: earliest(now, latest(lastAt, scope.end)) };
}

/** @throws Fault FORBIDDEN */
export async function loadComparisons(viewer: Viewer, requestedPeriod: RequestedPeriod, models: ReadModels) {
  return models.comparisons.ofPeriod({
    period: await withinPermit(viewer, requestedPeriod),
    ...(await findKnowledge(viewer, models)),
    mandates: await models.directory.mandates(),
    loadMemberships: (book) => loadMemberships(book, models),
  });
}
