// An enterprise disputes the record of a use. This is possible before a monthly invoice has put it on its account.
import { described, optional, recordAs } from '@jointly/kernel';
import { withEnterprise } from '../../../../framework/lookups';
import { reasonSchema } from '../../../../framework/schemas';
import { bookingIdField, bookingIdFields } from '../../events/schemas';
import { refusal } from '../../refusals';
import { decidesForOthers, isOwnBooking, onBooking } from '../../rules/asset';
import { useIsOver } from '../../rules/past-uses';
import { assetCommand, memberAssetCommand } from '../asset-command';

export const DisputeUse = memberAssetCommand({
  type: 'DisputeUse',
  description:
    'An enterprise says that the record of a past use is wrong. Custodians then correct, withdraw or uphold it. One person is enough: it changes no bill.',
  fields: { ...bookingIdField, reason: optional(reasonSchema, 'What is wrong with it.') },
  mandate: 'BOOK',
  rules: [isOwnBooking, useIsOver, onBooking(({ dispute }) => dispute && refusal('USE_WAS_DISPUTED'))],
  allowedWhenClosed: true,
  decide: recordAs('UseDisputed'),
});

export const UpholdUse = assetCommand({
  type: 'UpholdUse',
  description:
    'A custodian or coordinator who does not act for the enterprise finds the record of a disputed use right. One person is enough: it changes no bill, and the member can still dispute that.',
  fields: { ...bookingIdFields, reason: described(reasonSchema, 'What was checked. The enterprise reads it.') },
  lookups: withEnterprise,
  rules: [
    ...decidesForOthers,
    onBooking(({ dispute }) => (dispute === 'OPEN' ? undefined : refusal('USE_NOT_DISPUTED'))),
  ],
  allowedWhenClosed: true,
  decide: recordAs('UseUpheld'),
});
