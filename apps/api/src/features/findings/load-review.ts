// Loads the review of a period, as far as the viewer's permit covers it. The review lists the entries by which money
// left the books or a claim was given up, and marks those that an auditor should look at.
import type { NumberedEvent } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { indexBy, systemActor, type Instant, type SealedAt } from '@jointly/kernel';
import { accounts, addPostingNotes, completeReview, facts, findings, type ReviewLine } from '@jointly/read-models';
import { mapAsync } from 'es-toolkit';
import { findVisibleScope } from '../../core/rights/inspect';
import { listLateSequences, withLateEvents } from '../../core/rights/late-entries';
import type { Viewer } from '../../core/rights/viewer';
import { withinPermit } from '../accounts/book-rights';
import { loadApprovedChange } from '../audit/decisions';
import { LoadedEvents, loadLogEntries } from '../audit/log-entries';
import { waitsFor } from '../audit/log.fields';
import { findMisdirected } from './misdirected-payments';

export const reviewWaitsFor = [findings, accounts, facts, ...waitsFor];

/** Decrypts a sealed text. A plain text is returned as it is. */
const unseal = (text: SealedAt | string | null | undefined, models: ReadModels) =>
  typeof text === 'string' ? text : models.name(text ?? null);

export type RequestedPeriod = Partial<Record<'periodStartsAt' | 'periodEndsAt', Instant | null>>;

/** A review that runs to the end of a permit's period also lists the late entries that the permit covers. */
async function addLateEntries(period: Required<RequestedPeriod>, viewer: Viewer, models: ReadModels) {
  const scope = findVisibleScope(viewer);
  if (!scope?.coversLateEntries || period.periodEndsAt !== scope.end) return period;
  return { ...period, lateSequences: listLateSequences(await withLateEvents(scope, models)) };
}

/** @throws Fault FORBIDDEN */
export async function loadReview(viewer: Viewer, requestedPeriod: RequestedPeriod, models: ReadModels) {
  const period = await addLateEntries(await withinPermit(viewer, requestedPeriod), viewer, models);
  const entries = await models.findings.review(period, (text) => unseal(text, models));
  const { outflows, books, isComplete } = await models.accounts.outflows(period);
  const { misdirected, areAllNamesChecked } = await models.accounts.misdirectedPayments(period, (payments) =>
    findMisdirected(payments, models),
  );
  const lines = completeReview({ entries, outflows, misdirected, unseal: (text) => unseal(text, models) });
  const firms = await models.comparisons.officersFirms(await models.directory.mandates());
  // This follows the period's postings, to note what officers' firms gained by them.
  const followed = await models.findings.postingNotes({ period, now: models.clock.now(), ...firms });
  return {
    ...addPostingNotes(lines, followed.notes),
    /** Lists the officers' mandates for a firm, or the interests that they stated in a supplier or buyer. */
    listTies: (partyId: string) =>
      followed.interests.get(partyId) ?? firms.mandates.filter(({ enterpriseId }) => enterpriseId === partyId),
    books,
    isComplete: isComplete && followed.isComplete,
    areAllNamesChecked,
  };
}

/** A process can react to what another process did, so a posting can be several events away from a person's command. */
const maxCauses = 6;

/**
 * Returns the number of the approval that caused this event, if there is one. A change that waited for a second person
 * is recorded right after its approval. Only the approval names both people.
 */
function findApproval(numberedEvent: NumberedEvent, models: ReadModels): number | undefined {
  const approval = loadApprovedChange(numberedEvent, models);
  const followsApprovalDirectly = approval?.sequence === numberedEvent.sequence - 1;
  // The approval of a weighing sheet has the paper that stands for its costs.
  return followsApprovalDirectly || numberedEvent.event.data['isApproved'] ? approval?.sequence : undefined;
}

/** Follows an automatic event back to what a person did, and returns that event's number. Null if no person did. */
async function findCause(
  sequence: number,
  loadedEvents: LoadedEvents,
  models: ReadModels,
  stepsLeft = maxCauses,
): Promise<number | null> {
  const numberedEvent = { sequence, event: loadedEvents.get(sequence) };
  const { actor, causationId } = numberedEvent.event.metadata;
  if (actor !== systemActor) return findApproval(numberedEvent, models) ?? sequence;
  if (stepsLeft <= 0) return null;
  const [cause] = await models.history.mentions('EVENT', [causationId]);
  if (!cause || cause.sequence >= sequence) return null;
  return findCause(cause.sequence, loadedEvents, models, stepsLeft - 1);
}

/**
 * Loads the log entry, the cause and the purpose of each line. The result is a map whose key is a line's `since`, which
 * is the number of the event that entered the line.
 */
export async function describeLines(lines: readonly ReviewLine[], models: ReadModels) {
  const loadedEvents = new LoadedEvents(models);
  const causes = await mapAsync(lines, ({ since }) => findCause(since, loadedEvents, models));
  const sequences = new Set([...lines.map(({ since }) => since), ...causes.filter((cause) => cause !== null)]);
  // The empty scope hides nothing. An auditor may see an entry that is dated in the permit's period but recorded later.
  const entries = indexBy(await loadLogEntries([...sequences], { scope: {}, models }, loadedEvents), 'since');
  const lineDetails = lines.map((line, index) => {
    const entry = entries.get(line.since);
    // A paper is an attached photo or PDF.
    // A correction shows the paper of the entry that it replaces. The dismissal of a notice shows the notice's paper.
    if (line.paper && entry?.papers.length === 0) Object.assign(entry, { papers: [line.paper] });
    // A line that a person entered is its own cause, which is not shown.
    const causeSequence = causes[index];
    const isOwnCause = causeSequence === line.since;
    const cause = causeSequence && !isOwnCause ? entries.get(causeSequence) : undefined;
    // A line without a text of its own gets the name of what its event belongs to.
    const subjectName = entry?.within?.name;
    const purpose = line.purpose ?? (unseal(line.sealedPurpose, models) || subjectName);
    return { since: line.since, entry, cause: cause ?? null, purpose: purpose ?? null };
  });
  return indexBy(lineDetails, 'since');
}
