// A round can have several places at which members collect their goods. A member chooses its own place, or an officer
// enters the place for the member.
import { maySend } from '../../../api/mutations';
import { addressWithForm, Card, Form, Input, MenuForm, MenuStep, Notice, Stack } from '../../../components';
import { keepsBooks, useMemberVisit, type MemberVisit, type Visit } from '../../../visit';
import type { MemberRound } from '../basket/member.query';
import type { Basket } from '../fields.query';
import { isCalledOff } from '../progress';
import type { StaffProps, StaffRound } from '../staff/query';
import { describePlace, type Place } from './words';

const placeOptions = (visit: Visit, places: readonly Place[]) =>
  places.map((place) => ({ id: place.placeId, name: describePlace(visit, place) }));

const mostPlaceButtons = 4;

/**
 * Shows a button for each place, which saves the choice at once. A list to tick could be mistaken for a part of the
 * basket's form. Many places are chosen from a drop-down list.
 */
function PlaceButtons({ roundId, places }: { readonly roundId: string; readonly places: readonly Place[] }) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  const form = { mutation: 'chooseRoundPlace', then: addressWithForm(visit), look: 'plain' } as const;
  const values = { roundId, enterpriseId: firm?.id };
  if (places.length > mostPlaceButtons)
    return (
      <Form {...form} values={values} submit={t('round.places.savePlace')}>
        <Input name="placeId" label={t('round.places.place')} options={placeOptions(visit, places)} blank="" required />
      </Form>
    );
  return (
    <Stack>
      {places.map(({ placeId, name, details }) => (
        <Stack isTight>
          <Form {...form} values={{ ...values, placeId }} submit={t('round.places.collectAt', { name })} />
          {details && <small>{details}</small>}
        </Stack>
      ))}
    </Stack>
  );
}

interface OwnPlaceProps {
  readonly round: MemberRound;
  readonly basket: Basket | null;
  /** Whether the page shows the form of the basket. */
  readonly isOrdering: boolean;
}

/**
 * Shows a member its place, or asks the member to choose one. `removedPlace` is the name of a place that the member
 * chose and that was then removed from the round.
 */
export function OwnPlace({ round, basket, isOrdering }: OwnPlaceProps) {
  const { t } = useMemberVisit();
  if (!basket || round.places.length === 0 || isCalledOff(round)) return null;
  const { place, removedPlace, status, paperWaits, lines } = basket;
  // `paperWaits` means that a basket was entered from paper and waits for a second person's approval.
  const hasGoods = status !== 'LEFT_OUT' && (lines.length > 0 || paperWaits);
  if (!isOrdering && !hasGoods) return null;
  const otherPlaces = round.places.filter(({ placeId }) => placeId !== place?.placeId);
  const buttons = maySend(round, 'chooseRoundPlace') && <PlaceButtons roundId={round.id} places={otherPlaces} />;
  if (place)
    return (
      <Card
        title={t('round.places.yours', { name: place.name })}
        note={place.details}
        action={
          buttons && (
            <MenuStep
              name="chooseRoundPlace"
              title={t('round.places.change')}
              note={t('round.places.yours', { name: place.name })}
              button="quiet"
            >
              <Card>{buttons}</Card>
            </MenuStep>
          )
        }
      />
    );
  if (!buttons) return round.billedAt ? null : <Notice tone="wait">{t('round.places.ask')}</Notice>;
  return (
    <Card title={t('round.places.where')} note={t('round.places.remembered')}>
      <Notice tone="wait">
        {removedPlace ? t('round.places.removed', { name: removedPlace }) : t('round.places.notChosen')}
      </Notice>
      {buttons}
    </Card>
  );
}

/**
 * Whether the viewer may enter members' places. `maySend` can't tell, since the API lists `assignRoundPlace` only for a
 * given member. Inspectors get the form once they may record the receipt of the goods.
 */
export const mayAssignPlaces = (visit: MemberVisit, round: StaffRound): boolean =>
  !isCalledOff(round) && (keepsBooks(visit) || maySend(round, 'recordRoundReceipt'));

/** Shows an officer the place of one member, with the form that changes the place. */
export function AssignPlace({ round, basket: { place, enterprise } }: StaffProps & { readonly basket: Basket }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (round.places.length === 0) return null;
  const form = mayAssignPlaces(visit, round) && (
    <MenuForm
      title={t('round.places.assign')}
      note={visit.format.name(enterprise)}
      button="quiet"
      mutation="assignRoundPlace"
      values={{ roundId: round.id, enterpriseId: enterprise?.id }}
      submit={t('round.places.savePlace')}
    >
      <Input
        name="placeId"
        type="radio"
        label={t('round.places.place')}
        options={placeOptions(visit, round.places)}
        value={place?.placeId}
        required
      />
    </MenuForm>
  );
  return <Card title={t('round.places.place')} note={describePlace(visit, place)} action={form} />;
}
