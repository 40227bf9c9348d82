// Meter readings between uses, and corrections of wrong readings.
import { accept, described, orThrow, type Command } from '@jointly/kernel';
import { requiresBookkeeperRole, needsSecondPerson } from '../../../../authority';
import { noSuch } from '../../../../framework/refusals';
import { idSchema, reasonSchema } from '../../../../framework/schemas';
import { withSame } from '../../../../framework/replacing';
import { billEvents, useRefusal } from '../../rules/billing';
import type { SharedAssetEvent } from '../../events';
import { correctionRefusal, fitsTheMeter } from '../../rules/meter';
import { refusal } from '../../refusals';
import {
  ownUseRefusal,
  isCommissioned,
  isInService,
  isCustodianOrCoordinator,
  type AssetRule,
  lookUpUsers,
} from '../../rules/asset';
import { readingSchema } from '../../events/schemas';
import type { Asset, Booking } from '../../state/asset';
import { eventsIfMaintenanceIsDue, withDueMaintenance } from '../../rules/upkeep';
import { withoutFalseAlarm } from '../../state/wear';
import { assetCommand } from '../asset-command';
import { newReadingId } from './hand-over';
import { withCorrectedReading } from '../../state/readings';
import { isCorrectable } from '../../state/old-bookings';

export const meterReadEvent = (
  { assetId }: Asset,
  { id, occurredAt: at }: Command<unknown>,
  reading: string,
): SharedAssetEvent => ({ type: 'MeterRead', data: { assetId, readingId: newReadingId(id), at, reading } });

export const RecordMeterReading = assetCommand({
  type: 'RecordMeterReading',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator reads the meter at `occurredAt`, outside a hand-over or a return. One person is enough: the tariff sets the price, and the member can dispute it.',
  fields: { reading: described(readingSchema, 'The meter reading. It can’t be lower than the previous one.') },
  rules: [isCustodianOrCoordinator, isCommissioned, fitsTheMeter],
  decide: (command, asset) =>
    accept(...withDueMaintenance(asset, [meterReadEvent(asset, command, command.data.reading)], command.now)),
});

interface Correction {
  readonly readingId: string;
  readonly reading: string;
}

/** Returns the booking at whose hand-over or return this reading was taken, or undefined for a reading between uses. */
export function bookingWithReading({ bookings, readings }: Asset, id: string): Booking | undefined {
  const reading = readings.find(({ readingId }) => readingId === id);
  return reading?.bookingId === undefined ? undefined : bookings.get(reading.bookingId);
}

/**
 * The reading must exist, and the corrected value must differ from it. The reading must not belong to a use that ended
 * so long ago that its bill can't be corrected.
 */
const canBeCorrected: AssetRule<Correction> = (asset, { data, now }) => {
  const reading = asset.readings.find(({ readingId }) => readingId === data.readingId);
  if (!reading) return noSuch('reading', 'readingId');
  const { bookingId } = reading;
  const isOfTooOldUse = bookingId !== undefined && !isCorrectable(asset.bookings.get(bookingId), now);
  if (isOfTooOldUse) return noSuch('reading', 'readingId');
  return reading.value === data.reading ? refusal('NOTHING_TO_CORRECT') : undefined;
};

const isNotOwnUse: AssetRule<Correction, object> = (asset, { data, actor }, known) =>
  ownUseRefusal(asset, bookingWithReading(asset, data.readingId), actor, known);

/** With the corrected reading, the use must not cost more than the largest possible amount. */
const staysPlausible: AssetRule<Correction> = (asset, { data }) => {
  const correctedAsset = withCorrectedReading(asset, data.readingId, data.reading);
  const use = bookingWithReading(correctedAsset, data.readingId);
  return use && useRefusal(correctedAsset, use);
};

/** Corrects a meter reading, and bills its use again if that was billed. The wrong reading stays in the log. */
export const CorrectMeterReading = needsSecondPerson(
  assetCommand({
    type: 'CorrectMeterReading',
    description:
      'A custodian or coordinator corrects a wrong meter reading. A use that was billed by it is billed again. It takes two people if it changes a bill.',
    fields: {
      readingId: described(idSchema, 'The meter reading whose value was wrong.'),
      reading: described(readingSchema, 'The correct reading. It has to lie between the previous and the next one.'),
      reason: described(reasonSchema, 'What was wrong.'),
    },
    lookupsOf: lookUpUsers,
    rules: [
      isCustodianOrCoordinator,
      canBeCorrected,
      isNotOwnUse,
      (asset, { data }) => correctionRefusal(asset, data.readingId, data.reading),
      staysPlausible,
    ],
    allowedWhenClosed: true,
    replacesWaiting: withSame('readingId'),
    decide: ({ now, actor, data }, asset) => {
      const wrongReading = asset.readings.find(({ readingId }) => readingId === data.readingId);
      const wrongValue = orThrow(wrongReading, 'the meter reading to correct').value;
      const correctedAsset = withCorrectedReading(asset, data.readingId, data.reading);
      const use = bookingWithReading(correctedAsset, data.readingId);
      return accept<SharedAssetEvent>(
        { type: 'MeterReadingCorrected', data: { ...data, was: wrongValue, correctedBy: actor } },
        ...(use?.bill ? billEvents(correctedAsset, use, now) : []),
        // By the corrected reading, maintenance may be due now, or not due any more.
        ...eventsIfMaintenanceIsDue(withoutFalseAlarm(correctedAsset), now),
      );
    },
  }),
  // A second person is needed if a bill rests on the reading.
  (asset, { data }) => isInService(asset) && bookingWithReading(asset, data.readingId)?.bill,
  // The second person must be a treasurer or coordinator who does not act for the enterprise of that use. Both rules
  // return a refusal, or undefined if they pass.
  (command, asset, known) => {
    const ownMatterRefusal = isInService(asset) ? isNotOwnUse(asset, command, known) : undefined;
    return ownMatterRefusal ?? requiresBookkeeperRole(command, asset, known);
  },
);
