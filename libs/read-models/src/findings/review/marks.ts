// Gives the entries of a review their marks, and tells which of them are routine.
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

/** @param stands whether an entry is still in the books at the end of the period */
export async function markEntries(
  reader: Reader<typeof findings>,
  entries: readonly Entry[],
  { stands, observed, unseal }: { stands: (entry: Entry) => boolean; observed: Observed; unseal: Unseal },
): Promise<(entry: Entry) => Marking> {
  const earlierIds = entries.flatMap(({ earlierId }) => earlierId ?? []);
  const earlier = await reader.byIds('entries', earlierIds);
  const compared = await reader.find('entries', { isCompared: 1 });
  const repeats = findRepeats([...entries, ...earlier, ...compared].filter(stands), unseal);
  // An expense with a paper that was used before has its mark already.
  const reused = new Set(repeats.flatMap(({ routine, sequence }) => (routine ? [] : sequence)));
  const extras = findExtras(compared.filter(stands), unseal).filter(({ sequence }) => !reused.has(sequence));
  const found = groupBy<Marked & Partial<Repeat>, string>(
    [...repeats, ...extras, ...markPurchases(observed, compared)],
    ({ sequence }) => `${sequence}`,
  );
  return (entry) => {
    if (!stands(entry)) return noMarking;
    const [excused, marked] = partition(found.get(`${entry.sequence}`) ?? [], ({ routine }) => routine !== undefined);
    const all = [...entry.marks.map((mark) => explain(mark, entry, unseal)), ...marked];
    const markDetails = uniqBy(all, (one) => [one.mark, one.priceAfter && one.subject, one.isPriceAlone].join());
    return {
      marks: uniq(all.map(({ mark }) => mark)),
      markDetails,
      repeats: marked.find(({ mark }) => mark.endsWith('_REUSED'))?.earlier ?? null,
      routine: all.length > 0 ? null : (entry.routine ?? excused[0]?.routine ?? null),
    };
  };
}

/**
 * Adds what the marks saw that follow from the books: the amount of their line, and more for some.
 * @param more what these marks saw besides
 */
export function explainAll(
  { marks, markDetails, amount }: EntryLine,
  more: Partial<Record<ReviewMark, Omit<MarkDetail, 'mark'> | undefined>>,
): MarkDetail[] {
  const unexplained = marks.filter((mark) => !markDetails.some((detail) => detail.mark === mark));
  return [...markDetails, ...unexplained.map((mark) => ({ mark, ...ifSet({ amount }), ...more[mark] }))];
}

/** What a mark saw that the fold gave. */
function explain(mark: ReviewMark, { seen, reference, datedAt, at }: Entry, unseal: Unseal): MarkDetail {
  if (mark === 'BACKDATED') return { mark, days: daysBetween(datedAt, at) };
  if (mark === 'NO_PAPER') return { mark, ...ifSet({ subject: unseal(reference) || undefined }) };
  return seen?.find((detail) => detail.mark === mark) ?? { mark };
}
