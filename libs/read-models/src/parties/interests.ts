// Keeps which officer has stated a personal interest in which supplier or buyer. An officer can state it for the party,
// or for one of the party's supply agreements. The second kind of event names only the agreement. So both are stored
// under `agreementIdOf(partyId)`, the id that the party's agreement with the association has or would have.
import { agreementIdOf, bookOf, idSchema, personIdSchema } from '@jointly/domain';
import { described, optional } from '@jointly/kernel';
import { documents, type Recorded, type Writers } from '@jointly/projections';
import { defineDocument, sealedText, type DocumentOf } from '../document';
import { dataWithSealPlaces } from '../documents';

export const interestShape = defineDocument('SupplierInterest', 'An officer’s personal interest in a supplier.', {
  personId: described(personIdSchema, 'The officer.'),
  reason: described(sealedText, 'How the person is connected to the party, in plain words.'),
  agreementId: optional(idSchema, 'The agreement on which it was stated, if any. `endSupplierInterest` then ends it.'),
});
type StatedInterest = DocumentOf<typeof interestShape> & { readonly supplierId?: string };

export const interestTables = { interests: documents<{ readonly stated: StatedInterest[] }>() };

/** Folds an event that states or ends an interest, and ignores all others. */
export function followInterests(event: Recorded, { interests }: Writers<typeof interestTables>): void {
  if (!/^(Party|Supplier)Interest/.test(event.type)) return;
  const interest = dataWithSealPlaces(event) as unknown as StatedInterest;
  const { personId, supplierId = '', agreementId } = interest;
  // The id of a consortium's agreement also has the consortium's id. Without that, it is the party's key.
  const key = agreementId?.replace(`_${bookOf(agreementId)}`, '') ?? agreementIdOf(supplierId);
  const { stated = [] } = interests.get(key) ?? {};
  const others = stated.filter((earlier) => earlier.personId !== personId || earlier.agreementId !== agreementId);
  interests.put(key, { stated: event.type.endsWith('Stated') ? [...others, interest] : others });
}
