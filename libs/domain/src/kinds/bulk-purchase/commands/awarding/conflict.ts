// Officers with an interest in a supplier do not take part in the award.
import { accept, described, recordAs } from '@jointly/kernel';
import { personIdSchema, reasonSchema } from '../../../../framework/schemas';
import { isStatedByAnother, officersWhoChoose } from '../../../../joint-action/conflict';
import { purchaseCommand } from '../purchase-command';

export const StateConflictOfInterest = purchaseCommand({
  type: 'StateConflictOfInterest',
  description:
    'An officer states a personal interest in a supplier, such as a relative who owns it. From then on, this person can neither record nor choose offers in this purchase. One person is enough: it only limits their own rights.',
  fields: { reason: described(reasonSchema, 'How the person is connected to the party, in plain words.') },
  allowed: [officersWhoChoose],
  decide: ({ actor, data }) => accept({ type: 'ConflictOfInterestStated', data: { ...data, personId: actor } }),
});

export const EndConflictOfInterest = purchaseCommand({
  type: 'EndConflictOfInterest',
  description: 'Another officer finds that a stated interest does not exist, or not any more.',
  fields: {
    personId: personIdSchema,
    reason: described(reasonSchema, 'Why the interest no longer exists, in plain words.'),
  },
  allowed: [officersWhoChoose],
  rules: [isStatedByAnother],
  decide: recordAs('ConflictOfInterestEnded'),
});
