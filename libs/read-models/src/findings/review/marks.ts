// Decides the marks of the entries in the auditor's review. A mark says why an entry deserves a look. Some marks were
// stored with the entry when the log was folded. Others follow here from comparing entries, such as a paper that is
// used twice. A harmless repeat, such as the monthly rent, gets a "routine" in place of a mark.
import { groupBy, ifSet } from '@jointly/kernel';
import { partition, uniq, uniqBy } from 'es-toolkit';
import type { Reader } from '../../reader';
import type { Observed } from '../observed';
import type { findings } from '../projection';
import { daysBetween } from '../rules/rule';
import type { Entry, EntryLine, Unseal } from './documents';
import { findExtras } from './extras';
import { noMarking, type MarkDetail, type Marked, type Marking, type ReviewMark } from './mark-documents';
import { markPurchases } from './prices';
import { findRepeats, type Repeat } from './repeats';

/** The result of comparing an entry with others: a mark, or a repeat that is excused as routine. */
type Comparison = Marked & Partial<Repeat>;

interface ReviewContext {
  /** Whether an entry is still in the books at the end of the period. */
  readonly stands: (entry: Entry) => boolean;
  /** The stored summaries of purchases and order rounds. */
  readonly observed: Observed;
  /** Decrypts a text. */
  readonly unseal: Unseal;
}

/** Compares the entries with each other and with those of other periods. The returned function gives their marks. */
export async function markEntries(
  reader: Reader<typeof findings>,
  entries: readonly Entry[],
  { stands: isStillInBooks, observed, unseal }: ReviewContext,
): Promise<(entry: Entry) => Marking> {
  const earlierIds = entries.flatMap(({ earlierId }) => earlierId ?? []);
  const earlierPayments = await reader.byIds('entries', earlierIds);
  const entriesOfAllYears = await reader.find('entries', { isCompared: 1 });
  const comparedEntries = [...entries, ...earlierPayments, ...entriesOfAllYears].filter(isStillInBooks);
  const repeats = findRepeats(comparedEntries, unseal);

  // An extra is a regular expense that was paid once too often. It gets no second mark if it is marked as a repeat.
  const markedRepeats = repeats.filter(({ routine }) => !routine);
  const repeatSequences = new Set(markedRepeats.map(({ sequence }) => sequence));
  const allExtras = findExtras(entriesOfAllYears.filter(isStillInBooks), unseal);
  const extras = allExtras.filter(({ sequence }) => !repeatSequences.has(sequence));

  const comparisons = [...repeats, ...extras, ...markPurchases(observed, entriesOfAllYears)];
  const comparisonsBySequence = groupBy<Comparison, string>(comparisons, ({ sequence }) => `${sequence}`);
  return (entry) => {
    if (!isStillInBooks(entry)) return noMarking;
    return toMarking(entry, comparisonsBySequence.get(`${entry.sequence}`) ?? [], unseal);
  };
}

/** Combines the marks that the fold gave to an entry with the results of comparing it. */
function toMarking(entry: Entry, comparisons: readonly Comparison[], unseal: Unseal): Marking {
  const [routineRepeats, comparisonMarks] = partition(comparisons, ({ routine }) => routine !== undefined);
  const details = [...entry.marks.map((mark) => explain(mark, entry, unseal)), ...comparisonMarks];
  // Each mark is explained once. A mark on prices is explained once for each price.
  const toKey = ({ mark, priceAfter, subject, isPriceAlone }: MarkDetail) => {
    const pricedArticle = priceAfter ? subject : undefined;
    return [mark, pricedArticle, isPriceAlone].join();
  };
  const reuseMark = comparisonMarks.find(({ mark }) => mark.endsWith('_REUSED'));
  const routine = entry.routine ?? routineRepeats[0]?.routine ?? null;
  return {
    marks: uniq(details.map(({ mark }) => mark)),
    markDetails: uniqBy(details, toKey),
    repeats: reuseMark?.earlier ?? null,
    routine: details.length > 0 ? null : routine,
  };
}

/**
 * Adds details for the marks that follow from the books, which have none yet. Each gets the line's amount.
 * @param extraDetails further details, by mark
 */
export function explainAll(
  { marks, markDetails, amount }: EntryLine,
  extraDetails: Partial<Record<ReviewMark, Omit<MarkDetail, 'mark'> | undefined>>,
): MarkDetail[] {
  const unexplainedMarks = marks.filter((mark) => !markDetails.some((detail) => detail.mark === mark));
  return [...markDetails, ...unexplainedMarks.map((mark) => ({ mark, ...ifSet({ amount }), ...extraDetails[mark] }))];
}

/** Returns the details of a mark that the fold gave. */
function explain(mark: ReviewMark, { seen, reference, datedAt, at }: Entry, unseal: Unseal): MarkDetail {
  if (mark === 'BACKDATED') return { mark, days: daysBetween(datedAt, at) };
  if (mark === 'NO_PAPER') return { mark, ...ifSet({ subject: unseal(reference) || undefined }) };
  return seen?.find((detail) => detail.mark === mark) ?? { mark };
}
