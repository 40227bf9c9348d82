import type { Reader } from '../reader';
import type { FigureTotals } from './past';
import type { facts } from './projection';

/**
 * Reads what the figures of all members are computed from: few rows, however many events there are.
 * @param reasonsBy present figures list the reasons by the keys of their parts, and those at a moment as they were recorded
 */
export async function readTotals(reader: Reader<typeof facts>, reasonsBy: 'part' | 'sequence'): Promise<FigureTotals> {
  const members = await reader.find('memberTotals');
  const saved = await reader.get('savingsTotals');
  const actions = await reader.count('actions', {});
  const declined = await reader
    .from('declines')
    .select(['reason', (row) => row.fn.countAll<number>().as('count')])
    .where('reason', 'is not', null)
    .groupBy('reason')
    .orderBy((row) => row.fn.min(reasonsBy))
    .execute();
  return {
    members,
    sums: saved?.sums ?? {},
    actions,
    declined: declined as FigureTotals['declined'],
  };
}
