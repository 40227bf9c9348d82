// Loads the review of a period, as far as the viewer's permit covers it. The review lists the entries by which money
// left the books or a claim was given up, and marks those that an auditor should look at.
import type { ReadModels } from '@jointly/installation';
import { indexBy, systemActor, type Instant, type SealedAt } from '@jointly/kernel';
import { accounts, completeReview, findings, type ReviewLine } from '@jointly/read-models';
import { mapAsync } from 'es-toolkit';
import type { Viewer } from '../../core/rights/viewer';
import { withinPermit } from '../accounts/book-rights';
import { findApprovedChange, type NumberedEvent } from '../audit/decisions';
import { LoadedEvents, loadLogEntries } from '../audit/log-entries';
import { waitsFor } from '../audit/log.fields';
import { findMisdirected } from './misdirected-payments';

export const reviewWaitsFor = [findings, accounts, ...waitsFor];

const unseal = (text: SealedAt | string | null | undefined, models: ReadModels) =>
  typeof text === 'string' ? text : models.name(text ?? null);

type RequestedPeriod = Partial<Record<'periodStartsAt' | 'periodEndsAt', Instant | null>>;

/** @throws Fault FORBIDDEN */
export async function loadReview(viewer: Viewer, requestedPeriod: RequestedPeriod, models: ReadModels) {
  const period = await withinPermit(viewer, requestedPeriod);
  const entries = await models.findings.review(period, (text) => unseal(text, models));
  const { outflows, books, isComplete } = await models.accounts.outflows(period);
  const { misdirected, areAllNamesChecked } = await models.accounts.misdirectedPayments(period, (payments) =>
    findMisdirected(payments, models),
  );
  return {
    lines: completeReview({ entries, outflows, misdirected, unseal: (text) => unseal(text, models) }),
    books,
    isComplete,
    areAllNamesChecked,
  };
}

/** A process can react to what another process did, so a posting can be several events away from a person's command. */
const maxCauses = 6;

/** A change that waited for a second person takes effect right after its approval, and only that names both people. */
function findApproval(numbered: NumberedEvent, models: ReadModels): number | undefined {
  const approval = findApprovedChange(numbered, models);
  return approval?.sequence === numbered.sequence - 1 ? approval.sequence : undefined;
}

/** Follows an automatic event back to what a person did, and returns that event's number. Null if no person did. */
async function findCause(
  sequence: number,
  loaded: LoadedEvents,
  models: ReadModels,
  stepsLeft = maxCauses,
): Promise<number | null> {
  const numbered = { sequence, event: loaded.get(sequence) };
  const { actor, causationId } = numbered.event.metadata;
  if (actor !== systemActor) return findApproval(numbered, models) ?? sequence;
  const [cause] = stepsLeft > 0 ? await models.history.mentions('EVENT', [causationId]) : [];
  return cause && cause.sequence < sequence ? findCause(cause.sequence, loaded, models, stepsLeft - 1) : null;
}

/** Adds the events to the lines of one page, by the `since` of each line. */
export async function describeLines(lines: readonly ReviewLine[], models: ReadModels) {
  const loaded = new LoadedEvents(models);
  const causes = await mapAsync(lines, ({ since }) => findCause(since, loaded, models));
  const sequences = new Set([...lines.map(({ since }) => since), ...causes.filter((cause) => cause !== null)]);
  // An entry that is dated in the permit's period is in its books, also if it was entered later.
  const entries = indexBy(await loadLogEntries([...sequences], { scope: {}, models }, loaded), 'since');
  const described = lines.map((line, index) => {
    const entry = entries.get(line.since);
    // A correction has the paper of the entry that it replaces, and a dismissal that of its notice.
    if (line.paper && entry?.papers.length === 0) Object.assign(entry, { papers: [line.paper] });
    // A line that a person entered is its own cause, which is not shown.
    const causeSequence = causes[index];
    const cause = causeSequence && causeSequence !== line.since ? entries.get(causeSequence) : undefined;
    const purpose = line.purpose ?? (unseal(line.sealedPurpose, models) || entry?.within?.name);
    return { since: line.since, entry, cause: cause ?? null, purpose: purpose ?? null };
  });
  return indexBy(described, 'since');
}
