// Says what each event of a shared asset means for the members' results: who took part and when, what a use cost
// compared with hiring elsewhere, and which invoice it is on. Each entry gets the asset before the event, the event,
// and the asset after it. A fact is about one "part" of the asset: a booking, a run, or an issue or transfer of shares.
import { xor } from 'es-toolkit';
import { ifSet, type ActionRef, type EnterpriseId, type Instant, type ResultFact } from '@jointly/kernel';
import { tookPart, type ResultTable } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import type { RecordedSharedAssetEvent, SharedAssetEvent } from './events';
import { calculateNetBill, classifyBaseline } from './facts/usage';
import { isBillForNoUse } from './rules/billing';
import type { Asset, UninvoicedUse } from './state/asset';
import { divideByInvoice } from './state/increases';
import {
  calculateBillDifference,
  calculateOwnersDifference,
  calculateTaxDifference,
  usesOfNextInvoice,
} from './state/uninvoiced';

type UseEvent = RecordedSharedAssetEvent<'UseCorrected' | 'UseCorrectedFromLogbook' | 'UseEntered' | 'UseConfirmed'>;

const tookPartAtStartOfUse = (asset: Asset, { data }: UseEvent) => [
  tookPart(toActionPart(asset, data.bookingId), data.enterpriseId, data.start),
];

export const sharedAssetResults: ResultTable<Asset, SharedAssetEvent> = {
  AssetAcquired: (_before, _event, asset) => acquiredFacts(asset),
  AssetCommissioned: (_before, _event, asset) => acquiredFacts(asset),

  AssetHandedOver: (asset, { data: { bookingId, enterpriseId, at, isAsBooked = false } }) => [
    { ...tookPart(toActionPart(asset, bookingId), enterpriseId, at), isUnconfirmed: isAsBooked },
  ],

  UseCorrected: tookPartAtStartOfUse,
  UseCorrectedFromLogbook: tookPartAtStartOfUse,
  UseConfirmed: tookPartAtStartOfUse,
  UseEntered: tookPartAtStartOfUse,

  BookingExcused: (asset, { data }) => [tookNoPart(asset, data.bookingId, data.enterpriseId)],
  UseWithdrawn: (asset, { data }) => [tookNoPart(asset, data.bookingId, data.enterpriseId)],

  UsageBilled: (asset, event) => [
    ...(isBillForNoUse(event.data) ? [tookNoPart(asset, event.data.bookingId, event.data.enterpriseId)] : []),
    ...comparedUse(asset, event),
    ...(event.data.invoiceAt
      ? divideByInvoice(event.data).map((bill) => accruedFact(asset, bill, event.occurredAt))
      : []),
  ],
  UseComparedAgain: comparedUse,
  // A credit note counts with the invoice that it `corrects`.
  UsesInvoiced: (asset, { data: { memberInvoice } }) =>
    usesOfNextInvoice(asset).flatMap((bill) =>
      invoicedFacts(asset, bill, memberInvoice.corrects ?? memberInvoice.billingId),
    ),

  RunCompleted: (asset, { data: { runId, at, absent } }) =>
    [...getOrThrow(asset.runs, runId).participants.keys()]
      .filter((enterprise) => !absent.includes(enterprise))
      .map((enterprise) => tookPart(toActionPart(asset, runId), enterprise, at)),
  CompletedRunCorrected: (asset, { data: { runId, absent } }) => {
    const { completed, start } = getOrThrow(asset.runs, runId);
    // Only the enterprises whose attendance the correction changes get a new fact.
    return xor(absent, completed?.absent ?? []).map((enterprise) =>
      absent.includes(enterprise)
        ? tookNoPart(asset, runId, enterprise)
        : tookPart(toActionPart(asset, runId), enterprise, completed?.at ?? start),
    );
  },

  ShareIssued: (asset, { data, eventId, occurredAt }) => [
    tookPart(toActionPart(asset, eventId), data.enterpriseId, occurredAt),
  ],
  // If all shares that were issued to an enterprise are withdrawn, those issues don't count as taking part.
  ShareWithdrawn: (asset, { data: { enterpriseId: enterprise, shares } }) => {
    const issue = asset.issues?.get(enterprise);
    const undoneEventIds = issue?.shares === shares ? issue.eventIds : [];
    return undoneEventIds.map((eventId) => tookNoPart(asset, eventId, enterprise));
  },
  ShareTransferred: (asset, { data, eventId, occurredAt }) => [
    tookPart(toActionPart(asset, eventId), data.to, occurredAt),
  ],
};

