// Reports of damage to an asset.
import { accept, defineIdKind, optional, described, recordAs } from '@jointly/kernel';
import { evidenceSchema } from '../../../../parts/evidence';
import { idSchema, nameSchema, personalText } from '../../../../framework/schemas';
import { isCustodianOrCoordinator, noSuchBooking, type AssetRule } from '../../rules/asset';
import { assetCommand } from '../asset-command';
import { noSuch } from '../../../../framework/refusals';
import { refusal } from '../../refusals';

export const newDamageId = defineIdKind('damage');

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
    summary: described(personalText(nameSchema), 'A short description of the damage, as plain text.'),
    evidence: optional(evidenceSchema, 'Evidence, such as a photograph or a mechanic’s report.'),
  },
  rules: [isCustodianOrCoordinator, namedBookingWasUsed],
  decide: ({ id, actor, data }) =>
    accept({ type: 'DamageReported', data: { ...data, damageId: newDamageId(id), reportedBy: actor } }),
});

/**
 * The report must exist. A person who acts for the enterprise whose booking it names can withdraw it only if they made
 * the report themselves.
 */
const mayBeWithdrawn: AssetRule<{ readonly damageId: string }> = ({ damages, delegates }, { actor, data }) => {
  const report = damages?.get(data.damageId);
  if (!report) return noSuch('report', 'damageId');
  const isOwnUse = report.enterpriseId !== undefined && delegates.get(report.enterpriseId)?.has(actor);
  return isOwnUse && report.by !== actor ? refusal('OWN_MATTER') : undefined;
};

export const WithdrawDamageReport = assetCommand({
  type: 'WithdrawDamageReport',
  description:
    'A custodian or coordinator withdraws a wrong report of damage. One person is enough: no money leaves, and the paper stays on record.',
  fields: { damageId: described(idSchema, 'The id that `reportDamage` returned.') },
  rules: [isCustodianOrCoordinator, mayBeWithdrawn],
  allowedWhenClosed: true,
  decide: recordAs('DamageReportWithdrawn'),
});
