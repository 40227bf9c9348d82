// What members can say by phone, beside the basket of an order round. Votes, statutes and shares need a signed paper.
import { isEqual } from 'es-toolkit';
import { optional, type Command } from '@jointly/kernel';
import { idSchema } from '../../framework/schemas';
import { Pledge, WithdrawPledge } from '../../funding/pledges';
import { refusal as fundingRefusal } from '../../funding/refusals';
import { currentFunding } from '../../funding/rules';
import type { FundingHistory } from '../../funding/state';
import { MakeCommitment, WithdrawFromPurchase } from '../../kinds/bulk-purchase/commands';
import { refusal as purchaseRefusal } from '../../kinds/bulk-purchase/refusals';
import type { Purchase } from '../../kinds/bulk-purchase/state/purchase';
import { promisesAreOpen, PromiseToSell } from '../../kinds/joint-sale/commands/promise';
import { refusal as saleRefusal } from '../../kinds/joint-sale/refusals';
import type { Sale } from '../../kinds/joint-sale/state';
import { RequestBooking } from '../../kinds/shared-asset/commands';
import { isCommissioned, isShared } from '../../kinds/shared-asset/rules/asset';
import type { Asset } from '../../kinds/shared-asset/state/asset';
import { piecesOf } from '../../kinds/shared-asset/state/pieces';
import { byPhone } from './by-phone';

function takesCommitments({ status, award, thresholdMet, confirmation }: Purchase) {
  if (status !== 'UNDERWAY' || confirmation || thresholdMet !== undefined) return purchaseRefusal('COMMITMENTS_CLOSED');
  return award?.approvalsOutstanding === 0 ? undefined : purchaseRefusal('NOT_AWARDED');
}

const commitmentFields = ['quantity', 'maximumLandedUnitPrice'] as const;

export const MakeCommitmentByPhone = byPhone<Purchase>(MakeCommitment, {
  fields: ['purchaseId', 'termsVersion', ...commitmentFields],
  isOpen: takesCommitments,
  isInForce: ({ commitments }, input) =>
    commitmentFields.every((field) => isEqual(commitments.get(input.enterpriseId)?.[field], input[field])),
});

export const WithdrawFromPurchaseByPhone = byPhone<Purchase>(WithdrawFromPurchase, {
  fields: ['purchaseId'],
  isOpen: takesCommitments,
  isInForce: ({ commitments }, { enterpriseId }) => !commitments.has(enterpriseId),
});

export const PromiseToSellByPhone = byPhone<Sale>(PromiseToSell, {
  fields: ['saleId', 'promised'],
  isOpen: (sale, command, known) =>
    sale.status === 'UNDERWAY' ? promisesAreOpen(sale, command, known) : saleRefusal('PROMISES_CLOSED'),
  isInForce: ({ promises }, { enterpriseId, promised }) => isEqual(promises.get(enterpriseId) ?? [], promised),
});

function takesPledges(fund: FundingHistory, { now }: Command) {
  const { outcome, closesAt } = currentFunding(fund);
  return outcome || now >= closesAt ? fundingRefusal('FUNDING_CLOSED') : undefined;
}

export const PledgeByPhone = byPhone<FundingHistory>(Pledge, {
  fields: ['actionId', 'amount'],
  isOpen: takesPledges,
  isInForce: (fund, { enterpriseId, amount }) =>
    isEqual(currentFunding(fund).contributions.get(enterpriseId)?.pledged, amount),
});

export const WithdrawPledgeByPhone = byPhone<FundingHistory>(WithdrawPledge, {
  fields: ['actionId'],
  isOpen: takesPledges,
  isInForce: (fund, { enterpriseId }) => !currentFunding(fund).contributions.has(enterpriseId),
});

const bookingFields = ['enterpriseId', 'start', 'end'] as const;

export const RequestBookingByPhone = byPhone<Asset>(RequestBooking, {
  fields: ['assetId', 'pieces', ...bookingFields],
  moreFields: { corrects: optional(idSchema, 'The waiting booking that this one replaces.') },
  allowsSeveral: true,
  isOpen: (asset, command, known) => isShared(asset, command, known) ?? isCommissioned(asset, command, known),
  isInForce: ({ bookings }, input) =>
    bookings.some(
      (booking) =>
        ['REQUESTED', 'CONFIRMED'].includes(booking.status) &&
        piecesOf(booking) === (input['pieces'] ?? 1) &&
        bookingFields.every((field) => booking[field] === input[field]),
    ),
});
