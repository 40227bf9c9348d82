// Helpers that name and filter the places at which members collect a round's goods. The members who have no place form
// a group of their own, for which null stands.
import type { Column } from '../../../components';
import { joinWithDots } from '../../../texts/join';
import type { Visit } from '../../../visit';
import type { Round } from '../fields.query';

export type Place = Round['places'][number];
type AtPlace = { readonly place: Pick<Place, 'placeId'> | null };

/** Lists the round's places, followed by null for the members without a place. */
export const placesWithNone = ({ places }: Pick<Round, 'places'>): (Place | null)[] => [...places, null];

/** Returns the text that stands for a place in a page's address. */
export const keyOfPlace = (place: AtPlace['place']): string => place?.placeId ?? 'none';

/** Builds a filter that keeps the rows at this place. */
export function isAt(place: AtPlace['place']) {
  return (row: AtPlace): boolean => keyOfPlace(row.place) === keyOfPlace(place);
}

export const nameOfPlace = ({ t }: Visit, place: Pick<Place, 'name'> | null): string =>
  place?.name ?? t('round.places.none');

export const describePlace = (visit: Visit, place: Place | null): string =>
  joinWithDots(nameOfPlace(visit, place), place?.details);

interface PlaceRow {
  readonly place: Pick<Place, 'name'> | null;
  readonly removedPlace: string | null;
}

/** Builds the table column with a member's place. If the member's place was removed, a note names that place. */
export const placeColumn = (visit: Visit): Column<PlaceRow> => ({
  label: visit.t('round.places.place'),
  value: ({ place }) => nameOfPlace(visit, place),
  note: ({ removedPlace: name }) => name && visit.t('round.places.was', { name }),
  place: 'brief',
});
