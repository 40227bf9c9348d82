// A coordinator names the places at which members collect the goods of a round, and each member collects at one of
// them. A round with several places has them in `places`. A round with one place has only the text `pickUp`.
import { isEqual } from 'es-toolkit';
import { accept, described, ifSet, named, optional } from '@jointly/kernel';
import { requiresMembership, requiresRole, isNotClusterAgent, type MemberLookups } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { idSchema, memberIdSchema, nonEmptyListSchema, objectSchema } from '../../../framework/schemas';
import type { RoundData, RoundEvent } from '../events';
import { mostPlaces, placeFields } from '../events/places';
import { refusal } from '../refusals';
import { describePlace, findPlace, plainName, withPlaceIds, type EnteredPlace } from '../rules/places';
import type { Round } from '../state';
import { memberRoundCommand, roundCommand, withRoundMember, type RoundLookups, type RoundRule } from './round-command';

const enteredPlaceSchema = named(
  'PlaceEntry',
  'A place to collect, as a coordinator enters it.',
  objectSchema({
    ...placeFields,
    placeId: optional(idSchema, 'One of the round’s `places`, which keeps its members. Absent for a new place.'),
  }),
);

const hasDistinctPlaces: RoundRule<{ readonly places: readonly EnteredPlace[] }> = (round, { data: { places } }) =>
  findFirstRefusal(places, (place, index) => {
    const { placeId, name } = place;
    if (placeId && !findPlace(round.places, placeId))
      return refusal('PLACE_NOT_OFFERED', { field: `places.${index}.placeId` });
    const isSame = (earlier: EnteredPlace) =>
      plainName(earlier) === plainName(place) || (placeId !== undefined && earlier.placeId === placeId);
    return places.slice(0, index).some(isSame)
      ? refusal('PLACE_REPEATED', { name, field: `places.${index}.name` })
      : undefined;
  });

const longestPickUp = 200;

/**
 * Returns the round's `places` and `pickUp` after these places are entered. A single place becomes the `pickUp`. If a
 * round with one place gets several, its `pickUp` is cleared. A round that had several places keeps its `pickUp`.
 */
function collectionWith(round: Round, enteredPlaces: readonly EnteredPlace[]) {
  const onlyPlace = enteredPlaces.length === 1 ? enteredPlaces[0] : undefined;
  if (!onlyPlace) {
    const hadSeveralPlaces = round.places !== undefined;
    const pickUp = hadSeveralPlaces ? round.pickUp : undefined;
    return ifSet({ places: withPlaceIds(round, enteredPlaces), pickUp });
  }
  const description = describePlace(onlyPlace);
  return { pickUp: description.length <= longestPickUp ? description : (onlyPlace.details ?? onlyPlace.name) };
}

/**
 * Builds the event that saves `pickUp` as the delivery address, before `pickUp` is cleared. The purchase order names
 * `pickUp` unless there is a `deliveryAddress`, and the supplier should go on delivering there.
 */
const keepDeliveryAddress = ({ roundId, pickUp, deliveryAddress }: Round): RoundEvent[] =>
  pickUp && !deliveryAddress ? [{ type: 'RoundCollectionChanged', data: { roundId, deliveryAddress: pickUp } }] : [];

export const SetRoundPlaces = roundCommand({
  type: 'SetRoundPlaces',
  description:
    'A coordinator adds, renames or removes places to collect. Rounds that open later take them over, and the members concerned are told. One person is enough: it changes no money, rights or evidence.',
  fields: {
    places: described(
      nonEmptyListSchema(enteredPlaceSchema, mostPlaces),
      'All places, 20 at most. A single one becomes the round’s `pickUp`. When a round gets several, its `pickUp` is cleared, and becomes the `deliveryAddress` if it has none.',
    ),
  },
  allowed: [requiresRole('COORDINATOR')],
  rules: [hasDistinctPlaces],
  decide: ({ data }, round) => {
    const { roundId, places, pickUp } = round;
    const collection = collectionWith(round, data.places);
    if (isEqual(collection, ifSet({ places, pickUp }))) return accept();
    const addressEvents = collection.pickUp ? [] : keepDeliveryAddress(round);
    return accept<RoundEvent>(...addressEvents, { type: 'RoundPlacesSet', data: { roundId, ...collection } });
  },
});

const choiceFields = { placeId: described(idSchema, 'Where the member collects its goods, as `places` lists it.') };
type ChoiceRule = RoundRule<{ readonly placeId: string }, MemberLookups>;

const hasSeveralPlaces: ChoiceRule = ({ places }) => (places ? undefined : refusal('ROUND_HAS_ONE_PLACE'));

const isMember: ChoiceRule = (round, command, known) => requiresMembership(command, round, known);

/** The enterprise must have a basket or be a member. So a member that has left still collects what it ordered. */
const takesPart: ChoiceRule = (round, command, known) => {
  const { state } = known.enterprise;
  const hasBasket = 'enterpriseId' in state && round.baskets.has(state.enterpriseId);
  return hasBasket ? undefined : isMember(round, command, known);
};

const goodsAreAwaited: ChoiceRule = ({ receipt }) => (receipt ? refusal('PLACE_FIXED') : undefined);

const isOffered: ChoiceRule = ({ places }, { data }) =>
  findPlace(places, data.placeId) ? undefined : refusal('PLACE_NOT_OFFERED', { field: 'placeId' });

const recordChoice = (data: Omit<RoundData<'RoundPlaceChosen'>, 'placeName'>, { places }: Round) =>
  accept<RoundEvent>({
    type: 'RoundPlaceChosen',
    data: { ...data, placeName: findPlace(places, data.placeId)?.name ?? '' },
  });

export const ChooseRoundPlace = memberRoundCommand({
  type: 'ChooseRoundPlace',
  description:
    'A member chooses where it collects, until the goods have arrived. Later rounds keep the choice. One person is enough: it changes no money, rights or evidence.',
  fields: choiceFields,
  mandate: 'COMMIT',
  rules: [hasSeveralPlaces, takesPart, goodsAreAwaited, isOffered],
  decide: ({ data }, round) => recordChoice(data, round),
});

const assignmentFields = { enterpriseId: memberIdSchema, ...choiceFields };

export const AssignRoundPlace = roundCommand<RoundLookups & MemberLookups, typeof assignmentFields>({
  type: 'AssignRoundPlace',
  description:
    'A coordinator, a treasurer or an inspector enters where a member collects, also after the goods have arrived. Later rounds keep it, and the member is told. One person is enough: it changes no money, rights or evidence.',
  fields: assignmentFields,
  lookups: withRoundMember,
  allowed: [requiresRole('COORDINATOR', 'TREASURER', 'INSPECTOR'), isNotClusterAgent],
  rules: [hasSeveralPlaces, takesPart, isOffered],
  decide: ({ data }, round) => recordChoice(data, round),
});
