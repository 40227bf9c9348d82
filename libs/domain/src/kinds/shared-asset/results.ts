// Who used a shared asset, and what their bills are compared with.
import { tookPart, type ResultTable } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import type { SharedAssetEvent } from './events';
import { hireBaselineClass } from './facts/usage';
import type { Asset } from './state/asset';
import { usesOfNextInvoice } from './state/uninvoiced';

export const sharedAssetResults: ResultTable<Asset, SharedAssetEvent> = {
  AssetHandedOver: (asset, { data: { bookingId, enterpriseId, at, isAsBooked = false } }) => [
    { ...tookPart(partOf(asset, bookingId), enterpriseId, at), isUnconfirmed: isAsBooked },
  ],

  UseCorrected: (asset, { data }) => [tookPart(partOf(asset, data.bookingId), data.enterpriseId, data.start)],

  BookingExcused: (asset, { data: { bookingId, enterpriseId: enterprise } }) => [
    { fact: 'tookPart', action: partOf(asset, bookingId), enterprise, times: [] },
  ],

  UsageBilled: (asset, { data, occurredAt: at }) => {
    const { bookingId, enterpriseId: enterprise, amount } = data;
    // An owner would have used its own asset alone too.
    const comparisons = asset.owner.enterpriseId === enterprise ? [] : data.baselines;
    const baselines = comparisons.map(({ basis, cost }) => ({
      basis,
      class: hireBaselineClass[basis],
      minor: cost.minor,
    }));
    const amounts = { bill: amount.minor, compared: amount.minor };
    return [{ fact: 'compared', action: partOf(asset, bookingId), enterprise, ...amounts, baselines, at }];
  },

  UsesInvoiced: (asset, { data: { enterpriseId: enterprise, memberInvoice } }) =>
    usesOfNextInvoice(asset)
      .filter(({ replaces }) => !replaces?.amount.minor)
      .map(({ bookingId }) => ({
        fact: 'invoiced',
        action: partOf(asset, bookingId),
        enterprise,
        invoice: memberInvoice.billingId,
      })),

  RunCompleted: (asset, { data: { runId, at, absent } }) =>
    [...getOrThrow(asset.runs, runId).participants.keys()]
      .filter((enterprise) => !absent.includes(enterprise))
      .map((enterprise) => tookPart(partOf(asset, runId), enterprise, at)),

  ShareIssued: (asset, { data, eventId, occurredAt }) => [
    tookPart(partOf(asset, eventId), data.enterpriseId, occurredAt),
  ],
  ShareTransferred: (asset, { data, eventId, occurredAt }) => [tookPart(partOf(asset, eventId), data.to, occurredAt)],
};

const partOf = ({ assetId: id }: Asset, part: string) => ({ kind: 'sharedAsset', id, part });
