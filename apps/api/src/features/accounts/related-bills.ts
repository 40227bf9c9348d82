import { accountStream, type billsOfDebt, type OpenAccount } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { orThrow } from '@jointly/kernel';
import type { ItemDocument } from '@jointly/read-models';

/** Lists the ids of the bills that a rule of the account chooses from an item's debt. */
export async function listRelatedBillIds(
  { id, partyId, bookId, debtBillIds }: ItemDocument,
  chooseBills: typeof billsOfDebt,
  models: ReadModels,
): Promise<string[]> {
  if (!debtBillIds) return [id];
  const { state } = await models.load<OpenAccount>(accountStream(models.association, partyId, bookId ?? undefined));
  const bill = orThrow(state.items.get(id), 'a bill on its account');
  return chooseBills(state.items, bill).map(({ itemId }) => itemId);
}
