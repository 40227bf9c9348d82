// Officers state interests in the supplier or the buyer, and others end them.
import { RecordPartyInterest } from '@jointly/domain';
import { coordinator, secondTreasurer, supplierId, treasurer } from '@jointly/domain/testing';
import type { PersonId, RecordedEvent } from '@jointly/kernel';
import { buyerId } from '../founding';
import type { Play } from '../play';
import type { Moves } from './course';

type Interest = { readonly supplierId: string; readonly personId: PersonId };

/** Lists the interests that last after these events. */
export function listInterests(events: readonly RecordedEvent[]): Interest[] {
  const interests = new Map<string, Interest>();
  for (const { type, data } of events.filter((event) => event.type.startsWith('PartyInterest'))) {
    const interest = data as Interest;
    const key = `${interest.supplierId} ${interest.personId}`;
    if (type === 'PartyInterestStated') interests.set(key, interest);
    else interests.delete(key);
  }
  return [...interests.values()];
}

function endInterest(play: Play, { supplierId: partyId, personId }: Interest): void {
  play.officer(RecordPartyInterest, { supplierId: partyId, endsFor: personId, reason: 'The brother has sold it.' });
}

/** It replaces the last interest in the party, so that somebody impartial is always left to decide. */
const stateInterestIn = (partyId: string) => (play: Play) => {
  for (const interest of listInterests(play.world.log))
    if (interest.supplierId === partyId) endInterest(play, interest);
  const officer = play.dice.pick([treasurer, coordinator, secondTreasurer]);
  play.send(RecordPartyInterest, { supplierId: partyId, reason: 'My brother owns it.' }, [officer]);
};

export const interestMoves: Moves = {
  'an officer has an interest in the supplier': stateInterestIn(supplierId),
  'an officer has an interest in the buyer': stateInterestIn(buyerId),
  'an interest ends': (play) => endInterest(play, play.dice.pick(listInterests(play.world.log))),
};
