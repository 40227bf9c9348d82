// The tabs that narrow a round's sheet, hand-out form and slips to one of the places at which members collect goods.
// The parameter `place` of the page's address holds the choice.
import { Tabs } from '../../../components';
import { useVisit, type Visit } from '../../../visit';
import type { Round } from '../fields.query';
import { keyOfPlace, nameOfPlace, placesWithNone } from './words';

type WithPlaces = Pick<Round, 'places'>;

/**
 * Finds the place that the page's address names. Returns null if the address asks for the members without a place, and
 * undefined if all places are to be shown.
 */
function findAskedPlace({ address }: Visit, round: WithPlaces) {
  if (round.places.length === 0) return undefined;
  return placesWithNone(round).find((place) => keyOfPlace(place) === address.searchParams.get('place'));
}

/** Returns the arguments that narrow the API's field `baskets` to the place in the address. */
export function readAskedPlace(visit: Visit, round: WithPlaces) {
  const place = findAskedPlace(visit, round);
  return { placeId: place?.placeId ?? null, withoutPlace: place === null };
}

/** Returns the page to show after a form, so that the form stays at its place and doesn't lead back to all places. */
export function linkToSamePlace(visit: Visit, round: WithPlaces): string | undefined {
  const place = findAskedPlace(visit, round);
  return place === undefined ? undefined : `${visit.address.pathname}?place=${keyOfPlace(place)}`;
}

export function PlaceTabs({ round }: { readonly round: WithPlaces }) {
  const visit = useVisit();
  const { t, address } = visit;
  if (round.places.length === 0) return null;
  const currentPlace = findAskedPlace(visit, round);
  // The first tab, `undefined`, is for all places. The parameter `paper` asks for the sheet to print, so each tab keeps
  // that parameter.
  const tabs = [undefined, ...placesWithNone(round)].map((place) => {
    const query = new URLSearchParams(address.searchParams.has('paper') ? { paper: '1' } : {});
    if (place !== undefined) query.set('place', keyOfPlace(place));
    const label = place === undefined ? t('round.places.all') : nameOfPlace(visit, place);
    return { href: address.pathname + (query.size > 0 ? `?${query}` : ''), label, isCurrent: place === currentPlace };
  });
  return <Tabs label={t('round.places.title')} tabs={tabs} />;
}
