import { mapAsync } from 'es-toolkit';
import type { EnterpriseId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { isRecent, type Outcome } from '../joint-actions/outcomes';

/** The write-offs of an enterprise that are looked at, the latest first. */
const latest = { first: 20, backward: true };

/** Tells members that money which they were owed was written off. Small differences are not told. */
export async function creditWrittenOff(own: readonly EnterpriseId[], models: ReadModels): Promise<Outcome[]> {
  const found = await mapAsync(own, async (enterpriseId) => {
    // The write-off of a credit is itself in the association's favour.
    const only = { party: enterpriseId, kinds: ['WRITE_OFF'], status: 'POSTED', inFavourOf: 'ASSOCIATION' } as const;
    const { entries } = await models.accounts.items(latest, only);
    return entries
      .filter(({ amount, recordedAt }) => amount.minor > 0 && isRecent(recordedAt, models))
      .map(({ id: subjectId }): Outcome => ({ subjectId, enterpriseId, title: '', became: 'CREDIT_WRITTEN_OFF' }));
  });
  return found.flat();
}
