// If the buyer's payment is reversed, the shares that followed from it are taken back. Advances stay, and so does what
// was paid out: a member gets no bill for an officer's mistake or a returned cheque.
import { sumBy } from 'es-toolkit';
import { addMoney, lookUpFurther, money, newId, partId, type Command, type EnterpriseId } from '@jointly/kernel';
import type { AccountState } from '../../accounts/state/account';
import { openItems } from '../../accounts/state/balances';
import type { AssociationLookups } from '../../authority';
import { accountStream, bookOf } from '../../framework/streams';
import type { JointSaleEvent } from './events';
import { listShares } from './sharing';
import { creditedTo, requireContract, type Sale } from './state';
import { dateProceeds } from './trade-day';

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
  const sharing = {
    saleId: sale.saleId,
    shareId: newId('charge', command.id),
    dueAt: command.now,
    ...dateProceeds(sale),
  };
  const nothing = money(0, sale.currency);
  const keptAdvances = { fromBuyer: nothing, fromReserve: nothing, lost: nothing };
  return [
    { type: 'SaleProceedsShared', data: { ...sharing, ...keptAdvances, buyerId: requireContract(sale).buyerId } },
    ...shares.map((share) => ({
      type: 'MemberProceedsShared' as const,
      data: { ...sharing, ...share, creditId: partId('credit', sharing.shareId, share.enterpriseId) },
    })),
  ];
}
