// The page on which a coordinator adds, renames and removes the places at which members collect a round's goods.
import { maySend } from '../../../api/mutations';
import { Checkbox, FieldGroup, Form, Hidden, Input, Notice } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { toForm } from '../../../forms/requests';
import { formPage } from '../../../parts/page-content';
import { useMemberVisit } from '../../../visit';
import type { RoundPage } from '../staff/head';
import type { Place } from './words';

const mostPlaces = 20;
const blankRowCount = 2;

/**
 * Prepares the form before it is sent, by removing all fields of the places whose box "remove" is ticked. The mutation
 * replaces the whole list, so a place that is not sent is removed from the round.
 */
export const dropRemovedPlaces: Check = (form) => {
  // The box of the field `places.2.name` is `places.2.isRemoved`.
  const removeBoxOf = (fieldName: string) => fieldName.replace(/^(places\.\d+\.).*/, '$1isRemoved');
  const isOfRemovedPlace = (fieldName: string) => fieldName.startsWith('places.') && form.has(removeBoxOf(fieldName));
  const keptFields = [...form].filter(([fieldName]) => !isOfRemovedPlace(fieldName));
  return toForm(keptFields);
};

function PlaceRow({ place, row }: { readonly place: Partial<Place>; readonly row: number }) {
  const { t } = useMemberVisit();
  const path = `places.${row}`;
  const number = row + 1;
  return (
    <FieldGroup label={place.name ?? t('round.places.new')}>
      {place.placeId && <Hidden values={{ [`${path}.placeId`]: place.placeId }} />}
      <Input name={`${path}.name`} label={t('round.places.name', { number })} value={place.name} />
      <Input name={`${path}.details`} label={t('round.places.details', { number })} value={place.details} />
      {place.placeId && (
        <Checkbox name={`${path}.isRemoved`}>{t('round.places.remove', { name: place.name ?? '' })}</Checkbox>
      )}
    </FieldGroup>
  );
}

export const editPlacesPage: RoundPage = (visit, round) => {
  const { t, linkTo } = visit;
  if (!maySend(round, 'setRoundPlaces')) return undefined;
  const hasPlaces = round.places.length > 0;
  // A round without a list of places has one place in `pickUp`, which becomes the first row.
  const currentPlaces = hasPlaces ? round.places : [{ details: round.pickUp }];
  const blankRows = Array.from({ length: blankRowCount }, () => ({}));
  const rows = [...currentPlaces, ...blankRows].slice(0, mostPlaces);
  const placesTab = linkTo('rounds', round.id, 'places');
  const back = hasPlaces ? placesTab : linkTo('rounds', round.id);
  return formPage(
    { title: t('round.places.title'), note: t('round.places.about'), back: [back, round.title] },
    <Form
      mutation="setRoundPlaces"
      values={{ roundId: round.id }}
      submit={t('round.places.save')}
      then={placesTab}
      cancel={back}
    >
      {rows.map((place, row) => (
        <PlaceRow place={place} row={row} />
      ))}
      <small>{t('round.places.whoIsTold')}</small>
      {round.pickUp && !round.deliveryAddress && (
        <Notice>{t('round.places.address', { address: round.pickUp })}</Notice>
      )}
    </Form>,
  );
};
