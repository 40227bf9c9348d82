// The command to report a damage of an asset.
import { accept, newIdOf, optional, described } from '@jointly/kernel';
import { evidenceSchema } from '../../../../parts/evidence';
import { idSchema, nameSchema } from '../../../../framework/schemas';
import { isCustodianOrCoordinator, noSuchBooking, type AssetRule } from '../../rules/asset';
import { assetCommand } from '../asset-command';

export const newDamageId = newIdOf('damage');

/** If the report names a booking, the asset must have been handed over for it. */
const namedBookingWasUsed: AssetRule<{ readonly bookingId?: string }> = ({ bookings }, { data: { bookingId } }) =>
  bookingId === undefined || bookings.get(bookingId)?.usage ? undefined : noSuchBooking;

export const ReportDamage = assetCommand({
  type: 'ReportDamage',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator reports that the asset is damaged. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: {
    bookingId: optional(idSchema, 'The booking during or after which the damage was found.'),
    summary: described(nameSchema, 'A short description of the damage, as plain text.'),
    evidence: optional(evidenceSchema, 'Evidence, such as a photograph or a mechanic’s report.'),
  },
  rules: [isCustodianOrCoordinator, namedBookingWasUsed],
  decide: ({ id, actor, data }) =>
    accept({ type: 'DamageReported', data: { ...data, damageId: newDamageId(id), reportedBy: actor } }),
});
