// How registration, acquisition, tariffs and prices for comparison change the state of an asset.
import { omit, pick } from 'es-toolkit';
import { List, Map, Set } from 'immutable';
import { ifSet, orThrow, type EventOf } from '@jointly/kernel';
import { updateOrThrow, getOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import type * as assetEvents from '../../events/asset';
import { buildPriceItemId } from '../../events/asset';
import { dayOf, emptyCalendar } from '../calendar';
import type { RecordedSharedAssetEvent } from '../../events';
import type { Asset, MeterReading, SharedAssetState, Tariff } from '../asset';
import { piecesOf } from '../pieces';
import { repriceBookings } from '../tariffs';
import { monthOf, sumByMonth } from '../write-downs';

export const assetFolds: FoldTable<SharedAssetState, EventOf<typeof assetEvents>> = {
  // `creates` marks the only event that needs no existing asset.
  AssetRegistered: { creates: createAsset },
  AccessRulesChanged: (asset, { data: { rules, rulesVersion }, revision, recordedAt: until }) => ({
    ...asset,
    ...(piecesOf(rules) < piecesOf(asset.rules) && {
      formerPieces: [...(asset.formerPieces ?? []), { pieces: piecesOf(asset.rules), until }],
    }),
    rules,
    rulesVersion,
    rulesRevision: revision,
  }),
  AssetDetailsCorrected: (asset, { data }) => ({ ...omit(asset, ['meterUnit', 'shareCapital']), ...data }),
  CustodiansNamed: (asset, { data }) => ({ ...asset, custodians: Set(data.custodians) }),
  // `recorded` waits for another person's approval, which leads to `AssetAcquired`.
  AcquisitionRecorded: (asset, { data: { evidence: _, ...acquisition }, metadata: { actor: by } }) => ({
    ...asset,
    recorded: { ...acquisition, by },
  }),
  AssetPriceRejected: ({ recorded: _, ...asset }) => asset,
  AssetAcquired: ({ recorded: _, ...asset }, { data }) => {
    const acquisition = omit(data, [
      'assetId',
      'isOthers',
      'replaces',
      'replacesGift',
      'replacesOpeningValue',
      'evidence',
    ]);
    // The price and the loss in value are in the books only if the association or a consortium owns the asset.
    const bookkeepingFields = !data.isOthers && { itemId: buildPriceItemId(data), depreciatedUntil: data.acquiredAt };
    return { ...asset, acquisition: { ...acquisition, ...bookkeepingFields } };
  },
  AssetDepreciated: (asset, { data, occurredAt: datedAt }) => {
    const month = monthOf(datedAt, asset.timeZone);
    const writeDowns = data.writeDowns ?? [{ month, datedAt, to: 'cost' as const, minor: data.amount.minor }];
    return {
      ...asset,
      acquisition: { ...orThrow(asset.acquisition, 'the acquisition of the asset'), depreciatedUntil: data.until },
      writeDowns: sumByMonth([...(asset.writeDowns ?? []), ...writeDowns]),
    };
  },
  AssetCommissioned: (asset, event) => ({
    ...asset,
    commissionedAt: event.occurredAt,
    readings: List(firstReading(event)),
  }),
  AssetRetired: (asset, { occurredAt: retiredAt }) => ({ ...asset, status: 'RETIRED', retiredAt }),
  AssetSold: ({ sale: _, ...asset }, { data }) =>
    data.salePrice.minor === 0 ? asset : { ...asset, sale: pick(data, ['itemId', 'salePrice', 'buyerId', 'dueAt']) },
  TariffSet: (asset, { data: { assetId: _, ...tariff } }) => ({
    ...asset,
    tariffs: withTariff(asset.tariffs, tariff),
    bookings: repriceBookings(asset, tariff),
  }),
  HireBaselineDeclared: (asset, { data }) => {
    const { baselineId, basis, per, rate, declaredBy, corrects, isEstimate, includedTaxRate } = data;
    const correctsFrom = corrects === undefined ? undefined : getOrThrow(asset.baselines, corrects).verifiedAt;
    const baseline = {
      baselineId,
      basis,
      per,
      rate,
      declaredBy,
      ...ifSet({ correctsFrom, isEstimate, includedTaxRate }),
    };
    return { ...asset, baselines: asset.baselines.set(baselineId, baseline) };
  },
  HireBaselineVerified: (asset, { data: { baselineId, replaces, isAfterUse: isCompared }, recordedAt }) => {
    // A baseline applies from `verifiedAt`. A correction applies from the same time as the wrong baseline did.
    const { correctsFrom: verifiedAt = recordedAt } = getOrThrow(asset.baselines, baselineId);
    const baselines = replaces === undefined ? asset.baselines : asset.baselines.delete(replaces);
    return { ...asset, baselines: updateOrThrow(baselines, baselineId, { verifiedAt, ...ifSet({ isCompared }) }) };
  },
  HireBaselineRejected: (asset, { data }) => ({ ...asset, baselines: asset.baselines.delete(data.baselineId) }),
};

type Registered = Pick<RecordedSharedAssetEvent<'AssetRegistered'>, 'data' | 'occurredAt' | 'recordedAt'>;

export function createAsset({ data, occurredAt, recordedAt }: Registered): Asset {
  const { title: _, custodians, ...asset } = data;
  return {
    status: 'SHARED',
    ...asset,
    registeredAt: occurredAt,
    custodians: Set(custodians),
    tariffs: List(),
    calendar: emptyCalendar,
    bookings: Map(),
    agenda: Map(),
    day: dayOf(recordedAt), // when old bookings were last removed
    waitlist: List(),
    quotaUse: Map(),
    readings: List(),
    baselines: Map(),
    pastDowntimes: List(),
    maintenance: Map(),
    shares: Map(),
    costs: Map(),
    runs: Map(),
    delegates: Map(),
    words: Map(),
  };
}

/** Returns the meter reading at the commissioning, if there is one. Its id is made from the id of the event. */
const firstReading = ({ data, eventId, occurredAt }: RecordedSharedAssetEvent<'AssetCommissioned'>): MeterReading[] =>
  data.reading === undefined ? [] : [{ readingId: `reading_${eventId}`, at: occurredAt, value: data.reading }];

/** Adds a tariff in the order of the starts. It replaces a tariff that begins at the same time. */
const withTariff = (tariffs: List<Tariff>, tariff: Tariff): List<Tariff> =>
  tariffs
    .filter(({ startsAt }) => startsAt !== tariff.startsAt)
    .push(tariff)
    .sortBy(({ startsAt }) => startsAt);
