// Adds a table of each consortium's shareholders to an association's archive. The consortia are numbered as in the
// archive's other files, so the first table is called "consortium-1-shareholders".
import { requireExisting, sharePrice } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { instant, orThrow } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { loadConsortium } from '../../../core/queries/states';
import type { ArchiveLists } from './lists';

const head = ['Consortium', 'Name', 'Member number', 'Shares', 'Price of a share', 'Shareholder since'];

export async function addShareholders(lists: ArchiveLists, models: ReadModels): Promise<void> {
  const { entries: consortia } = await models.consortia.consortia(wholeList);
  for (const [index, { id, title }] of consortia.entries()) {
    const holdings = await models.consortia.capTable(id);
    if (holdings.length === 0) continue;
    const price = lists.amount(sharePrice(requireExisting(await loadConsortium(id, models))).minor);
    const holdersSince = await models.consortia.holdersSince(id);
    const rows = holdings.map(({ enterpriseId, shares }) => {
      const since = instant(orThrow(holdersSince.get(enterpriseId), 'the first shares of a holder'));
      return [title, ...lists.party(enterpriseId), String(shares), price, lists.day(since)];
    });
    await lists.add(`consortium-${index + 1}-shareholders`, head, [rows]);
  }
}
