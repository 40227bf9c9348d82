import { money, sumMoney, subtractMoney, type EnterpriseId } from '@jointly/kernel';
import { advanceFor } from './commands/delivery';
import type { JointSaleEvent } from './events';
import { totalCost } from './sharing';
import { latestShares, type Sale } from './state';
import type { ProposalsOf } from '../../framework/proposals';

/** What all members earned in the sale, beside what traders would have paid them. */
function describeGain(sale: Sale) {
  const total = (part: 'proceeds' | 'costs' | 'due' | 'alone') =>
    sumMoney(
      latestShares(sale).map((share) => share[part]),
      sale.currency,
    );
  const [earned, atTheGate] = [total('due'), total('alone')];
  const gain = subtractMoney(earned, atTheGate);
  return { proceeds: total('proceeds'), costs: total('costs'), earned, atTheGate, gain };
}

/** What a second person decides on in a joint sale. */
export const saleProposals: ProposalsOf<JointSaleEvent, Sale> = {
  opened: {
    SaleContractProposed: ({ saleId, contractId: id, estimatedValue: amount }) => ({
      id,
      kind: 'AWARD',
      saleId,
      amount,
      data: { saleId, contractId: id },
      approve: 'ApproveSaleContract',
      reject: 'RejectSaleContract',
    }),
    // There is one proposal for each sale, and a later one replaces it.
    SaleProceedsShared: ({ saleId, shareId, isFinal }) =>
      isFinal && {
        id: saleId,
        kind: 'GAIN',
        saleId,
        approve: 'VerifySaleGain',
        reject: 'RejectSaleGain',
        data: { saleId, shareId },
      },
  },
  changes: {
    SaleContractProposed: {
      before: (_, { contract }) => ({
        buyerId: contract?.buyerId,
        prices: contract?.prices,
        deliveryDueAt: contract?.deliveryDueAt,
      }),
    },
    // The proceeds are shared already. What waits is the gain.
    SaleProceedsShared: {
      leftOut: ['dueAt', 'isFinal', 'fromBuyer', 'fromReserve', 'lost'],
      effects: (_, sale) => describeGain(sale),
    },
  },
  changesOfPapers: {
    RecordSaleDelivery: {
      effects: (delivery, sale) => ({ advance: advanceFor(sale, delivery as never) }),
      before: ({ corrects }, { deliveries }) => {
        const { enterpriseId, grade, quantity, advance } = deliveries.get(corrects as string) ?? {};
        return { enterpriseId, grade, quantity, advance };
      },
    },
    CorrectSalePromise: {
      before: ({ enterpriseId }, { promises }) => ({ promised: promises.get(enterpriseId as EnterpriseId) }),
    },
    CancelJointSale: {
      effects: (_, sale) => ({ buyerId: sale.contract?.buyerId, lostCosts: money(totalCost(sale), sale.currency) }),
    },
    CorrectSaleTerms: {
      effects: ({ grades }) => ({ grades: (grades as { name: string }[]).map(({ name }) => name) }),
      before: (_, { item: { unitDecimals }, terms: { target, grades, priceAlone, advance } }) => {
        return { target, unitDecimals, grades, priceAlone, advance };
      },
    },
    MoveSaleDate: { before: (_, { contract }) => ({ deliveryDueAt: contract?.deliveryDueAt }) },
  },
  approved: {
    SaleContracted: 'contractId',
    SaleGainVerified: 'saleId',
  },
  rejected: {
    SaleContractRejected: 'contractId',
    SaleGainRejected: 'saleId',
  },
  // The end of a sale also ends its open proposals.
  calledOff: {
    JointSaleCancelled: 'saleId',
  },
  // Whoever sent a lot can't judge it.
  byTwoPeople: [['SaleLotSent', 'SaleLotJudged', 'lotId']],
};
