// A tariff sets the price of using an asset. A higher price needs notice, and a correction bills earlier uses again.
import { accept, clockTolerance, later, defineIdKind, optional, type Instant, latest } from '@jointly/kernel';
import { requiresRole, needsSecondPerson, type AssociationLookups } from '../../../../authority';
import { noSuch } from '../../../../framework/refusals';
import type { SharedAssetEvent } from '../../events';
import { useRefusal } from '../../rules/billing';
import { billedAgainEvents, findTariff, listUsesUnder, withTariffReplaced } from '../../rules/billing-again';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { idSchema, instantSchema, type FieldValues } from '../../../../framework/schemas';
import { withSameRecord } from '../../../../framework/replacing';
import { startOfDay } from '../../../../parts/time-zone';
import { refusal } from '../../refusals';
import { isInService, type AssetRule } from '../../rules/asset';
import { tariffTermsSchema, type TariffTerms } from '../../events/schemas';
import { isDearer, tariffNoticePeriod } from '../../rules/tariffs';
import { assetCommand } from '../asset-command';
import { areValidAmounts } from '../../../../joint-action/amounts';
import { isUpcoming } from '../../state/bookings';
import { listUsesInHand } from '../../state/pieces';
import { taxRefusal } from '../../rules/tax';
import { tariffAt } from '../../state/tariffs';
import { type Asset } from '../../state/asset';

const tariff = {
  ...tariffTermsSchema.properties,
  startsAt: optional(
    instantSchema,
    'When the tariff starts. Absent for now. It applies until the next tariff starts, and a use is billed by the tariff in force at its hand-over.',
  ),
  corrects: optional(
    idSchema,
    'A wrong tariff. This one replaces it from its start, whatever `startsAt` says, and its uses are billed again, 400 at a time.',
  ),
};
type TariffInput = FieldValues<typeof tariff>;

export const newTariffId = defineIdKind('tariff');

/**
 * A new tariff can't start in the past, since a use is billed by the tariff that was known at its time. A start just
 * before now is accepted, because clocks differ. So is today's date. Such a tariff starts now.
 */
const isNotInThePast: AssetRule<{ readonly startsAt?: Instant }> = ({ timeZone }, { data, now }) => {
  const { startsAt = now } = data;
  const isInTime = startsAt >= later(now, -clockTolerance) || startsAt === startOfDay(now, timeZone);
  return isInTime ? undefined : refusal('TARIFF_IN_THE_PAST');
};

/** Whether somebody has booked or waits for a time, or has the asset now. */
const isReliedOn = (asset: Asset): boolean =>
  asset.bookings.some(isUpcoming) || !asset.waitlist.isEmpty() || listUsesInHand(asset).length > 0;

/**
 * Returns the wanted start of the tariff, or the end of the notice period if that is later. Notice is needed for a
 * higher price, so that enterprises can release their bookings free of charge before it applies.
 */
function earliestStart(asset: Asset, terms: TariffInput, now: Instant): Instant {
  const startsAt = latest(now, terms.startsAt ?? now);
  const replacedTariff = tariffAt(asset, startsAt);
  const needsNotice = replacedTariff && isDearer(terms, replacedTariff) && isReliedOn(asset);
  return needsNotice ? latest(startsAt, later(now, tariffNoticePeriod(asset))) : startsAt;
}

const leavesTimeToRelease: AssetRule<TariffInput> = (asset, { data, now }) => {
  const earliest = earliestStart(asset, data, now);
  return earliest > latest(now, data.startsAt ?? now) ? refusal('TARIFF_NEEDS_NOTICE', { earliest }) : undefined;
};

const hasNeededMeter: AssetRule<Pick<TariffTerms, 'basis'>> = ({ meterUnit }, { data }) =>
  data.basis === 'METER' && meterUnit === undefined ? refusal('NO_METER', { field: 'basis' }) : undefined;

/** An asset that has had a tariff with tax can get another after the registration has ended, such as a correction. */
const mayChargeTax: AssetRule<Pick<TariffTerms, 'taxRate'>, AssociationLookups> = (asset, { data }, known) =>
  Number(data.taxRate) > 0 && !asset.tariffs.some(({ taxRate }) => Number(taxRate) > 0)
    ? taxRefusal(asset, 'taxRate', known)
    : undefined;

export const tariffRules: readonly AssetRule<Omit<TariffTerms, 'startsAt'>, AssociationLookups>[] = [
  hasNeededMeter,
  mayChargeTax,
  areValidAmounts('member', 'nonMember', 'minimumCharge', 'noShowFee', 'lateReleaseFee'),
];

/**
 * Skips the rule if the command corrects a wrong tariff. A correction applies to the past and needs no notice. An
 * enterprise that booked at a lower price can release its booking free of charge.
 */
const unlessCorrecting =
  (rule: AssetRule<TariffInput>): AssetRule<TariffInput> =>
  (asset, command, known) =>
    command.data.corrects === undefined ? rule(asset, command, known) : undefined;

/**
 * For a correction, the wrong tariff must still be in the asset's state. No use may cost more than the largest possible
 * amount by the corrected tariff.
 */
const canBeCorrected: AssetRule<TariffInput> = (asset, { data: { corrects, ...terms }, now }) => {
  const wrongTariff = findTariff(asset, corrects);
  if (!wrongTariff) return corrects === undefined ? undefined : noSuch('tariff', 'corrects');
  const correctedAsset = withTariffReplaced(asset, wrongTariff, {
    ...terms,
    startsAt: wrongTariff.startsAt,
    tariffId: wrongTariff.tariffId,
  });
  return findFirstRefusal(listUsesUnder(asset, wrongTariff, now), (use) => useRefusal(correctedAsset, use));
};

/** A tariff that begins at the same time as another replaces it. */
export const SetTariff = needsSecondPerson(
  assetCommand({
    type: 'SetTariff',
    description:
      'A coordinator sets the price of use from a point in time on, or corrects a wrong one. It takes two people once the asset is in service and has a price.',
    fields: tariff,
    allowed: [requiresRole('COORDINATOR')],
    rules: [unlessCorrecting(isNotInThePast), ...tariffRules, unlessCorrecting(leavesTimeToRelease), canBeCorrected],
    // It replaces a waiting correction of the same tariff, or a waiting new tariff with the same start.
    replacesWaiting: withSameRecord('startsAt'),
    // The start is calculated again when the second person approves, so a late approval can delay it.
    decide: ({ id, now, data }, asset) => {
      const wrongTariff = findTariff(asset, data.corrects);
      const newTariff = {
        ...data,
        startsAt: wrongTariff?.startsAt ?? earliestStart(asset, data, now),
        tariffId: newTariffId(id),
      };
      const bills = wrongTariff ? billedAgainEvents(asset, wrongTariff, newTariff, now) : [];
      return accept<SharedAssetEvent>({ type: 'TariffSet', data: newTariff }, ...bills);
    },
  }),
  // This says when a second person is needed.
  (asset) => isInService(asset) && asset.tariffs.size > 0,
);
