// Reserves registration numbers, so that each enterprise has only one record.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, described, type Aggregate } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import { enterpriseIdSchema, keyedHashSchema, objectSchema } from '../../framework/schemas';
import { legalIdentityStream } from '../../framework/streams';
import { isKeptByAnother } from '../../party-states/legal-identity/owning';
import type { LegalIdentityEvent, LegalIdentityState } from '../../party-states/legal-identity/state';

const input = objectSchema({
  legalIdentity: described(keyedHashSchema, 'The keyed hash of the registration number.'),
  enterpriseId: enterpriseIdSchema,
});

/**
 * The first step of a registration. A number that is reserved already is not refused: the state names the record that
 * owns it, and the caller continues with that record. So an interrupted registration can be completed.
 */
export const ReserveLegalIdentity = defineCommand<
  Static<typeof input>,
  LegalIdentityState,
  AssociationLookups,
  LegalIdentityEvent
>({
  type: 'ReserveLegalIdentity',
  description:
    'A coordinator reserves a registration number for one enterprise record. One person is enough: an entry can’t act or be paid until another person confirms that.',
  stream: ({ association, data }) => legalIdentityStream(association, data.legalIdentity),
  lookups: withAssociation,
  input,
  policies: [requiresRole('COORDINATOR')],
  decide: ({ association, data }, reservation, known) => {
    const isReservedForThisRecord = reservation.enterpriseId === data.enterpriseId;
    if (isReservedForThisRecord) return accept();
    if (isKeptByAnother({ association, ...data }, reservation, known)) return accept();
    return accept({ type: 'LegalIdentityReserved', data: { enterpriseId: data.enterpriseId } });
  },
});

export const legalIdentity: Aggregate<LegalIdentityState, LegalIdentityEvent> = {
  category: 'legalIdentity',
  initial: {},
  evolve: (_unreserved, { data: { enterpriseId } }) => ({ enterpriseId }),
  commands: [ReserveLegalIdentity],
};
