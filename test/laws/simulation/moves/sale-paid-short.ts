// A buyer pays 5 less than its bill.
import * as domain from '@jointly/domain';
import { etb } from '@jointly/domain/testing';
import { money, subtractMoney } from '@jointly/kernel';
import { listDebts } from '../books';
import { saleOf } from './sale-state';
import type { Play } from '../play';
import { reason } from './course';
import { pay } from './payments';

const missing = etb(5);

/** What came is shared. That may be taken back, and the rest may be given up. */
export function payShort(play: Play, saleId: string): void {
  const lotId = play.anyId(saleId, 'lotId');
  const [bill, ...otherBills] = listDebts(play.world).filter(
    ({ action, minor }) => action?.part === lotId && minor > 0,
  );
  const { result } = saleOf(play, saleId).lots.get(lotId) ?? {};
  if (!result || !bill || bill.open <= missing.minor) return;
  for (const other of otherBills) pay(play, other);
  pay(play, bill, { amount: money(bill.open - missing.minor, missing.currency) });
  const amount = subtractMoney(result.amount, missing);
  play.officer(domain.ShareSaleProceeds, { saleId, partPayments: [{ lotId, amount }] });
  if (play.dice.oneIn(3)) play.officer(domain.ShareSaleProceeds, { saleId, partPayments: [{ lotId, amount: etb(0) }] });
  if (play.dice.oneIn(2))
    play.officer(domain.WriteOff, { ...bill.whose, itemId: bill.itemId, beforeDue: true, reason });
}
