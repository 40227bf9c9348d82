// Finds the open proposals on which no coordinator or treasurer can decide, so that somebody else has to be asked.
import { flatMapAsync, intersection, partition } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import type { ProposalDocument } from '@jointly/read-models';
import type { Viewer } from '../../core/rights/viewer';
import { createRecordFilter, isAboutRecord } from './waiting-records';
import { keepDeciders } from './who-may-decide.fields';

const mostAlike = 50;

/**
 * Returns a filter that keeps these proposals, for all pages of one list.
 * Checking a proposal is slow, and an import makes thousands with the same author and the same approving command. Once
 * officers can decide on 50 of such a group, only those that name an officer or an officer's firm are still checked.
 */
export async function createNeedFilter({ bookkeepers }: Viewer, models: ReadModels) {
  const officerAndFirmIds = await flatMapAsync(bookkeepers, async (person) => [
    person,
    ...(await models.directory.mandatesOfPerson(person)).map(({ enterpriseId }) => enterpriseId),
  ]);
  const decidableCounts = new Map<string, number>();
  async function keep(proposals: readonly ProposalDocument[]) {
    const kept: ProposalDocument[] = [];
    for (const proposal of proposals) {
      const group = `${proposal.approve} ${proposal.proposedById}`;
      const count = decidableCounts.get(group) ?? 0;
      const text = JSON.stringify([proposal.enterpriseId, proposal.data]);
      if (count >= mostAlike && !officerAndFirmIds.some((id) => text.includes(id))) continue;
      if ((await keepDeciders(bookkeepers, proposal, models)).length === 0) kept.push(proposal);
      else decidableCounts.set(group, count + 1);
    }
    return kept;
  }
  // Proposals about recorded actions have a shortcut of their own, and only the first 50 are kept.
  const keepRecords = createRecordFilter(keep, models, true);
  return async (proposals: readonly ProposalDocument[]) => {
    const [records, others] = partition(proposals, isAboutRecord);
    const kept = [...(await keep(others)), ...(await keepRecords(records))];
    return intersection(proposals, kept);
  };
}
