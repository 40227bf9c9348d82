// Finds where the members of an order round collect their goods. A round has either one place for everybody, or a list
// of `places` from which each member chooses.
import { describePlace, findPlace, type CollectionPlace, type Round } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId } from '@jointly/kernel';
import type { OrderRoundDocument } from '@jointly/read-models';
import type { BasketsArgs } from './round.args';

interface MembersPlace {
  readonly place: CollectionPlace | null;
  /** The name of the place that the member chose, if the round no longer has that place. */
  readonly removedPlace: string | null;
}
export type PlaceOfMember = (member: EnterpriseId) => MembersPlace;

/** Loads the members' choices, and returns a function that finds the place of one member. */
export async function loadPlaces({ roundId, places }: Round, models: ReadModels): Promise<PlaceOfMember> {
  const choices = places ? await models.orderRounds.placeChoices(roundId) : {};
  return (member) => {
    const place = findPlace(places, choices[member]?.placeId) ?? null;
    return { place, removedPlace: place ? null : (choices[member]?.name ?? null) };
  };
}

/** Whether a member's place matches the query's filters `placeId` and `withoutPlace`. */
export function isAtAskedPlace({ placeId, withoutPlace }: BasketsArgs, { place }: MembersPlace): boolean {
  if (placeId && place?.placeId !== placeId) return false;
  return withoutPlace ? place === null : true;
}

/** The position of a member's place in the round's list. Members without a place come last. */
export const rankOfPlace = ({ places = [] }: Round, { place }: MembersPlace): number =>
  place ? places.indexOf(place) : places.length;

/**
 * Describes where a member collects its goods, for a message. `pickUp` is the round's general note on collecting.
 * Returns undefined if the round names no place, or if it has several and the member has not chosen one.
 */
export async function describeOwnPlace(
  member: EnterpriseId,
  { id, places, pickUp }: OrderRoundDocument,
  models: ReadModels,
): Promise<string | undefined> {
  if (places.length === 0) return pickUp;
  const place = findPlace(places, (await models.orderRounds.placeChoices(id))[member]?.placeId);
  if (!place) return undefined;
  return pickUp ? `${describePlace(place)} (${pickUp})` : describePlace(place);
}