/** States a use's bill beside what the same use would have cost elsewhere (`baselines`). */
function comparedUse(
  asset: Asset,
  { data, occurredAt: at }: RecordedSharedAssetEvent<'UsageBilled' | 'UseComparedAgain'>,
): ResultFact[] {
  const { bookingId, enterpriseId: enterprise, amount } = data;
  // The asset's owner saves nothing, since it would also have used its own asset without the association.
  const comparisons = asset.owner.enterpriseId === enterprise ? [] : data.baselines;
  const baselines = comparisons.map(({ baselineId, basis, cost }) => ({
    basis,
    class: classifyBaseline(asset, baselineId, basis),
    minor: cost.minor,
  }));
  const amounts = {
    bill: amount.minor,
    compared: calculateNetBill(asset, data).minor,
    ...ifSet({ owedTax: data.tax?.minor }),
  };
  return [{ fact: 'compared', action: toActionPart(asset, bookingId), enterprise, ...amounts, baselines, at }];
}

/** States a charge for a monthly invoice. A correction counts with its difference. */
function accruedFact(asset: Asset, bill: RecordedSharedAssetEvent<'UsageBilled'>['data'], at: Instant) {
  const { bookingId, enterpriseId: enterprise, chargeId: id } = bill;
  const rent = calculateOwnersDifference(bill);
  const action = toActionPart(asset, bookingId);
  const amounts = {
    minor: calculateBillDifference(bill),
    rent,
    ...ifSet({ tax: calculateTaxDifference(bill) || undefined }),
  };
  return { fact: 'accrued', action, enterprise, id, ...amounts, at } as const;
}

/**
 * Says which invoice has a bill. A use of 100 is `invoiced` in March. If it is corrected to 150 in April, it is
 * `invoicedAgain` with the 50. A bill that replaces one of zero is the first on an invoice.
 */
function invoicedFacts(asset: Asset, bill: UninvoicedUse, invoice: string): ResultFact[] {
  const use = { action: toActionPart(asset, bill.bookingId), enterprise: bill.enterpriseId };
  const correctsCharge = bill.replaces !== undefined && bill.replaces.amount.minor !== 0;
  return [
    correctsCharge ? { fact: 'invoicedAgain', ...use, id: invoice } : { fact: 'invoiced', ...use, invoice },
    // This replaces the fact of the billing, since the charge no longer waits for an invoice.
    { ...accruedFact(asset, bill, bill.start), invoice },
  ];
}

function acquiredFacts({ assetId: id, acquisition, commissionedAt }: Asset): ResultFact[] {
  const purchase = acquisition?.isAlreadyOwned ? undefined : acquisition;
  const amounts = { price: purchase?.price.minor ?? 0, granted: purchase?.granted?.minor ?? 0 };
  return [{ fact: 'acquired', action: { kind: 'sharedAsset', id }, ...amounts, ...ifSet({ commissionedAt }) }];
}

/** Takes back an earlier `tookPart`, by stating it again without any times. */
const tookNoPart = (asset: Asset, part: string, enterprise: EnterpriseId): ResultFact => ({
  fact: 'tookPart',
  action: toActionPart(asset, part),
  enterprise,
  times: [],
});

const toActionPart = ({ assetId: id }: Asset, part: string): ActionRef => ({ kind: 'sharedAsset', id, part });
