// A corrected bill leaves several bills on an account, which form one debt. A dispute or a write-off may cover only
// some of them. The account's state says which, so it is loaded from the log.
import { accountStream, type billsOfDebt, type OpenAccount } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { orThrow } from '@jointly/kernel';
import type { ItemDocument } from '@jointly/read-models';

/** Lists the ids of the bills that `chooseBills` picks from the item's debt. An uncorrected item stands alone. */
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
