// Gives the entries of a review their marks, and tells which of them are routine.
import { groupBy } from '@jointly/kernel';
import { union } from 'es-toolkit';
import type { Reader } from '../../reader';
import type { Observed } from '../observed';
import type { findings } from '../projection';
import type { Entry, Unseal } from './documents';
import type { Marking } from './mark-documents';
import { markPurchases } from './prices';
import { markRepeats } from './repeats';

/** @param stands whether an entry is still in the books at the end of the period */
export async function markEntries(
  reader: Reader<typeof findings>,
  entries: readonly Entry[],
  { stands, observed, unseal }: { stands: (entry: Entry) => boolean; observed: Observed; unseal: Unseal },
): Promise<(entry: Entry) => Marking> {
  const earlierIds = entries.flatMap(({ earlierId }) => earlierId ?? []);
  const earlier = await reader.byIds('entries', earlierIds);
  const compared = await reader.find('entries', { isCompared: 1 });
  const marked = groupBy(
    [
      ...markRepeats([...entries, ...earlier, ...compared].filter(stands), unseal),
      ...markPurchases(observed, compared),
    ],
    ({ sequence }) => `${sequence}`,
  );
  return (entry) => {
    const found = marked.get(`${entry.sequence}`) ?? [];
    const marks = union(
      entry.marks,
      found.map(({ mark }) => mark),
    );
    return { marks: stands(entry) ? marks : [], repeats: found[0]?.repeats ?? null, routine: null };
  };
}
