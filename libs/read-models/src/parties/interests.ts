// Keeps who has stated a personal interest in which supplier or buyer. A statement on one of its agreements counts too.
// Such a statement names only the agreement. So the key of a party is the id of its agreement in the association's
// book, `agreementIdOf(partyId)`, whether or not that agreement exists.
import { agreementIdOf, bookOf } from '@jointly/domain';
import type { PersonId, SealedAt } from '@jointly/kernel';
import { documents, type Recorded, type Writers } from '@jointly/projections';
import { dataWithSealPlaces } from '../documents';

export interface StatedInterest {
  readonly personId: PersonId;
  readonly reason: SealedAt;
  /** One of these two says where it was stated, and where it can be ended. */
  readonly supplierId?: string;
  readonly agreementId?: string;
}

export const interestTables = { interests: documents<{ readonly stated: readonly StatedInterest[] }>() };

/** Folds an event that states or ends an interest, and ignores all others. */
export function followInterests(event: Recorded, { interests }: Writers<typeof interestTables>): void {
  if (!/^(Party|Supplier)Interest/.test(event.type)) return;
  const interest = dataWithSealPlaces(event) as unknown as StatedInterest;
  const { personId, supplierId = '', agreementId } = interest;
  const key = agreementId?.replace(`_${bookOf(agreementId)}`, '') ?? agreementIdOf(supplierId);
  const { stated = [] } = interests.get(key) ?? {};
  const others = stated.filter((other) => other.personId !== personId || other.agreementId !== agreementId);
  interests.put(key, { stated: event.type.endsWith('Stated') ? [...others, interest] : others });
}
