// Finds out how much a buyer has paid for the lots whose bills are open. Only its account knows that.
import { sumBy } from 'es-toolkit';
import { calculatePaidPrice } from '@jointly/indicators';
import { money, type AssociationId, type StreamId, type StreamState } from '@jointly/kernel';
import type { AccountState } from '../../accounts/state/account';
import { openItems } from '../../accounts/state/balances';
import { accountStream, bookOf } from '../../framework/streams';
import { taxOfLot } from './invoice';
import { awaitsCorrectedBill, isOpen } from './phase';
import type { Sale } from './state';

/** The accounts of a sale's buyers, by the buyers' ids. */
export type BuyerAccounts = Readonly<Record<string, StreamState>>;

export function listBuyerAccounts({ saleId, lots }: Sale, association: AssociationId): Record<string, StreamId> {
  const buyerIds = [...lots.values()].flatMap(({ contract }) => contract?.buyerId ?? []);
  return Object.fromEntries(buyerIds.map((id) => [id, accountStream(association, id, bookOf(saleId))]));
}

function listOpenItems(accounts: BuyerAccounts, buyerId: string, lotId: string) {
  const account = accounts[buyerId]?.state as AccountState | undefined;
  if (!account || account.status === 'ABSENT') return [];
  return openItems(account).filter(({ kind, action }) => kind === 'OBLIGATION' && action?.part === lotId);
}

/**
 * Lists the lots whose bills are open and need no correction. A lot is the deliveries that go to the buyer together.
 * `billed` and `paid` are without tax. `shared` is the part payment that was shared among the members already. What was
 * written off counts as paid, since the association bears it.
 */
export function listUnsettledLots(sale: Sale, accounts: BuyerAccounts) {
  const toMoney = (minor: number) => money(minor, sale.currency);
  return [...sale.lots].flatMap(([lotId, lot]) => {
    const { reference, result, contract, sharedPart = 0 } = lot;
    if (!result || !contract || awaitsCorrectedBill(lot) || !isOpen(sale, lotId)) return [];
    const items = listOpenItems(accounts, contract.buyerId, lotId);
    // The account and the sale learn of each other's changes a moment later.
    if (items.length === 0) return [];
    const bills = items.filter(({ minor }) => minor > 0);
    const billed = result.amount;
    const paid = toMoney(
      calculatePaidPrice(
        billed.minor,
        taxOfLot(lot),
        sumBy(bills, ({ open }) => open),
      ),
    );
    const shared = toMoney(Math.min(sharedPart, billed.minor));
    const openBills = bills.map(({ itemId, open }) => ({ id: itemId, open: toMoney(open) }));
    return [{ id: lotId, reference, billed, paid, shared, openBills }];
  });
}
