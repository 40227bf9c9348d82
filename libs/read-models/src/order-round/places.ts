// Keeps the place at which each member collects its goods. A round begins with the choices of the round before it.
import { isEqual, mapValues } from 'es-toolkit';
import { findPlace, roundIdOf, type RoundEvent } from '@jointly/domain';
import { ifSet } from '@jointly/kernel';
import type { RecordedOfType } from '@jointly/projections';
import type { OrderRoundDocument, PlaceChoice } from './documents';
import type { RoundTables } from './tables';

type Event<Type extends RoundEvent['type']> = RecordedOfType<RoundEvent, Type>;

/** Copies the members' choices from the previous round into a new round, and marks them as carried over. */
export function carryChoices({ data, sequence }: Event<'OrderRoundOpened'>, { placeChoices }: RoundTables): void {
  const earlier = placeChoices.get(roundIdOf(data.agreementId, data.number - 1));
  if (!earlier) return;
  const members = mapValues(earlier.members, ({ placeId, name }): PlaceChoice => ({ placeId, name, isCarried: true }));
  placeChoices.put(data.roundId, { id: data.roundId, since: sequence, members });
}

/** Stores a round's new places. It marks the choice of each member whose place was changed or removed. */
export function setPlaces(event: Event<'RoundPlacesSet'>, { rounds, placeChoices }: RoundTables): void {
  const { roundId, places = [], pickUp } = event.data;
  const { pickUp: _replaced, ...round } = rounds.getOrThrow(roundId);
  // A round with only one place has no `places`, and `pickUp` says where to collect. All members are told of that
  // change.
  const collectionChangedAt = places.length === 0 ? event.occurredAt : undefined;
  rounds.put(roundId, { ...round, places, ...ifSet({ pickUp, collectionChangedAt }) });
  const choices = placeChoices.get(roundId);
  if (!choices) return;
  const members = mapValues(choices.members, (choice) => {
    const place = findPlace(places, choice.placeId);
    if (isEqual(place, findPlace(round.places, choice.placeId))) return choice;
    return { ...choice, name: place?.name ?? choice.name, changed: { at: event.occurredAt, sequence: event.sequence } };
  });
  placeChoices.put(roundId, { ...choices, members });
}

/** Stores a member's choice for a round. In a later round than the event's, the choice counts as carried over. */
function storeChoice(
  event: Event<'RoundPlaceChosen'>,
  { id, since }: OrderRoundDocument,
  { placeChoices }: RoundTables,
): void {
  const { roundId, enterpriseId, placeId, placeName: name, consent } = event.data;
  const members = placeChoices.get(id)?.members ?? {};
  const earlier = members[enterpriseId];
  // A member is told if an officer chose another place for it. It is not told of its own delegate's choice.
  const isSamePlace = earlier?.placeId === placeId;
  const changeByOfficer = isSamePlace ? earlier.changed : { at: event.occurredAt, sequence: event.sequence };
  const isChosenByDelegate = consent?.how === 'DELEGATE';
  const changed = isChosenByDelegate ? undefined : changeByOfficer;
  const isLaterRound = id !== roundId;
  const choice: PlaceChoice = { placeId, name, ...ifSet({ changed }), ...(isLaterRound && { isCarried: true }) };
  placeChoices.put(id, { id, since, members: { ...members, [enterpriseId]: choice } });
}

/**
 * Stores a member's choice, and carries it into the later rounds that are open already. It stops at the first round that
 * has received its goods, does not offer the place, or has a choice that was made for that round.
 */
export function choosePlace(event: Event<'RoundPlaceChosen'>, tables: RoundTables): void {
  const { roundId, enterpriseId, placeId } = event.data;
  const inheritsChoice = ({ id, receivedAt, places }: OrderRoundDocument): boolean => {
    const choice = tables.placeChoices.get(id)?.members[enterpriseId];
    const isOffered = places.length === 0 || findPlace(places, placeId) !== undefined;
    const hasOwnChoice = choice !== undefined && !choice.isCarried;
    return !receivedAt && isOffered && !hasOwnChoice;
  };
  let round: OrderRoundDocument | undefined = tables.rounds.getOrThrow(roundId);
  do {
    storeChoice(event, round, tables);
    round = tables.rounds.get(roundIdOf(round.agreementId, round.number + 1));
  } while (round && inheritsChoice(round));
}

/** A basket that is moved to the right member keeps its pickup place, unless that member has a place already. */
export function movePlace({ data }: Event<'BasketMoved'>, { placeChoices }: RoundTables): void {
  const choices = placeChoices.get(data.roundId);
  const choice = choices?.members[data.fromEnterpriseId];
  if (!choices || !choice) return;
  const moved = { [data.enterpriseId]: { placeId: choice.placeId, name: choice.name } };
  placeChoices.put(data.roundId, { ...choices, members: { ...moved, ...choices.members } });
}
