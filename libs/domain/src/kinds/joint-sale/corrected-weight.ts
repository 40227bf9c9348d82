// What the approver of a corrected delivery is shown once the buyer has judged its lot. The member reads it too, so the
// other members appear only as one sum.
import { subtractMoney, sumMoney, type EnterpriseId } from '@jointly/kernel';
import { findLotWithDelivery, lotsAfterCorrection, type Correction } from './corrected-lots';
import { isComplete } from './phase';
import { listShares } from './sharing';
import { creditedTo, type Sale } from './state';

type CorrectedWeight = Omit<Correction, 'deliveryId'> & { readonly enterpriseId: EnterpriseId };

function compareShares(before: Sale, after: Sale, member: EnterpriseId) {
  const findChange = (isCounted: (id: EnterpriseId) => boolean) => {
    const sumShares = (sale: Sale) =>
      sumMoney(
        listShares(sale).flatMap(({ enterpriseId, due }) => (isCounted(enterpriseId) ? [due] : [])),
        sale.currency,
      );
    return subtractMoney(sumShares(after), sumShares(before));
  };
  return { shareChange: findChange((id) => id === member), otherSharesChange: findChange((id) => id !== member) };
}

export function describeCorrectedWeight(sale: Sale, correction: CorrectedWeight) {
  const { corrects = '', enterpriseId, grade, quantity } = correction;
  const wrongDelivery = sale.deliveries.get(corrects);
  if (!wrongDelivery || !findLotWithDelivery(sale, corrects)?.lot.result) return {};
  const grounds = quantity.value === wrongDelivery.quantity.value ? [] : ['ACCEPTED_WEIGHT_STAYS'];
  if (!isComplete(sale)) return { grounds };
  const deliveries =
    quantity.value === '0'
      ? sale.deliveries.delete(corrects)
      : sale.deliveries.set(corrects, { ...wrongDelivery, enterpriseId, grade, quantity });
  const lots = lotsAfterCorrection(sale, { ...correction, deliveryId: corrects });
  const credits = sale.credits.set(enterpriseId, creditedTo(sale, enterpriseId));
  const changes = compareShares(sale, { ...sale, deliveries, lots, credits }, enterpriseId);
  if (changes.shareChange.minor === 0) return { grounds };
  return { ...changes, grounds: sale.shared ? [...grounds, 'SHARES_CHANGE'] : grounds };
}
