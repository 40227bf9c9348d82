// The tabs that narrow a round's sheet, hand-out form and slips to one of the places at which members collect goods.
// The parameter `place` of the page's address holds the choice.
import { Tabs } from '../../../components';
import { useVisit, type Visit } from '../../../visit';
import type { Round } from '../fields.query';
import { keyOfPlace, nameOfPlace, placesWithNone } from './words';

type WithPlaces = Pick<Round, 'places'>;

// A choice is one place, or one of these two values.
const allPlaces = undefined;
const membersWithoutPlace = null;

/** Finds the choice that the page's address names. */
function findAskedPlace({ address }: Visit, round: WithPlaces) {
  if (round.places.length === 0) return allPlaces;
  const askedKey = address.searchParams.get('place');
  // A missing or unknown key finds nothing, which is the same as `allPlaces`.
  return placesWithNone(round).find((place) => keyOfPlace(place) === askedKey);
}

/** Returns the arguments that narrow the API's field `baskets` to the place in the address. */
export function readAskedPlace(visit: Visit, round: WithPlaces) {
  const place = findAskedPlace(visit, round);
  return { placeId: place?.placeId ?? null, withoutPlace: place === membersWithoutPlace };
}

/** Returns the page to show after a form, so that the form stays at its place and doesn't lead back to all places. */
export function linkToSamePlace(visit: Visit, round: WithPlaces): string | undefined {
  const place = findAskedPlace(visit, round);
  if (place === allPlaces) return undefined;
  return `${visit.address.pathname}?place=${keyOfPlace(place)}`;
}

export function PlaceTabs({ round }: { readonly round: WithPlaces }) {
  const visit = useVisit();
  const { t, address } = visit;
  if (round.places.length === 0) return null;
  const currentPlace = findAskedPlace(visit, round);
  const tabs = [allPlaces, ...placesWithNone(round)].map((place) => {
    const query = new URLSearchParams();
    // The parameter `paper` asks for the sheet to print, so each tab keeps that parameter.
    if (address.searchParams.has('paper')) query.set('paper', '1');
    if (place !== allPlaces) query.set('place', keyOfPlace(place));
    const href = query.size > 0 ? `${address.pathname}?${query}` : address.pathname;
    const label = place === allPlaces ? t('round.places.all') : nameOfPlace(visit, place);
    return { href, label, isCurrent: place === currentPlace };
  });
  return <Tabs label={t('round.places.title')} tabs={tabs} />;
}
