// Who used a shared asset, and what their bills are compared with.
import { xor } from 'es-toolkit';
import type { EnterpriseId, ResultFact } from '@jointly/kernel';
import { tookPart, type ResultTable } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import type { RecordedSharedAssetEvent, SharedAssetEvent } from './events';
import { hireBaselineClass } from './facts/usage';
import type { Asset } from './state/asset';
import { usesOfNextInvoice } from './state/uninvoiced';

type UseEvent = RecordedSharedAssetEvent<'UseCorrected' | 'UseCorrectedFromLogbook' | 'UseEntered'>;

const tookPartAtStart = (asset: Asset, { data }: UseEvent) => [
  tookPart(toActionPart(asset, data.bookingId), data.enterpriseId, data.start),
];

export const sharedAssetResults: ResultTable<Asset, SharedAssetEvent> = {
  AssetHandedOver: (asset, { data: { bookingId, enterpriseId, at, isAsBooked = false } }) => [
    { ...tookPart(toActionPart(asset, bookingId), enterpriseId, at), isUnconfirmed: isAsBooked },
  ],

  UseCorrected: tookPartAtStart,
  UseCorrectedFromLogbook: tookPartAtStart,
  UseEntered: tookPartAtStart,

  BookingExcused: (asset, { data }) => [tookNoPart(asset, data.bookingId, data.enterpriseId)],
  UseWithdrawn: (asset, { data }) => [tookNoPart(asset, data.bookingId, data.enterpriseId)],

  UsageBilled: comparedUse,
  UseComparedAgain: comparedUse,
  UsesInvoiced: (asset, { data: { enterpriseId: enterprise, memberInvoice } }) =>
    usesOfNextInvoice(asset).map(({ bookingId, replaces }) => {
      const use = { action: toActionPart(asset, bookingId), enterprise };
      const invoice = memberInvoice.corrects ?? memberInvoice.billingId;
      const correctsCharge = replaces !== undefined && replaces.amount.minor !== 0;
      return correctsCharge ? { fact: 'invoicedAgain', ...use, id: invoice } : { fact: 'invoiced', ...use, invoice };
    }),

  RunCompleted: (asset, { data: { runId, at, absent } }) =>
    [...getOrThrow(asset.runs, runId).participants.keys()]
      .filter((enterprise) => !absent.includes(enterprise))
      .map((enterprise) => tookPart(toActionPart(asset, runId), enterprise, at)),
  CompletedRunCorrected: (asset, { data: { runId, absent } }) => {
    const { completed, start } = getOrThrow(asset.runs, runId);
    return xor(absent, completed?.absent ?? []).map((enterprise) =>
      absent.includes(enterprise)
        ? tookNoPart(asset, runId, enterprise)
        : tookPart(toActionPart(asset, runId), enterprise, completed?.at ?? start),
    );
  },

  ShareIssued: (asset, { data, eventId, occurredAt }) => [
    tookPart(toActionPart(asset, eventId), data.enterpriseId, occurredAt),
  ],
  // An enterprise that keeps none of the shares that were issued to it did not take part by them.
  ShareWithdrawn: (asset, { data: { enterpriseId: enterprise, shares } }) => {
    const issue = asset.issues?.get(enterprise);
    const undone = issue?.shares === shares ? issue.eventIds : [];
    return undone.map((eventId) => tookNoPart(asset, eventId, enterprise));
  },
  ShareTransferred: (asset, { data, eventId, occurredAt }) => [
    tookPart(toActionPart(asset, eventId), data.to, occurredAt),
  ],
};

function comparedUse(
  asset: Asset,
  { data, occurredAt: at }: RecordedSharedAssetEvent<'UsageBilled' | 'UseComparedAgain'>,
): ResultFact[] {
  const { bookingId, enterpriseId: enterprise, amount } = data;
  // An owner would have used its own asset alone too.
  const comparisons = asset.owner.enterpriseId === enterprise ? [] : data.baselines;
  const baselines = comparisons.map(({ basis, cost }) => ({
    basis,
    class: hireBaselineClass[basis],
    minor: cost.minor,
  }));
  const amounts = { bill: amount.minor, compared: amount.minor };
  return [{ fact: 'compared', action: toActionPart(asset, bookingId), enterprise, ...amounts, baselines, at }];
}

const tookNoPart = (asset: Asset, part: string, enterprise: EnterpriseId): ResultFact => ({
  fact: 'tookPart',
  action: toActionPart(asset, part),
  enterprise,
  times: [],
});

const toActionPart = ({ assetId: id }: Asset, part: string) => ({ kind: 'sharedAsset', id, part });
