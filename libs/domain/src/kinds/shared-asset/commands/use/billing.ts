// A custodian can bill a use at once, instead of waiting until the time to correct readings is over.
import { accept } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { billEvents } from '../../rules/billing';
import { refusal } from '../../refusals';
import { bookingIsKnown, ownUseRefusal, isCustodianOrCoordinator, onBooking } from '../../rules/asset';
import { bookingIdField } from '../../events/schemas';
import { assetCommand } from '../asset-command';

const isReturnedAndUnbilled = onBooking(({ status }) => {
  if (status === 'RETURNED') return undefined;
  return status === 'BILLED' ? refusal('ALREADY_BILLED') : refusal('NOT_RETURNED', { status });
});

export const BillBooking = assetCommand({
  type: 'BillBooking',
  description:
    'A custodian or coordinator bills a use before its review period ends. One person is enough: the tariff sets the price, and the member can dispute it.',
  fields: bookingIdField,
  rules: [
    isCustodianOrCoordinator,
    bookingIsKnown,
    onBooking((booking, asset, { actor }) => ownUseRefusal(asset, booking, actor)),
    isReturnedAndUnbilled,
  ],
  allowedWhenClosed: true,
  decide: ({ now, data }, asset) => accept(...billEvents(asset, getOrThrow(asset.bookings, data.bookingId), now)),
});
