// Narrows the sheet, the hand-out form and the slips to one place.
import { Tabs } from '../../../components';
import { useVisit, type Visit } from '../../../visit';
import type { Round } from '../fields.query';
import { keyOfPlace, nameOfPlace, placesWithNone } from './words';

type WithPlaces = Pick<Round, 'places'>;

/** Null for the members without a place, and undefined for all members. */
function findAskedPlace({ address }: Visit, round: WithPlaces) {
  if (round.places.length === 0) return undefined;
  return placesWithNone(round).find((place) => keyOfPlace(place) === address.searchParams.get('place'));
}

/** The arguments of `baskets` for the place in the address. */
export function readAskedPlace(visit: Visit, round: WithPlaces) {
  const place = findAskedPlace(visit, round);
  return { placeId: place?.placeId ?? null, withoutPlace: place === null };
}

/** The page after a form. Without it, the form would lead back to all places. */
export function linkToSamePlace(visit: Visit, round: WithPlaces): string | undefined {
  const place = findAskedPlace(visit, round);
  return place === undefined ? undefined : `${visit.address.pathname}?place=${keyOfPlace(place)}`;
}

export function PlaceTabs({ round }: { readonly round: WithPlaces }) {
  const visit = useVisit();
  const { t, address } = visit;
  if (round.places.length === 0) return null;
  const asked = findAskedPlace(visit, round);
  const tabs = [undefined, ...placesWithNone(round)].map((place) => {
    const query = new URLSearchParams(address.searchParams.has('paper') ? { paper: '1' } : {});
    if (place !== undefined) query.set('place', keyOfPlace(place));
    const label = place === undefined ? t('round.places.all') : nameOfPlace(visit, place);
    return { href: address.pathname + (query.size > 0 ? `?${query}` : ''), label, isCurrent: place === asked };
  });
  return <Tabs label={t('round.places.title')} tabs={tabs} />;
}
