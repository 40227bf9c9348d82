import { pick } from 'es-toolkit';
import { money, sumMoney, subtractMoney, type EnterpriseId } from '@jointly/kernel';
import { advanceFor, sumCorrectedAdvances } from './advances';
import { previewCorrectedContract } from './corrected-contract';
import { sharingTerms, withCorrectedTerms, type CorrectedTerms } from './corrected-terms';
import type { JointSaleEvent, SaleData } from './events';
import type { MovedBetween } from '../../joint-action/moving';
import { describeMovedPromise } from './moved-promise';
import type { PartPayment } from './events/proceeds';
import { listShares, totalCost, withPartPayments } from './sharing';
import { latestShares, type Sale } from './state';
import type { ProposalsOf } from '../../framework/proposals';

/** What all members earned in the sale, beside what traders would have paid them. */
function describeGain(sale: Sale) {
  const total = (part: 'proceeds' | 'costs' | 'due' | 'alone') =>
    sumMoney(
      latestShares(sale).map((share) => share[part]),
      sale.currency,
    );
  const earned = total('due');
  const atTheGate = total('alone');
  const gain = subtractMoney(earned, atTheGate);
  return { proceeds: total('proceeds'), costs: total('costs'), earned, atTheGate, gain };
}

/** The totals that the correction of a contract calculates again. */
function describeRecalculatedTotals(
  proposed: SaleData<'SaleContractProposed'>,
  sale: Sale,
  moment: 'before' | 'after',
) {
  const totals = proposed.corrects ? previewCorrectedContract(sale, proposed) : undefined;
  return { billedForLots: totals?.billed?.[moment], advances: totals?.advances?.[moment] };
}

/** What the sale shares of each of these lots. */
const describePartPayments = ({ lots, currency }: Sale, partPayments: readonly PartPayment[] = []) =>
  partPayments.map(({ lotId }) => {
    const { reference, sharedPart = 0 } = lots.get(lotId) ?? {};
    return { reference, partPayments: money(sharedPart, currency) };
  });

type Sharing = { readonly partPayments?: readonly PartPayment[] };

const findCorrectedAdvances = (terms: CorrectedTerms, sale: Sale) =>
  terms.correctsAdvances ? sumCorrectedAdvances(sale, withCorrectedTerms(sale, terms)) : undefined;

/**
 * What a second person decides on in a joint sale. `opened`, `approved` and `rejected` name the events that begin and
 * end a proposal. `changes` (by event) and `changesOfPapers` (by command) say what that person is shown: the values
 * `before` the change, its `effects`, and the event's fields except those that are `leftOut`.
 */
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
      leftOut: ['corrects'],
      effects: (proposed, sale) => describeRecalculatedTotals(proposed, sale, 'after'),
      before: (proposed, sale) => ({
        buyerId: sale.contract?.buyerId,
        prices: sale.contract?.prices,
        deliveryDueAt: sale.contract?.deliveryDueAt,
        ...describeRecalculatedTotals(proposed, sale, 'before'),
      }),
    },
    // The sharing itself needs no approval. The verifier checks only the gain, so the sharing's fields are left out.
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
      effects: (input, sale) => ({
        grades: (input as CorrectedTerms).grades.map(({ name }) => name),
        advances: findCorrectedAdvances(input as CorrectedTerms, sale)?.after,
      }),
      before: (input, sale) => ({
        ...pick(sale.terms, [
          'target',
          'grades',
          'priceAlone',
          'advance',
          ...sharingTerms.filter((sharingTerm) => sharingTerm in input),
        ]),
        unitDecimals: sale.item.unitDecimals,
        advances: findCorrectedAdvances(input as CorrectedTerms, sale)?.before,
      }),
    },
    ShareSaleProceeds: {
      effects: ({ partPayments }: Sharing, sale) => ({
        partPayments: describePartPayments(withPartPayments(sale, partPayments), partPayments),
        creditedNow: listShares(sale, partPayments).map(({ enterpriseId, amount }) => ({
          enterpriseId,
          creditedNow: amount,
        })),
      }),
      before: ({ partPayments }: Sharing, sale) => ({ partPayments: describePartPayments(sale, partPayments) }),
    },
    MoveSalePromise: { effects: (input, sale) => describeMovedPromise(input as unknown as MovedBetween, sale) },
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
