// If the buyer's payment is reversed, the shares that followed from it are taken back. Advances stay, and so does what
// was paid out: a member gets no bill for an officer's mistake or a returned cheque. A cancellation takes back all shares.
import { sumBy } from 'es-toolkit';
import { addMoney, lookUpFurther, money, negateMoney, type Command, type EnterpriseId } from '@jointly/kernel';
import type { AccountState } from '../../accounts/state/account';
import { openItems } from '../../accounts/state/balances';
import type { AssociationLookups } from '../../authority';
import { accountStream, bookOf } from '../../framework/streams';
import type { JointSaleEvent } from './events';
import { releaseKeptAdvances } from './kept-advances';
import { isPaidAsBilled } from './phase';
import { findSharedIncome, listShares, type Share } from './sharing';
import { recordSharing } from './sharing-events';
import { creditedTo, latestShares, type Sale } from './state';

/** Whether the buyer owes money again that has been shared. A bill that was only raised does not count. */
export function isPaymentReversed(sale: Sale): boolean {
  if (sale.shared?.isFinal) return !isPaidAsBilled(sale);
  return sale.items.some(({ of: lotId, isReopened }) => {
    const lot = isReopened && sale.lots.get(lotId);
    return lot !== undefined && (lot.sharedIncome ?? 0) > findSharedIncome(sale, lotId, lot);
  });
}

function sumUnpaidCredits({ saleId }: Sale, account: AccountState | undefined): number {
  if (!account || account.status === 'ABSENT') return 0;
  const items = openItems(account).filter(({ kind, action }) => kind === 'OBLIGATION' && action?.id === saleId);
  return sumBy(items, ({ minor, open }) => (minor < 0 ? Math.abs(open) : 0));
}

/**
 * For example, a member was credited 1,000, of which 300 were an advance. After the reversal, its share less costs is
 * 200. It keeps the advance, which is higher, so 700 are uncovered. If 600 of the 1,000 were paid out, only the unpaid
 * 400 are taken back.
 */
function listLoweredShares(sale: Sale, { association }: Command<unknown>, known: AssociationLookups) {
  // `listShares` calculates the shares as they would be now. `inAll` is what a member was credited, with its advances.
  const shares = listShares(sale);
  const toStream = (id: EnterpriseId) => accountStream(association, id, bookOf(sale.saleId));
  const streams = Object.fromEntries(shares.map(({ enterpriseId: id }) => [`accountOf_${id}`, toStream(id)]));
  const accounts = lookUpFurther<AccountState>(known, streams);
  return shares.map((share) => {
    const { advances, inAll } = creditedTo(sale, share.enterpriseId);
    const covered = Math.max(advances.minor, share.proceeds.minor - share.costs.minor);
    const uncovered = inAll.minor - covered;
    const unpaid = sumUnpaidCredits(sale, accounts[`accountOf_${share.enterpriseId}`]?.state);
    const takenBack = Math.min(uncovered, unpaid);
    const amount = money(takenBack > 0 ? -takenBack : 0, sale.currency);
    return { ...share, amount, due: addMoney(inAll, amount) };
  });
}

/** Records a sharing that is not final. The buyer's next payment then leads to a final one. */
export function takeBackShares(sale: Sale, command: Command<unknown>, known: AssociationLookups): JointSaleEvent[] {
  const shares = listLoweredShares(sale, command, known);
  if (shares.every(({ amount }) => amount.minor === 0)) return [];
  const nothing = money(0, sale.currency);
  return recordSharing(sale, command, shares, { fromBuyer: nothing, fromReserve: nothing, lost: nothing });
}

/** Sets each recorded share to zero. The `amount` takes back the member's proceeds, or returns the costs that it bore. */
export function listCancelledShares(sale: Sale): Share[] {
  const nothing = money(0, sale.currency);
  return latestShares(sale).map(({ enterpriseId, quantity }) => ({
    enterpriseId,
    quantity: { ...quantity, value: '0' },
    proceeds: nothing,
    costs: nothing,
    due: nothing,
    alone: nothing,
    amount: negateMoney(creditedTo(sale, enterpriseId).inAll),
  }));
}

/** A sale can have shares although nothing is handed over: its costs were shared, or its deliveries were removed. */
export function cancelShares(sale: Sale, command: Command<unknown>): JointSaleEvent[] {
  const shares = listCancelledShares(sale);
  if (shares.length === 0 && sale.borne === 0) return [];
  return recordSharing(sale, command, shares, { ...releaseKeptAdvances(sale), isFinal: true, needsNoVerifier: true });
}
