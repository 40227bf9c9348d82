// Helpers for the places at which members collect the goods of an order round: their names, their ids, and how a new
// round takes them over.
import { ifSet, partId } from '@jointly/kernel';
import type { CollectionPlace } from '../events/places';
import type { Round, RoundState } from '../state';

export type EnteredPlace = Omit<CollectionPlace, 'placeId'> & { readonly placeId?: string };

/** What a new round takes over from the one before it. */
export const inheritPlaces = (previous: RoundState) =>
  previous.status === 'ABSENT' ? {} : ifSet({ places: previous.places });

export const findPlace = (places: readonly CollectionPlace[] | undefined, placeId: string | undefined) =>
  places?.find((place) => place.placeId === placeId);

export const describePlace = ({ name, details }: EnteredPlace): string => (details ? `${name}, ${details}` : name);

/** Returns the name in a form for comparing. Names that differ only in case or blanks are the same name. */
export const plainName = ({ name }: EnteredPlace): string => name.trim().replace(/\s+/g, ' ').toLowerCase();

/**
 * Gives each new place an id that follows from its name. So a place that was removed gets its members back if it is
 * added again.
 */
export function withPlaceIds({ agreementId }: Round, enteredPlaces: readonly EnteredPlace[]): CollectionPlace[] {
  const usedIds = new Set(enteredPlaces.map(({ placeId }) => placeId));
  const reserveId = (name: string): string => {
    const placeId = partId('place', agreementId, name);
    // A renamed place may still have this id. The next one is then derived from the id itself.
    if (usedIds.has(placeId)) return reserveId(placeId);
    usedIds.add(placeId);
    return placeId;
  };
  return enteredPlaces.map((place) => ({ ...place, placeId: place.placeId ?? reserveId(plainName(place)) }));
}
