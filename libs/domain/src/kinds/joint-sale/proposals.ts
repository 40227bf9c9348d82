import { pick, sumBy } from 'es-toolkit';
import {
  ifSet,
  money,
  partId,
  quantityFromDecimal,
  sumMoney,
  subtractMoney,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import { advanceFor, sumCorrectedAdvances } from './advances';
import { previewCorrectedContract } from './corrected-contract';
import { sharingTerms, withCorrectedTerms, type CorrectedTerms } from './corrected-terms';
import type { JointSaleEvent, SaleData } from './events';
import { describeTax, taxOfLot } from './invoice';
import { taxOn } from '../../parts/tax';
import type { MovedBetween } from '../../joint-action/moving';
import { describeMovedPromise } from './moved-promise';
import type { PartPayment } from './events/proceeds';
import { listShares, totalCost, withPartPayments, type Share } from './sharing';
import { listCancelledShares } from './taken-back';
import { latestShares, requireContract, type Sale } from './state';
import type { ProposalsOf } from '../../framework/proposals';
import { judgeGainProof } from './proof';
import { findBindingPromises, sumGradedQuantities } from './rules';
import { describeSheet } from './sheet/effects';
import type { Sheet } from './sheet/sheet';
import { describeCorrectedWeight } from './corrected-weight';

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

const listGatePrices = ({ gatePrices }: Sale) =>
  gatePrices.flatMap(({ prices, notedAt }) =>
    prices.map(({ grade, unitPrice }) => ({ grade, gatePrice: unitPrice, notedAt })),
  );

/** The approver of a known buyer's contract also judges the traders' prices, and whether enough is promised. */
function describeKnownBuyer(proposed: SaleData<'SaleContractProposed'>, sale: Sale, now: Instant) {
  const { target } = sale.terms;
  const promised = sumGradedQuantities(
    [...sale.promises.keys()].flatMap((id) => findBindingPromises(sale, proposed, id)),
  );
  return {
    item: { name: sale.item.name },
    gatePrices: listGatePrices(sale),
    promisedQuantity: quantityFromDecimal(promised, target.unit),
    target,
    grounds: [
      ...(proposed.deliveryDueAt <= now && !sale.contract ? ['DELIVERY_DAY_PASSED'] : []),
      ...(promised.lt(target.value) && !sale.contract ? ['BELOW_SALE_TARGET'] : []),
      ...(judgeGainProof(sale) === 'LACKS_PAPERS' ? ['GAIN_LACKS_PAPERS'] : []),
    ],
  };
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

const describeCredits = (shares: readonly Share[]) =>
  shares.map(({ enterpriseId, amount }) => ({ enterpriseId, creditedNow: amount }));

/** A sale has one check of its prices at most. A later one replaces it. */
const priceCheckOf = ({ saleId }: { readonly saleId: string }): string => partId('check', saleId, 'prices');

type Sharing = { readonly partPayments?: readonly PartPayment[] };

const findCorrectedAdvances = (terms: CorrectedTerms, sale: Sale) =>
  terms.correctsAdvances ? sumCorrectedAdvances(sale, withCorrectedTerms(sale, terms)) : undefined;

/** The tax on all lots so far, if a corrected rate changes it. */
function findCorrectedTax({ taxRate }: CorrectedTerms, { lots, currency }: Sale) {
  if (taxRate === undefined) return undefined;
  const before = sumBy([...lots.values()], taxOfLot);
  const after = sumBy([...lots.values()], ({ result }) => (result ? taxOn(result.amount, taxRate).minor : 0));
  return before === after ? undefined : { before: money(before, currency), after: money(after, currency) };
}

/**
 * What a second person decides on in a joint sale. `opened`, `approved` and `rejected` name the events that begin and
 * end a proposal. `changes` (by event) and `changesOfPapers` (by command) say what that person is shown: the values
 * `before` the change, its `effects`, and the event's fields except those that are `leftOut`.
 */
export const saleProposals: ProposalsOf<JointSaleEvent, Sale> = {
  opened: {
    SaleContractProposed: ({ saleId, contractId: id, estimatedValue: amount, proposedBy }) => ({
      ...ifSet({ proposedById: proposedBy }),
      id,
      kind: 'AWARD',
      saleId,
      amount,
      data: { saleId, contractId: id },
      approve: 'ApproveSaleContract',
      reject: 'RejectSaleContract',
    }),
    // The check of the gain has the sale's id, so a later sharing replaces it. The check of the prices has its own id.
    SaleProceedsShared: ({ saleId, shareId, isFinal, needsNoVerifier }) =>
      !isFinal || needsNoVerifier
        ? undefined
        : {
            id: saleId,
            kind: 'GAIN',
            saleId,
            approve: 'VerifySaleGain',
            reject: 'RejectSaleGain',
            data: { saleId, shareId },
          },
    SalePriceCheckAsked: ({ saleId, checkId, statedBy }) => ({
      id: priceCheckOf({ saleId }),
      kind: 'GAIN',
      saleId,
      proposedById: statedBy,
      approve: 'ApproveSalePrices',
      reject: 'RejectSalePrices',
      data: { saleId, checkId },
    }),
  },
  changes: {
    SalePriceCheckAsked: {
      leftOut: ['statedBy'],
      effects: (_, sale) => ({
        ...pick(requireContract(sale), ['buyerId', 'prices', 'exchange']),
        item: { name: sale.item.name },
        gatePrices: listGatePrices(sale),
      }),
    },
    SaleContractProposed: {
      leftOut: ['corrects'],
      // Only a proposal that the system made after a person's step has `proposedBy`. Its fixed reason is not shown.
      adds: ({ proposedBy }) => (proposedBy ? { reason: undefined } : {}),
      effects: (proposed, sale, now) => ({
        ...describeRecalculatedTotals(proposed, sale, 'after'),
        ...describeTax(sale),
        ...(sale.knownBuyer && describeKnownBuyer(proposed, sale, now)),
      }),
      before: (proposed, sale) => ({
        buyerId: sale.contract?.buyerId,
        prices: sale.contract?.prices,
        deliveryDueAt: sale.contract?.deliveryDueAt,
        ...describeRecalculatedTotals(proposed, sale, 'before'),
      }),
    },
    // The sharing itself needs no approval. The verifier checks only the gain, so the sharing's fields are left out.
    SaleProceedsShared: {
      leftOut: ['dueAt', 'isFinal', 'fromBuyer', 'fromReserve', 'lost', 'interestedIds'],
      effects: (_, sale) => ({
        ...describeGain(sale),
        ...(judgeGainProof(sale) !== 'PROVEN' && { gatePrices: listGatePrices(sale) }),
      }),
    },
  },
  // These commands are stored whole until a second person approves them.
  changesOfPapers: {
    RecordSaleDelivery: {
      effects: (delivery, sale) => ({
        advance: advanceFor(sale, delivery as never),
        ...describeCorrectedWeight(sale, delivery as never),
      }),
      before: ({ corrects }, { deliveries }) => {
        const { enterpriseId, grade, quantity, weighedAt, advance } = deliveries.get(corrects as string) ?? {};
        return { enterpriseId, grade, quantity, weighedAt, advance };
      },
    },
    RecordSaleDeliveries: { effects: (sheet, sale) => describeSheet(sheet as Sheet, sale) },
    CorrectSalePromise: {
      before: ({ enterpriseId }, { promises }) => ({ promised: promises.get(enterpriseId as EnterpriseId) }),
    },
    CancelJointSale: {
      effects: (_, sale) => ({
        buyerId: sale.contract?.buyerId,
        lostCosts: money(totalCost(sale), sale.currency),
        ...(latestShares(sale).length > 0 && { creditedNow: describeCredits(listCancelledShares(sale)) }),
      }),
    },
    CorrectSaleTerms: {
      effects: (input, sale) => ({
        grades: (input as CorrectedTerms).grades.map(({ name }) => name),
        advances: findCorrectedAdvances(input as CorrectedTerms, sale)?.after,
        tax: findCorrectedTax(input as CorrectedTerms, sale)?.after,
      }),
      before: (input, sale) => ({
        ...pick(sale.terms, [
          'target',
          'grades',
          'priceAlone',
          'advance',
          'taxNote',
          ...[...sharingTerms, 'taxRate' as const].filter((term) => term in input),
        ]),
        unitDecimals: sale.item.unitDecimals,
        advances: findCorrectedAdvances(input as CorrectedTerms, sale)?.before,
        tax: findCorrectedTax(input as CorrectedTerms, sale)?.before,
      }),
    },
    ShareSaleProceeds: {
      effects: ({ partPayments }: Sharing, sale) => ({
        partPayments: describePartPayments(withPartPayments(sale, partPayments), partPayments),
        creditedNow: describeCredits(listShares(sale, partPayments)),
      }),
      before: ({ partPayments }: Sharing, sale) => ({ partPayments: describePartPayments(sale, partPayments) }),
    },
    MoveSalePromise: { effects: (input, sale) => describeMovedPromise(input as unknown as MovedBetween, sale) },
    MoveSaleDate: { before: (_, { contract }) => ({ deliveryDueAt: contract?.deliveryDueAt }) },
  },
  approved: {
    SaleContracted: 'contractId',
    SaleGainVerified: 'saleId',
    SalePricesChecked: priceCheckOf,
  },
  rejected: {
    SaleContractRejected: 'contractId',
    SaleGainRejected: 'saleId',
    SalePricesRejected: priceCheckOf,
  },
  lapsed: { GatePricesNoted: priceCheckOf },
  // The end of a sale also ends its open proposals.
  calledOff: {
    JointSaleCancelled: 'saleId',
  },
  // Whoever sent a lot can't judge it.
  byTwoPeople: [['SaleLotSent', 'SaleLotJudged', 'lotId']],
};
