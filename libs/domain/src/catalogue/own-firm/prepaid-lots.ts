// A sale to a known buyer is shared as soon as it is paid. If the buyer has credit, recording its result can pay the
// bill, without a payment that a second person would confirm. A trial does not follow accounts, so it would miss that.
import { lookUpFurther, type EnterpriseId } from '@jointly/kernel';
import type { AccountState } from '../../accounts/state/account';
import { totalCredit } from '../../accounts/state/balances';
import { accountStream, bookOf } from '../../framework/streams';
import type { SaleData } from '../../kinds/joint-sale/events';
import type { Sale } from '../../kinds/joint-sale/state';
import type { Known, TriedEvent } from './trial';

/** Finds the members whose proceeds a buyer's result could release at once. @throws LookupsMissing */
export function findSellersOfPrepaidLot({ event, after }: TriedEvent, known: Known): EnterpriseId[] {
  if (event.type !== 'SaleLotJudged' || event.metadata.command !== 'RecordSaleLotResult') return [];
  const { saleId, knownBuyer, deliveries } = after as Sale;
  const { buyerId, difference } = event.data as SaleData<'SaleLotJudged'>;
  if (!knownBuyer || difference.minor <= 0) return [];
  const buyer = accountStream(event.association, buyerId, bookOf(saleId));
  const account = lookUpFurther<AccountState>(known, { buyer })['buyer']?.state;
  const hasCredit = account?.status === 'OPEN' && totalCredit(account) > 0;
  return hasCredit ? [...deliveries.values()].map(({ enterpriseId }) => enterpriseId) : [];
}
