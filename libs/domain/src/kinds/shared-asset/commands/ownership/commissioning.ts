// Puts an asset into service. With a set-up, one approval also records its value, its tariff and a hire rate.
import { accept, ifSet, inputRefusal, type Command } from '@jointly/kernel';
import { bookOwnerCanAct, needsSecondPerson, requiresRole } from '../../../../authority';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { withAnyInput } from '../../../../framework/replacing';
import { areValidAmounts } from '../../../../joint-action/amounts';
import { isPast, isQuotedAlready, newBaselineId } from '../../../../joint-action/baseline';
import { supplierIsKnown, withCreditor, type CreditorLookups } from '../../../../joint-action/creditor';
import type { SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { acquisitionEvents, acquisitionRules, completeAcquisition } from '../../rules/acquisition';
import type { AssetRule } from '../../rules/asset';
import { fitsTheMeter } from '../../rules/meter';
import { hasSetUp, isHireRateProven, setUpFields, type SetUp } from '../../rules/set-up';
import type { Asset } from '../../state/asset';
import { assetCommand } from '../asset-command';
import { hasMeterForRate } from './baseline';
import { newTariffId, tariffRules } from './tariff';

type Rule = AssetRule<SetUp, CreditorLookups>;

const isAcquiredAndNew: Rule = ({ acquisition, commissionedAt }, { data }) => {
  if (commissionedAt) return refusal('ALREADY_COMMISSIONED');
  if (acquisition && data.acquisition) return refusal('ALREADY_ACQUIRED');
  return acquisition || data.acquisition ? undefined : refusal('NOT_ACQUIRED');
};

/** A forgotten tariff would make every use free. */
const isComplete: Rule = ({ tariffs }, { data }) => {
  if (data.acquisition && !data.tariff && tariffs.isEmpty())
    return inputRefusal('tariff', 'must be given with an acquisition');
  if (data.evidence && !data.acquisition) return inputRefusal('acquisition', 'must be given with its invoice');
  return data.comparisonEvidence && !data.hireRate
    ? inputRefusal('hireRate', 'must be given with its quote')
    : undefined;
};

/** Applies the rules of a single step to its part of the set-up, and points a refusal at that part. */
const forPart =
  <Part extends keyof SetUp>(
    part: Part,
    rules: readonly AssetRule<NonNullable<SetUp[Part]>, CreditorLookups>[],
  ): Rule =>
  (asset, command, known) => {
    const data = command.data[part];
    const found = data ? findFirstRefusal(rules, (rule) => rule(asset, { ...command, data }, known)) : undefined;
    return found?.field ? { ...found, field: `${part}.${found.field}` } : found;
  };

const partiesCanAct: AssetRule<unknown, CreditorLookups> = (asset, command, known) =>
  bookOwnerCanAct(command, asset, known) ?? supplierIsKnown(command, asset, known);

export const commissioningRules: readonly Rule[] = [
  isAcquiredAndNew,
  isComplete,
  forPart('acquisition', [isPast('acquiredAt'), partiesCanAct, ...acquisitionRules]),
  forPart('tariff', tariffRules),
  forPart('hireRate', [hasMeterForRate, isQuotedAlready, areValidAmounts('rate')]),
  fitsTheMeter,
];

export const withSupplierOfSetUp = ({ association, data }: Pick<Command<SetUp>, 'association' | 'data'>) =>
  withCreditor({ association, data: { ...data, ...ifSet({ supplierId: data.acquisition?.supplierId }) } });

function valueEvents(asset: Asset, { now, data }: Command<SetUp>, known: CreditorLookups): SharedAssetEvent[] {
  if (!data.acquisition) return [];
  const purchase = { ...data.acquisition, ...ifSet({ evidence: data.evidence }) };
  return acquisitionEvents(asset, completeAcquisition(asset, purchase, now, known), now);
}

const tariffEvents = ({ assetId }: Asset, { id, now, data: { tariff } }: Command<SetUp>): SharedAssetEvent[] =>
  tariff ? [{ type: 'TariffSet', data: { ...tariff, assetId, tariffId: newTariffId(id), startsAt: now } }] : [];

/** The proposer declares the rate, and the approval verifies it. */
function hireRateEvents(asset: Asset, { id, actor, now, data }: Command<SetUp>): SharedAssetEvent[] {
  if (!data.hireRate) return [];
  const ids = { assetId: asset.assetId, baselineId: newBaselineId(id), basis: 'HIRE_RATE' } as const;
  const proof = {
    ...ifSet({ evidence: data.comparisonEvidence }),
    ...(!isHireRateProven(asset, data, now) && { isEstimate: true }),
  };
  return [
    { type: 'HireBaselineDeclared', data: { source: '–', ...data.hireRate, ...ids, ...proof, declaredBy: actor } },
    { type: 'HireBaselineVerified', data: ids },
  ];
}

export const CommissionAsset = needsSecondPerson(
  assetCommand<CreditorLookups, typeof setUpFields>({
    type: 'CommissionAsset',
    description:
      'A coordinator puts the asset into service. It can then be booked. Sending it again replaces what still waits. It takes two people if it comes with an `acquisition`, a `tariff` or a `hireRate`.',
    fields: setUpFields,
    lookups: withSupplierOfSetUp,
    allowed: [requiresRole('COORDINATOR')],
    rules: commissioningRules,
    replacesWaiting: withAnyInput,
    decide: (command, asset, known) =>
      accept<SharedAssetEvent>(
        ...valueEvents(asset, command, known),
        ...tariffEvents(asset, command),
        ...hireRateEvents(asset, command),
        { type: 'AssetCommissioned', data: { assetId: asset.assetId, ...ifSet({ reading: command.data.reading }) } },
      ),
  }),
  (_asset, { data }) => hasSetUp(data),
);
